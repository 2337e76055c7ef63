"""A smoke test: apply a directory, wait for the rollout, and then use logs, exec and HTTP."""

from pathlib import Path
from urllib.request import urlopen

import pytest

import kubeproof as kp


@pytest.mark.kubeproof(containers="real", nodes=1, members=1)
def test_the_application_starts_and_responds(cluster: kp.Cluster) -> None:
    cluster.apply(Path(__file__).parent / "web")
    web = cluster.rollout("deployment/web")

    assert "migrated" in web.logs(container="migrate")
    assert web.exec("cat", "/etc/web/version").stdout.strip() == "1"

    response = cluster.eventually(lambda: cluster.http("service/web:80"))
    assert response.status == 200 and response.text.strip() in [pod.name for pod in web.pods]
    with urlopen(cluster.url("service/web:80/healthz"), timeout=30) as page:  # or any other HTTP library
        assert page.status == 200
