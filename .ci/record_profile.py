#!/usr/bin/env python3
"""Records the profile with which clang 22 optimizes the release build, and writes it to .ci/profile.tar.xz.

The script builds the `profile` preset and runs the workloads below. It needs Debian's llvm-22 and libclang-rt-22-dev.
"""

import io
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
PROFDATA = "llvm-profdata-22"
# The arguments of each workload, and its weight. A workload's share of the profile does not depend on its duration.
WORKLOADS = {
    "conform --backend sim --shard 1/2": 6,
    "tool bench sim --rounds 1": 4,
    "tool bench chaos --rounds 1": 3,
    "tool bench api --rounds 1": 5,
    "tool bench nodes --rounds 1": 3,
    "tool bench store --rounds 1": 2,
    "tool bench up custom scheduler cel check run generators --rounds 1 --quick": 2,
}
# The sum of all counters for each unit of weight.
UNIT = 10**11
# The compiler optimizes a function with small counters for size. Without an entry, it is compiled as usual, which is
# better for a function that is hot in a workload that is not listed above.
LEAST_COUNT = 20_000


def profdata(*arguments: str) -> str:
    return subprocess.run([PROFDATA, *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout


def record(workload: str, path: Path) -> int:
    """Writes the profile of one workload, and returns the sum of its counters."""
    print("kubeproof", workload, flush=True)
    with tempfile.TemporaryDirectory() as directory:
        # All processes of the workload count in one mapped file.
        subprocess.run([ROOT / "build/profile/kubeproof", *workload.split()], check=True, stdout=subprocess.DEVNULL,
                       cwd=directory, env={**os.environ, "LLVM_PROFILE_FILE": f"{directory}/%m%c.profraw"})
        profdata("merge", "--sparse", "-o", str(path), *map(str, Path(directory).glob("*.profraw")))
    return int(re.findall(r"Total count: (\d+)", profdata("show", "--detailed-summary", str(path)))[0])


def shortened(entry: str) -> str:
    """Rounds the counters of a function's entry in the text format, or drops the entry if they are all small."""
    head, marker, tail = entry.partition("# Counter Values:\n")
    counters = [int(line) for line in tail.partition("#")[0].split()]
    if max(counters, default=0) < LEAST_COUNT:
        return ""
    return head + marker + "".join(f"{int(float(f'{counter:.2g}'))}\n" for counter in counters) + "\n"


def write_archive(profile: bytes) -> None:
    member = tarfile.TarInfo("kubeproof.profdata")
    member.size = len(profile)
    with tarfile.open(ROOT / ".ci/profile.tar.xz", "w:xz", format=tarfile.USTAR_FORMAT) as archive:
        archive.addfile(member, io.BytesIO(profile))


def main() -> int:
    if sys.argv[1:] or not shutil.which(PROFDATA):
        print(__doc__, file=sys.stderr)
        return 2
    subprocess.run([ROOT / "kubeproof", "--build-preset", "profile", "version"], check=True,
                   env={**os.environ, "LLVM_PROFILE_FILE": os.devnull})
    directory = ROOT / "build/profile/recorded"
    directory.mkdir(exist_ok=True)
    inputs = []
    for number, (workload, weight) in enumerate(WORKLOADS.items()):
        path = directory / f"{number}.profdata"
        inputs.append(f"--weighted-input={max(1, weight * UNIT // record(workload, path))},{path}")
    entries = profdata("merge", "--text", *inputs).split("\n\n")
    header, flag, entries[0] = entries[0].partition(":ir\n")
    (directory / "all.txt").write_text(header + flag + "".join(map(shortened, entries)))
    profdata("merge", "-o", str(directory / "all.profdata"), str(directory / "all.txt"))
    write_archive((directory / "all.profdata").read_bytes())
    return 0


if __name__ == "__main__":
    sys.exit(main())
