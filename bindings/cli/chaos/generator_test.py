#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`chaos traffic`, the process in a traffic pod, against servers on loopback."""

import base64
import collections
import contextlib
import http.server
import json
import os
import ssl
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
from harness.script import argument_parser  # noqa: E402

program = ""
VECTOR = b'{"status":"success","data":{"resultType":"vector","result":[%s]}}'
QUERY_RESPONSES = {
    "/api/holds": VECTOR % b'{"value":[9,"1"]}', "/api/fails": VECTOR % b'{"value":[9,"1"]},{"value":[9,"0"]}',
    "/api/empty": VECTOR % b"", "/api/filter": VECTOR % b'{"value":[9,"7"]}', "/api/other": b"ok"}


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def handle(self):
        with contextlib.suppress(OSError):  # the test ends the generator while requests are open
            super().handle()

    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.served = getattr(self, "served", 0) + 1
        self.server.seen.append((self.command, self.path, self.headers, body, self.client_address))
        if self.path.startswith("/api/"):
            body = QUERY_RESPONSES[self.path]
            return self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))
        if self.path == "/hang":
            self.rfile.read(1)
        if self.path == "/hang" or (self.path == "/once" and self.served > 1):
            self.close_connection = True
            return
        status = {"/error": 503, "/account": 302, "/away": 302, "/missing": 404}.get(self.path, 200)
        place = b"http://other.invalid/" if self.path == "/away" else b"/login"
        self.wfile.write(b"HTTP/1.1 %d X\r\nLocation: %s\r\nContent-Length: %d\r\n\r\nok"
                         % (status, place, 9 if self.path == "/cut" else 2))
        self.close_connection |= self.path == "/cut"

    do_POST = do_GET

    def log_message(self, *_):
        pass


