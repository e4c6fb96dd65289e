"""Transactions in the shop's database."""
import os
from contextlib import closing, contextmanager
from pathlib import Path

import pg8000


@contextmanager
def transaction():
    host, port = os.environ["DATABASE"].split(":")
    password = Path("/run/secrets/db-password").read_text().strip()
    with closing(pg8000.connect(host=host, port=int(port), user="postgres", password=password)) as connection:
        yield connection.cursor()
        connection.commit()
