"""`conform --quick --reach` with TLS servers outside of the cluster."""

import contextlib
import http.server
import ssl
import subprocess
import threading
from collections.abc import Iterator

from shared_cluster import Case, Cluster, output_of
from subjects import OUTSIDE_ADDRESS, Subject


@contextlib.contextmanager
def served(cluster: Cluster, name: str, address: str) -> Iterator[str]:
    """Yields the URL of a server whose self-signed certificate NAME.crt is for `address`."""
    certificate, key = cluster.scratch / f"{name}.crt", cluster.scratch / f"{name}.key"
    output_of("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
              f"/CN={name}", "-addext", f"subjectAltName=IP:{address}", "-out", certificate, "-keyout", key)
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    tls.load_cert_chain(certificate, key)

    class Handler(http.server.BaseHTTPRequestHandler):
        def handle(self) -> None:
            with contextlib.suppress(OSError), tls.wrap_socket(self.connection.dup(), server_side=True) as stream:
                stream.recv(4096)
                stream.sendall(b"HTTP/1.1 204 No Content\r\n\r\n")

    with http.server.ThreadingHTTPServer(("", 0), Handler, bind_and_activate=False) as server:
        server.socket.close()
        server.socket = Subject(cluster, "node-0").socket_outside()
        server.socket.bind((OUTSIDE_ADDRESS, 0))
        server.socket.listen(128)
        threading.Thread(target=server.serve_forever).start()
        try:
            yield f"https://{OUTSIDE_ADDRESS}:{server.socket.getsockname()[1]}/"
        finally:
            server.shutdown()


def verifies_certificates(cluster: Cluster) -> None:
    with served(cluster, "right", OUTSIDE_ADDRESS) as right, served(cluster, "wrong", "192.0.2.1") as wrong, \
            served(cluster, "private", OUTSIDE_ADDRESS) as private:
        trusted = cluster.scratch / "trusted.pem"
        trusted.write_text("".join((cluster.scratch / f"{name}.crt").read_text() for name in ("right", "wrong")))
        command = cluster.client("env", f"SSL_CERT_FILE={trusted}", cluster.program, "conform", "--quick", "--verbose",
                                 "--kubeconfig", cluster.kubeconfig, f"--reach={right},{wrong},{private}")
        done = subprocess.run(command, cwd=cluster.scratch, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              timeout=900, check=False)
    failed = [url for url in (right, wrong, private) if f"requests to {url} fail" in done.stdout]
    unverified = [url for url in (right, wrong, private) if f"certificate of {url} was not verified" in done.stdout]
    assert (done.returncode, failed, unverified) == (1, [wrong], [private]), done.stdout


CASES: dict[str, Case] = {"certificates": verifies_certificates}
