"""Runs absent-replicas.sql on the primary, so that change events flow while a replica is away."""

import contextlib
import os
import pathlib
import time

import psycopg2

import postgres

PRIMARY = os.environ["PRIMARY"]
SQL = pathlib.Path(__file__).with_name("absent-replicas.sql").read_text()


def run(interval):
    problem = None
    while True:
        try:
            with contextlib.closing(postgres.connect(PRIMARY)) as primary:
                while not postgres.ask(primary, "select pg_is_in_recovery()"):
                    is_absent, problem = postgres.ask(primary, SQL), None
                    while primary.notices:
                        print(primary.notices.pop(0).removeprefix("NOTICE:").strip())
                    # While a replica is away, this pause delays each event.
                    time.sleep(interval / 4 if is_absent else interval * 2)
        except psycopg2.Error as error:
            last, problem = problem, " ".join(str(error).split())
            if problem != last:
                print(f"cannot check the replication slots: {problem}")
        time.sleep(interval)
