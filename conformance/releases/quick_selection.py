#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""Derives quick.txt, the behaviours of `conform --quick`, as a weighted set cover within a budget of time.

The selection repeatedly takes the behaviour that adds the most weight per second, at first one of each area. It also
gets one for each add-on. The weight grows with the mutants that are detected and with their source files, and only by
the square root within one component, so that the selection spreads over the components. The breakages by which
`--quick` is measured play no part.
"""

import argparse
import collections
import json
import math
import sys
from pathlib import Path
from typing import Any, Iterable

import yaml
from harness.repository import ROOT

HERE = Path(__file__).resolve().parent
SELECTION = HERE / "quick.txt"
DURATIONS = HERE / "durations.txt"
ADD_ONS = {"default-storage-class", "ingress", "load-balancer", "metrics-api", "network-policies"}
# Of the sum of the costs. Up to fourteen tests run at once, between the health check and the clean-up.
BUDGET_S = 240.0
# A run keeps at most 25 namespaces, and each takes about this long to terminate.
NAMESPACE_S = 5.0
LONGEST_TEST_S = 20.0
FILE_WEIGHT = 3


def read_lists(pattern: str) -> list[dict[str, Any]]:
    files = [yaml.load(path.read_text(encoding="utf-8"), yaml.CSafeLoader) for path in sorted(ROOT.glob(pattern))]
    return [entry for file in files if isinstance(file, list) for entry in file]


def read_lines(path: Path) -> list[str]:
    return [line for line in path.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]


def needs_of(entry: dict[str, Any]) -> set[str]:
    return {need.partition(">=")[0] for need in entry.get("needs", [])}


class Cover:
    """The behaviours that a quick run could have, with their costs and the mutants that they detect."""

    def __init__(self) -> None:
        self.entries = {entry["id"]: entry for entry in read_lists("conformance/catalogue/*.yaml") if "then" in entry}
        self.mutants: dict[str, set[str]] = collections.defaultdict(set)
        self.file_of: dict[str, str] = {}
        for mutant in read_lists("chaos/mutants/*.yaml"):
            self.file_of[mutant["name"]] = mutant.get("in") or mutant["changes"][0]["in"]
            for behaviour in [] if mutant.get("faults") else mutant.get("by", []):
                self.mutants[behaviour].add(mutant["name"])
        durations = {line.split()[0]: float(line.split()[1]) for line in read_lines(DURATIONS)}
        # A known bug of some release would cost a timeout there.
        deviating = {entry["id"] for entry in read_lists("conformance/expected/*.yaml")}
        self.usual = {name for name, entry in self.entries.items() if name not in deviating and self.is_usual(entry)}
        # Simulated nodes have no resolver, and record only warnings. The health check covers DNS.
        self.candidates = {name for name in self.usual & set(durations) if not name.startswith("pods/events/") and
                           not needs_of(self.entries[name]) & (ADD_ONS | {"dns"})}
        self.costs_s = {name: durations[name] + NAMESPACE_S for name in self.candidates}

    @staticmethod
    def is_usual(entry: dict[str, Any]) -> bool:
        """Whether it runs on a user's cluster without further flags."""
        return ("remote" in entry["runs_on"] and entry.get("profile", "upstream") == "upstream" and
                "until" not in entry and not needs_of(entry) & {"fast-time", "disruption", "dual-stack"})

    def cost_s(self, names: Iterable[str]) -> float:
        return sum(self.costs_s.get(name, 0) for name in sorted(names))

    def detected(self, names: Iterable[str]) -> set[str]:
        return {mutant for name in names if name in self.candidates for mutant in self.mutants[name]}

    def weight(self, mutants: set[str]) -> float:
        files = [self.file_of[mutant] for mutant in mutants]
        # A component is a directory such as reference/kubelet.
        points = collections.Counter(file.split("/")[1] for file in files + FILE_WEIGHT * list(set(files)))
        return sum(math.sqrt(each) for each in sorted(points.values()))

    def of_add_on(self, add_on: str) -> str:
        """These run only with --require-add-ons, and have no recorded durations."""
        names: list[str] = [name for name in sorted(self.usual)
                            if needs_of(self.entries[name]) & ADD_ONS == {add_on}]
        return max(names, key=lambda name: (self.entries[name]["level"] == "must", len(self.mutants[name])))

    def gains(self, chosen: set[str], most_s: float) -> dict[str, float]:
        """The weight per second that each further behaviour would add."""
        mutants = self.detected(chosen)
        weight = self.weight(mutants)
        return {name: (self.weight(mutants | self.mutants[name]) - weight) / self.costs_s[name]
                for name in sorted(self.candidates) if self.costs_s[name] <= most_s and self.mutants[name] - mutants}

    def derive(self) -> list[str]:
        chosen: set[str] = set()
        for area in sorted({name.partition("/")[0] for name in self.candidates}):
            gains = self.gains(chosen, LONGEST_TEST_S + NAMESPACE_S)
            chosen.update(sorted((name for name in gains if name.startswith(area + "/")), key=gains.__getitem__)[-1:])
        while True:
            gains = self.gains(chosen, min(BUDGET_S - self.cost_s(chosen), LONGEST_TEST_S + NAMESPACE_S))
            if not gains:
                return sorted(chosen | {self.of_add_on(add_on) for add_on in ADD_ONS})
            chosen.add(max(gains, key=lambda name: gains[name]))


def record_durations(runs: list[Path]) -> None:
    """Keeps the shortest time in which each behaviour passed, because load only ever adds time."""
    shortest: dict[str, float] = {}
    for run in runs:
        results = json.loads((run / "results.json").read_text(encoding="utf-8"))["results"]
        failed = {result["id"] for result in results if result["outcome"] != "pass"}
        seconds: dict[str, float] = collections.defaultdict(float)
        for result in (result for result in results if result["id"] not in failed):
            seconds[result["id"]] += result["duration_ms"] / 1000
        shortest |= {name: min(time, shortest.get(name, time)) for name, time in seconds.items()}
    header = "# Written by quick_selection.py. Each line has a behaviour and the seconds that it took on kubeadm.\n"
    DURATIONS.write_text(header + "".join(f"{name} {time:.1f}\n" for name, time in sorted(shortest.items())),
                         encoding="utf-8")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--durations-from", nargs="+", default=[], metavar="DIR", type=Path,
                        help=f"first replace {DURATIONS.name} with the times of these default runs on kubeadm")
    options = parser.parse_args()
    if options.durations_from:
        try:
            record_durations(options.durations_from)
        except (OSError, ValueError) as error:
            parser.error(f"--durations-from: {error}")
    cover = Cover()
    chosen = cover.derive()
    header = "# Written by quick_selection.py. These are the behaviours of `conform --quick`.\n"
    SELECTION.write_text(header + "".join(f"{name}\n" for name in chosen), encoding="utf-8")
    for label, names in (("the selection", set(chosen) & cover.candidates), ("all", cover.candidates)):
        mutants = cover.detected(names)
        print(f"{label}: {len(names)} behaviours cost {cover.cost_s(names):.0f} s, and are known to detect "
              f"{len(mutants)} mutants in {len({cover.file_of[mutant] for mutant in mutants})} files")
    return 0


if __name__ == "__main__":
    sys.exit(main())
