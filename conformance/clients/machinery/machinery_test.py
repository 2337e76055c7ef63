#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`conform compare` with Kubernetes' own API machinery as the judge: our ConfigMaps beside a custom kind of main.go.

    machinery_test.py --kubeproof PROGRAM [--build] [--seed N] [--seeds N] [--jobs N]

Exits 0 when all differences are in known.yaml, 1, or 77 when it was not run. The machinery takes minutes to compile the
first time, so only --build does that; afterwards the program is kept. No part of the ordinary tests.

The seeds are shared out among --jobs comparisons of the same two servers, one for each core unless it is given.
"""

import hashlib
import os
import shutil
import subprocess
import sys
import tempfile

from harness.ports import free_port
from harness.processes import die_with_parent
from harness.script import argument_parser, not_run
from harness.waiting import wait_until

HERE = os.path.dirname(os.path.abspath(__file__))
START_SECONDS = 60


def machinery():
    """Where the program of these sources is kept."""
    digest = hashlib.sha256()
    for name in ("main.go", "go.mod", "go.sum"):
        with open(os.path.join(HERE, name), "rb") as file:
            digest.update(file.read())
    cache = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")
    return os.path.join(cache, "kubeproof", "machinery-" + digest.hexdigest()[:12])


def build(program):
    # A copy, since the tests must not write to the sources.
    with tempfile.TemporaryDirectory() as work:
        for name in ("main.go", "go.mod", "go.sum"):
            shutil.copy(os.path.join(HERE, name), work)
        return subprocess.run(["go", "build", "-o", program, "."], cwd=work, check=False).returncode == 0


class Servers:
    """Both API servers over one store, in a folder that goes with them. Debian's etcd is too old for some watches."""

    def __init__(self, kubeproof, program):
        memory = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None
        self.folder = tempfile.TemporaryDirectory(prefix="machinery-", dir=memory)
        self.kubeproof, self.program = kubeproof, program
        self.processes = []

    def __enter__(self):
        client, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
        self.start("store", [self.kubeproof, "tool", "component", "store", "--name", "default", "--data-dir",
                             self.path("data"), "--listen-client-urls", client, "--advertise-client-urls", client,
                             "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                             "--initial-cluster", f"default={peer}"])
        self.start("machinery", [self.program, client, self.path("theirs")])
        subprocess.run(["openssl", "genrsa", "-out", self.path("key"), "2048"], check=True, capture_output=True)
        reader, writer = os.pipe()
        self.start("apiserver", [self.kubeproof, "tool", "component", "apiserver", "--etcd-servers", client,
                                 "--ready-fd", str(writer), "--bind-address", "127.0.0.1", "--secure-port", "0",
                                 "--authorization-mode", "AlwaysAllow", "--service-account-issuer", "https://x",
                                 "--service-account-signing-key-file", self.path("key")], pass_fds=[writer])
        os.close(writer)
        with os.fdopen(reader, encoding="utf-8") as ready:
            port = ready.readline().split('"port":')[1].split("}")[0]
        with open(self.path("ours"), "w", encoding="utf-8") as config:
            config.write(f"""{{"clusters": [{{"name": "x", "cluster": {{"server": "http://127.0.0.1:{port}"}}}}],
              "users": [{{"name": "x", "user": {{}}}}], "current-context": "x",
              "contexts": [{{"name": "x", "context": {{"cluster": "x", "user": "x"}}}}]}}""")
        wait_until(lambda: os.path.exists(self.path("theirs"))
                   or any(process.poll() is not None for process in self.processes), START_SECONDS)
        if not os.path.exists(self.path("theirs")):
            raise RuntimeError("the servers do not come up: " + self.logs())
        return self

    def __exit__(self, *_):
        for process in self.processes:
            process.kill()
            process.wait()
        self.folder.cleanup()

    def path(self, name):
        return os.path.join(self.folder.name, name)

    def start(self, name, command, **options):
        with open(self.path(name + ".log"), "wb") as log:
            process = subprocess.Popen(command, stdout=log, stderr=log, preexec_fn=die_with_parent, **options)
        self.processes.append(process)

    def logs(self):
        text = ""
        for name in ("store", "machinery", "apiserver"):
            with open(self.path(name + ".log"), encoding="utf-8", errors="replace") as log:
                text += f"\n{name}: {log.read()[-2000:]}"
        return text


def compare(servers, options):
    """Prints what each comparison found, one after the other; returns the worst exit code."""
    jobs = min(options.jobs, options.seeds)
    comparisons, seed = [], options.seed
    for job in range(jobs):
        seeds = options.seeds // jobs + (job < options.seeds % jobs)
        comparisons.append(subprocess.Popen(
            [options.kubeproof, "conform", "compare", "--kubeconfig", servers.path("ours"), "--with",
             servers.path("theirs"),
             "--kind", "configmaps=configmaps.example.com", "--known", os.path.join(HERE, "known.yaml"),
             "--seed", str(seed), "--seeds", str(seeds)],
            stdout=subprocess.PIPE, text=True, preexec_fn=die_with_parent))
        seed += seeds
    for comparison in comparisons:
        for line in comparison.stdout:
            print(line, end="", flush=True)
    # Negative for one that a signal ended.
    return max(abs(comparison.wait()) for comparison in comparisons)


def main():
    parser = argument_parser()
    parser.add_argument("--build", action="store_true")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--seeds", type=int, default=300)
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    options = parser.parse_args()
    program = machinery()
    if options.build and not (shutil.which("go") and build(program)):
        not_run("the machinery cannot be built here")
    if not os.path.exists(program):
        not_run(f"`{os.path.relpath(__file__)} --kubeproof PROGRAM --build` builds the machinery, in minutes")
    with Servers(os.path.realpath(options.kubeproof), program) as servers:
        return compare(servers, options)


if __name__ == "__main__":
    sys.exit(main())
