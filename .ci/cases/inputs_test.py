#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""The changes that make a pass stale, and those that do not. It runs in the build directory."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from inputs import DOCUMENTS, SCRIPTS, Inputs, matches

ROOT = Path(__file__).resolve().parents[2]
CASE = "chaos/tests/lab/lab_test.py"
FILES = {
    CASE: '''"""Unlike a hunt, this does not read docs/mentioned.md."""
import steps
from harness import waiting
GUIDE, TOOL, MODULES = "docs/guide.md", "tool", "*_cases.py"  # nor does it run an audit
''',
    "chaos/tests/lab/steps.py": "from parts.first import run\nDATA = f'{ROOT}/bindings/python/examples/shop'",
    "chaos/tests/lab/parts/first.py": "from parts import second",
    "chaos/tests/lab/tool": '#!/bin/sh\n# unused.py\npython3 "$here/helper.py"',
    "docs/guide.md": "Run `kubeproof tool bench`. See docs/mentioned.md.",
}
NEEDED = ("chaos/tests/lab/parts/second.py", "chaos/tests/lab/helper.py", "chaos/tests/lab/pod_cases.py",
          "fixtures/testing/harness/waiting.py", "bindings/python/examples/shop/test_shop.py",
          "bindings/python/examples/conftest.py")
UNRELATED = ("README.md", "docs/mentioned.md", "bindings/python/examples/shop/README.md", "chaos/tests/lab/unused.py",
             "chaos/tests/lab/other_test.py", "fixtures/testing/harness/ports.py", "reference/raft/node_test.cc")
HUNT = "chaos/hunt/store/recipe.cc"


class Affects(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-inputs-test-")))
        for name, text in FILES.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)

    def affecting(self, paths: tuple[str, ...], command: str, *includes: tuple[str, str]) -> tuple[str, ...]:
        inputs = Inputs(self.root, [*FILES, *NEEDED, *UNRELATED], includes)
        return tuple(path for path in paths if inputs.affects(path, command))

    def test_a_case_depends_on_what_its_scripts_import_or_name(self) -> None:
        self.assertEqual(self.affecting((*FILES, *NEEDED, *UNRELATED), CASE), (*FILES, *NEEDED))

    def test_the_product_and_unknown_files_are_inputs(self) -> None:
        paths = ("reference/raft/node.cc", "reference/raft/test_cluster.h", "CMakeLists.txt", "chaos/mutants/weave.py",
                 "bindings/python/kubeproof/kube.py", "chaos/tests/other/data.yaml", "new")
        self.assertEqual(self.affecting(paths, CASE), paths)

    def test_a_case_without_a_command_depends_on_every_file(self) -> None:
        self.assertEqual(self.affecting((*UNRELATED, HUNT), ""), (*UNRELATED, HUNT))

    def test_unit_tests_are_inputs_of_the_cases_that_run_their_programs(self) -> None:
        paths = ("reference/raft/node_test.cc", "chaos/hunt/store/recipe_test.cc")
        self.assertEqual(self.affecting(paths, f"{CASE} BUILD/kp_reference_raft_test"), paths)
        self.assertEqual(self.affecting(paths, "BUILD/kubeproof hunt store"), ())

    def test_an_engine_is_an_input_of_the_cases_that_name_its_commands_or_compile(self) -> None:
        paths = (HUNT, "chaos/audit/charts/audit.cc", "bindings/tools/bench/bench.cc")
        self.assertEqual(self.affecting(paths, CASE), paths[2:])
        self.assertEqual(self.affecting(paths, "BUILD/kubeproof hunt store"), paths[:1])
        self.assertEqual(self.affecting(paths, "ninja kubeproof"), paths)

    def test_an_engine_that_other_code_includes_is_an_input_of_every_case(self) -> None:
        by_front_end = ("bindings/cli/hunt/command.cc", "chaos/hunt/operators/hunt.h")
        by_engine = ("chaos/hunt/operators/hunt.cc", "chaos/hunt/store/recipe.h")
        by_other = ("chaos/run/run.cc", "chaos/hunt/operators/hunt.h")
        self.assertEqual(self.affecting((HUNT,), CASE, by_front_end, by_engine), ())
        self.assertEqual(self.affecting((HUNT,), CASE, by_other), ())
        self.assertEqual(self.affecting((HUNT,), CASE, by_other, by_engine), (HUNT,))


class Build(unittest.TestCase):
    def test_no_harmless_file_goes_into_the_binary(self) -> None:
        listed = subprocess.check_output(["ninja", "-t", "inputs", "kubeproof"], text=True).split()
        paths = [os.path.relpath(path, ROOT) for path in listed]
        self.assertIn("bindings/python/kubeproof/__init__.py", paths)
        # The rule that weaves the mutants lists the tests beside its script, but does not run them.
        paths = [path for path in paths if not matches(path, ["chaos/mutants/*_test.py"])]
        self.assertEqual([path for path in paths if matches(path, DOCUMENTS + SCRIPTS)], [])


if __name__ == "__main__":
    unittest.main()
