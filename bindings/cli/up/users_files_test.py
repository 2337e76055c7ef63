#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Commands keep the files of the user: kubeconfigs, and what is in --data-dir, --root-dir and --out."""

import argparse
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness.waiting import wait_until

program = ""
UP = ("up", "--nodes=0", "--runtime=simulated", "--ingress=false", "--timeout=4m")
EKS = "arn:aws:eks:eu-west-1:111122223333:cluster/shop"
DOCUMENT = {"apiVersion": "v1", "kind": "Config", "current-context": "prod",
            "clusters": [{"name": "prod", "cluster": {"server": "https://localhost:1/#[a,b]"}}],
            "contexts": [{"name": "prod", "context": {"cluster": "prod", "user": "prod"}}],
            "users": [{"name": "prod", "user": {"token": "a\"], b"}}]}
BY_HAND = """# Clusters of the shop.
---
kind: Config
apiVersion: v1
current-context: 'prod'   # careful

users:
  # Expires in May.
  - name: prod
    user: {token: "a # b"}
clusters:  # one so far
  - name: prod
    cluster:
      server: https://localhost:1
contexts: [{name: prod, context: {cluster: prod, user: prod}}]  # the end
"""
SHAPES = {
    "by hand": BY_HAND,
    "windows": BY_HAND.replace("\n", "\r\n"),
    "aws": f"""apiVersion: v1
clusters:
- cluster:
    server: https://localhost:1
  name: {EKS}
contexts:
- context:
    cluster: {EKS}
    user: {EKS}
  name: {EKS}
current-context: {EKS}
kind: Config
preferences: {{}}
users:
- name: {EKS}
  user:
    exec:
      apiVersion: client.authentication.k8s.io/v1beta1
      args:
      - eks
      - get-token
      command: /nonexistent/aws
      installHint: Install the plugin by following
        https://localhost/#install
""",
    "json": json.dumps(DOCUMENT, indent=4),
    "json in one line": json.dumps(DOCUMENT, separators=(",", ":")),
    "flow": """{apiVersion: v1, kind: Config, current-context: prod,  # it's live
  clusters: [{name: prod, cluster: {server: "https://localhost:1"}},], contexts: [],
  users: [  # none has a password
    {name: prod, user: {}}]}
""",
    "no entries": 'apiVersion: v1\nclusters: []  # none\ncontexts: []\ncurrent-context: ""\nkind: Config\nusers: []\n',
    "anchors": """apiVersion: v1  # shared settings
kind: Config
current-context: b
clusters: &all
- {name: a, cluster: &same {server: "https://localhost:1"}}
- {name: b, cluster: *same}
contexts: []
users: []
""",
}
# kubeproof adds fields to these, so they keep their bytes only if nobody else changes them meanwhile.
INCOMPLETE = {
    "empty": "",
    "only a comment": "# Nothing yet.",
    "empty json": "{}",
    "nulls": "apiVersion: v1\nclusters: null  # none\ncontexts:\ncurrent-context:\nkind: Config\nusers: null",
}


class Case(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-users-files-")))

    def write(self, name, text="mine"):
        path = self.directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode())
        return path

    def call(self, *words, **options):
        return subprocess.run([program, *words], cwd=self.directory, capture_output=True, text=True, timeout=280,
                              **options)

    def expect(self, code, *words, **options):
        done = self.call(*words, **options)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def start(self, *words, **options):
        process = self.enterContext(subprocess.Popen([program, *words, "--die-with-parent"], cwd=self.directory,
                                                     stdout=subprocess.PIPE, text=True, **options))
        self.addCleanup(process.terminate)
        return process

    def up(self, *flags, **options):
        process = self.start(*UP, *flags, **options)
        self.assertTrue(any(line.startswith("export KUBECONFIG=") for line in process.stdout))
        return process

    def stop(self, process):
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(240), 0)


