"""Substitutes for the images of the official tests, made from Debian's packages and from Go modules.

The tests get other registry names through KUBE_TEST_REPO_LIST, so no node can pull an original by mistake.
"""

import hashlib
import json
import re
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

from harness import releases
from harness.peers import Missing, cache, installed, of_conda_forge
from kubeproof.debian_packages import Packages, package_named, read_files
from kubeproof.errors import BuildFailed
from kubeproof.image_archive import write_archive
from kubeproof.image_layer import MERGED, Layer
from programs import sample_apiserver

HERE = Path(__file__).resolve().parent
REGISTRY = "official.test"
# The keys of KUBE_TEST_REPO_LIST.
REGISTRY_KEYS = ("promoterE2eRegistry", "buildImageRegistry", "gcEtcdRegistry", "gcRegistry", "sigStorageRegistry",
                 "privateRegistry", "cloudProviderGcpRegistry", "dockerLibraryRegistry")
TOOLS = ("base-files", "base-passwd", "bash", "bind9-dnsutils", "busybox", "conntrack", "coreutils", "curl", "grep",
         "hostname", "iproute2", "libc-bin", "mawk", "netbase", "netcat-openbsd", "nginx-light", "procps", "sed",
         "socat", "tar", "util-linux", "wget")
INSTALLERS = ("adduser", "debconf", "dpkg", "init-system-helpers", "lsb-base", "perl", "perl-base", "sysvinit-utils")
USERS = b"root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/home:/bin/false\n"
GROUPS = b"root:x:0:\nnobody:x:65534:\n"
NGINX = """user root; daemon off; pid /tmp/nginx.pid; error_log stderr; events {}
http { access_log /dev/stdout; server { listen 80; root /usr/share/nginx/html; } }
"""


class Image(NamedTuple):
    layers: list[str]
    config: dict[str, Any]


def applets_of(busybox: bytes) -> list[str]:
    with tempfile.TemporaryDirectory() as directory:
        program = Path(directory, "busybox")
        program.write_bytes(busybox)
        program.chmod(0o755)
        return [name for name in subprocess.check_output([program, "--list"], text=True).split() if name != "busybox"]


