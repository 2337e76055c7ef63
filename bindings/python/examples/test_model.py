"""A model of one documented rule: Hypothesis generates pods, and a few lines compute their QoS class."""

from typing import Any

from hypothesis import given, settings
from hypothesis import strategies as st

import kubeproof as kp

requests = st.sampled_from([{}, {"cpu": "1"}, {"cpu": "2"}, {"memory": "1Gi"}, {"cpu": "2", "memory": "1Gi"}])
limits = st.sampled_from([{}, {"cpu": "2"}, {"memory": "2Gi"}, {"cpu": "2", "memory": "1Gi"}])
resources = st.fixed_dictionaries({"requests": requests, "limits": limits})


def qos_class(containers: list[Any]) -> str:
    amounts = [(each["resources"].get("requests", {}).get(name), each["resources"].get("limits", {}).get(name))
               for each in containers for name in ("cpu", "memory")]
    if all(limit and request == limit for request, limit in amounts):
        return "Guaranteed"
    return "Burstable" if any(request or limit for request, limit in amounts) else "BestEffort"


@kp.behaviour("company/pods/qos-class", source="https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/")
def test_the_qos_class_follows_from_the_resources(cluster: kp.Cluster) -> None:
    """Each pod gets the QoS class that its requests and limits imply."""
    seen = set()

    @settings(deadline=None, derandomize=True, database=None)
    @given(st.lists(resources, min_size=1, max_size=3))
    def check(all_resources: list[Any]) -> None:
        containers = [{"name": f"c{i}", "image": "pause", "resources": each} for i, each in enumerate(all_resources)]
        pod = cluster.request("POST", f"/api/v1/namespaces/{cluster.namespace}/pods", query={"dryRun": "All"},
                              body={"metadata": {"name": "model"}, "spec": {"containers": containers}})
        # The returned pod has the defaults, and whatever admission has added.
        expected = qos_class(pod["spec"]["containers"] + pod["spec"].get("initContainers", []))
        assert pod["status"]["qosClass"] == expected
        seen.add(expected)

    check()
    assert seen == {"Guaranteed", "Burstable", "BestEffort"}, "the inputs did not reach every outcome"
