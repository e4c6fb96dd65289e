"""Stores each visit in PostgreSQL, and answers with its number."""
import os
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

GREETING = "Welcome"


def run(*statements):
    """Runs them in one transaction, and returns the first value of the last."""
    with closing(psycopg2.connect(host="db", user="store", database="store", password=os.environ["PASSWORD"])) as db:
        sql = db.cursor()
        for statement in statements:
            sql.execute(statement)
        value = sql.fetchone()[0]
        db.commit()
        return value


class Store(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/health":
            text = "ok"
        else:
            text = f"{GREETING}, visitor {run('INSERT INTO visits DEFAULT VALUES RETURNING id')}"
        body = (text + "\n").encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


# The lock is for instances that start at the same time.
visits = run(
    "SELECT pg_advisory_xact_lock(1)::text",
    "CREATE TABLE IF NOT EXISTS visits (id serial PRIMARY KEY, at timestamptz DEFAULT now())",
    "SELECT count(*) FROM visits",
)
print(visits, "visits so far", flush=True)
ThreadingHTTPServer(("", 8000), Store).serve_forever()
