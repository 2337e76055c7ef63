"""One fault from its beginning to its end, and the mechanisms that hold it."""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
from pathlib import Path
from typing import Any, Callable, Mapping, Optional, Sequence

import _kubeproof

from .core import Core
from .errors import Error, NoEffect

_NO_VERDICT = 4  # an exit code of `kubeproof chaos run`
_UNDO_TIMEOUT = 660.0  # restart-workload lasts for up to ten minutes


class Injection:
    """A fault that `Faults` begins and ends."""

    name = ""
    lasts = True
    of_processes = False  # of a simulated or local cluster
    of_network = False  # of pods or nodes
    # After its end: whether it hit only the kubelet's probes, and whether a pod became unready or restarted because
    # of that. Only the test knows whether this is an effect, so `end` does not raise.
    hit_only_probes = False
    pods_reacted = False
    needs_effect = True  # not if it is part of a fault whose other part shows the effect
    is_aid = False  # it only makes another fault more likely to matter
    may_tear = False  # a power cut that loses only a part of the unsynced data
    is_awaited = False  # it lasts until its target is back, which has not happened yet
    hurry: Optional[Callable[[], None]] = None  # shortens that wait
    effect = ""  # after its end: what an agent has reported
    peers: Sequence[str] = ()  # their names, if the test gave them

    def _targets_in(self, course: Mapping[str, Any]) -> str:
        """Names the peers as the test did, where the core has only their addresses."""
        if not self.peers or not course["victims"]:
            return str(course["what"]).removeprefix(self.name).strip()
        words = " cut off from " if self.name == "partition" else " with "
        return ", ".join(course["victims"]) + words + ", ".join(self.peers)

    def begin(self) -> str:
        """Returns the targets that were hit, or raises `NoEffect`."""
        raise NotImplementedError

    def end(self) -> None:
        """Undoes the fault. Raises `NoEffect` if it had none, or did not go as planned."""
        raise NotImplementedError


class CoreInjection(Injection):
    """A fault of a simulated or local cluster, or of an API proxy. The core holds it."""

    def __init__(self, cluster: Core, experiment: dict[str, Any], described: dict[str, Any], seed: int):
        self.name, self.lasts = described["name"], described["lasts"]
        self.of_processes, self.of_network = described["of_processes"], described["of_network"]
        self._cluster = cluster
        entry = experiment["spec"]["faults"][0]

        def create() -> Any:
            return _kubeproof.Injection(cluster._held, experiment, seed)

        looks_up_objects = "object" in entry or "hosting" in entry.get("objects", {})
        self._injection = cluster._outside_of_turns(create) if looks_up_objects else create()
        self._ended: Optional[Any] = None

    def begin(self) -> str:
        """Returns when the fault is in force."""
        course, why = self._cluster._answer(self._injection.begin(), self.name)
        if course is None:
            raise NoEffect(f"{self.name} did not begin: {why}")
        return self._targets_in(course)

    def end(self) -> None:
        """Returns when the fault has been undone. After an interruption, it can be called again."""
        self._ended = self._ended or self._injection.end()
        if not self._cluster._wait(self._ended, _UNDO_TIMEOUT):
            raise Error(f"{self.name} could not be undone")
        had_effect, self.effect, problem, self.hit_only_probes = self._ended.take()
        self.pods_reacted = had_effect
        if problem:
            raise NoEffect(f"{self.name} did not go as planned: {problem}")
        if self.needs_effect and not had_effect and not self.hit_only_probes:
            raise NoEffect(f"{self.name} had no effect")


def chaos_command(verb: str, experiment: dict[str, Any], directory: str, flags: Sequence[str]) -> list[str]:
    """Writes an experiment into a directory, and returns the `kubeproof chaos` command for it."""
    path = Path(directory, "experiment.json")
    path.write_text(json.dumps(experiment), encoding="utf-8")
    reports = ["--allow-disruptive", f"--out={directory}/report"] if verb == "run" else []
    return [_kubeproof.find_program(), "chaos", verb, str(path), *reports, *flags]


class RunnerInjection(Injection):
    """A fault of a user's cluster. `kubeproof chaos run --hold` keeps a journal of it, so that `chaos stop` can end it,
    and undoes it if the test is killed."""

    def __init__(self, experiment: dict[str, Any], described: dict[str, Any], flags: Sequence[str], checked: bool):
        self.name, self.lasts = described["name"], described["lasts"]
        self.of_network = described["of_network"]
        self._experiment, self._flags = experiment, flags
        self._checked = checked  # the plan was accepted earlier, so a refusal concerns this moment only
        self._runner: Optional[subprocess.Popen[str]] = None
        self._status: dict[str, Any] = {}  # the runner's latest line
        self._was_held = False

    def begin(self) -> str:
        """Returns when the runner holds the fault."""
        self._scratch = tempfile.TemporaryDirectory(prefix="kubeproof-")
        self._log = Path(self._scratch.name, "log")
        reading, writing = os.pipe()
        self._statuses = open(reading, encoding="utf-8", errors="replace")
        with open(writing, "wb"), self._log.open("wb") as log:
            flags = ["--hold", f"--hold-status=/dev/fd/{writing}", *self._flags]
            self._runner = subprocess.Popen(chaos_command("run", self._experiment, self._scratch.name, flags),
                                            text=True, stdin=subprocess.PIPE, stdout=log, stderr=log,
                                            pass_fds=[writing])
        self._status = json.loads(self._statuses.readline() or "{}")
        if self._status.get("state") == "held":
            self._was_held = True
            return self._targets_in(self._status["faults"][0])
        self.end()
        raise NoEffect(f"{self.name} did not begin")

    def end(self) -> None:
        """Returns when the runner has undone the fault and exited."""
        runner, self._runner = self._runner, None
        if runner is None:
            return
        with self._scratch, self._statuses:
            runner.communicate("\n")
            for line in self._statuses:
                self._status = json.loads(line)
            explanation = self._explanation()
        lacks_only_reaction = False
        for course in self._status["faults"] if self._status.get("state") == "ended" else ():
            self.effect, self.hit_only_probes = course["effect"], course["hit_only_probes"]
            lacks_only_reaction = runner.returncode == _NO_VERDICT and self.hit_only_probes and not course["problem"]
        self.pods_reacted = runner.returncode == 0
        if runner.returncode != 0 and not lacks_only_reaction:
            refused_for_now = self._checked and not self._was_held
            raise (NoEffect if runner.returncode == _NO_VERDICT or refused_for_now else Error)(explanation)

    def _explanation(self) -> str:
        """Returns the runner's output without its temporary report, and then the reasons of its verdict."""
        report = self._log.with_name("report")
        lines = [line for line in self._log.read_text("utf-8", "replace").splitlines() if str(report) not in line]
        results = report / "results.json"
        if results.exists() and (record := json.loads(results.read_bytes()))["results"]:
            lines.append("; ".join(record["verdict"]["reasons"]))
        return "\n".join(lines).strip()
