#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Runs each remote command behind a proxy that delays, throttles, resets or refuses each of its requests in turn.

    sweep_test.py --kubeproof BINARY [--sample N] [--sanitized | --client BINARY] [--fault NAME]... [COMMAND...]

A run without a fault shows which requests a command sends. A request that is sent repeatedly is hit the first two
times. The cluster and the workload are sound, so a command must not fail, and it must not succeed without its evidence.
"""

import argparse
import collections
import contextlib
import dataclasses
import importlib.util
import json
import os
import pathlib
import random
import re
import ssl
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Optional

sys.dont_write_bytecode = True
from harness import cases  # noqa: E402
from harness.repository import ROOT  # noqa: E402
from harness.script import not_run  # noqa: E402

if importlib.util.find_spec("hpack") is None:
    not_run("needs the Python package hpack")
from fault_proxy import DELAY_SECONDS, FAULTS, FaultProxy, Injection  # noqa: E402
from remote_commands import COMMANDS, FILES, Admin, Cluster, Command, first_pod, prepare_shared  # noqa: E402

SERVER_NAME = "api.kubeproof.test"
NO_VERDICT = (3, 4)
# The server has not processed these requests, so the client can hide the fault completely.
HARMLESS = ("throttle", "goaway")
REPEATS = 2
# These cases once corrupted memory, lost a fault or left an object behind, so every sample has them.
REGRESSIONS = [("conform", Injection("delay", "GET /api/v1/nodes")),
               ("conform-clean-up", Injection("hang", "GET /apis/scheduling.k8s.io/v1")),
               ("chaos-run", Injection("goaway", "DELETE /api/v1/namespaces/*/pods/*"))]


@dataclasses.dataclass
class Result:
    command: Command
    injection: Optional[Injection]
    proxy: FaultProxy
    code: int
    output: str
    has_effect: bool

    def problems(self) -> Iterator[str]:
        yield from (f"the proxy failed: {error!r}" for error in self.proxy.errors)
        may_lack_verdict = self.injection is not None and self.injection.fault not in HARMLESS
        if self.code != self.command.success and not (may_lack_verdict and self.code in NO_VERDICT):
            yield f"exit code {self.code}"
        if "Sanitizer" in self.output:
            yield "a sanitizer report"
        needs_evidence = self.code == 0 or not may_lack_verdict
        if needs_evidence and not re.search(self.command.evidence, self.output):
            yield f"the output lacks {self.command.evidence!r}"
        if self.code == 0 and not self.has_effect:
            yield "a success without its effect on the cluster"
        for request in self.proxy.requests:
            if request.headers[":authority"] != self.proxy.address:
                yield f"the host {request.headers[':authority']}"
            if not request.is_list or self.command.lists_are_subjects:
                continue
            if "limit" not in request.query or request.headers.get("accept-encoding") != "gzip":
                yield f"a list without pages or gzip: {request.target}"
            is_all_pods = request.path == "/api/v1/pods" and request.query.get("limit") != ["1"]
            if is_all_pods and "fieldSelector" not in request.query and self.command.name.startswith("chaos"):
                yield f"a list of all pods: {request.target}"


class Sweep:
    def __init__(self, server: str, client: str, stack: contextlib.ExitStack):
        self.server, self.client = server, client
        self.directory = stack.enter_context(tempfile.TemporaryDirectory(prefix="sweep-"))
        self.certificate, key = self.directory + "/proxy.crt", self.directory + "/proxy.key"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-subj", "/CN=proxy", "-addext", "subjectAltName=DNS:" + SERVER_NAME, "-keyout", key, "-out",
                        self.certificate], check=True, capture_output=True)
        self.identity = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.identity.load_cert_chain(self.certificate, key)
        self.identity.set_alpn_protocols(["h2"])
        self.starts = threading.Semaphore(2)  # many clusters that start at once miss their deadlines
        self.shared = Cluster(server, "--nodes=2")
        stack.callback(self.shared.end)
        prepare_shared(self.shared)
        self.pod = first_pod(Admin(self.shared.kubeconfig))

    def kubeconfig(self, proxy: FaultProxy) -> str:
        place = {"server": "https://" + proxy.address, "certificate-authority": self.certificate,
                 "tls-server-name": SERVER_NAME}
        return json.dumps({"current-context": "a", "clusters": [{"name": "a", "cluster": place}],
                           "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
                           "users": [{"name": "a", "user": {}}]})

    def run(self, command: Command, injection: Optional[Injection] = None) -> Result:
        with contextlib.ExitStack() as stack:
            cluster = self.shared
            if command.prepare is not prepare_shared:
                with self.starts:
                    cluster = Cluster(self.server, "--nodes=2")
                    stack.callback(cluster.end)
                    command.prepare(cluster)
            upstream = Admin(cluster.kubeconfig)
            upstream.context.set_alpn_protocols(["h2"])
            proxy = stack.enter_context(contextlib.closing(
                FaultProxy(upstream.server, upstream.context, self.identity, injection)))
            directory = stack.enter_context(tempfile.TemporaryDirectory(dir=self.directory))
            for name, text in {**FILES, "proxied": self.kubeconfig(proxy)}.items():
                pathlib.Path(directory, name).write_text(text, encoding="utf-8")
            words = command.line.format(proxied="proxied", direct=cluster.kubeconfig, pod=self.pod).split()
            environment = {"PATH": os.environ["PATH"], "HOME": directory, "TMPDIR": directory,
                           "KUBEPROOF_TRANSPORT": "socket",
                           "ASAN_OPTIONS": "detect_stack_use_after_return=1:detect_leaks=0:exitcode=99"}
            done = subprocess.run(["timeout", "-k", "10", "600", self.client, *words], cwd=directory, env=environment,
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                  text=True, check=False)
            return Result(command, injection, proxy, done.returncode, done.stdout,
                          command.effect(Admin(cluster.kubeconfig)))


def injections_of(baseline: Result, options: argparse.Namespace) -> list[Injection]:
    # Few cases of a sample should have to wait.
    faults = options.fault or [fault for fault in FAULTS if options.sample is None or fault not in DELAY_SECONDS]
    every = [Injection(fault, kind, occurrence + 1) for kind, count in sorted(baseline.proxy.counts.items())
             for occurrence in range(min(count, REPEATS)) for fault in faults]
    if options.sample is None:
        return every
    return [*random.Random(options.seed).sample(every, min(options.sample, len(every))),
            *(injection for name, injection in REGRESSIONS if name == baseline.command.name)]


def report(result: Result, tally: collections.Counter[str]) -> None:
    problems = sorted(set(result.problems()))
    is_required = (result.command.name, result.injection) in REGRESSIONS
    if is_required and not result.proxy.injected:
        problems.append("the request was never sent")
    if problems:
        output = "\n".join("    " + line for line in result.output.splitlines()[-40:])
        print(f"FAILED {result.command.name} with {result.injection}: {'; '.join(problems)}\n{output}", flush=True)
    tally["failed" if problems else "without a fault" if result.injection is None else
          "not reached" if not result.proxy.injected else f"{result.injection.fault}: exit {result.code}"] += 1


def build_sanitized() -> str:
    subprocess.run(["cmake", "--preset", "asan-quick"], cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    subprocess.run(["ninja", "--quiet", "-j2", "-C", "build/asan-quick", "kubeproof"], cwd=ROOT, check=True)
    return str(ROOT / "build/asan-quick/kubeproof")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kubeproof", required=True, type=os.path.abspath, help="runs the clusters")
    parser.add_argument("--client", type=os.path.abspath, help="runs the commands (default is --kubeproof)")
    parser.add_argument("--sanitized", action="store_true", help="build the client with the preset asan-quick")
    parser.add_argument("--sample", type=int, help="the number of random cases for each command (default is all)")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--fault", action="append", choices=FAULTS)
    parser.add_argument("--jobs", type=int, default=12, help="the number of concurrent cases, most of which wait")
    parser.add_argument("names", nargs="*", metavar="COMMAND")
    options = parser.parse_args()
    if unknown := set(options.names) - {command.name for command in COMMANDS}:
        parser.error(f"unknown commands: {', '.join(sorted(unknown))}")
    names = cases.selected(command.name for command in COMMANDS if command.name in options.names or not options.names)
    commands = [command for command in COMMANDS if command.name in names]
    client = build_sanitized() if options.sanitized else options.client or options.kubeproof
    tally: collections.Counter[str] = collections.Counter()

    def conclude(baseline: Result, runs: list[Future[Result]]) -> None:
        failed_before = tally["failed"]
        for result in [baseline, *(run.result() for run in runs)]:
            report(result, tally)
        assert tally["failed"] == failed_before

    with contextlib.ExitStack() as stack:
        sweep = Sweep(options.kubeproof, client, stack)
        # Each cluster ends with the thread that has started it.
        threads = ThreadPoolExecutor(options.jobs)
        stack.callback(threads.shutdown, cancel_futures=True)
        work = []
        for baseline in list(threads.map(sweep.run, commands)):
            injections = injections_of(baseline, options)
            random.Random(options.seed).shuffle(injections)  # mixes the runs that wait with those that compute
            work.append((baseline, [threads.submit(sweep.run, baseline.command, each) for each in injections]))
        outcomes = [cases.run(baseline.command.name, lambda: conclude(baseline, runs)) for baseline, runs in work]
    print("\n".join(f"{count:5} {outcome}" for outcome, count in sorted(tally.items())))
    return cases.conclude(outcomes)


if __name__ == "__main__":
    sys.exit(main())