@unittest.skipUnless(shutil.which("kubectl"), "not run: kubectl is not installed")
class Kubeconfig(Case):
    def setUp(self):
        super().setUp()
        self.config = self.directory / "config"

    def kubectl(self, *words):
        return subprocess.check_output(["kubectl", f"--kubeconfig={self.config}",
                                        f"--cache-dir={self.directory}/cache", *words], text=True, timeout=240).strip()

    def view(self):
        return json.loads(self.kubectl("config", "view", "--raw", "--output=json"))

    def test_every_shape_keeps_its_entries_and_comments_and_gets_its_bytes_back(self):
        for shape, text in {**SHAPES, **INCOMPLETE}.items():
            with self.subTest(shape):
                self.write("config", text)
                before = self.view()
                up = self.up("--kubeconfig=config")
                during = self.view()
                self.assertEqual(during["current-context"], "kubeproof")
                for key in "clusters", "contexts", "users":
                    self.assertEqual([each for each in during[key] if each["name"] != "kubeproof"], before[key] or [])
                    self.assertEqual(len(during[key]), len(before[key] or []) + 1)
                if "json" in shape:
                    json.loads(self.config.read_text())
                # The change makes kubeproof edit the text, instead of writing back the old one.
                self.config.write_bytes(self.config.read_bytes() + b"\n")
                self.stop(up)
                self.assertEqual(self.view(), before)
                if shape in SHAPES:
                    self.assertEqual(self.config.read_bytes(), text.encode() + b"\n")
                self.assertEqual(self.config.read_text().count("#"), text.count("#"))

    def test_a_link_a_mode_an_owner_and_an_encoding_stay(self):
        target = self.write("dotfiles/config")
        target.write_text(BY_HAND, encoding="utf-16")
        target.chmod(0o640)
        if os.geteuid() == 0:
            os.chown(target, 1234, 1234)
        before = target.stat()
        self.config.symlink_to("dotfiles/config")
        neighbour = self.write("dotfiles/config.kubeproof")
        up = self.up("--kubeconfig=config")
        self.assertEqual(self.kubectl("get", "--raw=/livez"), "ok")
        self.stop(up)
        self.assertEqual(target.read_text(encoding="utf-16"), BY_HAND)
        self.assertTrue(self.config.is_symlink())
        self.assertEqual((target.stat().st_mode, target.stat().st_uid), (before.st_mode, before.st_uid))
        self.assertEqual(sorted(target.parent.iterdir()), [target, neighbour])

    def test_a_link_without_a_target_and_a_hard_link_stay(self):
        self.config.symlink_to("target")
        self.stop(self.up("--kubeconfig=config"))
        self.assertEqual(list(self.directory.iterdir()), [self.config])
        self.write("target", INCOMPLETE["nulls"])
        os.link(self.directory / "target", self.directory / "second")
        self.stop(self.up("--kubeconfig=config"))
        self.assertEqual((self.config.stat().st_nlink, self.config.read_text()), (2, INCOMPLETE["nulls"]))

    def test_what_kubectl_changes_meanwhile_stays(self):
        self.kubectl("config", "set-context", "prod")
        self.kubectl("config", "use-context", "prod")
        up = self.up("--kubeconfig=config")
        self.kubectl("config", "set-context", "--current", "--namespace=a")
        self.kubectl("config", "set-context", "staging")
        self.stop(up)
        self.assertEqual(self.kubectl("config", "get-contexts", "--output=name").split(), ["prod", "staging"])
        self.assertEqual(self.view()["current-context"], "prod")
        up = self.up("--kubeconfig=config")
        self.kubectl("config", "use-context", "staging")
        self.stop(up)
        self.assertEqual(self.view()["current-context"], "staging")
        self.assertNotIn("kubeproof", self.config.read_text())

    def test_the_next_cluster_restores_what_a_killed_one_could_not(self):
        self.write("config", BY_HAND)
        up = self.up("--kubeconfig=config")
        self.assertIn("still running", self.expect(3, "up", "--kubeconfig=config"))
        left = self.config.read_text()
        self.stop(up)
        self.write("config", left)
        self.stop(self.up("--kubeconfig=config"))
        self.assertEqual(self.config.read_text(), BY_HAND)

    def test_the_entry_of_an_earlier_release_is_replaced_but_not_one_with_the_users_token(self):
        self.stop(self.up("--data-dir=data"))
        old = (self.directory / "data/admin.kubeconfig").read_text()  # it has no extension
        self.write("config", old)
        self.kubectl("config", "set-credentials", "kubeproof", "--token=mine")
        self.assertIn("kubeproof has not added", self.expect(3, *UP, "--kubeconfig=config", "--", "true"))
        self.assertEqual(self.view()["users"][0]["user"]["token"], "mine")
        self.write("config", old)
        self.expect(0, *UP, "--kubeconfig=config", "--", "kubectl", "--cache-dir=cache", "get", "--raw=/livez")

    def test_closing_the_terminal_restores_the_file_except_under_nohup(self):
        self.write("config", BY_HAND)
        up = self.up("--kubeconfig=config", preexec_fn=lambda: signal.signal(signal.SIGHUP, signal.SIG_DFL))
        up.send_signal(signal.SIGHUP)
        self.assertEqual((up.wait(240), self.config.read_text()), (0, BY_HAND))
        up = self.up("--kubeconfig=config", preexec_fn=lambda: signal.signal(signal.SIGHUP, signal.SIG_IGN))
        up.send_signal(signal.SIGHUP)
        self.assertEqual(self.kubectl("get", "--raw=/livez"), "ok")
        self.stop(up)

    def test_a_renamed_context_is_removed_and_one_of_the_user_stays(self):
        for commands, left in ((["rename-context kubeproof dev"], ["prod"]),
                               (["set-context dev --cluster=kubeproof", "use-context dev"], ["dev", "prod"])):
            with self.subTest(commands[0]):
                self.write("config", BY_HAND)
                up = self.up("--kubeconfig=config")
                for command in commands:
                    self.kubectl("config", *command.split())
                self.assertIn("still running", self.expect(3, "up", "--kubeconfig=config"))
                self.stop(up)
                self.assertEqual(self.kubectl("config", "get-contexts", "--output=name").split(), left)
                self.assertEqual(self.view()["current-context"], "prod")

    def test_an_entry_with_a_changed_server_is_removed_also_after_a_kill(self):
        self.write("config", BY_HAND)
        up = self.up("--kubeconfig=config")
        changed = self.config.read_text().replace("127.0.0.1", "localhost")
        self.write("config", changed)
        self.stop(up)
        self.assertEqual(self.config.read_text(), BY_HAND)
        self.write("config", changed)
        self.stop(self.up("--kubeconfig=config"))
        self.assertEqual(self.config.read_text(), BY_HAND)
        self.write("config", re.sub("certificate-authority-data: .*", "tls-server-name: mine", changed))
        self.assertIn("no longer points", self.expect(3, *UP, "--kubeconfig=config", "--", "true"))

    def test_a_previous_context_that_was_renamed_or_deleted_is_not_restored_by_its_name(self):
        for command, current in (("rename-context prod production", "production"), ("delete-context prod", "")):
            with self.subTest(command):
                self.write("config", BY_HAND)
                up = self.up("--kubeconfig=config")
                self.kubectl("config", *command.split())
                self.stop(up)
                self.assertEqual(self.view()["current-context"], current)

    def test_a_created_file_stays_only_if_it_has_settings_of_the_user(self):
        up = self.up("--kubeconfig=config")
        self.kubectl("config", "set-context", "--current", "--namespace=a")
        self.stop(up)
        self.assertFalse(self.config.exists())
        up = self.up("--kubeconfig=config")
        self.kubectl("config", "set", "preferences.colors", "true")
        self.stop(up)
        self.assertIn("colors: true", self.config.read_text())
        self.assertNotIn("kubeproof", self.config.read_text())

    def test_a_file_that_became_invalid_causes_a_warning(self):
        output = self.expect(0, *UP, "--kubeconfig=config", "--", "sh", "-c", "echo '[' >> config")
        self.assertIn("the cluster stays in the kubeconfig", output)
        self.assertTrue(self.config.read_text().endswith("[\n"))

    def test_a_name_with_a_colon_is_one_file_and_its_new_directories_are_removed(self):
        script = "test -f empty/a:/b/c && kubectl --cache-dir= get --raw=/livez"
        (self.directory / "empty").mkdir()
        self.assertIn("not a list", self.expect(0, *UP, "--kubeconfig=empty/a:/b/c", "--", "sh", "-c", script))
        self.assertEqual(os.listdir(self.directory / "empty"), [])

    def test_what_cannot_be_kept_is_refused(self):
        on_loopback = BY_HAND.replace("prod", "kubeproof").replace("localhost", "127.0.0.1")
        for text, reason in ((on_loopback, "kubeproof has not added"),
                             (BY_HAND.replace("prod", "kubeproof"), "kubeproof has not added"),
                             ("users: [{name: kubeproof, user: {token: a}}]", "kubeproof has not added"),
                             ("clusters: mine", "is not a list"), ("<<: {users: [{name: a}]}  # merged", "comments")):
            with self.subTest(text):
                self.write("config", text)
                self.assertIn(reason, self.expect(3, "up", "--kubeconfig=config", "--", "true"))
                self.assertEqual(self.config.read_text(), text)


