#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../../.ci/python" "$0" "$@"'
"""Hunts other people's operators as they are shipped, confined to their clusters.

Each must have no finding beside those of findings.yaml, and each of those must recur with its flags. With --hunt, the
remaining arguments are instead flags for one hunt of each operator.
"""

import functools
import itertools
import json
import os
import subprocess
import sys
import tempfile
from fnmatch import fnmatch
from pathlib import Path

import yaml
from harness import cases
from harness.peers import Missing
from harness.script import argument_parser
from operators import HERE, OPERATORS


def hunt(program, operator, flags, out):
    """Prints the output, and returns it with the exit code."""
    command = [program, "hunt", "operator", f"--out={out}", *operator.flags, *flags, "--",
               *operator.command]
    path = os.pathsep.join([*map(str, operator.tools), os.environ["PATH"]])
    done = subprocess.run(command, cwd=operator.directory, env={**os.environ, "PATH": path}, check=False, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    print("$", " ".join(command), "\n" + done.stdout, flush=True)
    return done.returncode, done.stdout


@functools.cache
def installed(name):
    """Returns the operator, or the reason why it cannot be installed."""
    try:
        return OPERATORS[name]()
    except Missing as error:
        return cases.NotRun(f"{name} cannot be installed: {error}")


def check(program, operator, known, finding, duration):
    """Checks that this finding recurs or, without one, that a hunt has no other findings than the known ones."""
    if isinstance(operator, cases.NotRun):
        raise operator
    with tempfile.TemporaryDirectory(prefix="kp-real-operator-") as out:
        if finding:
            code, _ = hunt(program, operator, finding["flags"], out)
            assert code == 1, f"the hunt exits with {code}"
            results = json.loads(Path(out, "results.json").read_text(encoding="utf-8"))["results"]
            said = "\n".join(result["message"] for result in results)
            assert all(part in said for part in finding["shows"].split("*")), "it does not recur"
            return
        accepted = Path(out, "accepted.txt")
        patterns = [each["shows"] for each in known["findings"]]
        accepted.write_text("\n".join(patterns + known.get("accepted", [])), encoding="utf-8")
        flags = [f"--scenario={known['sample']}", f"--duration={duration}", f"--accept={accepted}"]
        code, said = hunt(program, operator, flags, out)
        assert code in (0, 1) and ": healthy, with " in said, f"the hunt exits with {code}"
        found = json.loads(Path(out, "search.json").read_text(encoding="utf-8"))["findings"]
        failures = [each["id"] for each in found if each["problems"][0]["severity"] == "failure"]
        assert bool(failures) == bool(code), f"the hunt exits with {code}"
        unknown = [name for name in failures if not any(fnmatch(name, each) for each in known.get("trials", []))]
        assert not unknown, f"it finds more in {unknown}"


def hunt_once(program, operator, flags, out):
    if isinstance(operator, cases.NotRun):
        raise operator
    code, _ = hunt(program, operator, flags, out)
    assert code == 0, f"the hunt exits with {code}"


def main():
    parser = argument_parser(description=__doc__)
    parser.add_argument("--operators", default=",".join(OPERATORS), help="default: %(default)s")
    parser.add_argument("--time", default="3m", help="of each hunt (default: %(default)s)")
    parser.add_argument("--hunt", metavar="OUT", help="the directory for the results")
    options, flags = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    known = yaml.safe_load((HERE / "findings.yaml").read_text(encoding="utf-8"))
    names = options.operators.split(",")
    if options.hunt:
        return cases.conclude(cases.run(name, functools.partial(
            hunt_once, program, installed(name), flags, f"{os.path.abspath(options.hunt)}/{name}")) for name in names)
    checks = {f"{name}/{finding['id'] if finding else 'hunt'}": (name, finding)
              for name in names for finding in [None, *known[name]["findings"]]}
    outcomes = []
    for case in itertools.takewhile(lambda _: not cases.is_late(), cases.selected(checks)):
        name, finding = checks[case]
        outcomes.append(cases.run(case, functools.partial(check, program, installed(name), known[name], finding,
                                                          options.time)))
    return cases.conclude(outcomes)


if __name__ == "__main__":
    sys.exit(main())
