#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Installs releases from a mirror on loopback: download_test.py --kubeproof PROGRAM [TEST...]

The binaries are scripts that report a version and otherwise exit with 7, so no cluster starts.
"""
import base64
import contextlib
import hashlib
import os
import platform
import select
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from harness.script import argument_parser

BINARIES = ["kube-apiserver", "kube-controller-manager", "kube-proxy", "kube-scheduler", "kubelet"]
ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
PATIENCE = 120
program = ""


def binary(version):
    return (f'#!/bin/sh\nif [ "$1" = --version ]; then echo Kubernetes v{version}; exit; fi\n'
            f"echo ran {version}; exit 7\n").encode()


def path_of(version, name):
    return f"/release/v{version}/bin/linux/{ARCHITECTURE}/{name}"


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def reply(self, status, body=b"", **headers):
        self.send_response(status)
        for name, value in {"Content-Length": len(body), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        self.server.requests.append((self.path, self.headers["Authorization"]))
        file = self.server.files.get(self.path, self.server.default)
        file(self) if callable(file) else self.reply(200, file)

    def do_CONNECT(self):
        self.server.requests.append((self.path, None))
        self.send_response(200)
        self.end_headers()
        self.close_connection = True
        with socket.create_connection(self.server.upstream) as upstream:
            other = {upstream: self.connection, self.connection: upstream}
            while (ready := select.select(list(other), [], [], PATIENCE)[0]) and (data := ready[0].recv(1 << 16)):
                other[ready[0]].sendall(data)

    def log_message(self, *_):
        pass


class Server(ThreadingHTTPServer):
    def __init__(self, tls=None):
        super().__init__(("127.0.0.1", 0), Handler)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.address = f"127.0.0.1:{self.server_port}"
        self.files, self.requests = {}, []
        self.default = lambda handler: handler.reply(404)
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def handle_error(self, *_):
        """A client may drop its connection at any time."""

    def publish(self, version, content=None):
        """As in kubernetes/release, neither a checksum nor a version marker ends with a line break."""
        content = content or binary(version)
        for name in BINARIES:
            self.files[path_of(version, name)] = content
            self.files[path_of(version, name) + ".sha256"] = hashlib.sha256(content).hexdigest().encode()
        self.files[f"/release/stable-{'.'.join(version.split('.')[:2])}.txt"] = f"v{version}".encode()


class Downloads(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory(prefix="download-test-")
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name)
        self.cache = self.directory / "kubeproof/kubernetes"
        self.mirror = self.start()
        self.mirror.publish("1.36.2")
        self.environment = {"PATH": directory.name, "TMPDIR": directory.name, "XDG_CACHE_HOME": directory.name,
                            "KUBEPROOF_KUBERNETES_MIRROR": f"http://{self.mirror.address}/release"}

    def start(self, tls=None):
        server = Server(tls)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def set_mirror(self, url):
        self.environment["KUBEPROOF_KUBERNETES_MIRROR"] = url

    def micromamba(self, script):
        """The fifth argument is the prefix."""
        (self.directory / "micromamba").write_text(f'#!/bin/sh\nPATH=/usr/bin:/bin\nmkdir -p "$5/bin"\n{script}\n')
        (self.directory / "micromamba").chmod(0o755)

    def package(self, version, directory):
        directory.mkdir(parents=True)
        for name in BINARIES:
            (directory / name).write_bytes(binary(version))
            (directory / name).chmod(0o755)
        return directory

    def launch(self, *words):
        return subprocess.Popen([program, *words], env=self.environment, cwd=self.directory, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                preexec_fn=lambda: [signal.signal(each, signal.SIG_DFL)
                                                    for each in (signal.SIGINT, signal.SIGHUP)])

    def kubeproof(self, *words):
        with self.launch(*words) as process:
            try:
                output = process.communicate(timeout=PATIENCE)[0]
            finally:
                process.kill()
        self.assertEqual(process.returncode, 3, output)
        return output

    def assert_runs(self, wanted, version):
        output = self.kubeproof("up", "--kubernetes", wanted)
        self.assertIn(f"ended with exit status 7:\n  ran {version}\n", output)
        return output

    def assert_fails(self, wanted, message):
        output = self.kubeproof("up", "--kubernetes", wanted)
        self.assertIn(message, output)
        self.assertEqual(os.listdir(self.cache), ["lock"])
        return output

    def test_a_release_is_downloaded_once(self):
        self.mirror.publish("1.36.3")
        self.assert_runs("1.36.2", "1.36.2")
        self.assertEqual(sorted(os.listdir(self.cache / "1.36.2/bin")), BINARIES)
        self.set_mirror("off")
        self.assertNotIn("kubeproof: ", self.assert_runs("v1.36.2", "1.36.2"))

    def test_parallel_commands_share_a_download(self):
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda _: self.assert_runs("1.36.2", "1.36.2"), range(3)))
        self.assertEqual(len(self.mirror.requests), 2 * len(BINARIES))

    def test_a_pre_release_is_downloaded(self):
        self.mirror.publish("1.37.0-rc.1")
        self.assert_runs("1.37.0-rc.1", "1.37.0-rc.1")

    def test_conda_forge_comes_first(self):
        self.micromamba(f'cp {self.package("1.36.1", self.directory / "package")}/* "$5/bin"')
        self.assert_runs("1.36.1", "1.36.1")
        self.assertIn("using Kubernetes v1.36.1 for 1.36", self.assert_runs("1.36", "1.36.1"))
        self.assertEqual(self.mirror.requests, [])
        self.assert_runs("1.36.2", "1.36.2")  # the package is another release

    def test_the_package_of_a_short_version_serves_its_patch_release(self):
        self.micromamba(f'cp {self.package("1.36.1", self.directory / "package")}/* "$5/bin"')
        self.assert_runs("1.36", "1.36.1")
        self.assertNotIn("installing", self.assert_runs("1.36.1", "1.36.1"))

    def test_a_release_that_conda_forge_lacks_is_downloaded(self):
        self.micromamba("echo nothing provides it >&2; exit 1")
        output = self.assert_fails("1.36.9", path_of("1.36.9", "kube-apiserver.sha256: not found"))
        self.assertIn("nothing provides it", output)
        self.assertNotIn("nothing provides it", self.assert_runs("1.36.2", "1.36.2"))

    def test_a_short_version_names_its_release_and_keeps_it(self):
        for _ in range(2):
            self.assertIn("using Kubernetes v1.36.2 for 1.36", self.assert_runs("1.36", "1.36.2"))
            self.mirror.publish("1.36.3")
        self.set_mirror("off")
        self.assert_runs("1.36.2", "1.36.2")

    def test_a_short_version_chooses_again_if_its_release_was_removed(self):
        self.assert_runs("1.36", "1.36.2")
        (self.cache / "1.36.2").rename(self.directory / "removed")
        self.mirror.publish("1.36.3")
        self.assert_runs("1.36", "1.36.3")

    def test_the_cache_of_an_earlier_kubeproof_works_offline(self):
        self.set_mirror("off")
        for name, version in (("1.34.3", "1.34.3"), ("1.30", "1.30.3")):
            self.package(version, self.cache / name / "bin")
            (self.cache / name / "complete").touch()
            output = self.assert_runs(name, version)
        self.assertIn("using Kubernetes v1.30.3 for 1.30", output)
        self.assert_runs("1.30.3", "1.30.3")
        self.assertIn("could not be installed", self.kubeproof("up", "--kubernetes=1.30.2"))

    def plant(self, *names):
        paths = [self.cache / name for name in names]
        for path in paths:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text("mine")
        return paths

    def test_an_entry_of_the_user_is_refused(self):
        paths = self.plant("1.36.2/bin/kube-apiserver", "1.36.2/notes", "1.35/notes", "1.34.1", "own/kubelet")
        (self.cache / "1.34.2").symlink_to("own")
        for version in ("1.36.2", "1.36", "1.35", "1.34.1", "1.34.2"):
            self.assertIn("kubeproof has not installed it", self.kubeproof("up", "--kubernetes", version))
        self.assertEqual([path.read_text() for path in paths], ["mine"] * len(paths))
        self.assertTrue((self.cache / "1.34.2").is_symlink())

    def test_an_incomplete_entry_is_moved_aside_once_its_release_is_installed(self):
        self.plant("1.36.2/bin/kubelet", "1.36.2.original", "1.36/conda-meta/history", "1.36/lib/a",
                   "1.35.1/bin/kubelet")
        self.assertIn("could not be installed", self.kubeproof("up", "--kubernetes=1.35.1"))
        self.assertIn("moved the incomplete", self.assert_runs("1.36", "1.36.2"))
        for name in "1.36.2.original-2/bin/kubelet", "1.36.2.original", "1.36.original/lib/a", "1.35.1/bin/kubelet":
            self.assertEqual((self.cache / name).read_text(), "mine")

    def test_a_damaged_entry_is_named(self):
        self.assert_runs("1.36", "1.36.2")
        binary_path = self.cache / "1.36.2/bin/kube-apiserver"
        for damage in (lambda: binary_path.write_text("#!/bin/sh\nexit 139\n"), binary_path.unlink):
            damage()
            self.assertIn(f"Remove {self.cache.resolve()}/1.36.2 to", self.kubeproof("up", "--kubernetes=1.36"))

    def test_a_newer_release_than_is_known_causes_a_warning(self):
        self.mirror.publish("1.99.0")
        self.assertIn("warning: Kubernetes v1.99.0 is newer than", self.assert_runs("1.99.0", "1.99.0"))

    def test_a_bad_checksum_fails_each_command(self):
        self.mirror.files[path_of("1.36.2", "kube-proxy")] += b"#"
        for command in (["up"], ["conform"], ["history", "record", "--workload=kube-register"],
                        ["chaos", "run", "pod-loss"], ["upgrade", "--to=1.37.0"],
                        ["conform", "compare", "--with=1.37.0"], ["hunt", "kubernetes"]):
            self.assertIn("kube-proxy has the checksum", self.kubeproof(*command, "--kubernetes=1.36.2"))
            self.assertEqual(os.listdir(self.cache), ["lock"])
        self.assert_fails("1.36", "kube-proxy has the checksum")

    def test_broken_files_are_refused(self):
        def cut(handler):
            handler.reply(200, b"#!", **{"Content-Length": 1000})
            handler.close_connection = True

        kubelet = path_of("1.36.2", "kubelet")
        for path, content, message in (
                (kubelet, cut, "kubelet: connection lost"),
                (kubelet, self.mirror.default, "kubelet: not found"),
                (kubelet, lambda handler: handler.reply(302, Location=kubelet), "in circles"),
                (kubelet + ".sha256", b"<html>", "does not contain a SHA-256 checksum"),
                (kubelet + ".sha256", b"0" * 10000, "too large"),
                ("/release/stable-1.36.txt", b"v1.36.2/../..", "does not name a release of 1.36"),
                ("/release/stable-1.36.txt", b"v1.35.2", "does not name a release of 1.36")):
            self.mirror.publish("1.36.2")
            self.mirror.files[path] = content
            self.assert_fails("1.36", message)

    def test_binaries_of_another_release_are_refused(self):
        self.mirror.publish("1.36.2", binary("1.36.20"))
        self.assert_fails("1.36.2", 'reports "Kubernetes v1.36.20"')

    def test_a_wrong_setting_is_named(self):
        for setting in ("mirror.invalid", "ftp://mirror.invalid", "http://", "off"):
            self.set_mirror(setting)
            self.assert_fails("1.36.2", "download: KUBEPROOF_KUBERNETES_MIRROR")

    def test_a_password_that_lacks_percent_encoding_is_not_shown(self):
        for password in ("abc/SECRET", "p@127.0.0.1/SECRET", "1/SECRET", "SECRET?a", "SECRET#a"):
            self.set_mirror(f"http://localhost:{password}@{self.mirror.address}/release")
            self.assertNotIn("SECRET", self.assert_fails("1.36.2", "percent-encode"))

    @contextlib.contextmanager
    def stalled(self, *command):
        """Yields a process that has downloaded some binaries, and half of another."""
        reached, ended = threading.Event(), threading.Event()

        def stall(handler):
            handler.reply(200, b"#!", **{"Content-Length": 1000})
            reached.set()
            ended.wait(PATIENCE)

        self.mirror.files[path_of("1.36.2", "kubelet")] = stall
        with self.launch(*command, "--kubernetes=1.36.2") as process:
            try:
                self.assertTrue(reached.wait(PATIENCE))
                yield process
            finally:
                process.kill()
                ended.set()

    def test_a_signal_leaves_nothing(self):
        for command, each in (("up", signal.SIGINT), ("up", signal.SIGTERM), ("up", signal.SIGHUP),
                              ("conform", signal.SIGINT)):
            with self.stalled(command) as process:
                process.send_signal(each)
                self.assertIn(process.wait(PATIENCE), (-each, 3))
            self.assertEqual(os.listdir(self.cache), ["lock"])

    def test_a_signal_ends_micromamba_and_starts_no_download(self):
        self.micromamba(f"kill -TERM $PPID; exec sleep {2 * PATIENCE}")
        with self.launch("up", "--kubernetes=1.36.2") as process:
            self.assertIn(process.wait(PATIENCE), (-signal.SIGTERM, 3))
        self.assertEqual((os.listdir(self.cache), self.mirror.requests), (["lock"], []))

    def test_the_remains_of_a_killed_download_are_replaced(self):
        with self.stalled("up"):
            pass
        self.mirror.publish("1.36.2")
        self.assert_runs("1.36.2", "1.36.2")

    def test_a_password_is_neither_shown_nor_sent_along_a_redirect(self):
        login = "Basic " + base64.b64encode(b"ann:open@sesame").decode()
        front = self.start()
        front.default = lambda handler: (handler.reply(302, Location=f"http://{self.mirror.address}{handler.path}")
                                         if handler.headers["Authorization"] == login
                                         else handler.reply(401, **{"WWW-Authenticate": 'Basic realm="r"'}))
        self.set_mirror(f"http://ann:open%40sesame@{front.address}/release/")
        self.assertNotIn("sesame", self.assert_runs("1.36.2", "1.36.2"))
        self.assertEqual({authorization for _, authorization in self.mirror.requests}, {None})

    def test_http_goes_through_the_proxy_without_a_tunnel(self):
        login = "Basic " + base64.b64encode(b"ann:open@sesame").decode()
        proxy = self.start()
        proxy.default = lambda handler: (
            handler.reply(200, self.mirror.files[handler.path.removeprefix("http://mirror.invalid:81")])
            if (handler.headers["Proxy-Authorization"], handler.headers["Host"]) == (login, "mirror.invalid:81")
            else handler.reply(407))
        self.set_mirror("http://mirror.invalid:81/release")
        self.environment["HTTP_PROXY"] = f"http://ann:wrong@{proxy.address}"
        self.assert_fails("1.36.2", f"proxy {proxy.address} refuses: 407")
        self.environment["HTTP_PROXY"] = f"http://ann:open%40sesame@{proxy.address}"
        self.assert_runs("1.36.2", "1.36.2")
        self.assertEqual([path for path, _ in proxy.requests if not path.startswith("http://mirror.invalid:81/")], [])

    def test_https_goes_through_the_proxy_and_is_verified(self):
        certificate, key = self.directory / "own.pem", self.directory / "key.pem"
        for file in (self.directory / "other.pem", certificate):
            subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                            "-subj", "/CN=mirror", "-addext", "subjectAltName=DNS:mirror.invalid", "-out", file,
                            "-keyout", key], capture_output=True, check=True, timeout=PATIENCE)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        secure, proxy = self.start(tls), self.start()
        proxy.upstream = secure.server_address
        self.set_mirror("https://mirror.invalid/release")
        self.environment.update(HTTPS_PROXY="http://" + proxy.address, SSL_CERT_FILE=str(self.directory / "other.pem"))
        self.assert_fails("1.36.2", "certificate")
        self.environment["SSL_CERT_FILE"] = str(certificate)
        secure.default = lambda handler: handler.reply(302, Location=f"http://{self.mirror.address}{handler.path}")
        self.assert_fails("1.36.2", "cleartext")
        secure.publish("1.36.2")
        self.assert_runs("1.36.2", "1.36.2")
        self.assertEqual({path for path, _ in proxy.requests}, {"mirror.invalid:443"})


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    program = os.path.realpath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
