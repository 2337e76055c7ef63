"""Collects what tests of behaviours found, for the reports that every run of kubeproof leaves."""

from __future__ import annotations

import json
import re
import shlex
import sys
import time
from typing import Any, Optional

import _kubeproof

from .behaviour import Behaviour
from .claim import Claim
from .finding import encodable, record_of


def note(behaviour: Behaviour) -> dict[str, Any]:
    """A behaviour as results.json has it. The built-in catalogue's own words win."""
    known = _kubeproof.catalogue_note(behaviour.id)
    if known:
        return json.loads(known)["behaviours"][0]
    sources = [{"id": page, "words": "", "page": page} for page in behaviour.source]
    return {"id": behaviour.id, "level": behaviour.level, "source": sources, "since": "", "maps_to": [],
            "given": behaviour.given, "when": behaviour.when, "then": behaviour.then}


def record_of_run(about: dict[str, Any], claim: Claim, explanation: str, seconds: float) -> dict[str, Any]:
    """Returns the results.json of one `Cluster.run`, which has a single result."""
    name = "run/" + re.sub(r"[^a-z0-9]+", "-", about["name"].lower()).strip("-")
    decision = claim.decide()
    _kubeproof.hide_secrets(None, sys.argv)
    message = "" if decision.valid else encodable(explanation)
    result = {"id": name, "test": "", "backend": about["backend"], "seed": about["seed"], "outcome": decision.outcome,
              "duration_ms": seconds * 1000, "message": message, "steps": [], "timeline": [], "recipe": ""}
    behaviour = Behaviour(name, "must", (), "", f"clients run the workload {about['name']}", claim.statement)
    return {"schema_version": 1, "tool": f"kubeproof {_kubeproof.version}, Python", "started": about["started"],
            "duration_ms": seconds * 1000, "seed": about["seed"], "server": about["server"],
            "backends": [about["backend"]], "mutant": _kubeproof.mutant(), "aborted": "",
            "command": shlex.join(["kubeproof", "python", *_kubeproof.without_values(sys.argv or [""])]),
            "claim": claim.record(),
            "findings": [record_of(each._replace(check=name, result=name)) for each in claim.findings],
            "behaviours": [note(behaviour)], "results": [result]}


def _without_values(command: str) -> str:
    """A project can add options to pytest, so only the values of these known ones are published."""
    words = shlex.split(command)
    shown = words[:3] + _kubeproof.without_values(words[3:]) if words else []
    known = ("--kubeproof-", "-k", "-m", "-n", "-p", "--tb")
    for index, (before, word) in enumerate(zip(["", *words], words)):
        if word.startswith(known) or (before.startswith(known) and "=" not in before + word):
            shown[index] = word
    return shlex.join(shown)


class Report:
    """A run's record. Results may come from many workers; they are put in order."""

    def __init__(self, command: str) -> None:
        self._started = time.time()
        self._command = command
        self.findings: list[dict[str, Any]] = []
        self.servers: set[str] = set()
        self._notes: dict[str, dict[str, Any]] = {}
        self._results: dict[str, dict[str, Any]] = {}

    def add(self, behaviour: Optional[dict[str, Any]], result: dict[str, Any], *, is_teardown: bool = False) -> None:
        """Takes a test's result, and the `note` of its behaviour if it has one.

        The result replaces an earlier one of the same test, except that a teardown never hides a failure.
        """
        if behaviour is not None:
            self._notes[behaviour["id"]] = behaviour
        if not is_teardown or self._results.get(result["test"], {}).get("outcome") != "fail":
            self._results[result["test"]] = result

    @property
    def has_behaviours(self) -> bool:
        """Whether any test has declared a behaviour."""
        return bool(self._notes)

    def record(self, claim: Claim, *, aborted: str = "") -> dict[str, Any]:
        """Returns the content of results.json."""
        moment = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(self._started))
        results = sorted(self._results.values(), key=lambda result: (result["id"], result["test"]))
        return {
            "schema_version": 1, "tool": f"kubeproof {_kubeproof.version}, pytest", "started": moment + "Z",
            "duration_ms": (time.time() - self._started) * 1000, "seed": "0", "server": "; ".join(sorted(self.servers)),
            "backends": sorted({result["backend"] for result in results}), "mutant": _kubeproof.mutant(),
            "command": _without_values(self._command), "aborted": aborted, "findings": self.findings,
            # The claim has a doubt for each test without a verdict.
            "claim": {**claim.record(), "allows_inconclusive": True},
            "behaviours": [self._notes[id] for id in sorted(self._notes)],
            "results": [{**result, "message": encodable(result["message"])} for result in results],
        }

    def write(self, folder: str, claim: Claim, *, aborted: str = "") -> str:
        """Writes results.json, report.html, junit.xml and summary.md; their folder, runs/<time> when `folder` is ""."""
        _kubeproof.hide_secrets(None, sys.argv)
        return _kubeproof.write_run(folder, json.dumps(self.record(claim, aborted=aborted)))
