"""Agents that are limited to a namespace, used by someone who has the admin role there and nothing else."""

import contextlib
import json
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass

import yaml

from shared_cluster import Case, Cluster, Json, wait_until

AGENTS = ("-n", "kubeproof-agents")
NODE = "node-1"


def pod(name: str, **spec: object) -> Json:
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": name}}, "spec": {
        "nodeName": NODE, "terminationGracePeriodSeconds": 0, **spec,
        "volumes": [{"name": "memory", "emptyDir": {"medium": "Memory", "sizeLimit": "8Mi"}},
                    {"name": "disk", "emptyDir": {}}],
        "containers": [{"name": "app", "image": "busybox", "imagePullPolicy": "IfNotPresent",
                        "command": ["sh", "-c", "ln -s /disk /memory/link; exec sleep 3600"],
                        "resources": {"limits": {"memory": "64Mi"}},
                        "volumeMounts": [{"name": name, "mountPath": f"/{name}"} for name in ("memory", "disk")]}]}}


@dataclass
class Team:
    """`member` has the credentials of a service account with the admin role in `own`."""

    member: Cluster
    own: str
    other: str

    def kubectl(self, *arguments: str, stdin: str = "") -> str:
        return self.member.kubectl(f"--kubeconfig={self.member.kubeconfig}", *arguments, stdin=stdin)

    def run(self, action: str, *faults: Json) -> subprocess.CompletedProcess[str]:
        state = {"name": "the pod exists", "object": {"apiVersion": "v1", "kind": "Pod", "name": "web"}}
        (self.member.scratch / "team.json").write_text(json.dumps({
            "apiVersion": "chaos.kubeproof/v1", "kind": "Experiment", "metadata": {"name": "team"},
            "spec": {"namespace": self.own, "steadyState": [state], "faults": faults, "settle": "1s",
                     "allowDataLoss": True}}))
        return self.member.kubeproof("chaos", action, "team.json", *(["--allow-disruptive"] * (action == "run")))

    def outcome_of(self, name: str, task: Json) -> str:
        """Writes an order without the runner, and returns the agent's last report."""
        def last_report() -> str:
            lease = json.loads(self.kubectl("get", "lease", NODE, *AGENTS, "-o", "json"))
            report = json.loads(lease["metadata"]["annotations"]["chaos.kubeproof/faults"]).get(name, {})
            return f"{report['state']}: {report['text']}" if report.get("state") in ("over", "failed") else ""

        self.kubectl("create", *AGENTS, "-f", "-", stdin=json.dumps({
            "apiVersion": "v1", "kind": "ConfigMap", "data": {NODE: json.dumps(task)},
            "metadata": {"name": name, "labels": {"chaos.kubeproof/run": "none"}}}))
        try:
            return wait_until(f"the agent reports on {name}", last_report, 30)
        finally:
            self.kubectl("delete", "configmap", name, *AGENTS, "--wait=false")


@contextlib.contextmanager
def limited_agents(cluster: Cluster) -> Iterator[Team]:
    image = cluster.get("daemonset/agent", *AGENTS)["spec"]["template"]["spec"]["containers"][0]["image"]
    install = ("chaos", "agent", "install", "--build=false", f"--image={image}")
    with cluster.namespace("own") as own, cluster.namespace("other") as other:
        cluster.apply(own, pod("web"), pod("host", hostNetwork=True))
        cluster.apply(other, pod("web"))
        cluster.kubectl("create", "serviceaccount", "member", "-n", own)
        cluster.kubectl("create", "rolebinding", "member", "-n", own, "--clusterrole=admin",
                        f"--serviceaccount={own}:member")
        config = yaml.safe_load(cluster.kubeconfig.read_text())
        config["users"][0]["user"] = {"token": cluster.kubectl("create", "token", "member", "-n", own).strip()}
        member = type(cluster)(cluster.directory, cluster.program, cluster.scratch)
        member.kubeconfig = cluster.scratch / "member.kubeconfig"
        member.kubeconfig.write_text(yaml.safe_dump(config))
        try:
            done = cluster.kubeproof(*install, f"--namespaces={own}", f"--grant=serviceaccount:{own}/member")
            assert done.returncode == 0 and f"{NODE}: ready, limited to the namespace {own}" in done.stdout, done.stdout
            done = cluster.kubeproof(*install)
            assert done.returncode == 2 and "give --namespaces again" in done.stdout, done.stdout
            for namespace in own, other:
                cluster.kubectl("wait", "-n", namespace, "--for=condition=Ready", "pods", "--all", "--timeout=120s")
            yield Team(member, own, other)
        finally:
            removed = cluster.kubeproof("chaos", "agent", "uninstall")
            restored = cluster.kubeproof(*install)
        assert removed.returncode == 0 and restored.returncode == 0, removed.stdout + restored.stdout
        assert not cluster.get("roles", "-n", own)["items"]


def check_experiments(team: Team) -> None:
    web = {"objects": {"selector": "app=web"}, "for": "2s"}
    done = team.run("run", {**web, "fault": "pause"}, {**web, "fault": "memory", "size": "8Mi"},
                    {**web, "fault": "full-disk", "folder": "/memory"})
    assert done.returncode == 0 and "stood still" in done.stdout and "took 8 MiB" in done.stdout, done.stdout
    done = team.run("plan", {**web, "fault": "pause"})
    assert f"the agents are limited to the namespace {team.own}" in done.stdout, done.stdout
    done = team.run("plan", {**web, "fault": "io-load", "folder": "/disk"})
    assert done.returncode == 2 and "refuse /disk" in done.stdout, done.stdout


def check_written_orders(cluster: Cluster, team: Team) -> None:
    pods = [cluster.get("pod", name, "-n", namespace)
            for namespace, name in ((team.own, "web"), (team.own, "host"), (team.other, "web"))]
    own, host, other = (each["status"]["containerStatuses"][0]["containerID"].partition("://")[2] for each in pods)
    own_uid, _, other_uid = (each["metadata"]["uid"] for each in pods)
    pause = {"fault": "pause", "for": "1s"}
    fill = {"fault": "full-disk", "for": "1s", "containers": [own], "size": 4096}
    cases: list[tuple[Json, str]] = [
        ({**pause, "containers": [own]}, "over: 1 thread stood still"),
        ({"survey": [own_uid]}, "over: "),
        ({**pause, "containers": [other]}, "not one of those pods"),
        ({**pause, "containers": [other[:32]]}, "found no process"),
        ({**pause, "containers": [own], "follows": [f"{other_uid}/app"]}, "not one of those pods"),
        ({**pause, "containers": [host]}, "uses hostNetwork"),
        ({**pause, "component": "kubelet"}, "faults of nodes"),
        ({**fill, "folder": "/memory"}, "`force`"),
        ({**fill, "folder": "/memory/link", "sparesNode": True}, "is on the node's disk"),
        ({"survey": [other_uid]}, "not one of those pods")]
    for number, (task, expected) in enumerate(cases):
        outcome = team.outcome_of(f"written-{number}", task)
        assert expected in outcome, f"{task}: {outcome}"


def one_team(cluster: Cluster) -> None:
    with limited_agents(cluster) as team:
        check_experiments(team)
        check_written_orders(cluster, team)


CASES: dict[str, Case] = {"one-team": one_team}
