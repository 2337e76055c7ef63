#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""Kills agents and the processes around them at random moments: afterwards the machine is as it was.

The faults hit a process in a network, files and control groups that this test made. `--rounds 200` takes some minutes.
"""

import argparse
import contextlib
import hashlib
import json
import os
import platform
import random
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time
from typing import Any, Optional

sys.dont_write_bytecode = True
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.processes import die_with_parent  # noqa: E402
from harness.script import not_run  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

GROUPS = "/sys/fs/cgroup"
ORDERS = "/api/v1/namespaces/kubeproof-agents/configmaps"
NODE = "test-node"
# It has threads, uses some time, and keeps no file open.
VICTIM = """
import threading, time
for _ in range(3): threading.Thread(target=lambda: [time.sleep(0.01) for _ in iter(int, 1)], daemon=True).start()
time.sleep(3600)
"""
FAULTS: list[dict[str, Any]] = [
    {"fault": "cpu", "size": 1}, {"fault": "memory", "size": 8 << 20},
    {"fault": "full-disk", "folder": "/mnt"}, {"fault": "stall-disk", "size": 1 << 20},
    {"fault": "read-only-disk", "folder": "/mnt"}, {"fault": "partition"}, {"fault": "loss", "probability": 0.5},
    {"fault": "reset", "port": 80}, {"fault": "bandwidth", "size": 100000}, {"fault": "dns"},
    {"fault": "duplicate", "probability": 0.5}, {"fault": "http-error", "port": 80}]
# A process has one tracer at a time.
TRACING: list[dict[str, Any]] = [{"fault": "pause"}, {"fault": "io-delay", "amount": "1ms"}]
if platform.machine() == "x86_64":
    TRACING.append({"fault": "clock-skew", "amount": "1h"})


def read(path: str) -> str:
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return file.read()
    except OSError as error:
        return error.strerror or ""


def tables_here() -> int:
    """How many tables nf_tables has in the network of this process."""
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, 12) as kernel:  # NETLINK_NETFILTER
        get_all_tables = 10 << 8 | 1, 0x301  # NFT_MSG_GETTABLE; NLM_F_REQUEST | NLM_F_DUMP
        kernel.send(struct.pack("=IHHIIBBH", 20, *get_all_tables, 1, 0, 0, 0, 0))
        count = 0
        while True:
            answer = kernel.recv(65536)
            while answer:
                size, kind = struct.unpack_from("=IH", answer)
                if kind in (2, 3):  # an error, the end
                    return count
                count += 1
                answer = answer[(size + 3) & ~3:]


class Victim:
    """A process that looks like one of a container."""

    def __init__(self) -> None:
        self.name = "kubeproof-agent-test-" + str(os.getpid())
        self.groups = [f"{GROUPS}/{controller}/{self.name}" for controller in ("blkio", "cpu", "memory")
                       if os.path.isdir(f"{GROUPS}/{controller}")]
        if not self.groups:
            self.groups = [f"{GROUPS}/{self.name}"]
        for group in self.groups:
            os.mkdir(group)
        self.process = subprocess.Popen(
            ["unshare", "--mount", "--net", "sh", "-c",
             "mount -t tmpfs -o size=8m tmpfs /mnt && exec /usr/bin/python3 -c \"$0\"", VICTIM],
            preexec_fn=die_with_parent)
        self.pid = self.process.pid
        for group in self.groups:
            with open(group + "/cgroup.procs", "w", encoding="ascii") as file:
                file.write(str(self.pid))
        if not wait_until(lambda: len(os.listdir(f"/proc/{self.pid}/task")) == 4, 30):
            raise RuntimeError("the victim does not start")
        # A mount that the victim inherited from another test disappears when that test removes its directory.
        self.inherited = {line for line in self.mounts() if line.split()[4] not in ("/", "/mnt")}
        self.network = subprocess.Popen(
            ["nsenter", f"--net=/proc/{self.pid}/ns/net", sys.executable, os.path.abspath(__file__), "--tables"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, preexec_fn=die_with_parent)

    def mounts(self) -> set[str]:
        return set(read(f"/proc/{self.pid}/mountinfo").splitlines())

    def look(self) -> dict[str, Any]:
        """Whatever a fault may change."""
        at = f"/proc/{self.pid}"
        states = [read(f"{at}/task/{task}/stat").rpartition(") ")[2][:1] for task in os.listdir(at + "/task")]
        disk = os.statvfs(at + "/root/mnt")
        assert self.network.stdin and self.network.stdout
        self.network.stdin.write("\n")
        self.network.stdin.flush()
        tables = self.network.stdout.readline().strip()
        limits = {group + "/" + name: read(group + "/" + name) for group in self.groups for name in os.listdir(group)
                  if name in ("cgroup.procs", "io.max") or name.endswith("_bps_device")}
        return {"threads": len(states), "stopped": [state for state in states if state in "tTX"],
                "mounts": self.mounts() - self.inherited, "free": disk.f_bavail, "files": os.listdir(at + "/root/mnt"),
                "tables": tables, "limits": limits, "clock": self.clock(),
                "tracer": read(at + "/status").partition("TracerPid:")[2].split()[0]}

    def clock(self) -> bytes:
        """The vDSO, but for the functions that a patch leaves in its unused end."""
        line = next(line for line in read(f"/proc/{self.pid}/maps").splitlines() if line.endswith("[vdso]"))
        start, end = (int(address, 16) for address in line.split()[0].split("-"))
        with open(f"/proc/{self.pid}/mem", "rb", buffering=0) as memory:
            return hashlib.sha256(os.pread(memory.fileno(), end - start - 224, start)).digest()

    def end(self) -> None:
        for process in (self.network, self.process):
            process.kill()
            process.wait()
        for group in self.groups:
            wait_until(lambda at=group: not read(at + "/cgroup.procs"), 5)
            os.rmdir(group)


class Node:
    """An agent, which is started again when it ends, as a DaemonSet does it."""

    def __init__(self, program: str, kubeconfig: str, folder: str) -> None:
        self.journal = folder + "/journal"
        self.log = open(folder + "/agent.log", "ab")  # noqa: SIM115
        self.command = [program, "chaos", "agent", "--node=" + NODE, "--kubeconfig=" + kubeconfig,
                        "--journal=" + self.journal, "--log-level=warning", "--die-with-parent"]
        self.process: Optional[subprocess.Popen[bytes]] = None
        self.keep()

    def keep(self) -> None:
        if self.process is None or self.process.poll() is not None:
            self.process = subprocess.Popen(self.command, stderr=self.log)

    def processes(self, word: str) -> list[int]:
        """Those that this agent or an earlier one started."""
        found = []
        for name in os.listdir("/proc"):
            if name.isdigit():
                words = read(f"/proc/{name}/cmdline").split("\0")
                if words[1:4] == ["chaos", "agent", word] and any(self.journal in each for each in words):
                    found.append(int(name))
        return found

    def end(self) -> None:
        assert self.process
        self.process.terminate()
        self.process.wait(20)
        self.log.close()


class Trial:
    def __init__(self, program: str, seed: int) -> None:
        self.draw = random.Random(seed)
        self.folder = tempfile.mkdtemp(prefix="kp-agent-")
        self.cluster = Cluster(program, "--nodes=0")
        self.admin = Admin(self.cluster.kubeconfig)
        self.admin.call("/api/v1/namespaces", {"metadata": {"name": "kubeproof-agents"}})
        self.victim = Victim()
        self.node = Node(program, self.cluster.kubeconfig, self.folder)
        self.before = self.victim.look()
        self.kills = 0

    def begin(self, number: int) -> list[str]:
        names = []
        for fault in [*self.draw.sample(FAULTS, 2), self.draw.choice(TRACING)]:
            names.append(f"{fault['fault']}-{number}")
            text = json.dumps({**fault, "containers": [self.victim.name], "for": "60s"})
            self.admin.call(ORDERS, {"metadata": {"name": names[-1], "labels": {"chaos.kubeproof/run": "test"}},
                                     "data": {NODE: text}})
        return names

    def reports(self) -> dict[str, Any]:
        leases = self.admin.call("/apis/coordination.k8s.io/v1/namespaces/kubeproof-agents/leases")["items"]
        return json.loads(leases[0]["metadata"]["annotations"]["chaos.kubeproof/faults"]) if leases else {}

    def kill_some(self) -> list[str]:
        assert self.node.process
        groups = {"agent": [self.node.process.pid], "guard": self.node.processes("guard"),
                  "injectors": self.node.processes("inject")}
        chosen = self.draw.sample(sorted(groups), self.draw.randint(1, 3))
        for name in chosen:
            for pid in groups[name]:
                try:
                    os.kill(pid, signal.SIGKILL)
                    self.kills += 1
                except ProcessLookupError:
                    continue
        if "agent" in chosen:
            self.node.process.wait()
        return chosen

    def round(self, number: int) -> None:
        names = self.begin(number)
        time.sleep(self.draw.random() * 0.5)  # the moment is what is tried
        killed = self.kill_some()
        self.node.keep()
        for name in names:
            self.admin.call(f"{ORDERS}/{name}", method="DELETE")
        healed = wait_until(lambda: self.victim.look() == self.before and not self.node.processes("inject"), 60)
        if not healed:
            now = self.victim.look()
            raise AssertionError(f"round {number}, {names}, killed {killed}: " + "; ".join(
                f"{key}: {self.before[key]} became {now[key]}" for key in now if now[key] != self.before[key]))

    def each_fault_works(self) -> None:
        """Else there would be nothing to undo."""
        for fault in FAULTS + TRACING:
            name = fault["fault"]
            text = json.dumps({**fault, "containers": [self.victim.name], "for": "60s"})
            self.admin.call(ORDERS, {"metadata": {"name": name, "labels": {"chaos.kubeproof/run": "test"}},
                                     "data": {NODE: text}})
            wait_until(lambda at=name: self.reports().get(at, {}).get("state") not in (None, "beginning"), 30)
            report = self.reports().get(name)
            assert report and report["state"] == "on", f"{name}: {report}"
            changed = self.victim.look() != self.before
            assert changed or name == "cpu", name + " changes nothing"
            self.admin.call(f"{ORDERS}/{name}", method="DELETE")
            assert wait_until(lambda: self.victim.look() == self.before, 30), name + " is not undone"

    def one_limit_at_a_time(self) -> None:
        """The second fault would take the limit of the first one for what was there before."""
        for name in ("first", "second"):
            text = json.dumps({"fault": "stall-disk", "size": 1 << 20, "containers": [self.victim.name], "for": "60s"})
            self.admin.call(ORDERS, {"metadata": {"name": name, "labels": {"chaos.kubeproof/run": "test"}},
                                     "data": {NODE: text}})
            wait_until(lambda at=name: self.reports().get(at, {}).get("state") not in (None, "beginning"), 30)
        said = self.reports()["second"]
        assert said == {"state": "failed", "text": "the fault first already limits the container's disk I/O"}, said
        for name in ("first", "second"):
            self.admin.call(f"{ORDERS}/{name}", method="DELETE")
        assert wait_until(lambda: self.victim.look() == self.before, 30), "a limit is left"

    def clean(self, program: str) -> None:
        """Nobody is left, and no agent comes."""
        names = self.begin(-1)
        wait_until(lambda: all(self.reports().get(name, {}).get("state") == "on" for name in names), 30)
        assert self.node.process
        others = [self.node.process.pid, *self.node.processes("guard")]
        for pid in others:  # or they would undo it
            os.kill(pid, signal.SIGSTOP)
        for pid in [*self.node.processes("inject"), *others]:
            with contextlib.suppress(ProcessLookupError):  # a helper ends with its injector
                os.kill(pid, signal.SIGKILL)
        self.node.process.wait()
        said = subprocess.run([program, "chaos", "agent", "clean", "--journal=" + self.node.journal],
                              capture_output=True, text=True, check=True).stdout
        assert sorted(said.split("\n"))[1:] == sorted(name + ": undone" for name in names), said
        assert wait_until(lambda: self.victim.look() == self.before, 30), "clean has left something"

    def end(self) -> None:
        self.node.end()
        left = self.node.processes("inject") + self.node.processes("guard") + [
            name + "/" + ", ".join(os.listdir(f"{self.node.journal}/{name}"))
            for name in os.listdir(self.node.journal) if name != "lock"]
        self.victim.end()
        left += self.cluster.end()
        shutil.rmtree(self.folder)
        assert not left, left


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof")
    parser.add_argument("--rounds", type=int, default=6)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--tables", action="store_true")
    options = parser.parse_args()
    if options.tables:
        for _ in sys.stdin:  # each line is a question
            print(tables_here(), flush=True)
        return 0
    if os.geteuid() != 0:
        not_run("needs root")
    trial = Trial(os.path.abspath(options.kubeproof), options.seed)
    try:
        trial.each_fault_works()
        trial.one_limit_at_a_time()
        for number in range(options.rounds):
            trial.round(number)
        trial.clean(os.path.abspath(options.kubeproof))
    finally:
        trial.end()
    print(f"the machine was as before after {options.rounds} rounds with {trial.kills} processes killed")
    return 0


if __name__ == "__main__":
    sys.exit(main())
