#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""A hunted operator gets only the variables and the servers that its user names."""

import json
import os
import socket
import subprocess
import sys
import tempfile
import threading
import unittest
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from harness.script import argument_parser, not_run

SAMPLES = Path(__file__).resolve().parent / "samples"
FLAGS = ["--nodes=0", f"--crds={SAMPLES}/crd.json", f"--objects={SAMPLES}/note.json", "--plan=none"]
# It deletes a bucket at each of the given ports, records the answers, and exits.
OPERATOR = """
import http.client, os, sys
for port in sys.argv[1:]:
    try:
        cloud = http.client.HTTPConnection("localhost", int(port), timeout=20)
        cloud.request("DELETE", f"/{os.environ.get('CLOUD_TOKEN')}/{os.environ.get('OTHER_TOKEN')}")
        answer = cloud.getresponse().status
    except ConnectionRefusedError:
        answer = "refused"
    with open("answers", "a") as file:
        print(port, answer, os.environ.get("CLOUD_TOKEN"), file=file)
"""
program = ""


class Cloud(HTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.deleted: set[str] = set()


class Handler(BaseHTTPRequestHandler):
    server: Cloud

    def do_DELETE(self) -> None:
        self.server.deleted.add(self.path)
        self.send_response(204)
        self.end_headers()

    def log_message(self, format: str, *arguments: object) -> None:
        pass


class Confinement(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-confinement-")))
        self.cloud, self.other = self.serve(), self.serve()
        self.ports = [str(self.cloud.server_port), str(self.other.server_port)]

    def serve(self) -> Cloud:
        cloud = self.enterContext(Cloud())
        threading.Thread(target=cloud.serve_forever, daemon=True).start()
        self.addCleanup(cloud.shutdown)
        return cloud

    def kubeproof(self, expected: int, *words: str, before: tuple[str, ...] = ()) -> str:
        done = subprocess.run([*before, program, *words, "--", sys.executable, "-c", OPERATOR, *self.ports],
                              cwd=self.directory, env={**os.environ, "CLOUD_TOKEN": "one", "OTHER_TOKEN": "two"},
                              capture_output=True, text=True, check=False, timeout=280)
        self.assertEqual(done.returncode, expected, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def answers(self) -> set[str]:
        return set((self.directory / "answers").read_text(encoding="utf-8").splitlines())

    def test_by_default_it_has_no_variable_and_reaches_no_server(self) -> None:
        self.kubeproof(3, "hunt", "operator", *FLAGS)
        self.assertEqual(self.answers(), {f"{port} refused None" for port in self.ports})

    def test_so_it_is_in_a_replay(self) -> None:
        finding = {"apiVersion": "chaos.kubeproof/v1", "kind": "OperatorFinding", "rule": "panics", "flags": FLAGS}
        (self.directory / "finding.yaml").write_text(json.dumps(finding), encoding="utf-8")
        self.kubeproof(3, "report", "replay", "finding.yaml")
        self.assertEqual(self.answers(), {f"{port} refused None" for port in self.ports})

    def test_flags_give_it_exactly_what_they_name(self) -> None:
        self.kubeproof(3, "hunt", "operator", *FLAGS, f"--allow-host=localhost:{self.ports[0]}",
                       "--pass-env=CLOUD_TOKEN")
        self.assertEqual(self.answers(), {f"{self.ports[0]} 204 one", f"{self.ports[1]} refused one"})
        self.assertEqual((self.cloud.deleted, self.other.deleted), ({"/one/None"}, set()))

    def test_without_confinement_it_reaches_all_servers_but_has_no_variable(self) -> None:
        self.kubeproof(3, "hunt", "operator", *FLAGS, "--confine=false")
        self.assertEqual((self.cloud.deleted, self.other.deleted), ({"/None/None"}, {"/None/None"}))

    def test_it_is_not_started_where_it_cannot_be_confined(self) -> None:
        # The limit belongs to the new user namespace, and ends with it.
        script = 'echo 0 >/proc/sys/user/max_net_namespaces && exec "$@"'
        limited = "unshare", "--map-root-user", "sh", "-c", script, "sh"
        self.assertIn("add --confine=false", self.kubeproof(3, "hunt", "operator", *FLAGS, before=limited))
        self.assertFalse((self.directory / "answers").exists())

    def test_bad_flags_are_named(self) -> None:
        for flags, message in ((["--allow-host=localhost"], "expected HOST:PORT"),
                               (["--allow-host=localhost:1", "--confine=false"], "allows all hosts"),
                               (["--pass-env=CLOUD_TOKN"], "CLOUD_TOKN is not set"),
                               (["--pass-env=A=b"], "without their values")):
            with self.subTest(flags):
                self.assertIn(message, self.kubeproof(2, "hunt", "operator", *FLAGS, *flags))

    def test_a_dry_run_downloads_no_base_of_a_kustomization(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as server:
            remote = f"http://127.0.0.1:{server.getsockname()[1]}/operator.yaml"
            (self.directory / "kustomization.yaml").write_text(f"resources: [{remote}]", encoding="utf-8")
            self.assertIn("a dry run downloads nothing",
                          self.kubeproof(2, "hunt", "operator", "--install=.", "--dry-run"))
            server.setblocking(False)
            self.assertRaises(BlockingIOError, server.accept)


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    program = os.path.abspath(options.kubeproof)
    if subprocess.run(["unshare", "--map-root-user", "--net", "true"], check=False).returncode != 0:
        not_run("this machine allows no namespaces")
    unittest.main(argv=[sys.argv[0], *rest])
