"""Runs company_checks.py with pytest and with `kubeproof conform --tests`, and expects the same verdicts of both."""

import contextlib
import json
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

HERE = Path(__file__).resolve().parent
OWNER_PATCH = "metadata: {labels: {owner: platform}}\n"
# A server learns of a new policy through a watch.
CHANGE_POLICIES = """
import pathlib, sys
import kubeproof as kp
cluster = kp.connect(sys.argv[1], allow_disruptive=True)
objects, wanted = kp.manifests(pathlib.Path(sys.argv[2])), sys.argv[3] == "add"
for each in objects:
    cluster.create(each) if wanted else cluster.delete(each["kind"], each.name)
def refuses():
    try:
        return not cluster.request("POST", "/api/v1/namespaces", {"metadata": {"name": "a"}}, query={"dryRun": "All"})
    except kp.Invalid:
        return True
cluster.eventually(lambda: refuses() == wanted)
"""


class Ended(NamedTuple):
    code: int
    output: str
    record: dict[str, Any]  # results.json, or empty if there is none

    @property
    def results(self) -> dict[str, dict[str, Any]]:
        """Python's by the names of their functions, and the catalogue's by their IDs."""
        return {each["test"].partition("::")[2] or each["id"]: each for each in self.record.get("results", ())}

    @property
    def outcomes(self) -> dict[str, str]:
        return {name: result["outcome"] for name, result in self.results.items()}


class Runners(NamedTuple):
    kubeproof: list[str]  # the command
    kubeconfig: Path
    directory: Path

    def run(self, *arguments: str) -> Ended:
        out = self.directory / "out"
        shutil.rmtree(out, ignore_errors=True)
        done = subprocess.run([*self.kubeproof, *arguments], cwd=self.directory, text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, timeout=900, check=False)
        record = json.loads((out / "results.json").read_text("utf-8")) if (out / "results.json").exists() else {}
        return Ended(done.returncode, done.stdout, record)

    def pytest(self, *arguments: str) -> Ended:
        return self.run("python", "-m", "pytest", "--kubeproof-backend=remote", "--kubeproof-report=out",
                        f"--kubeproof-kubeconfig={self.kubeconfig}", *arguments)

    def conform(self, *arguments: str) -> Ended:
        return self.run("conform", f"--kubeconfig={self.kubeconfig}", "--out=out", *arguments)

    def expect(self, code: int, outcomes: dict[str, str], *options: str, says: str = "") -> None:
        """Runs these tests with both. The options, and one in `says`, are given without their dashes."""
        tests = [f"test_company.py::{name}" for name in outcomes]
        for prefix, run, selection in (("--kubeproof-", self.pytest, tests),
                                       ("--", self.conform, ["--area=company", f"--tests={','.join(tests)}"])):
            ended = run(*selection, *(prefix + option for option in options))
            assert (ended.code, ended.outcomes) == (code, outcomes), ended.output
            assert ", as user " in ended.record["server"], ended.record["server"]
            assert not says or prefix + says in ended.output, ended.output

    @contextlib.contextmanager
    def policies(self) -> Iterator[None]:
        command = [*self.kubeproof, "python", "-c", CHANGE_POLICIES, str(self.kubeconfig),
                   str(HERE / "company-policies.yaml")]
        subprocess.run([*command, "add"], check=True)
        try:
            yield
        finally:
            subprocess.run([*command, "remove"], check=True)


def check_company(runners: Runners, *, with_dns: bool) -> None:
    """`with_dns` needs real containers. test_pod passes twice only if its PriorityClass is removed in between."""
    shutil.copy(HERE / "company_checks.py", runners.directory / "test_company.py")
    (runners.directory / "patch.yaml").write_text(OWNER_PATCH, "utf-8")
    with_pods = ["test_policy", "test_pod", *["test_dns"] * with_dns]
    labels = "namespace-labels=owner=platform"
    runners.expect(1, {"test_policy": "fail", "test_access": "fail"})
    with runners.policies():
        runners.expect(4, {"test_access": "inconclusive"}, says="namespace-labels")
        runners.expect(4, {**dict.fromkeys(with_pods, "inconclusive"), "test_access": "pass"}, labels, says="pod-patch")
        runners.expect(0, dict.fromkeys([*with_pods, "test_access"], "pass"), labels, "pod-patch=patch.yaml")