class Generator(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-generator-")))

    def serve(self, tls=None):
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler, bind_and_activate=False)
        server.request_queue_size = 128
        server.server_bind()
        server.server_activate()
        server.seen = self.seen = []
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        threading.Thread(target=server.serve_forever).start()
        self.address = f"127.0.0.1:{server.server_address[1]}"

    def mount(self, volume, **entries):
        (self.directory / volume).mkdir(exist_ok=True)
        for key, value in entries.items():
            (self.directory / volume / key).write_text(value)

    def send(self, *flags, batches=1, loader=(), **extras):
        """Returns the lines up to the last batch, or up to a refusal."""
        environment = {"KUBEPROOF_TRAFFIC": json.dumps({"directory": str(self.directory), **extras})} if extras else {}
        command = ["timeout", "60", *(loader or [program]), "chaos", "traffic", "--rate=5", "--host=web.shop.svc:80",
                   f"--address={self.address}", *flags]
        lines = []
        with subprocess.Popen(command, stdout=subprocess.PIPE, env=os.environ | environment) as generator:
            while sum("results" in line or "refusal" in line for line in lines) < batches:
                lines.append(json.loads(generator.stdout.readline()))
            generator.terminate()
        return lines

    def certificate(self, name):
        paths = [self.directory / f"{name}.{kind}" for kind in ("crt", "key")]
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-subj", f"/CN={name}", "-addext", f"subjectAltName=DNS:{name}", "-out", paths[0],
                        "-keyout", paths[1]], check=True, capture_output=True)
        return paths

    def test_counts_only_complete_and_successful_responses(self):
        self.serve()
        for path, error in (("/", ""), ("", ""), ("/error", "HTTP status 503"), ("/hang", "no response within 3s"),
                            ("/account", ""), ("/cut", "the connection was closed before the end of the response")):
            [batch] = self.send("--path=" + path)
            self.assertEqual((batch["results"], batch["error"]), ("xxxxx" if error else ".....", error))
            self.assertEqual(batch["redirects"], 5 if path == "/account" else 0)

    def test_a_response_must_contain_the_expected_text(self):
        self.serve()
        for text, failed in (b"ok", 0), (b"Portland", 5):
            [batch] = self.send(requests=[{"expect": base64.b64encode(text).decode()}])
            self.assertEqual((batch["failed"], batch["rejected"], batch["bytes"]), (failed, failed, 10 - 2 * failed))

    def test_numbers_its_requests(self):
        self.serve()
        self.send(requests=[{"method": "POST", "path": "/{n}", "body": base64.b64encode(b"/{n}").decode()}])
        seen = [(path, body.decode()) for _, path, _, body, _ in self.seen[:5]]
        self.assertEqual(len({int(path[1:]) for path, body in seen if path == body}), 5)

    def test_keeps_its_rate_while_no_request_returns(self):
        self.serve()
        [batch] = self.send("--path=/hang", "--rate=10", connections="persistent")
        self.assertEqual((batch["requests"], batch["failed"]), (10, 10))
        self.assertGreater(len(self.seen), 20)

    def test_uses_both_new_and_persistent_connections(self):
        self.serve()
        self.send("--rate=20", connections="both", clients=1)
        closes = collections.Counter(headers["Connection"] for _, _, headers, _, _ in self.seen)
        self.assertGreaterEqual(min(closes["close"], closes[None]), 10)
        self.assertLess(len({peer for _, _, headers, _, peer in self.seen if not headers["Connection"]}), closes[None])

    def test_never_repeats_a_request_that_may_change_data(self):
        self.serve()
        lines = self.send("--rate=10", connections="persistent", clients=1,
                          requests=[{"method": "POST", "path": "/once"}])
        self.assertGreater(lines[0]["failed"], 0)

    def test_sends_bodies_and_headers_with_credentials(self):
        self.serve()
        self.mount("headers", token="hunter22\n", **{"X-Api-Key": "key"})
        self.mount("variables", cookie="a=b")
        body = b'{"price": "$(HOME)"}'
        self.send(headers={"x-tenant": "blue"},
                  requests=[{"method": "POST", "path": "/orders", "body": base64.b64encode(body).decode()}])
        method, path, headers, received, _ = self.seen[0]
        self.assertEqual((method, path, received), ("POST", "/orders", body))
        names = "Authorization", "X-Api-Key", "Cookie", "X-Tenant", "Content-Type"
        self.assertEqual([headers[name] for name in names],
                         ["Bearer hunter22", "key", "a=b", "blue", "application/json"])

    def test_verifies_the_server_and_shows_a_client_certificate(self):
        server, client = self.certificate("web.shop.svc"), self.certificate("client")
        tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=client[0])
        tls.load_cert_chain(*server)
        tls.verify_mode = ssl.CERT_REQUIRED
        self.serve(tls)
        secure = [{"tls": True}]
        self.assertEqual(self.send(requests=secure)[0]["failed"], 5)
        self.mount("tls", **{"ca.crt": server[0].read_text(), "tls.crt": client[0].read_text(),
                             "tls.key": client[1].read_text()})
        self.assertEqual(self.send(requests=secure)[0]["failed"], 0)
        refusal = self.send(requests=[{"tls": True, "path": "/missing"}, {"path": "/plain"}])[0]["refusal"]
        self.assertEqual(refusal, "GET /missing over TLS: HTTP status 404")
        self.assertIn("certificate", self.send(requests=secure, serverName="other")[0]["error"])

    def test_sends_credentials_only_to_a_verified_server(self):
        server = self.certificate("web.shop.svc")
        tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        tls.load_cert_chain(*server)
        self.serve(tls)
        self.assertEqual(self.send(requests=[{"tls": True}])[0]["failed"], 0)
        self.mount("headers", token="hunter22")
        self.assertIn("the server's CA in ca.crt", self.send(requests=[{"tls": True}])[0]["error"])
        self.assertFalse(any(headers["Authorization"] for _, _, headers, _, _ in self.seen))
        self.mount("tls", **{"ca.crt": server[0].read_text()})
        self.assertEqual(self.send(requests=[{"tls": True}])[0]["failed"], 0)

    def test_chooses_the_first_request_that_works(self):
        self.serve()
        ready = {"path": "/ready", "isHealthCheck": True}
        for first, chosen in (("/missing", "/ready"), ("/account", "/login"), ("/away", "/ready"),
                              ("/error", "/error")):
            lines = self.send(requests=[{"protocol": "grpc"}, {"path": first, "mayBeRedirected": True}, ready])
            self.assertEqual(lines[0]["request"]["path"], chosen)
        self.assertRegex(self.send(requests=[{"path": "/missing"}, {"path": "/away"}])[0]["refusal"],
                         "GET /missing: HTTP status 404; GET /away: the responses are redirects")

    def test_a_command_fails_with_its_last_line_but_without_credentials(self):
        self.address = "127.0.0.1:5432"
        self.mount("env", PASSWORD="hunter22")

        def error(script, *flags, **more):
            [batch] = self.send(*flags, requests=[{"protocol": "command"}], command=["sh", "-c", script], **more)
            return batch["error"]
        self.assertEqual(error("echo a; echo $PASSWORD at $SERVICE_HOST:$SERVICE_PORT >&2; exit 3"),
                         "exit code 3: REDACTED at 127.0.0.1:5432")
        self.assertEqual(error("sleep 1", "--request-timeout=200ms"), "the command did not finish within 200ms")
        subprocess.run([program, "chaos", "traffic", "--copy-to", self.directory], check=True)
        copy = [self.directory / "ld.so", "--library-path", self.directory, self.directory / "kubeproof"]
        self.assertEqual(error("true", loader=copy), "")

    def test_a_command_must_fail_without_a_network(self):
        self.serve()
        fetch = f"{sys.executable} -c 'import urllib.request as r; r.urlopen(\"http://{self.address}/\")'"

        def first_line(script):
            return self.send("--request-timeout=30s", requests=[{"protocol": "command"}], triesOffline=True,
                             command=["sh", "-c", script])[0]
        for script in "true", fetch + " || true":
            self.assertEqual(first_line(script), {"refusal": "the command also succeeds without a network"})
        self.assertEqual(first_line(fetch)["results"], ".....")

    def test_only_the_value_0_of_a_query_counts_against_the_workload(self):
        self.serve()
        batches = [self.send(requests=[{"path": path, "isQuery": True}])[0] for path in QUERY_RESPONSES]
        self.assertEqual([(batch["error"].partition(";")[0], batch["rejected"]) for batch in batches], [
            ("", 0), ("the query's value is 0", 5), ("the query has no result", 0), ("the query's value is 7", 0),
            ("HTTP status 200: this is not a response of Prometheus", 0)])


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    program = os.path.abspath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