class Substitutes:
    def __init__(self, programs: Path, directory: Path) -> None:
        self.programs, self.directory = programs, directory
        self.packages = Packages(str(cache() / "peers/official-packages"))
        static = self.packages.of(["busybox-static", "bash-static"], ["passwd"])
        self.busybox = read_files(package_named("busybox-static", static), "bin/")["bin/busybox"]
        self.bash = read_files(package_named("bash-static", static), "bin/")["bin/bash-static"]

    def layer(self, name: str, fill: Callable[[Layer], object]) -> str:
        path = str(self.directory / f"{name}.layer")
        with Layer(path) as layer:
            fill(layer)
        return path

    def compiled(self, name: str) -> Path:
        subprocess.run(["cc", "-static", "-Os", "-o", self.directory / name, HERE / f"{name}.c"], check=True)
        return self.directory / name

    def program(self, source: Path, path: str, mode: int = 0o755) -> str:
        return self.layer(source.name, lambda layer: layer.add_file(path, source.read_bytes(), mode))

    def add_busybox(self, layer: Layer) -> None:
        for directory in "bin", "etc", "home", "root", "usr", "var":
            layer.add_folder(directory)
        layer.add_folder("tmp", 0o1777)
        layer.add_file("bin/busybox", self.busybox, 0o755)
        layer.add_file("bin/bash", self.bash, 0o755)
        layer.add_file("bin/sh", self.compiled("sh").read_bytes(), 0o755)
        for name in sorted(set(applets_of(self.busybox)) - {"sh"}):
            layer.add_link(f"bin/{name}", "busybox")
        layer.add_file("etc/passwd", USERS)
        layer.add_file("etc/group", GROUPS)

    def add_tools(self, layer: Layer) -> None:
        files = self.packages.of(TOOLS, INSTALLERS)
        for package in files:
            layer.add_package(package, [f"{name}/" for name in MERGED] + ["etc/nginx/nginx.conf"])
        layer.add_users(package_named("base-passwd", files), {})
        layer.add_folder("tmp", 0o1777)
        for name in MERGED:
            layer.add_link(name, f"usr/{name}")
        for name, target in {"sh": "bash", "nc": "nc.openbsd", "awk": "mawk"}.items():
            layer.add_link(f"usr/bin/{name}", target)
        # The last directory of PATH has each applet, for the commands that no package above provides.
        layer.add_folder("applets")
        for name in applets_of(self.busybox):
            layer.add_link(f"applets/{name}", "/usr/bin/busybox")
        layer.add_file("etc/nginx/nginx.conf", NGINX.encode())

    def add_agnhost(self, layer: Layer) -> None:
        layer.add_file("agnhost", (self.programs / "agnhost").read_bytes(), 0o755)
        layer.add_link("agnhost-2", "agnhost")
        layer.add_file("coredns", (of_conda_forge("coredns", "coredns") / "coredns").read_bytes(), 0o755)
        layer.add_file("etc/passwd", USERS + b"user-defined-in-image:x:1000:1000::/home:/bin/sh\n")
        layer.add_file("etc/group", GROUPS + b"user-defined-in-image:x:1000:\n"
                       b"group-defined-in-image:x:50000:user-defined-in-image\n")
        layer.add_folder("uploads", 0o1777)
        with tempfile.TemporaryDirectory() as keys:
            subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost",
                            "-days", "3650", "-keyout", "localhost.key", "-out", "localhost.crt"], cwd=keys, check=True,
                           capture_output=True)
            for path in sorted(Path(keys).iterdir()):
                layer.add_file(path.name, path.read_bytes())

    def picture(self, name: str) -> str:
        """The test of image volumes reads both files from the image kitten, whose original is based on Alpine."""
        def fill(layer: Layer) -> None:
            layer.add_file("data.json", json.dumps({"image": f"{name}.jpg"}, indent=2).encode() + b"\n")
            layer.add_file("etc/os-release", b'NAME="A substitute for an image of Alpine Linux"\n')
        return self.layer(name, fill)

    def images(self, tags: dict[str, list[str]]) -> dict[str, Image]:
        busybox, tools = self.layer("busybox", self.add_busybox), self.layer("tools", self.add_tools)
        agnhost = [tools, self.layer("agnhost", self.add_agnhost)]
        pause = self.compiled("pause")
        server = sample_apiserver(tags["sample-apiserver"][0])
        issue = "regression-issue-74839"
        return {
            "agnhost": Image(agnhost, {"Entrypoint": ["/agnhost"], "Cmd": ["pause"]}),
            "busybox": Image([busybox], {"Cmd": ["sh"]}),
            "distroless-iptables": Image([tools], {"Cmd": ["sh"]}),
            "etcd": Image([self.program(releases.etcd(), "usr/local/bin/etcd")], {"Cmd": ["/usr/local/bin/etcd"]}),
            "glibc-dns-testing": Image([tools], {"Cmd": ["sh"]}),
            "hostpathplugin": Image([busybox], {"Cmd": ["sh"]}),  # the DRA tests of the control plane use its shell
            "ipc-utils": Image([tools], {"Cmd": ["sh"]}),
            "nginx": Image([tools], {"Cmd": ["nginx"], "StopSignal": "SIGQUIT"}),
            "nonewprivs": Image([busybox, self.program(self.programs / "nonewprivs", "bin/nnp", 0o4755)],
                                {"Cmd": ["/bin/nnp"]}),
            "nonroot": Image([busybox], {"User": "1234", "Cmd": ["sh"]}),
            "pause": Image([self.program(pause, "pause")], {"Entrypoint": ["/pause"], "User": "65535:65535"}),
            issue: Image([self.program(self.programs / issue, issue)], {"Entrypoint": [f"/{issue}"]}),
            "sample-apiserver": Image([busybox, self.program(server, server.name)],
                                      {"Entrypoint": [f"/{server.name}"]}),
            **{name: Image([*agnhost, self.picture(name)], {"Entrypoint": ["/agnhost"], "Cmd": ["test-webserver"]})
               for name in ("kitten", "nautilus")}}


def write_archives(programs: Path, directory: Path) -> None:
    listed = subprocess.check_output(["unshare", "--net", programs / "e2e.test", "--list-images"], text=True)
    tags: dict[str, list[str]] = {}
    for name, tag in re.findall(r"([\w-]+):(\S+)$", listed, re.MULTILINE):
        tags.setdefault(name, []).append(tag)
    with tempfile.TemporaryDirectory(dir=directory) as layers:
        try:
            made = Substitutes(programs, Path(layers)).images(tags)
        except BuildFailed as error:
            raise Missing(str(error)) from None
        for name, image in made.items():
            config = {"Env": ["PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/applets"], **image.config}
            write_archive(str(directory / f"{name}.tar"), [f"{REGISTRY}/{name}:{tag}" for tag in tags[name]], config,
                          image.layers)
    (directory / "registries.yaml").write_text("".join(f"{key}: {REGISTRY}\n" for key in REGISTRY_KEYS), "utf-8")


def substitutes(release: str, programs: Path) -> Path:
    """Returns a directory with NAME.tar for each image, and with registries.yaml for KUBE_TEST_REPO_LIST."""
    recipe = hashlib.sha256(b"".join((HERE / name).read_bytes() for name in ("images.py", "pause.c", "sh.c")))
    return installed(f"official-images-{release}-{recipe.hexdigest()[:8]}",
                     lambda directory: write_archives(programs, directory))
