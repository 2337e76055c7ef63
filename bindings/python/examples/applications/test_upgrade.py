"""A rolling upgrade completes without an outage, although a node is lost when it starts."""

from pathlib import Path

import pytest

import kubeproof as kp

MANIFEST = (Path(__file__).parent / "web/web.yaml").read_text()


def image() -> kp.Image:
    return kp.image("web", packages=["busybox"])


@pytest.mark.kubeproof(containers="real", nodes=3, members=1)
def test_upgrade_under_node_loss(cluster: kp.Cluster) -> None:
    cluster.load_image(image())
    manifest = MANIFEST.replace("example/web", image().name)
    cluster.apply(manifest)
    lost = cluster.rollout("deployment/web").pods[0].node
    with cluster.traffic("service/web:80", rate=20) as seen, cluster.faults.lose_node(lost, limit=290):
        cluster.eventually(lambda: seen.failures > 0, what="a request to the lost node")
        cluster.apply(manifest.replace('value: "1"', 'value: "2"'))
        upgraded = cluster.rollout("deployment/web", within=240).pods
    print(seen)
    assert lost not in [pod.node for pod in upgraded]
    assert [cluster.http(f"pod/{pod.name}:8080").text for pod in upgraded] == ["2\n"] * 4
    # Requests to the lost node fail until its pods leave the Service, but the other pods keep answering.
    assert seen.longest_outage < 5
