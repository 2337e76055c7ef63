#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""Runs action.yml and kubeproof.gitlab-ci.yml as the runners of GitHub and GitLab do.

    recipes_test.py --kubeproof PROGRAM
"""

import argparse
import functools
import glob
import http.server
import json
import os
import platform
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
import unittest
import uuid
from typing import Any, Optional

import yaml

HERE = os.path.dirname(os.path.abspath(__file__))
PROGRAM = ""
CHECK = "kubeproof conform --backend sim --id apps/replicaset/makes-the-asked-number-of-pods"
FAIL = CHECK + " --timeout 1ms"
COMPARE = CHECK + ',api/object/create-answers-201 --baseline "$KUBEPROOF_BASELINE"'
# A listed test that passes is a failure.
BREAK = ("echo '[{id: api/object/create-answers-201, target: t, reason: r, link: l, expires: 9999-12-31}]' > list\n"
         f"{COMPARE} --extra-expected-failures list")
CANARY = "Canary7q2xw"
WITH_SECRET = f"kubeproof upgrade -- false {CANARY} || true"
# The commands of successive jobs, whether they ask for a new baseline, and what they end with.
NIGHTS = [(COMPARE, False, "  limit  there is no baseline yet\n"), (BREAK, False, "\nFAIL: "),
          (BREAK, False, "\nFAIL: "), (BREAK, True, "\nFAIL: "),
          (CHECK + " --area FAILS-TO-START", True, "FAILS-TO-START"), (BREAK, False, " 1 failed in the baseline too\n"),
          (COMPARE, False, "PASS: 2 behaviours passed; 1 repaired since the baseline\n"), (BREAK, False, "\nFAIL: ")]


def text_of(path: str) -> str:
    with open(path, encoding="utf-8") as file:
        return file.read()


class Files(http.server.SimpleHTTPRequestHandler):
    def log_message(self, format: str, *args: Any) -> None:  # pylint: disable=redefined-builtin
        pass


class Recipe(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        self.project = self.make_folder("project")
        self.checksum = subprocess.run(["sha256sum", PROGRAM], capture_output=True, text=True, check=True).stdout[:64]
        # A runner's environment has little in common with ours.
        self.variables = {"PATH": os.environ["PATH"], "HOME": self.make_folder("home"), "CI": "true"}

    def make_folder(self, name: str) -> str:
        path = os.path.join(self.folder, name)
        os.makedirs(path)
        return path

    def uploads_canary(self) -> bool:
        self.assertTrue(glob.glob(self.project + "/runs/*/results.json"))
        return any(CANARY in text_of(path) for path in glob.glob(self.project + "/runs/**", recursive=True)
                   if os.path.isfile(path))

    def serve_program(self) -> str:
        if not shutil.which("curl"):
            self.skipTest("not run: curl is not installed")
        handler = functools.partial(Files, directory=os.path.dirname(PROGRAM))
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_address[1]}/{os.path.basename(PROGRAM)}"


class GitHub(Recipe):
    """A job whose steps use the action, each with inputs of its own."""

    def setUp(self) -> None:
        super().setUp()
        self.action = HERE
        self.caches: dict[str, str] = {}
        self.begin_job()

    def begin_job(self) -> None:
        self.tracking = f"github_{uuid.uuid4()}"
        self.job_variables = {**self.variables, "RUNNER_TRACKING_ID": self.tracking, "GITHUB_ACTIONS": "true",
                              "GITHUB_WORKSPACE": self.project, "RUNNER_TEMP": tempfile.mkdtemp(dir=self.folder)}
        self.addCleanup(self.end_job, self.tracking)

    def end_job(self, tracking: str) -> None:
        """Kills what has the job's id, as the runner does."""
        for process in os.listdir("/proc"):
            try:
                with open(f"/proc/{process}/environ", "rb") as file:
                    if f"RUNNER_TRACKING_ID={tracking}".encode() in file.read().split(b"\0"):
                        os.kill(int(process), signal.SIGKILL)
            except (OSError, ValueError):
                pass

    def evaluate(self, expression: str, contexts: dict[str, str]) -> str:
        def value(match: re.Match[str]) -> str:
            word = match.group(0)
            known = {"always()": "True", "&&": " and ", "||": " or "}
            return known.get(word, word if word.startswith("'") else repr(contexts.get(word, "")))
        return eval(re.sub(r"'[^']*'|[a-z][\w.-]*(\(\))?|&&|\|\|", value, expression))  # pylint: disable=eval-used

    def fill_in(self, text: str, contexts: dict[str, str]) -> str:
        return re.sub(r"\$\{\{(.*?)\}\}", lambda match: self.evaluate(match.group(1).strip(), contexts), text)

    def use(self, **inputs: str) -> bool:
        """Whether it succeeded. Leaves self.output, self.summary and self.artifact."""
        definition = yaml.safe_load(text_of(os.path.join(self.action, "action.yml")))
        contexts = {"github.job": "tests", "strategy.job-index": "0", "github.run_id": self.tracking}
        for name, field in definition["inputs"].items():
            contexts[f"inputs.{name}"] = inputs.get(name, self.fill_in(field["default"], contexts))
        self.output, self.summary = "", ""
        self.artifact: Optional[dict[str, str]] = None
        succeeded = True
        for step in definition["runs"]["steps"]:
            condition = step.get("if", "")
            if not (succeeded or "always()" in condition) or (condition and not self.evaluate(condition, contexts)):
                continue
            if "uses" in step:
                settings = {name: self.fill_in(text, contexts) for name, text in step["with"].items()}
                outputs = self.use_other(step["uses"], settings)
            else:
                code, outputs = self.run_step(step, contexts)
                succeeded = succeeded and code == 0
                contexts[f"steps.{step.get('id')}.outcome"] = "failure" if code else "success"
            contexts.update({f"steps.{step.get('id')}.outputs.{name}": value for name, value in outputs.items()})
        return succeeded

    def run_step(self, step: dict[str, Any], contexts: dict[str, str]) -> tuple[int, dict[str, str]]:
        files = {name: os.path.join(self.folder, name) for name in ("OUTPUT", "ENV", "PATH", "STEP_SUMMARY", "script")}
        for path in files.values():
            open(path, "w", encoding="utf-8").close()
        with open(files["script"], "w", encoding="utf-8") as file:
            file.write(step["run"])
        variables = {**self.job_variables, "GITHUB_ACTION_PATH": self.action,
                     **{f"GITHUB_{name}": path for name, path in files.items() if name != "script"},
                     **{name: self.fill_in(text, contexts) for name, text in step.get("env", {}).items()}}
        done = subprocess.run(["bash", "--noprofile", "--norc", "-e", "-o", "pipefail", files["script"]],
                              cwd=self.project, env=variables, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, timeout=120, check=False)
        self.output += done.stdout
        self.summary += text_of(files["STEP_SUMMARY"])
        self.job_variables.update(line.split("=", 1) for line in text_of(files["ENV"]).splitlines())
        for folder in text_of(files["PATH"]).splitlines():
            self.job_variables["PATH"] = folder + ":" + self.job_variables["PATH"]
        return done.returncode, dict(line.split("=", 1) for line in text_of(files["OUTPUT"]).splitlines())

    def use_other(self, action: str, settings: dict[str, str]) -> dict[str, str]:
        path = os.path.join(self.project, settings["path"])
        if action.startswith("actions/upload-artifact@"):
            self.artifact = settings
        elif action.startswith("actions/cache/save@"):
            self.caches[settings["key"]] = shutil.copytree(path, tempfile.mktemp(dir=self.folder))
        elif settings["key"] in self.caches:
            shutil.copytree(self.caches[settings["key"]], path)
            return {"cache-hit": "true"}
        elif keys := [key for key in self.caches if key.startswith(settings.get("restore-keys", "\0"))]:
            shutil.copytree(self.caches[keys[-1]], path, dirs_exist_ok=True)
        return {}

    def test_reports_become_an_artifact_and_a_summary(self) -> None:
        self.assertTrue(self.use(program=PROGRAM, run=CHECK), self.output)
        self.assertIn("# kubeproof: PASS\n", self.summary)
        self.assertEqual(self.artifact and self.artifact["name"], "kubeproof-tests-0")
        self.assertTrue(os.path.exists(os.path.join(self.project, "runs/latest/report.html")))

    def test_the_private_directory_is_uploaded_only_if_asked(self) -> None:
        for inputs in {}, {"upload-private": "true"}:
            self.assertTrue(self.use(program=PROGRAM, run=WITH_SECRET, **inputs), self.output)
            self.assertNotIn(CANARY, self.output + self.summary)
            self.assertEqual(self.uploads_canary(), bool(inputs))

    def test_a_failure_fails_the_step_and_is_reported(self) -> None:
        self.assertTrue(self.use(program=PROGRAM, run=CHECK), self.output)
        self.assertFalse(self.use(program=PROGRAM, run=FAIL + "\necho went on"), self.output)
        self.assertNotIn("went on", self.output)
        self.assertIn("# kubeproof: ABORTED", self.summary)
        self.assertNotIn("PASS", self.summary, "a report of the step before")
        self.assertIsNotNone(self.artifact)

    def test_the_baseline_is_the_last_run_that_passed_or_was_accepted(self) -> None:
        for run, is_new, words in NIGHTS:
            self.begin_job()
            succeeded = self.use(program=PROGRAM, run=run, baseline="staging", **{"new-baseline": str(is_new).lower()})
            self.assertIn(words, self.output)
            self.assertEqual(succeeded, "FAIL" not in words, self.output)

    def test_tests_in_python_are_counted(self) -> None:
        with open(os.path.join(self.project, "test_it.py"), "w", encoding="utf-8") as file:
            file.write("def test_good(): pass\ndef test_bad(): assert False\n")
        run = "kubeproof python -m pytest"
        if os.path.exists(python := os.path.join(os.path.dirname(PROGRAM), "python3")):
            # This build has its own Python, which the action's copy of the binary also needs beside it.
            run = f'ln -s "{python}" "$(dirname "$(command -v kubeproof)")" && {run}'
        self.assertFalse(self.use(program=PROGRAM, run=run), self.output)
        self.assertIn("# pytest\n\n2 tests, 1 failures, 0 errors, 0 skipped\n", self.summary, self.output)

    def test_downloads_are_checked(self) -> None:
        url = self.serve_program()
        self.assertTrue(self.use(url=url, sha256=self.checksum, run="kubeproof version"), self.output)
        self.assertFalse(self.use(url=url, sha256="0" * 64, run="kubeproof version"))
        self.assertIn("::error::kubeproof: the file at http", self.output)
        self.assertFalse(self.use(url=url))
        self.assertIn("::error::kubeproof: url needs sha256", self.output)

    def test_source_is_built_once(self) -> None:
        source = self.make_folder("source/.ci")
        self.action = shutil.copytree(HERE, os.path.join(self.folder, "source/bindings/ci"))
        architecture = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
        with open(os.path.join(source, "dist"), "w", encoding="utf-8") as file:
            file.write(f'#!/bin/sh\necho "building"\ncd "$(dirname "$0")/.." && mkdir -p build/dist && '
                       f'cp {PROGRAM} build/dist/kubeproof-0.1.0-linux-{architecture}\n')
        os.chmod(file.name, 0o755)
        built = []
        for change in ("", "", "# another line\n"):
            with open(file.name, "a", encoding="utf-8") as script:
                script.write(change)
            self.variables["HOME"] = tempfile.mkdtemp(dir=self.folder)  # another runner
            self.begin_job()
            self.assertTrue(self.use(run="kubeproof version"), self.output)
            built.append("building" in self.output)
        self.assertEqual(built, [True, False, True])

    def test_a_cluster_serves_later_steps_and_ends_with_the_job(self) -> None:
        self.assertTrue(self.use(program=PROGRAM, up="--runtime simulated --nodes 1"), self.output)
        show = 'grep -q "server: https" "$KUBECONFIG" && kubeproof up --help > /dev/null && echo "at $KUBECONFIG"'
        self.assertTrue(self.use(program=PROGRAM, run=show), self.output)
        kubeconfig = self.job_variables["KUBECONFIG"]
        self.assertIn(f"at {kubeconfig}\n", self.output)
        self.end_job(self.tracking)
        for _ in range(100):
            if not os.path.exists(os.path.dirname(kubeconfig)):
                return
            time.sleep(0.1)
        self.fail("the cluster's folder is still there")

    def test_a_cluster_that_cannot_start_fails_the_step(self) -> None:
        self.assertFalse(self.use(program=PROGRAM, up="--nodes many"))
        self.assertIn("::error::kubeproof up --nodes many: ", self.output)

    def test_a_cluster_lasts_as_long_as_a_command(self) -> None:
        run = "kubeproof up --runtime simulated --nodes 1 -- sh -c 'test -s \"$KUBECONFIG\" && echo there; exit 7'"
        self.assertFalse(self.use(program=PROGRAM, run=run))
        self.assertIn("there\n", self.output)


