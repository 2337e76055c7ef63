"""Has the API server ask an operator about the Sites of one namespace.

The operator gets $WEBHOOK_PORT, of 127.0.0.1, and $WEBHOOK_CERTIFICATES, a folder with tls.crt and tls.key. There it
answers admission reviews at /default and /check.
"""

import base64
import os
import subprocess
import urllib.error
from typing import Any

from harness.cluster import Admin
from harness.ports import free_port

API = "/apis/admissionregistration.k8s.io/v1/"
KINDS = {"default": "MutatingWebhookConfiguration", "check": "ValidatingWebhookConfiguration"}


class Webhooks:
    def __init__(self, admin: Admin, group: str, namespace: str, folder: str) -> None:
        self.admin, self.group, self.namespace = admin, group, namespace
        self.port = free_port()
        self.folder = os.path.join(folder, namespace + ".certificates")
        os.mkdir(self.folder)
        self.certificate = os.path.join(self.folder, "tls.crt")
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2",
                        "-subj", "/CN=operator", "-addext", "subjectAltName=IP:127.0.0.1",
                        "-keyout", os.path.join(self.folder, "tls.key"), "-out", self.certificate],
                       check=True, capture_output=True)

    def environment(self) -> dict[str, str]:
        return {"WEBHOOK_PORT": str(self.port), "WEBHOOK_CERTIFICATES": self.folder}

    def path(self, kind: str) -> str:
        return API + kind.lower() + "s"

    def configuration(self, path: str) -> dict[str, Any]:
        with open(self.certificate, "rb") as file:
            authority = base64.b64encode(file.read()).decode()
        return {"metadata": {"name": self.namespace}, "webhooks": [{
            "name": f"{path}.{self.group}",
            "clientConfig": {"url": f"https://127.0.0.1:{self.port}/{path}", "caBundle": authority},
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": self.namespace}},
            "rules": [{"apiGroups": [self.group], "apiVersions": ["v1"], "resources": ["sites"],
                       "operations": ["CREATE", "UPDATE"]}],
            "sideEffects": "None", "admissionReviewVersions": ["v1"]}]}

    def register(self) -> None:
        for path, kind in KINDS.items():
            self.admin.call(self.path(kind), self.configuration(path))

    def remove(self) -> None:
        for kind in KINDS.values():
            try:
                self.admin.call(f"{self.path(kind)}/{self.namespace}", method="DELETE")
            except urllib.error.HTTPError as error:
                if error.code != 404:
                    raise
