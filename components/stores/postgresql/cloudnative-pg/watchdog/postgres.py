"""The watchdog's connections to PostgreSQL. libpq reads role, database and certificates from its environment variables."""

import os

import psycopg2
from psycopg2.extensions import connection as Connection

PORT = int(os.environ["PGPORT"])


def connect(host: str) -> Connection:
    """A connection in autocommit mode that fails within seconds when the server's node is lost."""
    connection = psycopg2.connect(
        host=host,
        application_name="watchdog",
        options="-c search_path=pg_catalog,pg_temp -c statement_timeout=10s",
        connect_timeout=3,
        keepalives_idle=2,
        keepalives_interval=1,
        tcp_user_timeout=5000,
    )
    connection.autocommit = True
    return connection


def ask(connection: Connection, sql: str) -> bool:
    """Whether the last statement returns true."""
    with connection.cursor() as cursor:
        cursor.execute(sql)
        return bool(cursor.fetchall()[0][0])


def explain(error: Exception) -> str:
    """An error on one line."""
    return " ".join(str(error).split())