class Directories(Case):
    def test_a_cluster_refuses_a_data_directory_in_which_it_would_overwrite_a_file(self):
        for number, name in enumerate(("admin.kubeconfig", "cloud.yaml", "node-1/pods/a", "manifests/store-0.yaml",
                                       "ingress-nginx.kubeconfig", "ingress-haproxy.kubeconfig")):
            with self.subTest(name):
                path = self.write(f"{number}/{name}")
                self.assertIn("would overwrite", self.expect(3, "up", f"--data-dir={number}", "--", "true"))
                self.assertEqual((len(os.listdir(self.directory / str(number))), path.read_text()), (1, "mine"))

    def test_a_new_store_refuses_a_foreign_segment(self):
        path = self.write("data/store-0/0000000000000001.wal")
        for flags in [], ["--store-only"]:
            self.assertIn("would overwrite", self.expect(3, *UP, *flags, "--data-dir=data", "--", "true"))
            self.assertEqual(path.read_text(), "mine")

    def test_a_cluster_that_has_lost_its_data_does_not_start_empty(self):
        for name, flags, lost in (("one", [], "store-0"), ("three", ["--members=3"], "store-[01]"),
                                  ("store", ["--store-only"], "store-0")):
            with self.subTest(name):
                command = (*UP, *flags, f"--data-dir={name}", "--", "true")
                data = self.directory / name
                self.expect(0, *command)
                for size in 0, 4096:  # empty, and then filled with zeros
                    for segment in data.glob(f"{lost}/**/*.wal"):
                        os.truncate(segment, size)
                    self.assertIn("restore them from a backup", self.expect(3, *command))
                for member in data.glob("store-[0-9]"):
                    shutil.rmtree(member)
                self.assertIn("restore them from a backup", self.expect(3, *command))
                (data / ".kubeproof-store-started").unlink()  # as after a crash during the first start
                self.write(f"{name}/store-0/0000000000000001.wal", "")
                self.expect(0, *command)

    def written_by_cluster(self, name, flags):
        """The files in a data directory while its cluster runs, without the contents of stores and image stores."""
        self.expect(0, *UP, *flags, f"--data-dir={name}", "--", "sh", "-c",
                    f"find {name} -maxdepth 2 ! -type d -printf '%P\\n' > listing")
        paths = (self.directory / "listing").read_text().splitlines()
        return {path for path in paths if not re.match(r"(store-\d+|images)/", path)}

    def test_no_kind_of_cluster_overwrites_a_file_in_its_data_directory(self):
        kinds = [["--nodes=1", "--ip-family=dual", "--apiservers=2", "--load-balancers", "--monitoring=metrics"],
                 ["--store-only", "--control=control.sock"]]
        if os.geteuid() == 0:
            real = ["--nodes=1", "--runtime=process"]
            kinds += [[*real, "--cni=bridge", "--network-attachments"], [*real, "--static-pods"]]
        checked = set()
        for kind, flags in enumerate(kinds):
            names = self.written_by_cluster(f"{kind}", flags) - checked
            self.assertTrue(names)
            checked |= names
            logs = {name for name in names if name.endswith(".log")}  # a cluster starts with these, and appends
            for number, group in enumerate([logs, *({name} for name in sorted(names - logs))]):
                with self.subTest(flags=flags, files=group):
                    paths = [self.write(f"{kind}-{number}/{name}") for name in group]
                    done = self.call(*UP, *flags, f"--data-dir={kind}-{number}", "--", "true")
                    self.assertIn(done.returncode, (0, 3), done.stderr)
                    self.assertEqual([path.read_bytes()[:4] for path in paths], [b"mine"] * len(paths))

    def test_a_front_proxy_authority_is_never_replaced(self):
        names = ("front-proxy-ca.pem", "front-proxy-ca.key")
        paths = [self.write("alone/" + name) for name in names]
        self.assertIn("has no ca.pem", self.expect(3, *UP, "--data-dir=alone", "--", "true"))
        self.assertEqual([path.read_text() for path in paths], ["mine"] * 2)
        self.expect(0, *UP, "--data-dir=data", "--", "true")
        certificate, key = (self.directory / "data" / name for name in names)
        certificate.unlink()
        before = key.read_text()
        self.assertIn("has no front-proxy-ca.pem", self.expect(3, *UP, "--data-dir=data", "--", "true"))
        self.assertEqual(key.read_text(), before)
        key.unlink()  # as in the directories of earlier releases
        self.expect(0, *UP, "--data-dir=data", "--", "true")

    def test_commands_keep_every_file_whose_name_they_need_and_replace_their_own(self):
        commands = [[*UP, "--monitoring={}", "--", "true"], ["help", "--markdown=all", "--out={}"],
                    ["history", "record", "--duration=200ms", "--nemesis=none", "--out={}"],
                    ["conform", "--backend=sim", "--id=config/configmap/keys-are-checked", "--out={}"],
                    ["hunt", "kubernetes", "--only=pod", "--no-faults", "--skip-known", "--rounds=1", "--out={}"]]
        for command in commands:
            with self.subTest(command[0]):
                first, second = self.directory / f"{command[0]}-1", self.directory / f"{command[0]}-2"
                self.expect(0, *(word.format(first) for word in command))
                names = [path.relative_to(first) for path in first.rglob("[!.]*") if path.is_file()]
                self.assertTrue(names)
                for name in names:
                    self.write(second / name)
                for _ in range(2):
                    self.expect(0, *(word.format(second) for word in command))
                    kept = {str(path.relative_to(second)): path.read_text() for path in second.rglob("*.original*")}
                    self.assertEqual(kept, {f"{name}.original": "mine" for name in names})

    def test_monitoring_replaces_the_files_of_an_earlier_release_and_keeps_an_edited_one(self):
        self.expect(0, *UP, "--monitoring=metrics", "--", "true")
        (self.directory / "metrics/.kubeproof-written").unlink()
        self.expect(0, *UP, "--monitoring=metrics", "--", "true")
        self.write("metrics/alerts.yml")
        self.expect(0, *UP, "--monitoring=metrics", "--", "true")
        self.assertEqual({path.name: path.read_text() for path in self.directory.rglob("*.original")},
                         {"alerts.yml.original": "mine"})

    def test_other_files_in_a_data_directory_stay(self):
        paths = [self.write("data/" + name) for name in ("notes.txt", "scheduler.yaml", "manifests/web.yaml")]
        for _ in range(2):
            self.stop(self.up("--data-dir=data"))
        self.assertEqual([path.read_text() for path in paths], ["mine"] * 3)

    def test_a_pull_keeps_other_directories_of_the_image_store(self):
        mine = self.write("store/download/file")
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            self.expect(3, "image", "pull", f"127.0.0.1:{closed.getsockname()[1]}/web:1", "--image-store=store",
                        "--hosts-dir=")
        self.assertEqual(mine.read_text(), "mine")

    def test_the_guard_removes_only_a_directory_that_kubeproof_created(self):
        mine = self.write("kubeproof-AbC123/sources/file")
        self.write("temporary/file")
        self.write("kubeproof-copy/file")
        script = 'cp "$TMPDIR"/kubeproof-*/.kubeproof-temporary-* kubeproof-copy'
        subprocess.run([program, "up", "--nodes=0", "--runtime=simulated", "--ingress=false", "--timeout=4m", "--",
                        "sh", "-c", script], env={**os.environ, "TMPDIR": str(self.directory / "temporary")},
                       cwd=self.directory, capture_output=True, timeout=280, check=True)
        self.assertEqual(os.listdir(self.directory / "temporary"), ["file"])
        for path in (mine.parent, mine.parent.parent, self.directory / "kubeproof-copy"):
            done = subprocess.run([program, "guard", "--remove", path], input=b"", capture_output=True, timeout=280)
            self.assertEqual((done.returncode, path.exists()), (2, True))

    def test_envtest_replaces_only_its_own_links(self):
        for name in ("etcd", "kube-apiserver", "kubectl"):
            with self.subTest(name):
                link = self.directory / name / name
                link.parent.mkdir()
                link.symlink_to("/opt/mine")
                self.assertIn("did not create", self.expect(3, "envtest", "--dir", name))
                self.assertEqual((os.listdir(link.parent), os.readlink(link)), ([name], "/opt/mine"))
                link.unlink()
                self.expect(0, "envtest", "--dir", name)
                self.expect(0, "envtest", "--dir", name, "--controllers")
                link.unlink()
                link.symlink_to("/opt/mine")
                self.assertIn("did not create", self.expect(3, "envtest", "--dir", name))

    def test_envtest_updates_the_links_of_an_earlier_version(self):
        links = {"etcd": "/opt/kubeproof-0.1", "kube-apiserver": "/opt/kubeproof-0.1", "kubectl": "/opt/kubectl"}
        for name, target in links.items():
            (self.directory / name).symlink_to(target)
        self.expect(0, "envtest", "--dir", ".")
        self.assertEqual([name for name in links if not (self.directory / name).exists()], [])

    def test_a_missing_temporary_directory_is_blamed_on_its_variable(self):
        said = self.expect(3, *UP, "--", "true", env={**os.environ, "TMPDIR": str(self.directory / "missing")})
        self.assertIn("No such file or directory; set TMPDIR to a directory that exists", said)

    def test_a_file_named_latest_stays(self):
        latest = self.write("runs/latest")
        self.expect(0, "conform", "--backend=sim", "--id=config/configmap/keys-are-checked")
        self.assertEqual(latest.read_text(), "mine")


