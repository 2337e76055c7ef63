#!/usr/bin/python3
"""Hunts other people's operators as they are shipped, confined to their clusters.

Each must have no finding beside those of findings.yaml, and each of those must recur with its flags. With --hunt, the
remaining arguments are instead flags for one hunt of each operator.
"""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml
from harness.peers import Missing
from harness.script import NOT_RUN, argument_parser
from operators import HERE, OPERATORS


def hunt(program, operator, flags, out):
    """Prints the output, and returns it with the exit code."""
    command = [program, "hunt", "operator", "--confine", f"--out={out}", *operator.flags, *flags, "--",
               *operator.command]
    path = os.pathsep.join([*map(str, operator.tools), os.environ["PATH"]])
    done = subprocess.run(command, cwd=operator.directory, env={**os.environ, "PATH": path}, check=False, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    print("$", " ".join(command), "\n" + done.stdout, flush=True)
    return done.returncode, done.stdout


def failures_of(program, operator, known, duration):
    with tempfile.TemporaryDirectory(prefix="kp-real-operator-") as out:
        accepted = Path(out, "accepted.txt")
        patterns = [each["shows"] for each in known["findings"]]
        accepted.write_text("\n".join(patterns + known.get("accepted", [])), encoding="utf-8")
        flags = [f"--scenario={known['sample']}", f"--duration={duration}", f"--accept={accepted}"]
        code, said = hunt(program, operator, flags, out)
        failures = [] if code == 0 and ": healthy, with " in said else [f"the hunt exits with {code}"]
        for finding in known["findings"]:
            code, said = hunt(program, operator, finding["flags"], out)
            if code != 1 or not all(part in said for part in finding["shows"].split("*")):
                failures.append(f"{finding['id']} does not recur")
        return failures


def main():
    parser = argument_parser(description=__doc__)
    parser.add_argument("--operators", default=",".join(OPERATORS), help="default: %(default)s")
    parser.add_argument("--time", default="3m", help="of each hunt (default: %(default)s)")
    parser.add_argument("--hunt", metavar="OUT", help="the directory for the results")
    options, flags = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    known = yaml.safe_load((HERE / "findings.yaml").read_text(encoding="utf-8"))
    failures, missing = [], []
    for name in options.operators.split(","):
        try:
            operator = OPERATORS[name]()
        except Missing as error:
            missing.append(f"not run: {name} cannot be installed: {error}")
            continue
        if options.hunt:
            code, _ = hunt(program, operator, flags, os.path.abspath(options.hunt) + "/" + name)
            failures += [f"{name}: the hunt exits with {code}"] if code != 0 else []
        else:
            failures += [f"{name}: {each}" for each in failures_of(program, operator, known[name], options.time)]
    print(*failures, *missing, sep="\n")
    return 1 if failures else NOT_RUN if missing else 0


if __name__ == "__main__":
    sys.exit(main())
