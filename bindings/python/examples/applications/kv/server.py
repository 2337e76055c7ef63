"""One value over HTTP. The pod kv-0 keeps it in a file, and the other pods forward their requests there.

GET returns the value, PUT sets it, and POST with [OLD, NEW] is a compare-and-set that returns true or false.
With RACY=True, the lock lets all requests in at once, so a compare-and-set can overwrite a concurrent update.
"""

import contextlib
import json
import os
import socket
import threading
import time
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

FILE = Path("/data/value")
LOCK = threading.Semaphore(1000 if os.environ.get("RACY") == "True" else 1)


def load() -> object:
    return json.loads(FILE.read_text()) if FILE.exists() else None


def save(value: object) -> None:
    draft = FILE.with_name(f"draft-{threading.get_ident()}")
    draft.write_text(json.dumps(value))
    time.sleep(0.03)  # a slow disk
    draft.replace(FILE)


def perform(method: str, body: bytes) -> object:
    with LOCK:
        if method == "GET":
            return load()
        if method == "PUT":
            save(json.loads(body))
            return True
        old, new = json.loads(body)
        if load() != old:
            return False
        save(new)
        return True


def forward(method: str, body: bytes) -> bytes:
    with contextlib.closing(HTTPConnection("kv-0.kv", 8080, timeout=1)) as primary:
        primary.request(method, "/x", body)
        return primary.getresponse().read()


class Handler(BaseHTTPRequestHandler):
    def answer(self) -> None:
        """If kv-0 cannot be reached, the exception closes the connection without an answer."""
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        is_primary = socket.gethostname() == "kv-0"
        answer = json.dumps(perform(self.command, body)).encode() if is_primary else forward(self.command, body)
        self.send_response(200)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)

    do_GET = do_PUT = do_POST = answer


ThreadingHTTPServer(("", 8080), Handler).serve_forever()
