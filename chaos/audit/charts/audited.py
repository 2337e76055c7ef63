"""Small releases for the tests of `audit`, and the means to audit them."""

import copy
import json
import os
import subprocess
import tempfile
import unittest
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml
from harness.cases import unittest_main
from harness.releases import NEWEST, newest_or_not_run
from harness.script import argument_parser

Object = dict[str, Any]
COMMAND: list[str] = []


def merged(base: Object, changes: Object) -> Object:
    result = copy.deepcopy(base)
    for key, value in changes.items():
        is_nested = isinstance(value, dict) and isinstance(result.get(key), dict)
        result[key] = merged(result[key], value) if is_nested else value
    return {key: value for key, value in result.items() if value is not None}


def thing(version: str, kind: str, name: str, **fields: Any) -> Object:
    return merged({"apiVersion": version, "kind": kind, "metadata": {"name": name}}, fields)


def template(name: str, container: Object | None, pod: Object | None) -> Object:
    main = {"name": "main", "image": "shop/web:1", "ports": [{"name": "http", "containerPort": 8080}]}
    return {"metadata": {"labels": {"app": name, "part": "shop"}},
            "spec": {"containers": [merged(main, container or {})], **(pod or {})}}


def workload(name: str = "web", kind: str = "Deployment", container: Object | None = None, pod: Object | None = None,
             **spec: Any) -> Object:
    base = {"replicas": None if kind == "DaemonSet" else 2, "selector": {"matchLabels": {"app": name}},
            "template": template(name, container, pod)}
    return thing("apps/v1", kind, name, spec=merged(base, spec))


def job(name: str = "migrate", container: Object | None = None, pod: Object | None = None, **spec: Any) -> Object:
    pods = template(name, {"ports": None, **(container or {})}, {"restartPolicy": "Never", **(pod or {})})
    return thing("batch/v1", "Job", name, spec={"template": pods, **spec})


def service(name: str = "web", target: Any = "http", **spec: Any) -> Object:
    ports = [{"name": "web", "port": 80, "targetPort": target}]
    return thing("v1", "Service", name, spec={"selector": {"app": name}, "ports": ports, **spec})


def budget(name: str = "web", **spec: Any) -> Object:
    return thing("policy/v1", "PodDisruptionBudget", name, spec={"selector": {"matchLabels": {"app": "web"}}, **spec})


def claim(name: str = "data", mode: str = "ReadWriteOnce", **spec: Any) -> Object:
    return thing("v1", "PersistentVolumeClaim", name,
                 spec={"accessModes": [mode], "resources": {"requests": {"storage": "1Gi"}}, **spec})


def mounting(**source: Any) -> Object:
    """The arguments of `workload` or `job` for pods with this volume."""
    return {"container": {"volumeMounts": [{"name": "v", "mountPath": "/v"}]},
            "pod": {"volumes": [{"name": "v", **source}]}}


def hook(events: str, subject: Object, **annotations: str) -> Object:
    named = {f"helm.sh/hook-{key.replace('_', '-')}": value for key, value in annotations.items()}
    return merged(subject, {"metadata": {"annotations": {"helm.sh/hook": events, **named}}})


def text_of(objects: list[Object | str]) -> str:
    return "---\n".join(each if isinstance(each, str) else yaml.safe_dump(each, sort_keys=False) for each in objects)


@dataclass
class Audited:
    code: int
    output: str
    directory: Path

    @property
    def result(self) -> Object:
        return dict(json.loads((self.directory / "audit.json").read_text()))

    @property
    def releases(self) -> list[Object]:
        return list(self.result["audited"])

    def found(self, level: str) -> set[str]:
        """Such as "drain blocking-disruption-budget PodDisruptionBudget/web"."""
        return {f"{each['check']} {each['id']} {each['object']}".strip() for release in self.releases
                for each in release["findings"] if each["level"] == level}

    @property
    def outcomes(self) -> dict[str, str]:
        return {check["name"]: check["outcome"] for check in self.releases[0]["checks"]}

    @property
    def assumptions(self) -> str:
        return "\n".join(self.releases[0]["assumptions"])


class AuditTest(unittest.TestCase):
    def setUp(self) -> None:
        scratch = tempfile.TemporaryDirectory()  # pylint: disable=consider-using-with
        self.addCleanup(scratch.cleanup)
        self.root = Path(scratch.name)

    def write(self, path: str, *objects: Object | str) -> str:
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text_of(list(objects)))
        return path

    def audit(self, *arguments: str, cwd: str = ".", text: str = "", **variables: str) -> Audited:
        out = Path(tempfile.mkdtemp(dir=self.root, prefix=".out"))
        flags = [] if "--emulated-version" in arguments else COMMAND[1:]
        done = subprocess.run([COMMAND[0], "audit", *arguments, *flags, "--out", out], cwd=self.root / cwd,
                              env={**os.environ, **variables}, input=text, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False, timeout=900)
        return Audited(done.returncode, done.stdout, out)

    def expect(self, audited: Audited, *failures: str) -> Audited:
        """Checks that these failures, and no others, decide the verdict."""
        self.assertEqual(audited.code, 1 if failures else 0, audited.output)
        self.assertEqual(audited.found("failure"), set(failures), audited.output)
        return audited

    def refuses(self, audited: Audited, code: int, words: str) -> None:
        self.assertEqual(audited.code, code, audited.output)
        self.assertIn(words, audited.output)


def main() -> None:
    """Runs the tests of the calling script."""
    parser = argument_parser()
    parser.add_argument("--kubernetes", help="the release whose control plane runs the audits, or newest")
    options, rest = parser.parse_known_args()
    COMMAND.append(os.path.abspath(options.kubeproof))
    if options.kubernetes:
        COMMAND.append("--kubernetes=" + options.kubernetes.replace("newest", NEWEST))
    unittest_main(rest, prepare=lambda: options.kubernetes == "newest" and newest_or_not_run(COMMAND[0]))
