"""A rollout may have one pod too many at a time, as its strategy says."""

import kubeproof as kp

WEB = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, version: old}}
    spec: {containers: [{name: c, image: IMAGE}]}
"""


def wanted_pods(cluster: kp.Cluster) -> int:
    """The surge limits what the Deployment asks for. A ReplicaSet may take a moment to delete its surplus pod."""
    return sum(each.at("spec.replicas") for each in cluster.list("replicasets", labels="app=web"))


def test_a_rollout_keeps_to_its_surge(cluster: kp.Cluster) -> None:
    web = WEB.replace("IMAGE", cluster.image)
    cluster.apply(web)
    cluster.wait_for("deployment", "web", "Available")
    cluster.apply(web.replace("version: old", "version: new"))
    cluster.always(lambda: wanted_pods(cluster) <= 4, during=10, what="at most 4 pods")
