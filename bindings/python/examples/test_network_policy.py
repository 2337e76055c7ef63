"""A NetworkPolicy admits the pods that it selects, and no others."""

from pathlib import Path

import pytest

import kubeproof as kp

HERE = Path(__file__).parent
GET = ["/testpod", "get", "web:80"]  # prints the status and the body


@pytest.mark.kubeproof(containers="real", nodes=1, members=1)
def test_only_friends_connect(cluster: kp.Cluster) -> None:
    cluster.apply(HERE / "web")
    cluster.rollout("deployment/web")
    for role in ("friend", "stranger"):
        client = {"name": "client", "image": cluster.image, "imagePullPolicy": "IfNotPresent"}
        cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": role, "labels": {"role": role}},
                        "spec": {"containers": [client]}})
        cluster.wait_for("pod", role)
    cluster.eventually(lambda: cluster.exec("pod/stranger", *GET, check=False).returncode == 0)

    cluster.apply(HERE / "only-friends.yaml")

    cluster.eventually(lambda: cluster.exec("pod/stranger", *GET, check=False).returncode != 0)
    cluster.eventually(lambda: cluster.exec("pod/friend", *GET, check=False).stdout.startswith("200"))
