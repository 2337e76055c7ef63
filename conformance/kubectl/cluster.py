"""A cluster of `kubeproof up`, in folders of its own."""

import base64
import glob
import json
import math
import os
import re
import shutil
import signal
import ssl
import subprocess
import tempfile
import urllib.request

from processes import die_with_parent, wait_until

MARKER = "KUBEPROOF_TEST_CLUSTER"


class Admin:
    """The API server of such a cluster, asked by the client certificate of its kubeconfig."""

    def __init__(self, kubeconfig):
        with open(kubeconfig, encoding="utf-8") as file:
            self.text = file.read()
        self.server = re.search(r"server: (\S+)", self.text).group(1)
        self.context = ssl.create_default_context(cadata=self.data("certificate-authority").decode())
        with tempfile.NamedTemporaryFile() as pair:
            pair.write(self.data("client-certificate") + b"\n" + self.data("client-key"))
            pair.flush()
            self.context.load_cert_chain(pair.name)

    def data(self, name):
        return base64.b64decode(re.search(name + r"-data: (\S+)", self.text).group(1))

    def call(self, path, body=None, method=None):
        request = urllib.request.Request(self.server + path, body and json.dumps(body).encode(),
                                         {"content-type": "application/json"}, method=method)
        with urllib.request.urlopen(request, context=self.context, timeout=30) as answer:
            return json.load(answer)


class Cluster:
    """Everything that it starts carries a mark in its environment, so what is left can be found."""

    # Simulated containers run any image that a manifest names.
    containers = "--runtime=simulated"
    enter = ()  # a command that starts it elsewhere

    def __init__(self, program, *flags):
        self.program = program
        self.folder = tempfile.mkdtemp(prefix="kubectl-test-")
        self.home = os.path.join(self.folder, "home")
        self.temporary = os.path.join(self.folder, "tmp")
        os.mkdir(self.home)
        os.mkdir(self.temporary)
        self.kubeconfig = os.path.join(self.folder, "kubeconfig")
        self.log = os.path.join(self.folder, "up.log")
        environment = {"PATH": os.environ["PATH"], "HOME": self.home, "TMPDIR": self.temporary,
                       MARKER: self.folder}
        with open(self.log, "wb") as log:
            self.process = subprocess.Popen(
                [*self.enter, program, "up", self.containers, "--kubeconfig", self.kubeconfig, *flags],
                env=environment, cwd=self.home, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT,
                preexec_fn=die_with_parent)
        if not wait_until(lambda: self.process.poll() is not None or "export KUBECONFIG=" in self.words(), 60) \
                or self.process.poll() is not None:
            words = self.words()
            self.end()
            raise RuntimeError("the cluster does not start: " + words)

    def words(self):
        with open(self.log, encoding="utf-8", errors="replace") as log:
            return log.read()

    def processes(self):
        """{pid: command line} of all that this cluster started and that still runs."""
        mark = f"{MARKER}={self.folder}".encode()
        found = {}
        for folder in glob.glob("/proc/[0-9]*"):
            try:
                with open(folder + "/environ", "rb") as file:
                    if mark not in file.read().split(b"\0"):
                        continue
                with open(folder + "/cmdline", "rb") as file:
                    found[int(folder[6:])] = file.read().replace(b"\0", b" ").decode()
            except OSError:  # gone meanwhile, or somebody else's
                continue
        return found

    def end(self, with_signal=signal.SIGINT):
        """Ends it as a user does. Returns what it left behind, as lines."""
        if self.process.poll() is None:
            self.process.send_signal(with_signal)
        if not self.await_exit():
            state = [f"killed, because its cleanup made no progress: {self.process.args!r}", *self.left(), self.words()]
            self.process.kill()
            self.process.wait()
            return state
        wait_until(lambda: not self.left(), 10)
        left = self.left()
        shutil.rmtree(self.folder, ignore_errors=True)
        return left

    def await_exit(self) -> bool:
        """Waits as long as it keeps removing processes and files. A cluster that ran 90 pods has 7,000 files."""
        remaining = math.inf
        while not wait_until(lambda: self.process.poll() is not None, 20):
            now = len(self.processes()) + sum(1 + len(files) for _, _, files in os.walk(self.temporary))
            if now >= remaining:
                return False
            remaining = now
        return True

    def left(self):
        return ([f"process {pid}: {line}" for pid, line in self.processes().items()]
                + [f"file {name}" for name in os.listdir(self.temporary)])

    def logs(self):
        """The last lines of each component."""
        lines = []
        for name in sorted(glob.glob(self.temporary + "/*/*.log")):
            with open(name, encoding="utf-8", errors="replace") as log:
                lines += [f"{os.path.basename(name)}: {line.rstrip()}" for line in log.readlines()[-15:]]
        return "\n".join(lines)


class RealCluster(Cluster):
    """Its containers are processes."""
    containers = "--runtime=process"
