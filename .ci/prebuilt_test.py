#!/usr/bin/env python3
"""Runs the wrapper in a tagged checkout, with a mirror of the releases on the loopback address."""

import functools
import hashlib
import http.server
import os
import platform
import re
import shutil
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
PROJECT = re.search(r"^project\(.*", (ROOT / "CMakeLists.txt").read_text("utf-8"), re.MULTILINE)[0]
VERSION = re.search(r"VERSION (\S+)", PROJECT)[1]
NAME = f"kubeproof-{VERSION}-linux-{'arm64' if platform.machine() == 'aarch64' else 'amd64'}"
BINARY = '#!/bin/sh\n[ "$1" = version ] || { echo "released: $*"; exit 4; }\n'
RELEASED = (4, "released: up --nodes 3\n")
BUILDS = (3, "builds\n")


class Mirror(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def do_GET(self):
        self.server.paths.append(self.path)
        super().do_GET()


def write_program(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    path.chmod(0o755)


class Prebuilt(unittest.TestCase):
    def setUp(self):
        self.scratch = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.clone = self.scratch / "clone"
        write_program(self.clone / ".ci/install", "#!/bin/sh\necho builds; exit 1\n")
        for name in "kubeproof", ".ci/prebuilt", "CMakePresets.json", "CMakeLists.txt", ".gitignore":
            shutil.copy(ROOT / name, self.clone / name)
        for command in ["init"], ["add", "."], ["commit", "-m", "a"], ["tag", f"v{VERSION}"]:
            self.git(*command)
        self.files = self.scratch / f"mirror/v{VERSION}"
        self.publish(BINARY)
        handler = functools.partial(Mirror, directory=self.files.parent)
        self.mirror = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), handler))
        self.mirror.paths = []
        threading.Thread(target=self.mirror.serve_forever, args=(0.01,)).start()
        self.addCleanup(self.mirror.shutdown)

    def git(self, *arguments):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.com", *arguments], cwd=self.clone,
                       env={"PATH": os.environ["PATH"]}, capture_output=True, check=True)

    def publish(self, text):
        write_program(self.files / NAME, text)
        (self.files / "SHA256SUMS").write_text(f"{hashlib.sha256(text.encode()).hexdigest()}  {NAME}\n")

    def wrapper(self, *arguments, **variables):
        environment = {"PATH": os.environ["PATH"], "KUBEPROOF_RELEASES": f"http://127.0.0.1:{self.mirror.server_port}"}
        done = subprocess.run([self.clone / "kubeproof", *(arguments or ["up", "--nodes", "3"])], cwd=self.scratch,
                              env={**environment, **variables}, capture_output=True, text=True, check=False, timeout=60)
        self.errors = done.stderr
        return done.returncode, done.stdout

    def expect_a_build(self, words):
        self.assertEqual(self.wrapper(), BUILDS)
        self.assertIn(words, self.errors)
        self.assertEqual([path for path in (self.clone / "build").rglob("*") if path.is_file()], [])

    def test_a_release_is_downloaded_once_and_nothing_is_built(self):
        self.assertEqual([self.wrapper(), self.wrapper()], [RELEASED] * 2)
        self.assertEqual(self.wrapper("completion", "--", "u"), (4, "released: completion -- u\n"))
        self.assertEqual(self.mirror.paths, [f"/v{VERSION}/SHA256SUMS", f"/v{VERSION}/{NAME}"])

    def test_any_change_of_the_checkout_is_built(self):
        self.assertEqual(self.wrapper(), RELEASED)
        (self.clone / "new.cc").touch()
        self.assertEqual(self.wrapper(), BUILDS)
        self.assertEqual(self.wrapper("completion", "--", "u"), (0, ""))
        self.git("add", ".")
        self.git("commit", "-m", "b")
        self.assertEqual(self.wrapper(), BUILDS)

    def test_some_calls_need_the_build(self):
        for arguments in ["test"], ["python"], ["tool", "mutants"], ["--build-preset", "asan", "up"]:
            self.assertEqual(self.wrapper(*arguments), BUILDS, arguments)
        self.assertEqual(self.wrapper(KUBEPROOF_RELEASES="off"), BUILDS)
        (self.clone / "build/release").mkdir(parents=True)
        self.assertEqual(self.wrapper(), BUILDS)
        self.assertEqual(self.mirror.paths, [])

    def test_a_missing_binary_is_built(self):
        (self.files / NAME).unlink()
        self.expect_a_build("cannot be downloaded")

    def test_a_binary_with_another_checksum_never_runs(self):
        write_program(self.files / NAME, f"#!/bin/sh\ntouch {self.scratch}/ran\n")
        self.expect_a_build("does not match its checksum")
        self.assertFalse((self.scratch / "ran").exists())

    def test_a_binary_that_does_not_run_is_built(self):
        self.publish("#!/bin/sh\nexit 132\n")
        self.expect_a_build("does not run on this machine")

    def test_the_default_is_the_origin_without_its_credentials(self):
        asked = self.scratch / "asked"
        write_program(self.scratch / "bin/curl", f'#!/bin/bash\necho "${{*: -1}}" > {asked}; exit 22\n')
        wanted = f"https://github.com/a/b/releases/download/v{VERSION}/SHA256SUMS\n"
        for origin, url in (("git@github.com:a/b.git", wanted), ("https://me:token@github.com/a/b/", wanted),
                            ("https://example.com/github.com/a/b", ""), ("/srv/b", "")):
            asked.write_text("")
            self.git("config", "remote.origin.url", origin)
            path = f"{self.scratch}/bin:{os.environ['PATH']}"
            self.assertEqual(self.wrapper(KUBEPROOF_RELEASES="", PATH=path), BUILDS)
            self.assertEqual(asked.read_text(), url, origin)


if __name__ == "__main__":
    unittest.main()
