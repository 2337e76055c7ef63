"""company.py ROLE VALUE: a stand-in for a controller that a company runs in its clusters. It runs until it is killed.

`inject ordinary|native` is a webhook that adds a sidecar to pods. It reads webhook.key and webhook.crt.
`add objects|quotas` puts objects into each new namespace. It reads $KUBECONFIG.
"""

import base64
import http.client
import http.server
import json
import os
import select
import ssl
import sys
import tempfile
import urllib.parse
from pathlib import Path

import yaml
from harness.lab import CLIENT_ADDRESS, TEST_IMAGE, Object

WEBHOOK_PORT = 8443
# Its name sorts before those of the tests' containers, as statuses are sorted.
SIDECAR = {"name": "agent", "image": TEST_IMAGE, "imagePullPolicy": "IfNotPresent", "args": ["sleep"],
           "resources": {"requests": {"cpu": "1m", "memory": "8Mi"}, "limits": {"cpu": "500m", "memory": "64Mi"}},
           "securityContext": {"runAsNonRoot": True, "runAsUser": 1337, "allowPrivilegeEscalation": False,
                               "capabilities": {"drop": ["ALL"]}, "seccompProfile": {"type": "RuntimeDefault"}}}
# The paths of collections, with the name and the other fields of an object.
ADDED: dict[str, list[tuple[str, str, Object]]] = {
    "objects": [
        ("/api/v1/namespaces/{}/configmaps", "company-ca", {"data": {"ca.crt": "none"}}),
        ("/api/v1/namespaces/{}/secrets", "company-pull",
         {"type": "kubernetes.io/dockerconfigjson", "stringData": {".dockerconfigjson": '{"auths": {}}'}}),
        ("/api/v1/namespaces/{}/serviceaccounts", "builder", {}),
        ("/api/v1/namespaces/{}/serviceaccounts", "deployer", {}),
        ("/apis/rbac.authorization.k8s.io/v1/namespaces/{}/rolebindings", "company-deployers",
         {"roleRef": {"kind": "ClusterRole", "name": "edit"},
          "subjects": [{"kind": "ServiceAccount", "name": "deployer"}]})],
    "quotas": [
        ("/api/v1/namespaces/{}/limitranges", "company-defaults", {"spec": {"limits": [{
            "type": "Container", "defaultRequest": {"cpu": "5m", "memory": "20Mi"},
            "default": {"cpu": "1", "memory": "256Mi"}}]}}),
        ("/api/v1/namespaces/{}/resourcequotas", "company-share",
         {"spec": {"hard": {"pods": "1500", "services": "500", "services.loadbalancers": "0"}}}),
        ("/apis/networking.k8s.io/v1/namespaces/{}/networkpolicies", "company-deny",
         {"spec": {"podSelector": {}, "policyTypes": ["Ingress"]}})],
}


def sidecar_patch(pod: Object, kind: str) -> list[Object]:
    """Like the injectors of service meshes, it leaves pods of the host network and of Windows alone."""
    spec = pod.get("spec", {})
    first, others = spec.get("initContainers") or [], spec.get("containers") or []
    has_it = any(container.get("name") == SIDECAR["name"] for container in first + others)
    if has_it or not others or spec.get("hostNetwork") or spec.get("os", {}).get("name") == "windows":
        return []
    if kind == "ordinary":
        return [{"op": "add", "path": "/spec/containers/-", "value": SIDECAR}]
    return [{"op": "add", "path": "/spec/initContainers", "value": [{**SIDECAR, "restartPolicy": "Always"}, *first]}]


def injector(kind: str, address: tuple[str, int], directory: Path) -> http.server.HTTPServer:
    class Webhook(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True

        def do_POST(self) -> None:
            request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["request"]
            patch = json.dumps(sidecar_patch(request["object"], kind))
            body = json.dumps({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": {
                "uid": request["uid"], "allowed": True, "patchType": "JSONPatch",
                "patch": base64.b64encode(patch.encode()).decode()}}).encode()
            self.send_response_only(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    class Server(http.server.ThreadingHTTPServer):
        request_queue_size = 256

    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(directory / "webhook.crt", directory / "webhook.key")
    server = Server(address, Webhook)
    server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    return server


def inject(kind: str) -> None:
    with injector(kind, (CLIENT_ADDRESS, WEBHOOK_PORT), Path()) as server:
        server.serve_forever()


def api_server() -> tuple[str, ssl.SSLContext]:
    config = yaml.safe_load(Path(os.environ["KUBECONFIG"]).read_text(encoding="utf-8"))
    cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
    tls = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
    with tempfile.NamedTemporaryFile(buffering=0) as file:
        file.write(b"".join(base64.b64decode(user[key]) for key in ("client-certificate-data", "client-key-data")))
        tls.load_cert_chain(file.name)
    return urllib.parse.urlsplit(cluster["server"]).netloc, tls


def add(kind: str) -> None:
    """Errors are logged and not retried: the namespace may be terminating, or a breakage may refuse the object."""
    address, tls = api_server()
    watcher, writer = (http.client.HTTPSConnection(address, context=tls) for _ in range(2))
    watcher.request("GET", "/api/v1/namespaces?watch=true&timeoutSeconds=86400")
    for event in map(json.loads, watcher.getresponse()):
        namespace = event["object"]["metadata"]["name"]
        if event["type"] != "ADDED" or namespace == "default" or namespace.startswith("kube-"):
            continue
        for path, name, fields in ADDED[kind]:
            if writer.sock is not None and select.select([writer.sock], [], [], 0)[0]:
                writer.close()  # the server has closed the idle connection
            writer.request("POST", path.format(namespace), json.dumps({"metadata": {"name": name}, **fields}),
                           {"Content-Type": "application/json"})
            response = writer.getresponse()
            text = response.read()
            if response.status != 201:
                print(namespace, name, text.decode(), flush=True)


if __name__ == "__main__":
    {"inject": inject, "add": add}[sys.argv[1]](sys.argv[2])
