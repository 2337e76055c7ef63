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


def pods(cluster: kp.Cluster) -> list[kp.Object]:
    return [pod for pod in cluster.list("pods", labels="app=web") if not pod.ending]


def test_a_rollout_keeps_to_its_surge(cluster: kp.Cluster) -> None:
    web = WEB.replace("IMAGE", cluster.image)
    cluster.apply(web)
    cluster.wait_for("deployment", "web", "Available")
    cluster.apply(web.replace("version: old", "version: new"))
    cluster.always(lambda: len(pods(cluster)) <= 4, during=10, what="at most 4 pods")
