"""A test that stands for a documented claim. Its result appears in report.html, junit.xml and summary.md."""

from pathlib import Path

import kubeproof as kp


@kp.behaviour("shop/web/replaces-a-deleted-pod", source="https://shop.example/docs#web",
              given="two replicas behind a Service", when="one of the pods is deleted")
def test_a_deleted_pod_is_replaced(cluster: kp.Cluster) -> None:
    """A new pod takes its place, and the Service is never down for five seconds."""
    cluster.apply(Path(__file__).parent / "web")
    web = cluster.rollout("deployment/web")
    victim = web.pods[0].name

    with cluster.traffic("service/web:80", rate=20) as seen:
        cluster.delete("pod", victim)
        cluster.wait_gone("pod", victim)
        cluster.eventually(lambda: [pod.condition("Ready") for pod in web.pods] == ["True", "True"])
        cluster.sleep(1)

    assert seen.longest_outage < 5, seen
