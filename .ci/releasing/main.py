#!/usr/bin/env -S python3 -B
"""Makes the files of a release in build/publish, and tests them. It publishes nothing.

The steps run in this order, and by default all of them run:

  build    compiles the binaries, and writes them with their Debian packages, wheels, licenses and bills of materials
  package  adds the image, the krew manifest with its archives, and the checksums
  check    installs each file outside the clone and runs it, ARM64 in an emulator; this step needs root

It runs on x86-64, and `build` needs Debian. It exits with 1 if a check fails, with 2 for wrong arguments, and with 3
if a step cannot be completed.
"""
import argparse
import os
import platform
import re
import shutil
import subprocess
import sys
from typing import Optional

from bill import require_origin, write_bill
from checks import check_release
from files import MACHINES, ROOT, Failure, Release, Word, current_commit, project_version, run, sha256
from image import write_image
from krew import write_plugin
from licenses import appended_licenses

STEPS = ("build", "package", "check")
PRESETS = {"amd64": "optimized", "arm64": "arm64"}
UNKNOWN_REPOSITORY = "https://example.com/kubeproof"


def run_visibly(*command: Word) -> None:
    if (code := subprocess.run(command, cwd=ROOT, check=False).returncode) != 0:
        raise Failure(f"{' '.join(map(str, command))} exited with {code}")


def build(release: Release, part: str) -> None:
    release.directory.mkdir(parents=True, exist_ok=True)
    for architecture in release.architectures:
        preset = PRESETS[architecture]
        if architecture == "arm64":
            run_visibly("env", "KUBEPROOF_OPTIMIZED=ON", ".ci/arm64", part)
        run_visibly(".ci/dist", preset, "--licenses")
        for file in (release.binary(architecture), release.deb(architecture), release.wheel(architecture)):
            shutil.copy(ROOT / "build/dist" / file.name, file)
        release.licenses(architecture).write_bytes(appended_licenses(release.binary(architecture)))
        write_bill(release, architecture, current_commit(), ROOT / "build" / preset)


def package(release: Release, repository: Optional[str]) -> None:
    if missing := [file.name for file in release.built() if not file.exists()]:
        raise Failure(f"{release.directory} lacks {', '.join(missing)}; run the step build")
    commit = current_commit()
    for architecture in release.architectures:
        require_origin(release, architecture, commit)
    # The whole directory is uploaded, so it must not keep the files of another version or architecture.
    for file in set(release.directory.glob("kubeproof*")) - set(release.built()):
        file.unlink()
    if not repository:
        print(f"release: warning: without --repository, the krew manifest points to {UNKNOWN_REPOSITORY}",
              file=sys.stderr)
    write_image(release, commit, repository)
    write_plugin(release, commit, repository or UNKNOWN_REPOSITORY)
    release.checksums.write_text("".join(f"{sha256(file)}  {file.name}\n" for file in release.listed()), "utf-8")
    print(release.checksums.read_text("utf-8"), end="", flush=True)


def objection_to_tag(tag: str, version: str) -> str:
    """The reason why this working tree must not be released under the tag, or "" if there is none."""
    if tag != "v" + version:
        return f"the tag is {tag!r}, but the version in CMakeLists.txt needs the tag v{version}"
    if f"## {version}" not in (ROOT / "docs/upgrade-notes.md").read_text("utf-8").splitlines():
        return f"docs/upgrade-notes.md has no section for {version}"
    if run("git", "tag", "--list", tag, cwd=ROOT) != run("git", "tag", "--list", tag, "--points-at", "HEAD", cwd=ROOT):
        return f"the tag {tag} already names another commit"
    if changes := run("git", "status", "--porcelain", cwd=ROOT):
        return "the working tree has changes that are not committed:\n" + changes.rstrip()
    record = subprocess.run([ROOT / ".ci/cases/main.py", "--core", "--status"], capture_output=True, text=True,
                            check=False)
    if record.returncode != 0:
        return ("run `./kubeproof test --all --core --resume`, and commit its record:\n" +
                (record.stdout + record.stderr).rstrip())
    return ""


def parse_arguments(version: str) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("steps", nargs="*", metavar="STEP", default=STEPS, help=", ".join(STEPS))
    parser.add_argument("--arch", action="append", choices=MACHINES, help="only this architecture (default is both)")
    parser.add_argument("--tag", help="refuse to run unless the working tree can be released under this tag")
    parser.add_argument("--repository", metavar="URL", help="the GitHub repository that will have the release")
    parser.add_argument("--transcripts", metavar="I/N",
                        help="compare only this part of the catalogue between ARM64 and x86-64 (default is all)")
    arguments = parser.parse_args()
    if unknown := [step for step in arguments.steps if step not in STEPS]:
        parser.error(f"there is no step {unknown[0]!r}; the steps are {', '.join(STEPS)}")
    if arguments.transcripts is not None:
        if "build" not in arguments.steps or "arm64" not in (arguments.arch or MACHINES):
            parser.error("--transcripts only applies to the step build for arm64")
        part = re.fullmatch(r"([0-9]+)/([0-9]+)", arguments.transcripts)
        if not part or not 1 <= int(part[1]) <= int(part[2]):
            parser.error("--transcripts needs a part such as 1/12")
    if arguments.repository is not None:
        if "package" not in arguments.steps:
            parser.error("--repository only applies to the step package")
        if not re.fullmatch(r"https://[\w.:-]+/[\w.-]+/[\w.-]+", arguments.repository):
            parser.error("--repository needs a URL such as https://github.com/OWNER/kubeproof")
    if arguments.tag is not None:
        if objection := objection_to_tag(arguments.tag, version):
            parser.error(objection)
        if "package" in arguments.steps and not arguments.repository:
            parser.error("--tag needs --repository, because the krew manifest has the addresses of the archives")
    return arguments


def main() -> int:
    try:
        version = project_version()
        arguments = parse_arguments(version)
        release = Release(version, tuple(sorted(set(arguments.arch or MACHINES))), ROOT / "build/publish")
        if platform.machine() != MACHINES["amd64"]:
            raise Failure("a release is made on x86-64")
        if "check" in arguments.steps and os.geteuid() != 0:
            raise Failure("the step check starts containerd, and needs root; the steps build and package do not")
        if "build" in arguments.steps:
            build(release, arguments.transcripts or "1/1")
        if "package" in arguments.steps:
            package(release, arguments.repository)
        return check_release(release) if "check" in arguments.steps else 0
    except (Failure, OSError) as error:
        print(f"release: {error}", file=sys.stderr)
        return 3


if __name__ == "__main__":
    sys.exit(main())
