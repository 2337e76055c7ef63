#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""Measures `conform --kubeconfig` on bundled clusters with the policies of hardened setups.

With --mutants N, it draws N mutants, and counts those that their tests still do not pass under each setup. With
--sound, it counts the false failures and the verdicts of a sound cluster. Further arguments are passed to `conform`.
"""

import collections
import concurrent.futures
import contextlib
import json
import os
import random
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator
from pathlib import Path

import company
import policies
import yaml
from harness.cluster import RealCluster
from harness.lab import Object
from harness.script import argument_parser
from setups import PLAIN, Setup

MUTANTS = Path(__file__).parents[2] / "chaos/mutants"
# Together, they have every policy of the matrix. The last one has two policies that change one field of every pod.
SETUPS = {"strict": Setup(sidecar="ordinary", added="objects", restricted=True, limits=True, labels=True,
                          priority=True),
          "pooled": Setup(sidecar="native", added="quotas", pool=True),
          "defaulted": PLAIN}
DEFAULTS = {
    "group-policy": 'Object{spec: Object.spec{securityContext: '
                    'Object.spec.securityContext{fsGroupChangePolicy: "OnRootMismatch"}}}',
    "storage-request": 'Object{spec: Object.spec{containers: object.spec.containers.map(c, Object.spec.containers{'
                       'name: c.name, resources: Object.spec.containers.resources{'
                       'requests: {"ephemeral-storage": "1Mi"}}})}}'}
# The bundled API server has no configuration file for the default level of Pod Security.
DEFAULT_LEVEL = (f"Object{{metadata: Object.metadata{{labels: {{'{policies.ENFORCE_LABEL}': "
                 f"object.metadata.?labels[?'{policies.ENFORCE_LABEL}'].orValue('restricted')}}}}}}")


def mutation(name: str, resource: str, expression: str) -> list[Object]:
    head = {"apiVersion": policies.ADMISSION_API, "metadata": {"name": name}}
    return [{**head, "kind": "MutatingAdmissionPolicy", "spec": {
                "matchConstraints": {"resourceRules": [policies.rule(resource)]}, "reinvocationPolicy": "Never",
                "mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": expression}}]}},
            {**head, "kind": "MutatingAdmissionPolicyBinding", "spec": {"policyName": name}}]


@contextlib.contextmanager
def sidecar_webhook(directory: Path, kind: str) -> Iterator[Object]:
    bundle = policies.webhook_certificate(directory, "127.0.0.1")
    with company.injector(kind, ("127.0.0.1", 0), directory) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        client = {"url": f"https://127.0.0.1:{server.server_port}/", "caBundle": bundle}
        try:
            yield policies.webhook("Mutating", "company-sidecar", policies.rule("pods"), client)
        finally:
            server.shutdown()


@contextlib.contextmanager
def hardened(cluster: RealCluster, name: str) -> Iterator[list[str]]:
    """Yields the flags that the cluster's owner would give to `conform`. An unknown name is the plain cluster."""
    setup, directory = SETUPS.get(name, PLAIN), Path(cluster.folder)
    environment = {**os.environ, "KUBECONFIG": cluster.kubeconfig}

    def kubectl(*words: str, text: str = "") -> None:
        subprocess.run(["kubectl", *words], input=text, env=environment, text=True, capture_output=True, check=True)

    with contextlib.ExitStack() as stack:
        objects = policies.objects_of(setup)
        if name == "defaulted":
            objects += [each for key, text in DEFAULTS.items() for each in mutation(key, "pods", text)]
        if setup.restricted:
            objects += mutation("company-level", "namespaces", DEFAULT_LEVEL)
        if setup.sidecar != "none":
            objects.append(stack.enter_context(sidecar_webhook(directory, setup.sidecar)))
        if objects:
            kubectl("create", "--validate=false", "-f", "-", text="\n".join(map(json.dumps, objects)))
        if setup.pool:
            kubectl("label", "nodes", "--all", f"{policies.POOL_KEY}=ci")
            kubectl("taint", "nodes", "--all", f"{policies.POOL_KEY}=ci:NoSchedule")
        if setup.added != "none":
            adder = stack.enter_context(subprocess.Popen([sys.executable, "-B", company.__file__, "add", setup.added],
                                                         env=environment, stdout=subprocess.DEVNULL))
            stack.callback(adder.kill)
        yield policies.conform_flags(directory, setup)


