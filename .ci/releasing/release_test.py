#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""Runs the steps build and package of .ci/release in a small repository.

The scripts .ci/dist and .ci/arm64 of that repository link a small program instead of kubeproof. Like the real build
for ARM64, the second one takes a library from a package that is only unpacked. Both programs are for this machine.
"""
import gzip
import hashlib
import io
import json
import os
import platform
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path

import yaml

HERE = Path(__file__).resolve().parent
URL = "https://example.com/owner/kubeproof"
SOURCES = {
    "CMakeLists.txt": "project(kubeproof VERSION 0.7.1 LANGUAGES CXX)\n",
    "LICENSE": "the licence\n",
    ".gitignore": "/build/\n__pycache__/\n",
    "docs/upgrade-notes.md": "# Upgrade notes\n\n## 0.7.1\n",
    ".ci/cases/core.txt": "some\n",
    "main.c": "#include <zlib.h>\nint main(void) { return *zlibVersion() == 0; }\n",
    "used.cc": '#include <stdio.h>\n#include <zlib.h>\n#include "used.h"\n',
    "used.h": "#include <nlohmann/json.hpp>\n",
    "unused.cc": "#include <gtest/gtest.h>\n",
    ".ci/arm64": """#!/bin/bash
set -e
mkdir -p build/arm64-libraries/{debs,usr/lib} build/package/{DEBIAN,usr/lib,usr/share/doc/libother-dev}
echo "$1" > build/part
echo "Of other: see /usr/share/common-licenses/CC0-1.0." > build/package/usr/share/doc/libother-dev/copyright
cp "$(gcc -print-file-name=libz.a)" build/package/usr/lib
printf '%s\\n' 'Package: libother-dev' 'Source: other' 'Version: 1:2.0+b1' 'Architecture: arm64' 'Maintainer: none' \\
  'Description: none' > build/package/DEBIAN/control
