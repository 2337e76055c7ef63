"""An API server on a store of its own, started as envtest starts one, and a client for it."""

import http.client
import json
import os
import ssl
import subprocess
from dataclasses import dataclass
from typing import Any

from harness.ports import free_ports
from harness.processes import die_with_parent
from harness.waiting import wait_until

__all__ = ["Answer", "Server", "bundled_apiserver"]

START_SECONDS = 120
# Each token is the name of its user.
TOKENS = 'admin,admin,1,system:masters\naudited,audited,2,system:masters\nnobody,nobody,3\n'
AUDIT_POLICY = {"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "omitManagedFields": True, "rules": [
    {"level": "None", "users": ["admin", "system:apiserver"]}, {"level": "RequestResponse"}]}


@dataclass
class Answer:
    code: int
    body: Any
    warnings: list[str]


def bundled_apiserver(kubeproof: str, folder: str) -> str:
    programs = os.path.join(folder, "programs")
    subprocess.run([kubeproof, "envtest", "--dir", programs], check=True, capture_output=True)
    return os.path.join(programs, "kube-apiserver")


class Server:
    def __init__(self, kubeproof: str, command: list[str], folder: str) -> None:
        self.folder = folder
        self.processes: list[subprocess.Popen[bytes]] = []
        client, peer, self.port = free_ports(3)
        self.start([kubeproof, "tool", "component", "store", "--name", "default", "--data-dir", self.path("data"),
                    "--unsafe-no-fsync", f"--listen-client-urls=http://127.0.0.1:{client}",
                    f"--advertise-client-urls=http://127.0.0.1:{client}",
                    f"--listen-peer-urls=http://127.0.0.1:{peer}"])
        subprocess.run(["openssl", "ecparam", "-genkey", "-noout", "-name", "prime256v1", "-out", self.path("key")],
                       check=True, capture_output=True)
        for name, text in (("tokens", TOKENS), ("policy", json.dumps(AUDIT_POLICY))):
            with open(self.path(name), "w", encoding="utf-8") as file:
                file.write(text)
        self.start([*command, f"--etcd-servers=http://127.0.0.1:{client}", f"--secure-port={self.port}",
                    "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
                    "--cert-dir", self.path("certificates"), "--token-auth-file", self.path("tokens"),
                    "--authorization-mode=RBAC", "--service-cluster-ip-range=10.0.0.0/24",
                    "--service-account-issuer=https://issuer.test", "--service-account-key-file", self.path("key"),
                    "--service-account-signing-key-file", self.path("key"),
                    "--disable-admission-plugins=ServiceAccount", "--audit-policy-file", self.path("policy"),
                    "--audit-log-path", self.path("audit")])
        unverified = ssl.create_default_context()
        unverified.check_hostname, unverified.verify_mode = False, ssl.CERT_NONE
        self.connection = http.client.HTTPSConnection("127.0.0.1", self.port, context=unverified, timeout=60)

    def path(self, name: str) -> str:
        return os.path.join(self.folder, name)

    def start(self, command: list[str]) -> None:
        with open(self.path("log"), "ab") as log:
            self.processes.append(subprocess.Popen(command, stdout=log, stderr=log, preexec_fn=die_with_parent))

    def __enter__(self) -> "Server":
        self.wait_until_ready()
        return self

    def __exit__(self, *_: object) -> None:
        for process in self.processes:
            process.kill()
            process.wait()

    def wait_until_ready(self) -> None:
        def has_ended() -> bool:
            return any(process.poll() is not None for process in self.processes)

        def is_ready() -> bool:
            try:
                return all(self.call("GET", path).code == 200 for path in ("/readyz", "/api/v1/namespaces/default"))
            except OSError:
                self.connection.close()
                return False

        if not wait_until(lambda: has_ended() or is_ready(), START_SECONDS) or has_ended():
            with open(self.path("log"), encoding="utf-8", errors="replace") as log:
                raise RuntimeError("the server does not start:\n" + log.read()[-2000:])

    def call(self, method: str, path: str, body: Any = None, headers: dict[str, str] | None = None) -> Answer:
        usual = {"Authorization": "Bearer admin", "Content-Type": "application/json", "User-Agent": "test"}
        self.connection.request(method, path, None if body is None else json.dumps(body), usual | (headers or {}))
        response = self.connection.getresponse()
        text = response.read().decode()
        is_json = "json" in response.headers.get("Content-Type", "") and text.count("\n{") == 0 and text != ""
        return Answer(response.status, json.loads(text) if is_json else text, response.headers.get_all("Warning", []))

    def audit_events(self, audit_id: str) -> list[Any]:
        """Waits for the last one, which may be written after the answer."""
        events: list[Any] = []

        def has_last() -> bool:
            with open(self.path("audit"), encoding="utf-8") as log:
                events[:] = [json.loads(line) for line in log if line.endswith("\n") and f'"{audit_id}"' in line]
            return any(event["stage"] == "ResponseComplete" or not event["user"] for event in events)

        wait_until(has_last, 10)
        return events
