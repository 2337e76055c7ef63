"""The objects that kubeproof installs in a cluster: agents and schedules."""

import json

from shared_cluster import Case, Cluster, wait_until


def agents(cluster: Cluster) -> None:
    try:
        removed = cluster.kubeproof("chaos", "agent", "uninstall")
        assert removed.returncode == 0, removed.stdout
        assert "kubeproof-agents" not in cluster.kubectl("get", "namespaces")
        unloaded = cluster.kubeproof("chaos", "agent", "install", "--image=unloaded:1", "--archive=unloaded.tar",
                                     "--timeout=1s")
        assert unloaded.returncode == 3, unloaded.stdout
        wait_until("the status has the reason",
                   lambda: "node-1: not ready: ErrImageNeverPull" in cluster.kubeproof("chaos", "agent",
                                                                                       "status").stdout)
    finally:
        cluster.install_agents()
    status = cluster.kubeproof("chaos", "agent", "status")
    assert status.returncode == 0 and status.stdout.count(": ready, supports all faults") == 3, status.stdout


def hopeless_agents(cluster: Cluster) -> None:
    """The timeout is far longer than the time that the command is given."""
    def install(image: str, exit_code: int, evidence: str) -> None:
        done = cluster.kubeproof("chaos", "agent", "install", "--build=false", f"--image={image}", "--timeout=1h",
                                 timeout_s=90)
        assert done.returncode == exit_code and evidence in done.stdout, done.stdout

    agents = ("-n", "kubeproof-agents")
    image = cluster.get("daemonset/agent", *agents)["spec"]["template"]["spec"]["containers"][0]["image"]
    try:
        install("registry.invalid/missing:1", 3, "Failed to pull image")
        cluster.kubectl("create", "quota", "none", "--hard=pods=0", *agents)
        install(image, 3, "exceeded quota: none")
    finally:
        cluster.kubectl("delete", "quota", "none", "--ignore-not-found", *agents)
        install(image, 0, "node-1: ready")


def schedule_deleted_during_a_run(cluster: Cluster) -> None:
    with cluster.namespace("schedule") as namespace:
        cluster.kubectl("create", "configmap", "settings", "-n", namespace, "--from-literal=mode=on")
        settings = {"apiVersion": "v1", "kind": "ConfigMap", "name": "settings"}
        fault = {"fault": "change-object", "object": settings, "patch": {"data": {"mode": "off"}}, "for": "5m"}
        (cluster.scratch / "off.yaml").write_text(json.dumps({
            "apiVersion": "chaos.kubeproof/v1", "kind": "Experiment", "metadata": {"name": "off"},
            "spec": {"namespace": namespace, "steadyState": [{"name": "a", "object": settings}], "faults": [fault]}}))
        manifest = cluster.kubeproof("chaos", "schedule", "off.yaml", "--cron=@every 5s", "--image=kubeproof:1",
                                     "--run-as-user=auto", "-n", namespace).stdout

        def mode() -> str:
            return str(cluster.get("configmap", "settings", "-n", namespace)["data"]["mode"])

        cluster.kubectl("apply", "-f", "-", stdin=manifest)
        wait_until("the fault has begun", lambda: mode() == "off", interval_s=1)
        cluster.kubectl("delete", "cronjob", "chaos-off", "-n", namespace, "--cascade=foreground")
        cluster.kubectl("delete", "-f", "-", "--ignore-not-found", stdin=manifest)
        assert mode() == "on"
        assert not cluster.get("configmaps", "-n", namespace, "-l", "chaos.kubeproof/journal")["items"]


CASES: dict[str, Case] = {"agents": agents, "hopeless": hopeless_agents,
                          "schedule": schedule_deleted_during_a_run}
