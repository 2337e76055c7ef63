#!/usr/bin/env python3
"""Runs the `kubeproof` wrapper on machines that are made up: programs it calls are stand-ins that
write down their arguments."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))

APT_INSTALL = "apt-get install -q -y --no-remove --no-install-recommends"

# What the build needs in these tests; of the real list, only the form is checked.
PACKAGES = """
need program cmake         | cmake               | cmake                   | cmake
need header toml++/toml.h  | libtomlplusplus-dev | pkgconfig(tomlplusplus) | tomlplusplus
need header zlib.h         | zlib1g-dev          | pkgconfig(zlib)         | zlib
want program mold          | mold                | mold                    | mold
want archive libfast.a     | libfast-dev         |                         | libfast
test program etcd          | etcd-server
test program kubectl       | kubernetes-client
test file /usr/lib/no/such | other
peer program postgres      | postgresql
"""

OFFER = "set KUBEPROOF_TOOLCHAIN=conda-forge and run this again\n"

OS_RELEASE = {
    "debian": 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nID=debian\n',
    "ubuntu": 'PRETTY_NAME="Ubuntu 24.04.1 LTS"\nID=ubuntu\nID_LIKE=debian\n',
    "mint": 'PRETTY_NAME="Linux Mint 22"\nID=linuxmint\nID_LIKE="ubuntu debian"\n',
    "fedora": 'PRETTY_NAME="Fedora Linux 41 (Container Image)"\nID=fedora\n',
    "rocky": 'PRETTY_NAME="Rocky Linux 9.4 (Blue Onyx)"\nID="rocky"\nID_LIKE="rhel centos fedora"\n',
    "suse": 'PRETTY_NAME="openSUSE Tumbleweed"\nID="opensuse-tumbleweed"\nID_LIKE="opensuse suse"\n',
    "alpine": 'PRETTY_NAME="Alpine Linux v3.20"\nID=alpine\n',
    "arch": 'PRETTY_NAME="Arch Linux"\nID=arch\n',
    "nixos": 'PRETTY_NAME="NixOS 24.05 (Uakari)"\nID=nixos\n',
}

STAND_INS = {
    # Finds every header and archive but those in $MISSING.
    "g++": '''absent() { [[ " $MISSING " == *" $1 "* ]]; }
[ "$1" != -dumpversion ] || { echo "${GXX:-16}"; exit; }
case "$1" in -print-file-name=*) absent "${1#*=}" && echo "${1#*=}" || echo "/lib/${1#*=}"; exit ;; esac
while read -r line; do [[ "$line" != \\"* ]] || ! absent "${line//\\"/}" || echo "$line"; done''',
    "apt-get": '''[[ "${*: -2}" == "-o DPkg::Path="*/.ci/no-services:* ]] || exit 100
echo "apt-get ${*:1:$#-2}" >> "$LOG"
[ "$1" != update ] || touch "$LOG.updated"
[ "$1" = install ] || exit 0
for package in $UNKNOWN; do
  [[ " $* " != *" $package "* ]] || { echo "E: Unable to locate package $package" >&2; unknown=yes; }
done
[ -z "$unknown" ] || exit 100
[ "$APT" = works ] || { [ "$APT" = after-update ] && [ -f "$LOG.updated" ]; } ||
  { echo "E: Unable to fetch" >&2; exit 100; }''',
    "sudo": '''echo "sudo" >> "$LOG"; while [[ "$1" == -* || "$1" == *=* ]]; do shift; done; exec "$@"''',
    "id": '''echo "$USER_ID"''',
    "cmake": '''[ "$1" != --version ] || { echo "cmake version ${CMAKE:-4.4.0}"; exit; }
echo "cmake $*" >> "$LOG"; mkdir -p build/release; touch build/release/build.ninja''',
    "ninja": '''echo "ninja $*" >> "$LOG"; [ "$NINJA" = works ] || { echo "a.cc: error: no"; exit 1; }
for seconds in $STEPS; do echo "[$seconds/99, $seconds.100 s] Building"; done
for program in "${@:5}"; do
  [ "$program" != all ] || program=kubeproof
  printf '#!/bin/sh\\necho "binary%s: $*"\\nexit 4\\n' "${program#kubeproof}" > "build/release/$program"
  chmod +x "build/release/$program"
done''',
    "ctest": '''echo "ctest $*" >> "$LOG"; echo "100% tests passed"; exit "$CTEST"''',
    # The programs that it installs say that they ran, and then do what the system's do.
    "micromamba": '''echo "${0##*/} $*" >> "$LOG"; mkdir -p "$5/bin"
[ "${SOLVER:-works}" = works ] || { echo "nothing provides it"; exit 1; }
for name in cmake ninja ctest; do
  printf '#!/bin/bash\\necho -n "conda-forge " >> "$LOG"; exec %s "$@"\\n' "${0%/*}/$name" > "$5/bin/$name"
  chmod +x "$5/bin/$name"
done''',
    "python3": '''case "$1 $2" in
  "-c import sys"*) [ "$PYTHON" != old ] ;;
  "-c import os"*) echo "$0" ;;
  "-m venv") mkdir -p "$4/bin"; cat "$0" > "$4/bin/python3"; chmod +x "$4/bin/python3" ;;
  "-m pip") echo "${6##*/}" >> "$LOG.pip"; [ "${PIP:-works}" = works ] ;;
  *) exec "$REAL_PYTHON" "$@" ;;
esac''',
    "getconf": '''echo "glibc ${GLIBC:-2.36}"''',
    "mold": "", "etcd": "", "kubectl": "",
}


class Wrapper(unittest.TestCase):
    def setUp(self):
        self.root = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.root)
        os.mkdir(os.path.join(self.root, ".ci"))
        for name in ("kubeproof", ".ci/install", ".ci/conda-forge", ".ci/environment", ".python-version",
                     "CMakePresets.json"):
            shutil.copy(os.path.join(ROOT, name), os.path.join(self.root, name))
        self.write(".ci/packages", PACKAGES)
        os.mkdir(os.path.join(self.root, ".ci/requirements"))
        self.write(".ci/requirements/need.txt", "PyYAML\n")
        self.write(".ci/requirements/test.txt", "mypy\n")
        self.bin = os.path.join(self.root, "stand-ins")
        os.mkdir(self.bin)
        for name, script in STAND_INS.items():
            os.chmod(self.write(f"stand-ins/{name}", "#!/bin/bash\n" + script + "\n"), 0o755)
        self.log = os.path.join(self.root, "log")

    def write(self, name, text):
        path = os.path.join(self.root, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def run_wrapper(self, *arguments, system="debian", **settings):
        environment = {"PATH": self.bin + ":" + self.tools(), "LOG": self.log, "MISSING": "", "APT": "works",
                       "NINJA": "works", "CTEST": "0", "UNKNOWN": "", "USER_ID": "0", "REAL_PYTHON": sys.executable,
                       "KUBEPROOF_OS_RELEASE": self.write("os-release", OS_RELEASE[system]), **settings}
        for name in environment["MISSING"].split():
            if os.path.exists(os.path.join(self.bin, name)):
                os.remove(os.path.join(self.bin, name))
        result = subprocess.run([os.path.join(self.root, "kubeproof"), *arguments], cwd=self.root, env=environment,
                                capture_output=True, text=True, stdin=subprocess.DEVNULL, check=False)
        calls = []
        if os.path.exists(self.log):
            with open(self.log, encoding="utf-8") as file:
                calls = file.read().splitlines()
        return result, calls

    def tools(self):
        """A folder with the few real programs that the wrapper and the stand-ins need."""
        folder = os.path.join(self.root, "tools")
        if not os.path.isdir(folder):
            os.mkdir(folder)
            for name in ("bash", "cat", "chmod", "dirname", "env", "find", "flock", "grep", "mkdir", "mktemp", "mv",
                         "nproc",
                         "readlink", "rm", "sed", "sh", "sort", "tail", "touch", "tr", "uname"):
                os.symlink(shutil.which(name), os.path.join(folder, name))
        return folder

    def test_builds_and_passes_arguments_output_and_exit_code_on(self):
        result, calls = self.run_wrapper("up", "--nodes", "3")
        self.assertEqual((result.returncode, result.stdout), (4, "binary: up --nodes 3\n"))
        self.assertEqual(calls[0], "cmake --preset release")
        self.assertRegex(calls[1], r"^ninja -C \S+/build/release -j \d+ kubeproof$")

    def test_builds_only_the_program_that_the_command_needs(self):
        for command, program, targets in (
                ("conform --backend sim --area apps", "binary-conform", "kubeproof-conform"),
                ("conform --backend sim --faults", "binary", "kubeproof kubeproof-conform"),
                ("conform --backend=sim", "binary", "kubeproof kubeproof-conform"),  # ninja does not run again
                ("--mutant a tool explore raft", "binary-tools", "kubeproof-tools kubeproof kubeproof-conform")):
            result, calls = self.run_wrapper(*command.split())
            self.assertEqual(result.stdout, f"{program}: {command}\n")
            self.assertRegex(calls[-1], rf"^ninja .* -j \d+ {targets}$")

    def test_other_backends_need_the_whole_program(self):
        result, _ = self.run_wrapper("conform", "--backend", "process", "--area", "sim")
        self.assertRegex(result.stdout, "^binary: ")

    def test_prints_progress_every_half_minute_without_a_terminal(self):
        result, _ = self.run_wrapper("up", STEPS="0 5 20 36 50 70")
        self.assertEqual([line for line in result.stderr.splitlines() if "Building" in line],
                         [f"kubeproof: [{step}/99, {step}.100 s] Building" for step in (5, 36, 70)])

    def test_configures_once_and_builds_only_after_a_change(self):
        os.mkdir(os.path.join(self.root, "reference"))
        source = self.write("reference/a.cc", "")
        built = os.path.join(self.root, "build/release/.built")
        self.run_wrapper("up")
        result, calls = self.run_wrapper("up")
        self.assertEqual((result.stdout, [call.split()[0] for call in calls]), ("binary: up\n", ["cmake", "ninja"]))
        for builds, change in enumerate((lambda: self.write("reference/a.cc", "int a;"), lambda: os.remove(source)), 2):
            while os.stat(self.write("clock", "x")).st_ctime_ns <= os.stat(built).st_mtime_ns:
                pass  # times of files advance in ticks
            change()
            _, calls = self.run_wrapper("up")
            self.assertEqual([call.split()[0] for call in calls], ["cmake"] + ["ninja"] * builds)

    def test_installs_what_is_missing_and_nothing_else(self):
        result, calls = self.run_wrapper("up", MISSING="toml++/toml.h zlib.h libfast.a etcd")
        self.assertEqual(calls[:2], [f"{APT_INSTALL} libtomlplusplus-dev zlib1g-dev", f"{APT_INSTALL} libfast-dev"])
        self.assertIn("kubeproof: installing libtomlplusplus-dev zlib1g-dev\n", result.stderr)

    def test_looks_for_packages_until_a_build_succeeds(self):
        for expected, settings in ((1, {"NINJA": "broken"}), (2, {}), (2, {})):
            _, calls = self.run_wrapper("up", MISSING="zlib.h", **settings)
            self.assertEqual(calls.count(f"{APT_INSTALL} zlib1g-dev"), expected)

    def test_an_old_package_list_is_updated(self):
        _, calls = self.run_wrapper("up", MISSING="zlib.h", APT="after-update")
        self.assertEqual([call.split()[1] for call in calls[:3]], ["install", "update", "install"])
        self.assertTrue(calls[3].startswith("cmake"))

    def test_a_user_installs_through_sudo(self):
        _, calls = self.run_wrapper("up", MISSING="zlib.h", USER_ID="1000")
        self.assertEqual(calls[:2], ["sudo", f"{APT_INSTALL} zlib1g-dev"])

    def test_a_failed_install_is_an_environment_error_that_says_what_to_do(self):
        result, calls = self.run_wrapper("up", MISSING="zlib.h", APT="broken")
        self.assertEqual(result.returncode, 3)
        self.assertIn("E: Unable to fetch", result.stderr)
        self.assertIn("as root: apt-get install --no-install-recommends zlib1g-dev\n", result.stderr)
        self.assertFalse(any(call.startswith("ninja") for call in calls))

    def test_a_release_without_a_needed_package_is_named(self):
        result, _ = self.run_wrapper("up", MISSING="zlib.h toml++/toml.h", UNKNOWN="libtomlplusplus-dev")
        self.assertEqual(result.returncode, 3)
        self.assertIn("Debian GNU/Linux 12 (bookworm) has no package libtomlplusplus-dev\n", result.stderr)

    def test_goes_on_without_what_only_helps(self):
        result, calls = self.run_wrapper("up", MISSING="mold libfast.a", UNKNOWN="mold")
        self.assertEqual(result.returncode, 4)
        self.assertIn("kubeproof: going on without mold\n", result.stderr)
        self.assertIn(f"{APT_INSTALL} libfast-dev", calls)

    def test_other_distributions_get_their_own_words(self):
        missing = "lacks toml++/toml.h, zlib.h; as root: "
        for system, expected in (
                ("fedora", f"{missing}dnf install 'pkgconfig(tomlplusplus)' 'pkgconfig(zlib)'"),
                ("rocky", f"{missing}dnf install 'pkgconfig(tomlplusplus)' 'pkgconfig(zlib)'"),
                ("suse", f"{missing}zypper install 'pkgconfig(tomlplusplus)' 'pkgconfig(zlib)'"),
                ("arch", f"{missing}pacman -S --needed tomlplusplus zlib"),
                ("nixos", "NixOS 24.05 (Uakari) lacks toml++/toml.h, zlib.h\n")):
            result, calls = self.run_wrapper("up", system=system, MISSING="toml++/toml.h zlib.h")
            self.assertEqual((result.returncode, calls), (3, []), system)
            self.assertIn(expected, result.stderr)

    def test_derivatives_of_debian_install_with_apt(self):
        for number, system in enumerate(("ubuntu", "mint"), 1):
            _, calls = self.run_wrapper("up", system=system, MISSING="zlib.h", NINJA="broken")
            self.assertEqual(calls.count(f"{APT_INSTALL} zlib1g-dev"), number)

    def test_other_distributions_build_when_nothing_is_missing(self):
        result, _ = self.run_wrapper("up", system="fedora", MISSING="mold libfast.a")
        self.assertEqual(result.returncode, 4)
        self.assertIn("going on without mold, libfast.a; as root: dnf install mold\n", result.stderr)

    def test_a_system_without_glibc_is_told_so_before_it_installs_anything(self):
        result, calls = self.run_wrapper("up", system="alpine", MISSING="zlib.h")
        self.assertEqual((result.returncode, calls), (3, []))
        self.assertIn("Alpine Linux v3.20 has no glibc", result.stderr)

    def test_the_packages_of_python_are_installed_once_for_each_change(self):
        self.run_wrapper("up")
        self.run_wrapper("test")
        self.run_wrapper("test")
        self.write(".ci/requirements/need.txt", "PyYAML\npytest\n")
        self.run_wrapper("up")
        with open(self.log + ".pip", encoding="utf-8") as file:
            self.assertEqual(file.read().split(), ["need.txt", "test.txt", "need.txt"])

    def test_an_old_python_is_named(self):
        result, _ = self.run_wrapper("up", PYTHON="old")
        self.assertEqual(result.returncode, 3)
        self.assertIn("there is no Python 3.15 or later on PATH\n", result.stderr)

    def test_an_old_cmake_is_named(self):
        result, _ = self.run_wrapper("up", CMAKE="3.18.4")
        self.assertEqual(result.returncode, 3)
        self.assertIn("CMake 3.18.4 is too old: 4.4 is the oldest that works\n", result.stderr)

    def test_an_old_compiler_is_named_unless_another_is_chosen(self):
        result, _ = self.run_wrapper("up", GXX="11.4.1")
        self.assertEqual(result.returncode, 3)
        self.assertIn("g++ 11.4.1 is too old: 16 is the oldest that works\n", result.stderr)
        self.assertEqual(self.run_wrapper("up", GXX="11.4.1", CXX="g++-16")[0].returncode, 4)

    def test_conda_forge_is_offered_but_not_installed_unasked(self):
        for settings in ({"PYTHON": "old"}, {"PIP": "broken"}, {"CMAKE": "3.22.1"}, {"GXX": "11"},
                         {"MISSING": "zlib.h", "APT": "broken"},
                         {"MISSING": "zlib.h", "UNKNOWN": "zlib1g-dev"}, {"MISSING": "zlib.h", "system": "nixos"}):
            result, calls = self.run_wrapper("up", **settings)
            self.assertEqual(result.returncode, 3, settings)
            self.assertTrue(result.stderr.endswith(OFFER), result.stderr)
            self.assertNotIn("micromamba", " ".join(calls))

    def test_conda_forge_replaces_the_packages_of_the_system(self):
        result, calls = self.run_wrapper("up", KUBEPROOF_TOOLCHAIN="conda-forge", MISSING="g++ zlib.h", USER_ID="1000")
        self.assertEqual((result.returncode, len(calls)), (4, 3), result.stderr)
        self.assertRegex(calls[0],
                         r"^micromamba create .*/build/conda-forge --override-channels --channel conda-forge gxx")
        self.assertRegex(calls[1], r"^conda-forge cmake --preset release --fresh --toolchain \S+/conda_forge.cmake$")
        self.assertRegex(calls[2], r"^conda-forge ninja ")

    def test_later_calls_keep_to_conda_forge_and_install_it_once(self):
        self.run_wrapper("up", KUBEPROOF_TOOLCHAIN="conda-forge")
        _, calls = self.run_wrapper("test", MISSING="zlib.h etcd")
        self.assertEqual([call.split()[:2] for call in calls[3:]], [["conda-forge", "ninja"], ["conda-forge", "ctest"]])

    def test_another_toolchain_configures_afresh(self):
        self.run_wrapper("up")
        _, calls = self.run_wrapper("up", KUBEPROOF_TOOLCHAIN="conda-forge")
        self.assertIn("conda-forge cmake --preset release --fresh", calls[-2])
        _, calls = self.run_wrapper("up", KUBEPROOF_TOOLCHAIN="system", MISSING="zlib.h")
        self.assertEqual(calls[-3:-1], [f"{APT_INSTALL} zlib1g-dev", "cmake --preset release --fresh"])

    def test_conda_serves_in_place_of_micromamba(self):
        os.rename(os.path.join(self.bin, "micromamba"), os.path.join(self.bin, "conda"))
        result, calls = self.run_wrapper("up", KUBEPROOF_TOOLCHAIN="conda-forge")
        self.assertEqual((result.returncode, calls[0].split()[:2]), (4, ["conda", "create"]))

    def test_a_failed_installation_from_conda_forge_is_explained_and_not_used(self):
        for settings, expected in (({"GLIBC": "2.31"}, "needs glibc 2.34, and this system has glibc 2.31"),
                                   ({"SOLVER": "broken"}, "nothing provides it\nkubeproof: micromamba could not"),
                                   ({"MISSING": "micromamba"}, "needs micromamba, mamba or conda on PATH")):
            result, calls = self.run_wrapper("up", KUBEPROOF_TOOLCHAIN="conda-forge", **settings)
            self.assertEqual(result.returncode, 3)
            self.assertIn(expected, result.stderr)
            self.assertFalse([call for call in calls if not call.startswith("micromamba")])
        self.assertEqual(self.run_wrapper("up")[1][-2], "cmake --preset release")

    def test_a_directory_of_the_user_is_not_replaced_by_the_toolchain(self):
        os.makedirs(os.path.join(self.root, "build/conda-forge"))
        kept = self.write("build/conda-forge/mine", "")
        result, calls = self.run_wrapper("up", KUBEPROOF_TOOLCHAIN="conda-forge")
        self.assertEqual((result.returncode, calls, os.path.exists(kept)), (3, [], True))

    def test_an_unknown_toolchain_is_a_usage_error(self):
        result, calls = self.run_wrapper("up", KUBEPROOF_TOOLCHAIN="nix")
        self.assertEqual((result.returncode, calls), (2, []))

    def test_the_list_has_names_for_each_distribution(self):
        with open(os.path.join(ROOT, ".ci/packages"), encoding="utf-8") as file:
            rows = [line.split("|") for line in file if line.strip() and not line.startswith("#")]
        for row in rows:
            kind, what = row[0].split()[:2]
            self.assertIn(kind, ("need", "want", "test", "peer", "release"))
            self.assertIn(what, ("program", "header", "archive", "module", "file"))
            self.assertEqual(len(row), 4 if kind in ("need", "want") else 2, row)
            self.assertEqual(len(row[1].split()), 1, row)
            self.assertTrue(all(len(name.split()) == 1 for name in row[2:] if kind == "need" or name.strip()), row)

    def test_a_failed_build_is_an_environment_error_that_shows_the_compiler(self):
        result, _ = self.run_wrapper("up", NINJA="broken")
        self.assertEqual(result.returncode, 3)
        self.assertEqual(result.stdout, "")
        self.assertIn("a.cc: error: no\nkubeproof: the build failed\n", result.stderr)

    def test_tests_install_their_peers_and_go_on_without_them(self):
        result, calls = self.run_wrapper("test", "-R", "raft", MISSING="etcd kubectl", APT="broken")
        self.assertEqual(result.returncode, 0)
        self.assertIn("going on without etcd-server, kubernetes-client, other: their tests", result.stderr)
        self.assertEqual(calls[-1], "ctest -j6 --output-on-failure -R raft")

    def test_the_first_tier_neither_installs_nor_runs_peers(self):
        _, calls = self.run_wrapper("test")
        self.assertEqual(calls[-1], "ctest -j6 --output-on-failure -LE peers")
        self.assertNotIn("postgresql", " ".join(calls))

    def test_all_installs_and_runs_the_peers(self):
        os.mkdir(os.path.join(self.root, ".ci/cases"))
        self.write(".ci/cases/main.py", "import sys; print('cases', *sys.argv[2:])")
        result, calls = self.run_wrapper("test", "--all", "--status")
        self.assertEqual((result.stdout, calls), ("cases --status\n", []))
        result, calls = self.run_wrapper("test", "--all", "-j1")
        self.assertEqual(result.stdout, "cases -j1\n")
        self.assertIn(f"{APT_INSTALL} postgresql", calls)

    def test_a_peer_that_does_not_exist_keeps_no_other_away(self):
        result, calls = self.run_wrapper("test", MISSING="etcd kubectl", UNKNOWN="kubernetes-client")
        self.assertIn(f"{APT_INSTALL} etcd-server other", calls)
        self.assertIn("going on without kubernetes-client:", result.stderr)

    def test_completion_does_not_wait_for_a_build(self):
        result, calls = self.run_wrapper("completion", "--", "kubeproof", "u")
        self.assertEqual((result.returncode, result.stdout, calls), (0, "", []))
        self.run_wrapper("up")
        result, calls = self.run_wrapper("completion", "--", "kubeproof", "u")
        self.assertEqual((result.stdout, len(calls)), ("binary: completion -- kubeproof u\n", 2))

    def test_failed_tests_are_failures(self):
        self.assertEqual(self.run_wrapper("test", CTEST="8")[0].returncode, 1)

    def test_bad_presets_are_usage_errors(self):
        for arguments in (["--build-preset"], ["--build-preset", "fast", "up"]):
            result, calls = self.run_wrapper(*arguments)
            self.assertEqual((result.returncode, calls), (2, []))
            self.assertEqual(result.stderr.count("\n"), 1)


if __name__ == "__main__":
    unittest.main()