class Pipes(Case):
    POLICY = json.dumps({"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [{"level": "Metadata"}]})

    def substitute(self, text):
        """The descriptor of a pipe with this text, as a shell makes it for <(COMMAND)."""
        output, entrance = os.pipe()
        self.addCleanup(os.close, output)
        os.write(entrance, text.encode())
        os.close(entrance)
        return output

    def test_a_component_of_the_cluster_reads_a_piped_file(self):
        pipe = self.substitute(self.POLICY)
        self.expect(0, *UP, "--audit-policy-file", f"/dev/fd/{pipe}", "--audit-log-path=a.log", "--", "true",
                    pass_fds=[pipe])
        self.expect(0, *UP, "--audit-policy-file=/dev/stdin", "--audit-log-path=b.log", "--", "true", input=self.POLICY)
        for name in "a.log", "b.log":
            self.assertIn('"level":"Metadata"', (self.directory / name).read_text())

    def test_a_piped_kubeconfig_can_be_read_but_not_edited(self):
        self.up("--kubeconfig=config")
        text = (self.directory / "config").read_text()
        conform = ("conform", "--id=config/configmap/keys-are-checked", "--kubeconfig")
        pipe = self.substitute(text)
        self.expect(0, *conform, f"/dev/fd/{pipe}", pass_fds=[pipe])
        self.expect(0, *conform, "/dev/stdin", input=text)
        self.assertIn("not a regular file", self.expect(3, *UP, "--kubeconfig=/dev/stdin", "--", "true", input=""))

    def test_a_device_is_not_called_a_directory(self):
        self.assertIn("/dev/null: not a regular file", self.expect(2, *UP, "--rules=/dev/null"))


@unittest.skipUnless(os.geteuid() == 0, "a kubelet with real containers needs root")
class Kubelet(Case):
    UID = "0b0e2f5c-1d0a-4c57-9f3e-6a1f0c9d2b77"

    def kubelet(self, name):
        return ["tool", "component", "kubelet", "--kubeconfig=config", f"--hostname-override={name}", "--root-dir=root",
                "--port=0", "--runtime=process", "--host-network-only", "--node-ip=127.0.0.1", "--log-level=error"]

    def test_removes_only_the_directories_of_pods_and_admits_no_second_kubelet(self):
        self.up("--kubeconfig=config")
        mine = [self.write(f"root/{kind}/mine/file") for kind in ("logs", "volumes", "pods")]
        orphan = self.write(f"root/volumes/{self.UID}/data/file")
        self.assertIn("no kubelet has created", self.expect(2, *self.kubelet("a")))
        self.write("root/pod-supervisor")  # as a kubelet of an earlier release leaves it
        first = self.start(*self.kubelet("a"))
        wait_until(lambda: not orphan.exists() or first.poll() is not None, 240)
        self.assertFalse(orphan.exists())
        self.assertIn("another kubelet is running in root", self.expect(2, *self.kubelet("b")))
        self.assertEqual([path.read_text() for path in mine], ["mine"] * 3)


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True, type=Path)
    options, rest = parser.parse_known_args()
    program = str(options.kubeproof.resolve())
    unittest.main(argv=[sys.argv[0], *rest])
