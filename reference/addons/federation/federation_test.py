#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""One manifest on two clusters, of which the first is also the hub: RM-12-02."""

import os
import subprocess
import sys
import tempfile
import unittest
import urllib.error
from collections.abc import Callable
from typing import Any

sys.dont_write_bytecode = True
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.processes import die_with_parent  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

PLACEMENTS = "/apis/federation.kubeproof.dev/v1/namespaces/shop/placements"
WEB = "/apis/apps/v1/namespaces/shop/deployments/web"
CONFIG_MAPS = "/api/v1/namespaces/shop/configmaps"
DEPLOYMENT = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {
    "replicas": 1, "selector": {"matchLabels": {"app": "web"}},
    "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "c", "image": "web"}]}}}}
program = ""


def find(cluster: Cluster, path: str) -> Any:
    """None for what is not there."""
    try:
        return Admin(cluster.kubeconfig).call(path)
    except urllib.error.HTTPError as error:
        if error.code != 404:
            raise
        return None


def change(cluster: Cluster, path: str, spec: dict[str, Any]) -> None:
    """Replaces fields of the spec of an object whose status others write."""
    def written() -> bool:
        now = find(cluster, path)
        try:
            Admin(cluster.kubeconfig).call(path, {**now, "spec": {**now["spec"], **spec}}, "PUT")
        except urllib.error.HTTPError as error:
            if error.code != 409:
                raise
            return False
        return True

    assert wait_until(written, 60)


class Federation(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = self.enterContext(tempfile.TemporaryDirectory(prefix="kp-federation-"))
        self.east = Cluster(program)
        self.addCleanup(self.east.end)
        self.start_west()
        self.hub = Admin(self.east.kubeconfig)
        self.hub.call("/api/v1/namespaces", {"metadata": {"name": "shop"}})
        self.start_controller()
        self.eventually(lambda: find(self.east, PLACEMENTS) is not None, True)

    def start_west(self) -> None:
        self.west = Cluster(program, f"--data-dir={self.folder}/west")
        self.addCleanup(lambda west: west.process.poll() is None and west.end(), self.west)

    def start_controller(self) -> None:
        self.controller = subprocess.Popen(
            [program, "tool", "component", "federation", "--kubeconfig", self.east.kubeconfig, "--sync-period=200ms",
             f"--member=east={self.east.kubeconfig}", f"--member=west={self.folder}/west/admin.kubeconfig"],
            preexec_fn=die_with_parent)
        self.addCleanup(self.controller.wait)
        self.addCleanup(self.controller.kill)

    def place(self, name: str, template: dict[str, Any], *clusters: dict[str, Any]) -> None:
        self.hub.call(PLACEMENTS, {"apiVersion": "federation.kubeproof.dev/v1", "kind": "Placement",
                                   "metadata": {"name": name}, "spec": {"template": template, "clusters": clusters}})

    def states(self, name: str = "web") -> dict[str, str]:
        """By cluster, each with the number of ready replicas if it reports some."""
        status = find(self.east, f"{PLACEMENTS}/{name}").get("status", {})
        return {entry["name"]: f"{entry['state']} {entry.get('status', {}).get('readyReplicas', '')}".strip()
                for entry in status.get("clusters", [])}

    def eventually(self, actual: Callable[[], object], expected: object) -> None:
        if not wait_until(lambda: actual() == expected, 60):
            self.assertEqual(actual(), expected)

    def test_follows_changes_also_when_a_cluster_goes_away_and_comes_back(self) -> None:
        self.place("web", DEPLOYMENT, {"name": "east"}, {"name": "west", "patch": {"spec": {"replicas": 2}}})
        self.eventually(self.states, {"east": "Placed 1", "west": "Placed 2"})
        self.assertEqual(find(self.east, PLACEMENTS + "/web")["status"]["placed"], "2/2")
        change(self.west, WEB, {"replicas": 5})
        self.eventually(lambda: find(self.west, WEB)["spec"]["replicas"], 2)

        self.assertEqual(self.west.end(), [])
        self.eventually(lambda: self.states()["west"].split()[0], "Unreachable")
        change(self.east, PLACEMENTS + "/web",
               {"clusters": [{"name": name, "patch": {"spec": {"replicas": 3}}} for name in ("east", "west")]})
        self.eventually(lambda: (self.states()["east"], self.states()["west"].split()[0]), ("Placed 3", "Unreachable"))
        self.start_west()
        self.eventually(self.states, {"east": "Placed 3", "west": "Placed 3"})

        change(self.east, PLACEMENTS + "/web", {"clusters": [{"name": "west"}]})
        self.eventually(self.states, {"west": "Placed 1"})
        self.assertIsNone(find(self.east, WEB))

    def test_deletion_waits_for_an_absent_cluster_and_survives_a_restart(self) -> None:
        self.place("web", DEPLOYMENT, {"name": "east"}, {"name": "west"})
        self.eventually(self.states, {"east": "Placed 1", "west": "Placed 1"})
        self.west.end()
        self.controller.kill()
        self.hub.call(PLACEMENTS + "/web", method="DELETE")
        self.start_controller()
        self.eventually(self.states, {"west": "Unreachable 1"})
        self.assertIsNone(find(self.east, WEB))
        self.start_west()
        self.eventually(lambda: find(self.east, PLACEMENTS + "/web"), None)
        self.assertIsNone(find(self.west, WEB))

    def test_reports_what_it_cannot_place_and_leaves_other_objects_alone(self) -> None:
        settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}
        self.hub.call(CONFIG_MAPS, {**settings, "data": {"of": "somebody"}})
        self.place("settings", {**settings, "data": {"of": "all"}},
                   {"name": "east"}, {"name": "west"}, {"name": "moon"})
        self.place("global", {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}}, {"name": "west"})
        self.eventually(lambda: self.states("settings"),
                        {"east": "Refused", "west": "Placed", "moon": "UnknownCluster"})
        self.eventually(lambda: self.states("global"), {"west": "Refused"})
        for wrong in ({**settings, "metadata": {"name": "other"}}, {**settings, "kind": "Secret"}):
            with self.assertRaisesRegex(urllib.error.HTTPError, "422"):
                change(self.east, PLACEMENTS + "/settings", {"template": wrong})
        with self.assertRaisesRegex(urllib.error.HTTPError, "422"):
            self.place("nameless", {"apiVersion": "v1", "kind": "ConfigMap"})

        for name in ("settings", "global"):
            self.hub.call(f"{PLACEMENTS}/{name}", method="DELETE")
        self.eventually(lambda: find(self.east, PLACEMENTS)["items"], [])
        self.assertEqual(find(self.east, CONFIG_MAPS + "/settings")["data"], {"of": "somebody"})
        self.assertIsNone(find(self.west, CONFIG_MAPS + "/settings"))

    def test_a_member_is_a_context_or_a_file(self) -> None:
        for member, complaint in (("nowhere", "--member nowhere: "), ("a=/nonexistent", "--member a: "),
                                  ("kubeproof,kubeproof", "needs a unique name")):
            done = subprocess.run([program, "tool", "component", "federation", "--kubeconfig", self.east.kubeconfig,
                                   "--member", member],
                                  text=True, capture_output=True, check=False, timeout=60)
            self.assertEqual(done.returncode, 2)
            self.assertIn(complaint, done.stderr)


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
