"""Runs absent-replicas.sql on the primary, so that change events flow while a replica is away."""

import contextlib
import os
import pathlib
import time

import psycopg2

import postgres

PRIMARY = os.environ["PRIMARY"]
SQL = pathlib.Path(__file__).with_name("absent-replicas.sql").read_text()

# Whether the last attempt reached the primary and succeeded.
is_working = False


def advance(primary: psycopg2.extensions.connection) -> bool:
    """Returns whether a replica is away. Logs changes of slots also after an error, which does not undo them."""
    try:
        return postgres.ask(primary, SQL)
    finally:
        while primary.notices:
            print(primary.notices.pop(0).removeprefix("NOTICE:").strip())


def run(interval: float) -> None:
    global is_working
    problem = None
    while True:
        try:
            with contextlib.closing(postgres.connect(PRIMARY)) as primary:
                while not postgres.ask(primary, "select pg_is_in_recovery()"):
                    is_absent = advance(primary)
                    if problem:
                        print("the replication slots can be checked again")
                    is_working, problem = True, None
                    # While a replica is away, this pause delays each event.
                    time.sleep(interval / 4 if is_absent else interval * 2)
            last, problem = problem, f"{PRIMARY} leads to a replica"
        except psycopg2.Error as error:
            last, problem = problem, postgres.explain(error)
        is_working = False
        if problem != last:
            print(f"cannot check the replication slots: {problem}")
        time.sleep(interval)
