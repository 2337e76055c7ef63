"""A control plane whose parts are started one by one, with the files and flags that kubeadm would give them."""

import json
import os
import shutil
import ssl
import subprocess
import tempfile
import urllib.error
import urllib.request
from typing import Any

from harness.ports import free_ports
from harness.processes import die_with_parent
from harness.waiting import wait_until

# The process line of the roadmap. Its folder, ports and addresses are replaced by those of the test.
APISERVER_FLAGS = """
--advertise-address=192.0.2.13 --allow-privileged=true --authorization-mode=Node,RBAC --client-ca-file={pki}/ca.crt
--enable-admission-plugins=NodeRestriction --enable-bootstrap-token-auth=true --etcd-cafile={pki}/etcd-ca.crt
--etcd-certfile={pki}/apiserver-etcd-client.crt --etcd-keyfile={pki}/apiserver-etcd-client.key
--etcd-servers=https://127.0.0.1:{store} --kubelet-client-certificate={pki}/apiserver-kubelet-client.crt
--kubelet-client-key={pki}/apiserver-kubelet-client.key --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
--proxy-client-cert-file={pki}/front-proxy-client.crt --proxy-client-key-file={pki}/front-proxy-client.key
--requestheader-allowed-names=front-proxy-client --requestheader-client-ca-file={pki}/front-proxy-ca.crt
--requestheader-extra-headers-prefix=X-Remote-Extra- --requestheader-group-headers=X-Remote-Group
--requestheader-username-headers=X-Remote-User --secure-port={port}
--service-account-issuer=https://kubernetes.default.svc.cluster.local --service-account-key-file={pki}/sa.pub
--service-account-signing-key-file={pki}/sa.key --service-cluster-ip-range=10.96.0.0/12
--tls-cert-file={pki}/apiserver.crt --tls-private-key-file={pki}/apiserver.key
"""

# Name of the files, subject, and who signs it.
CERTIFICATES = [
    ("ca", "/CN=kubernetes", ""),
    ("etcd-ca", "/CN=etcd-ca", ""),
    ("front-proxy-ca", "/CN=front-proxy-ca", ""),
    ("apiserver", "/CN=kube-apiserver", "ca"),
    ("apiserver-kubelet-client", "/CN=kube-apiserver-kubelet-client", "ca"),
    ("admin", "/CN=admin/O=system:masters", "ca"),
    ("robin", "/CN=robin", "ca"),
    ("node", "/CN=system:node:by-hand/O=system:nodes", "ca"),
    ("etcd", "/CN=etcd", "etcd-ca"),
    ("apiserver-etcd-client", "/CN=kube-apiserver-etcd-client", "etcd-ca"),
    ("front-proxy-client", "/CN=front-proxy-client", "front-proxy-ca"),
    ("other-proxy", "/CN=other-proxy", "front-proxy-ca"),
]


class ByHand:
    """Its certificates and processes, in a folder of its own."""

    def begin(self, program: str) -> None:
        """Starts the store."""
        self.program = program
        self.folder = tempfile.mkdtemp(prefix="by-hand-")
        self.processes: list[subprocess.Popen[bytes]] = []
        self.store, peer, self.port = free_ports(3)
        self.make_keys()
        clients, peers = f"https://127.0.0.1:{self.store}", f"http://127.0.0.1:{peer}"
        self.start("store", f"--data-dir={self.folder}/etcd", f"--listen-client-urls={clients}",
                   f"--advertise-client-urls={clients}", f"--listen-peer-urls={peers}",
                   f"--initial-advertise-peer-urls={peers}", f"--initial-cluster=default={peers}",
                   "--client-cert-auth=true", f"--trusted-ca-file={self.folder}/etcd-ca.crt",
                   f"--cert-file={self.folder}/etcd.crt", f"--key-file={self.folder}/etcd.key")

    def make_keys(self) -> None:
        def openssl(words: str) -> None:
            subprocess.run(["openssl", *words.split()], cwd=self.folder, check=True, capture_output=True)
        authority = "-addext keyUsage=keyCertSign,digitalSignature"  # Python 3.13 refuses a CA without a key usage
        for name, subject, signer in CERTIFICATES:
            signed = (f"-CA {signer}.crt -CAkey {signer}.key -addext basicConstraints=CA:FALSE "
                      "-addext subjectAltName=IP:127.0.0.1,DNS:localhost") if signer else authority
            openssl(f"req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj {subject} "
                    f"-keyout {name}.key -out {name}.crt {signed}")
        openssl("genrsa -out sa.key 2048")
        openssl("rsa -in sa.key -pubout -out sa.pub")

    def apiserver_flags(self, port: int) -> list[str]:
        return APISERVER_FLAGS.format(pki=self.folder, store=self.store, port=port).split()

    def start_apiserver(self, port: int, *more: str) -> "subprocess.Popen[bytes]":
        server = self.start("apiserver", *self.apiserver_flags(port), *more)
        if not wait_until(lambda: self.ask("/readyz", port=port)[0] == 200, 30):
            raise AssertionError(self.log())
        return server

    def start(self, *words: str) -> "subprocess.Popen[bytes]":
        with open(os.path.join(self.folder, "log"), "ab") as log:
            self.processes.append(subprocess.Popen([self.program, "tool", "component", *words],
                                                   stdin=subprocess.DEVNULL,
                                                   stdout=log, stderr=log, preexec_fn=die_with_parent))
        return self.processes[-1]

    def kubeconfig(self, user: str) -> str:
        path = os.path.join(self.folder, user + ".conf")
        cluster = {"server": f"https://127.0.0.1:{self.port}", "certificate-authority": "ca.crt"}
        with open(path, "w", encoding="utf-8") as file:
            json.dump({"current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}],
                       "clusters": [{"name": "c", "cluster": cluster}],
                       "users": [{"name": "u", "user": {"client-certificate": user + ".crt",
                                                        "client-key": user + ".key"}}]}, file)
        return path

    def ask(self, path: str, body: Any = None, user: str = "admin", headers: dict[str, str] | None = None,
            port: int = 0, method: str | None = None) -> tuple[int, str]:
        """Status and text; status 0 while nobody answers. `user` names a certificate; "" for none."""
        context = ssl.create_default_context(cafile=f"{self.folder}/ca.crt")
        if user:
            context.load_cert_chain(f"{self.folder}/{user}.crt", f"{self.folder}/{user}.key")
        request = urllib.request.Request(f"https://127.0.0.1:{port or self.port}{path}",
                                         body and json.dumps(body).encode(),
                                         {"content-type": "application/json", **(headers or {})}, method=method)
        try:
            with urllib.request.urlopen(request, context=context, timeout=30) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as error:
            return error.code, error.read().decode()
        except OSError as error:
            return 0, str(error)

    def call(self, path: str, body: Any = None, **how: Any) -> Any:
        status, text = self.ask(path, body, **how)
        if not 200 <= status < 300:
            raise AssertionError(f"{path}: {status} {text}")
        return json.loads(text)

    def log(self) -> str:
        with open(os.path.join(self.folder, "log"), encoding="utf-8", errors="replace") as log:
            return log.read()[-4000:]

    def end(self) -> None:
        for process in reversed(self.processes):
            process.kill()
            process.wait()
        shutil.rmtree(self.folder)