class GitLab(Recipe):
    """A job that extends .kubeproof."""

    def run_job(self, script: str, shell: tuple[str, ...] = ("bash", "-eo", "pipefail"), **variables: str) -> bool:
        job = yaml.safe_load(text_of(os.path.join(HERE, "kubeproof.gitlab-ci.yml")))[".kubeproof"]
        environment = {**self.variables, "GITLAB_CI": "true", "CI_PROJECT_DIR": self.project,
                       "CI_JOB_URL": "https://gitlab.example.com/group/project/-/jobs/1", **variables}
        codes = []
        # before_script and script share a shell; after_script has one of its own, whatever happened.
        for commands in ([*job["before_script"], script], job["after_script"]):
            done = subprocess.run([*shell, "-c", "\n".join(commands)], cwd=self.project, env=environment,
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                                  timeout=120, check=False)
            codes.append(done.returncode)
            environment["CI_JOB_STATUS"] = "failed" if codes[0] else "success"
            self.output = done.stdout if len(codes) == 1 else self.output + done.stdout
        self.assertEqual(codes[1], 0, self.output)
        self.reports = [path for pattern in job["artifacts"]["reports"]["junit"]
                        for path in glob.glob(os.path.join(self.project, pattern))]
        with open(os.path.join(self.project, job["artifacts"]["reports"]["annotations"]), encoding="utf-8") as file:
            self.links = [link["external_link"] for link in json.load(file)["Reports"]]
        return codes[0] == 0

    def test_reports_are_linked(self) -> None:
        self.assertTrue(self.run_job(CHECK, KUBEPROOF_PROGRAM=PROGRAM), self.output)
        self.assertEqual(len(self.reports), 1)
        self.assertEqual([link["label"] for link in self.links], ["kubeproof: PASS"])
        self.assertRegex(self.links[0]["url"], r"/-/jobs/1/artifacts/file/runs/20\w+/report\.html$")

    def test_the_private_directory_is_uploaded_only_if_asked(self) -> None:
        for wanted in "", "true":
            self.assertTrue(self.run_job(WITH_SECRET, KUBEPROOF_PROGRAM=PROGRAM, KUBEPROOF_UPLOAD_PRIVATE=wanted))
            self.assertEqual(self.uploads_canary(), bool(wanted))

    def test_a_failure_fails_the_job_and_is_linked(self) -> None:
        self.assertFalse(self.run_job(FAIL, KUBEPROOF_PROGRAM=PROGRAM), self.output)
        self.assertEqual([link["label"] for link in self.links], ["kubeproof: ABORTED: timed out after 1ms"])

    def test_the_baseline_is_the_last_run_that_passed_or_was_accepted(self) -> None:
        job = yaml.safe_load(text_of(os.path.join(HERE, "kubeproof.gitlab-ci.yml")))[".kubeproof-with-baseline"]
        self.assertIn([job["variables"]["KUBEPROOF_BASELINE"] + "/"], [cache["paths"] for cache in job["cache"]])
        for script, is_new, words in NIGHTS:
            shutil.rmtree(os.path.join(self.project, "runs"), ignore_errors=True)
            succeeded = self.run_job(script, KUBEPROOF_PROGRAM=PROGRAM, KUBEPROOF_NEW_BASELINE=str(is_new).lower(),
                                     **job["variables"])
            self.assertIn(words, self.output)
            self.assertEqual(succeeded, "FAIL" not in words, self.output)

    def test_downloads_are_checked_in_any_shell(self) -> None:
        url = self.serve_program()
        shells: list[tuple[str, ...]] = [("bash", "-eo", "pipefail"), ("sh", "-e")]
        if shutil.which("busybox"):
            shells.append(("busybox", "sh", "-e"))
        for shell in shells:
            given = {"KUBEPROOF_URL": url, "KUBEPROOF_SHA256": self.checksum}
            self.assertTrue(self.run_job("kubeproof version", shell, **given), self.output)
            self.assertEqual(self.links, [])
            self.assertFalse(self.run_job("kubeproof version", shell, KUBEPROOF_URL=url, KUBEPROOF_SHA256="0" * 64))
            self.assertFalse(self.run_job("kubeproof version", shell, KUBEPROOF_URL=url))


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    given, rest = parser.parse_known_args()
    PROGRAM = os.path.abspath(given.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