chmod 755 build/package/DEBIAN
dpkg-deb -Znone --build build/package build/arm64-libraries/debs
dpkg-deb -x build/arm64-libraries/debs/*.deb build/arm64-libraries
""",
    ".ci/dist": """#!/bin/bash
set -e
root=$PWD architecture=amd64 machine=x86_64 libraries=$OTHER_LIBRARIES
[ "$1" = optimized ] || architecture=arm64 machine=aarch64 libraries=$root/build/arm64-libraries/usr/lib
mkdir -p "build/$1" build/dist
cd "build/$1"
ar rc libkp_used.a
gcc -c ../../main.c
gcc -static -s -o kubeproof-static main.o libkp_used.a -L"${libraries:-.}" -lz \\
  -Wl,--dependency-file=kubeproof-static.inputs,--build-id=0x"$(printf %s $1 | md5sum | cut -c-8)"
echo '[{"file": "'$root'/used.cc", "command": "c++ -o CMakeFiles/kp_used.dir/used.o"},
       {"file": "'$root'/unused.cc", "command": "c++ -o CMakeFiles/kp_used_test.dir/unused.o"}]' > compile_commands.json
[ "$2" = --licenses ]
../../.ci/releasing/licenses.py .
cp licensed/kubeproof ../dist/kubeproof-0.7.1-linux-$architecture
touch ../dist/kubeproof_0.7.1_$architecture.deb
touch ../dist/kubeproof-0.7.1-py3-none-manylinux2014_$machine.musllinux_1_1_$machine.whl
""",
}


def members(archive):
    with tarfile.open(fileobj=io.BytesIO(archive)) as files:
        return {file.name: files.extractfile(file).read() for file in files if file.isfile()}


def sha256(content):
    return hashlib.sha256(content).hexdigest()


class ReleaseTest(unittest.TestCase):
    def setUp(self):
        self.root = Path(tempfile.mkdtemp(prefix="release-test-"))
        self.addCleanup(shutil.rmtree, self.root)
        self.out = self.root / "build/publish"
        shutil.copytree(HERE, self.root / ".ci/releasing")
        shutil.copytree(HERE.parent / "cases", self.root / ".ci/cases", ignore=shutil.ignore_patterns("*.tsv"))
        (self.root / ".ci/release").symlink_to(os.readlink(HERE.parent / "release"))
        for name, text in SOURCES.items():
            (self.root / name).parent.mkdir(exist_ok=True)
            (self.root / name).write_text(text)
            (self.root / name).chmod(0o755)
        self.git("init")
        self.commit()

    def git(self, *words):
        env = {"PATH": os.environ["PATH"], "HOME": str(self.root)}
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.com", *words], cwd=self.root,
                       env=env, check=True, capture_output=True)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--allow-empty", "--message", "Change")

    def release(self, *words, code=0, **env):
        done = subprocess.run([self.root / ".ci/release", *words], env={**os.environ, **env}, capture_output=True,
                              text=True, timeout=240, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stderr

    def packages(self, architecture):
        bill = json.loads((self.out / f"kubeproof-0.7.1-linux-{architecture}.spdx.json").read_text())
        return {package["name"]: package for package in bill["packages"]}

    def licenses(self, architecture):
        return (self.out / f"kubeproof-0.7.1-linux-{architecture}.licenses.txt").read_bytes()

    def assert_image_has(self, binaries):
        layout = members((self.out / "kubeproof-0.7.1-image.tar").read_bytes())

        def blob(descriptor):
            content = layout["blobs/" + descriptor["digest"].replace(":", "/")]
            self.assertEqual(("sha256:" + sha256(content), len(content)), (descriptor["digest"], descriptor["size"]))
            return content

        [index] = json.loads(layout["index.json"])["manifests"]
        found = {}
        for entry in json.loads(blob(index))["manifests"]:
            manifest = json.loads(blob(entry))
            config, layer = json.loads(blob(manifest["config"])), gzip.decompress(blob(manifest["layers"][0]))
            self.assertEqual(config["rootfs"]["diff_ids"], ["sha256:" + sha256(layer)])
            self.assertEqual(config["config"]["User"], "65532:65532")
            self.assertEqual(config["config"]["Labels"]["org.opencontainers.image.version"], "0.7.1")
            found[entry["platform"]["architecture"]] = sha256(members(layer)["usr/local/bin/kubeproof"])
            self.assertEqual(members(layer)["usr/share/doc/kubeproof/copyright"],
                             self.licenses(entry["platform"]["architecture"]))
            self.assertIn(b"Mozilla Public License", members(layer)["usr/share/doc/ca-certificates/copyright"])
        self.assertEqual(found, binaries)

    def assert_plugin_has(self, binaries):
        plugin = yaml.safe_load((self.out / "kubeproof.yaml").read_text())["spec"]
        self.assertEqual(plugin["version"], "v0.7.1")
        found = {}
        for entry in plugin["platforms"]:
            archive = (self.out / entry["uri"].removeprefix(URL + "/releases/download/v0.7.1/")).read_bytes()
            self.assertEqual(sha256(archive), entry["sha256"])
            self.assertEqual(members(archive)["LICENSE"], self.licenses(entry["selector"]["matchLabels"]["arch"]))
            found[entry["selector"]["matchLabels"]["arch"]] = sha256(members(archive)[entry["bin"]])
        self.assertEqual(found, binaries)

    def test_each_architecture_gets_its_own_binary(self):
        self.record_a_pass()
        self.git("tag", "v0.7.1")
        self.release("build", "package", "--tag", "v0.7.1", "--repository", URL)
        binaries = {name: sha256((self.out / f"kubeproof-0.7.1-linux-{name}").read_bytes())
                    for name in ("amd64", "arm64")}
        self.assertNotEqual(binaries["amd64"], binaries["arm64"])
        self.assert_image_has(binaries)
        self.assert_plugin_has(binaries)
        sums = (self.out / "SHA256SUMS").read_text()
        self.assertEqual(sums, "".join(f"{sha256(file.read_bytes())}  {file.name}\n"
                                       for file in sorted(self.out.glob("kubeproof*"))))
        self.assertEqual(len(sums.splitlines()), 14)
        self.release("package", "--repository", URL)
        self.assertEqual((self.out / "SHA256SUMS").read_text(), sums)
        self.assertIn("warning: without --repository", self.release("package", "--arch", "amd64"))
        self.assertEqual([name for name in os.listdir(self.out) if "arm64" in name or "aarch64" in name], [])

    def test_the_bill_has_the_packages_that_were_used(self):
        self.release("build")
        native, foreign = self.packages("amd64"), self.packages("arm64")
        self.assertEqual({name for name in native if not name.startswith(("libgcc-", "gcc_impl_"))},
                         {"kubeproof", "libc6-dev", "nlohmann-json3-dev", "zlib1g-dev"})
        self.assertIn("libgcc.a", " ".join(each.get("comment", "") for each in native.values()))
        installed = subprocess.check_output(["dpkg-query", "-W", "-f${Version}", "zlib1g-dev:amd64"], text=True)
        self.assertEqual(native["zlib1g-dev"]["versionInfo"], installed)
        self.assertEqual(foreign["libother-dev"]["comment"], "Used files: libz.a")
        self.assertRegex(foreign["libother-dev"]["externalRefs"][0]["referenceLocator"],
                         r"^pkg:deb/\w+/libother-dev@1:2\.0%2Bb1\?arch=arm64&distro=.*&upstream=other$")

    def test_a_binary_ends_with_the_licenses_of_its_packages_and_still_runs(self):
        self.release("build", "--transcripts", "2/12")
        self.assertEqual((self.root / "build/part").read_text(), "2/12\n")
        common = ["doc/libc6-dev/copyright", "doc/nlohmann-json3-dev/copyright", "common-licenses/LGPL-2.1"]
        for architecture, own in (("amd64", "doc/zlib1g-dev/copyright"), ("arm64", "common-licenses/CC0-1.0")):
            binary, licenses = self.out / f"kubeproof-0.7.1-linux-{architecture}", self.licenses(architecture)
            missing = [name for name in (*common, own) if Path("/usr/share", name).read_bytes() not in licenses]
            self.assertEqual(missing, [])
            self.assertIn(b"GCC RUNTIME LIBRARY EXCEPTION", licenses)
            self.assertEqual((b"the licence\n" in licenses, b"Of other" in licenses), (True, architecture == "arm64"))
            self.assertTrue(binary.read_bytes().endswith(licenses))
            subprocess.run([binary], check=True)

    def test_a_package_without_a_license_is_refused(self):
        script = self.root / ".ci/arm64"
        script.write_text(script.read_text() + "rm build/arm64-libraries/usr/share/doc/libother-dev/copyright\n")
        self.assertIn("the license of libother-dev is unknown", self.release("build", "--arch", "arm64", code=3))

    def test_a_library_without_a_package_is_refused(self):
        shutil.copy(subprocess.check_output(["gcc", "-print-file-name=libz.a"], text=True).strip(), self.root)
        words = self.release("build", "--arch", "amd64", code=3, OTHER_LIBRARIES=str(self.root))
        self.assertIn(f"none has {self.root.resolve()}/libz.a", words)

    def test_missing_changed_and_outdated_binaries_are_not_packaged(self):
        self.release("build", "--arch", "amd64")
        self.assertIn("lacks kubeproof-0.7.1-linux-arm64", self.release("package", code=3))
        self.commit()
        self.assertIn("built from another commit", self.release("package", "--arch", "amd64", code=3))
        (self.out / "kubeproof-0.7.1-linux-amd64").write_text("changed")
        self.assertIn("is not the file that its bill", self.release("package", "--arch", "amd64", code=3))

    def test_a_tag_must_match_the_version_the_commit_and_the_notes(self):
        for tag in ("v0.7.2", "0.7.1", "v0.7.1-rc.1", ""):
            self.assertIn("needs the tag v0.7.1", self.release("build", "--tag", tag, code=2))
        self.git("tag", "v0.7.1")
        (self.root / "LICENSE").write_text("changed")
        self.assertIn("not committed", self.release("build", "--tag", "v0.7.1", code=2))
        self.commit()
        self.assertIn("names another commit", self.release("build", "--tag", "v0.7.1", code=2))
        (self.root / "docs/upgrade-notes.md").write_text("## 0.7.0\n")
        self.assertIn("no section for 0.7.1", self.release("build", "--tag", "v0.7.1", code=2))
        self.assertFalse(self.out.exists())

    def record_a_pass(self):
        commit = subprocess.check_output(["git", "rev-parse", "HEAD"], cwd=self.root, text=True).strip()
        (self.root / ".ci/cases/record.tsv").write_text(
            "case\toutcome\tcommit\tdate\tseconds\tcpu_seconds\tcommand\nother\tnever\t-\t-\t0\t0\n"
            f"some\tpass\t{commit}\t2027-01-01T00:00:00Z\t1\t1\n")
        self.commit()

    def test_a_tag_needs_a_current_pass_of_each_core_case(self):
        self.assertIn("no case matches some", self.release("package", "--tag", "v0.7.1", code=2))
        self.record_a_pass()
        self.assertIn("--tag needs --repository", self.release("package", "--tag", "v0.7.1", code=2))
        (self.root / "LICENSE").write_text("changed")
        self.commit()
        self.assertIn("but LICENSE has changed: some", self.release("package", "--tag", "v0.7.1", code=2))

    def test_wrong_arguments_are_refused(self):
        self.assertIn("no step 'publish'", self.release("publish", code=2))
        self.assertIn("needs a URL", self.release("package", "--repository", "owner/kubeproof", code=2))
        self.assertIn("only applies to the step package", self.release("build", "--repository", URL, code=2))
        self.assertIn("a part such as", self.release("build", "--transcripts", "3/2", code=2))
        self.assertIn("build for arm64", self.release("build", "--arch", "amd64", "--transcripts", "1/2", code=2))


if __name__ == "__main__":
    if platform.machine() != "x86_64" or not all(map(shutil.which, ("dpkg-query", "gcc", "git"))):
        print("not run: a release needs Debian on x86-64, gcc and git")
        sys.exit(77)
    if not Path("/usr/share/ca-certificates/mozilla").is_dir() or not Path("/usr/include/nlohmann").is_dir():
        print("not run: a release needs Debian's certificates and libraries")
        sys.exit(77)
    unittest.main()