def conform(program: str, mutant: str, setup: str, flags: list[str], out: Path) -> list[Object]:
    """Returns the results of a run on a new cluster."""
    with contextlib.ExitStack() as stack:
        cluster = RealCluster(program, "--nodes=2", mutant=mutant)
        stack.callback(cluster.end)
        own = stack.enter_context(hardened(cluster, setup))
        run = subprocess.run([program, "conform", f"--kubeconfig={cluster.kubeconfig}", f"--out={out}", *own, *flags],
                             text=True, capture_output=True, check=False)
    out.with_suffix(".log").write_text(run.stdout + run.stderr, encoding="utf-8")
    if run.returncode not in (0, 1, 4):
        raise RuntimeError(f"conform cannot run: {run.stderr}")
    report = json.loads((out / "results.json").read_text(encoding="utf-8"))
    undeclared = {each.get("object") for each in report.get("findings", [])
                  if each["rule"] == "setting" and not each.get("accepted")}
    return [{**each, "undeclared": each.get("lacking", "") in undeclared} for each in report["results"]]


def judge(results: list[Object]) -> str:
    """Only a doubt about the tests themselves counts, because a whole run would have other tests in their area."""
    if any(each["outcome"] == "fail" for each in results):
        return "fail"
    return "no verdict" if any(each["outcome"] == "inconclusive" or each["undeclared"] for each in results) else "pass"


def try_mutant(program: str, mutant: Object, flags: list[str], out: Path) -> dict[str, str]:
    """Returns the outcome under each setup, unless the plain cluster does not show the mutant."""
    outcomes = {}
    for setup in ("plain", *SETUPS):
        try:
            outcomes[setup] = judge(conform(program, mutant["name"], setup, ["--id=" + ",".join(mutant["by"]), *flags],
                                            out / f"{mutant['name']}-{setup}"))
        except (RuntimeError, subprocess.CalledProcessError):
            outcomes[setup] = "cannot start"
        if outcomes["plain"] != "fail":
            break
    print(mutant["name"], outcomes, flush=True)
    return outcomes


def measure_detection(program: str, count: int, seed: int, jobs: int, flags: list[str], out: Path) -> None:
    mutants = [each for path in sorted(MUTANTS.glob("*.yaml"))
               for each in yaml.load(path.read_text(encoding="utf-8"), yaml.CSafeLoader) if each.get("by")]
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        tried = list(pool.map(lambda mutant: try_mutant(program, mutant, flags, out),
                              random.Random(seed).sample(mutants, count)))
    found = [each for each in tried if each["plain"] == "fail"]
    print(f"{len(found)} of {count} mutants fail on the plain cluster")
    for setup in SETUPS:
        print(f"{setup}: {dict(collections.Counter(each[setup] for each in found))}")


def measure_sound(program: str, flags: list[str], out: Path) -> None:
    for setup in ("plain", *SETUPS):
        results = conform(program, "", setup, flags, out / setup)
        counts = collections.Counter("undeclared" if each["undeclared"] else each["outcome"] for each in results)
        print(f"{setup}: {dict(counts)}", flush=True)


def main() -> None:
    parser = argument_parser()
    mode = parser.add_mutually_exclusive_group(required=True)
    mode.add_argument("--mutants", type=int)
    mode.add_argument("--sound", action="store_true")
    parser.add_argument("--draw", type=int, default=1, help="the seed of the choice of mutants")
    parser.add_argument("--clusters", type=int, default=8, help="at a time")
    parser.add_argument("--reports", type=Path, help="keeps the reports in this directory")
    options, flags = parser.parse_known_args()
    program = os.path.realpath(options.kubeproof)
    with tempfile.TemporaryDirectory() as scratch:
        out = (options.reports or Path(scratch)).resolve()
        out.mkdir(parents=True, exist_ok=True)
        if options.sound:
            measure_sound(program, flags, out)
        else:
            measure_detection(program, options.mutants, options.draw, options.clusters, flags, out)


if __name__ == "__main__":
    main()
