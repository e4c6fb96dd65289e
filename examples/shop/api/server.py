"""POST stores an order in PostgreSQL and counts it in Redis. GET returns both numbers."""
import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import redis

from database import transaction

COLUMNS = ["id"]
cache = redis.Redis.from_url("redis://" + os.environ["CACHE"])


class Orders(BaseHTTPRequestHandler):
    def do_POST(self):
        with transaction() as sql:
            sql.execute("INSERT INTO orders DEFAULT VALUES RETURNING " + ", ".join(COLUMNS))
            order = dict(zip(COLUMNS, sql.fetchone()))
        cache.incr("orders")
        self.respond(order)

    def do_GET(self):
        with transaction() as sql:
            sql.execute("SELECT count(*) FROM orders")
            stored = sql.fetchone()[0]
        self.respond({"stored": stored, "counted": int(cache.get("orders") or 0)})

    def respond(self, value):
        body = (json.dumps(value) + "\n").encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer(("", 8000), Orders).serve_forever()
