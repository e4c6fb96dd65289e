"""A site that stores uploads, a worker that converts them, and a client of the site."""
import sys
import time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from urllib.request import urlopen

import pg8000

UPLOADS = Path("/uploads")


def sql(statement, *values):
    password = Path("/run/secrets/password").read_text().strip()
    with closing(pg8000.connect(host="db", user="postgres", password=password)) as connection:
        cursor = connection.cursor()
        cursor.execute(statement, values)
        rows = [row[0] for row in cursor.fetchall()] if cursor.description else []
        connection.commit()
        return rows


class Site(BaseHTTPRequestHandler):
    def do_POST(self):
        name = self.path[1:]
        (UPLOADS / name).write_text(name)
        sql("INSERT INTO uploads VALUES (%s) ON CONFLICT DO NOTHING", name)
        self.do_GET()

    def do_GET(self):
        """Each row with its file, and with what the worker has made of that."""
        text = " ".join(
            (UPLOADS / name).read_text() + "=" + (UPLOADS / (name + ".big")).read_text()
            for name in sql("SELECT name FROM uploads WHERE done ORDER BY name"))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(text.encode())


def work():
    """Writes all the time, so that the database changes during a backup."""
    while True:
        try:
            sql("CREATE TABLE IF NOT EXISTS uploads (name text PRIMARY KEY, done bool DEFAULT false, looks int DEFAULT 0)")
            sql("UPDATE uploads SET looks = looks + 1")
            for name in sql("SELECT name FROM uploads WHERE NOT done"):
                (UPLOADS / (name + ".big")).write_text((UPLOADS / name).read_text().upper())
                sql("UPDATE uploads SET done = true WHERE name = %s", name)
        except (OSError, pg8000.Error) as problem:
            print(problem, flush=True)
        time.sleep(0.3)


if sys.argv[1] == "web":
    HTTPServer(("", 8000), Site).serve_forever()
elif sys.argv[1] == "worker":
    work()
else:
    print(urlopen("http://127.0.0.1:8000/" + sys.argv[1], data=b"").read().decode())
