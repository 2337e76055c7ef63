#!/usr/bin/env python3
"""Runs clang-tidy on C++ files, flake8 and mypy on Python files, as far as they are held to them.

    lint.py GENERATED [--all | FILE...]     GENERATED: the folder of the generated headers

Covered is each file that came after the commit FIRST; one that was only moved stays as it was. Without files, those of
them are read that changed after the commit CLEAN, at which nothing was found in any; all take a third of an hour.
A move of a file, or of a header that it includes, is not a change.
Exits with 1 for findings, 77 where that cannot be told: a clone without the commit FIRST, or a missing program.
"""

import concurrent.futures
import itertools
import os
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile

import batches

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
FIRST = "bfab5c2e"
CLEAN = "a1d781636ecff682e26ea3f2390616855c3e4467"
CLANG_TIDY = "clang-tidy-22"


def git(*arguments: str) -> list[str]:
    run = subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
    if run.returncode != 0:
        print("not run: git says", run.stderr.strip())
        sys.exit(77)
    return run.stdout.splitlines()


def covered() -> list[str]:
    added = git("diff", "--name-only", "--diff-filter=A", "-M40%", "-l0", FIRST)
    return sorted({*added, *git("ls-files", "--others", "--exclude-standard")})


def has_same_code(old_path: str, path: str) -> bool:
    """Whether a file is as it was at CLEAN, apart from its includes of the project's headers, which a move changes."""
    def code(lines: list[str]) -> list[str]:
        return [line for line in lines if not line.startswith('#include "')]
    return code(git("show", f"{CLEAN}:{old_path}")) == code(batches.read(os.path.join(ROOT, path)).splitlines())


def changed(paths: list[str]) -> list[str]:
    """Those that differ from CLEAN, and all where a clone has been cut off before it."""
    known = subprocess.run(["git", "cat-file", "-e", CLEAN + "^{commit}"], cwd=ROOT, stderr=subprocess.DEVNULL,
                           check=False)
    if known.returncode != 0:
        return paths
    differing = set(git("ls-files", "--others", "--exclude-standard"))
    for line in git("diff", "--name-status", "--diff-filter=d", "-M40%", "-l0", CLEAN):
        status, *names = line.split("\t")
        path = names[-1]
        is_old_cpp = status != "A" and path in paths and path.endswith((".cc", ".h"))
        if status != "R100" and not (is_old_cpp and has_same_code(names[0], path)):
            differing.add(path)
    return sorted(differing.intersection(paths))


def lint_cpp(paths: list[str], generated: str) -> bool:
    sources = [path for path in paths if path.endswith(".cc")]
    # A header is read with a file that includes it.
    read = {os.path.splitext(path)[0] for path in sources}
    sources += [path for path in paths if path.endswith(".h") and os.path.splitext(path)[0] not in read]
    if not sources:
        return True
    # The kernel's headers define some of the names of netinet/in.h and net/if.h, unless those come first.
    flags = ["-std=c++23", f"-I{ROOT}", f"-I{generated}", f"-I{ROOT}/bindings/cpp/include",
             "-Wno-everything", '-DKP_PROGRAM="kubeproof"',
             "-include", "netinet/in.h", "-include", "net/if.h",
             '-DKP_VERSION="0"', "-isystem", sysconfig.get_path("include")]
    covered_names = "|".join(re.escape(path) for path in paths if path.endswith((".cc", ".h")))
    # Most of the time goes to headers, so many files are read together.
    command = [CLANG_TIDY, "--quiet", f"--config-file={ROOT}/.clang-tidy", "--checks=-bugprone-suspicious-include",
               f"--header-filter=/({covered_names})$"]
    # Every fuzz target defines the same entry point, so each is read alone.
    combinable = [path for path in sources if not path.endswith("_fuzz.cc")]
    # The headers of two libraries may use one name for different things.
    libraries = batches.Libraries(ROOT)
    groups = [batch.files for _, files in itertools.groupby(sorted(combinable, key=libraries.owner), libraries.owner)
              for batch in batches.batches(ROOT, list(files), renames=False)]
    groups += [[path] for path in sorted(set(sources).difference(*groups))]
    with tempfile.TemporaryDirectory() as folder:
        units = [os.path.join(folder, f"unit{number}.cc") for number in range(len(groups))]
        for unit, together in zip(units, groups):
            with open(unit, "w", encoding="utf-8") as file:
                file.writelines(f'#include "{ROOT}/{path}"\n' for path in together)

        def is_sound(unit: str) -> bool:
            run = subprocess.run([*command, unit, "--", *flags], cwd=ROOT, stderr=subprocess.DEVNULL, check=False)
            return run.returncode == 0

        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as workers:
            return all(list(workers.map(is_sound, units)))


def lint_python(paths: list[str], cache: str) -> bool:
    sources = [path for path in paths if path.endswith((".py", ".pyi"))]
    if not sources:
        return True
    sound = subprocess.run(["flake8", "--max-line-length=120", *sources], cwd=ROOT, check=False).returncode == 0
    # Files of one folder import each other by their bare names. Tests need no annotations.
    for folder in sorted({os.path.dirname(path) for path in sources}):
        typed = [os.path.basename(path) for path in sources
                 if os.path.dirname(path) == folder and not path.endswith("_test.py") and "/test_" not in path]
        if typed:
            # Older files of the same package are read, and not judged.
            command = ["mypy", f"--config-file={ROOT}/.ci/mypy.ini", f"--cache-dir={cache}", *typed]
            path = f"{ROOT}/fixtures/testing"  # as in .ci/python
            path += f":{ROOT}/bindings/python" * (folder in ("conformance/official", "fixtures/images"))
            sound &= subprocess.run(command, cwd=os.path.join(ROOT, folder), check=False,
                                    env={**os.environ, "MYPYPATH": path}).returncode == 0
    return sound


def main() -> int:
    if len(sys.argv) < 2 or not os.path.isdir(sys.argv[1]):
        print(__doc__, file=sys.stderr)
        return 2
    missing = [program for program in (CLANG_TIDY, "flake8", "mypy") if not shutil.which(program)]
    if missing:
        print("not run:", ", ".join(missing), "missing")
        return 77
    paths = sys.argv[2:]
    if not paths:
        paths = changed(covered())
    elif paths == ["--all"]:
        paths = covered()
    with tempfile.TemporaryDirectory() as cache:
        sound = [lint_cpp(paths, os.path.abspath(sys.argv[1])), lint_python(paths, cache)]
    print(f"lint: {len(paths)} files")
    return 0 if all(sound) else 1


if __name__ == "__main__":
    sys.exit(main())
