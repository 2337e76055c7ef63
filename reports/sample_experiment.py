"""An experiment for the tests of reports. It fails with one replica, whose replacement becomes available slowly."""

import json
from pathlib import Path
from typing import Any


def experiment(name: str = "shop", probe: str = "a pod is available", replicas: int = 1) -> dict[str, Any]:
    container = {"name": "web", "image": "kubeproof/testpod", "args": ["http"],
                 "readinessProbe": {"httpGet": {"path": "/readyz", "port": 80}, "periodSeconds": 1}}
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [container]}}
    deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
                  "spec": {"replicas": replicas, "minReadySeconds": 2, "selector": {"matchLabels": {"app": "web"}},
                           "template": template}}
    available = {"name": probe, "object": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
                 "expect": "self.status.availableReplicas >= 1"}
    return {"apiVersion": "chaos.kubeproof/v1", "kind": "Experiment", "metadata": {"name": name},
            "spec": {"about": "The shop stays open while a pod is deleted.", "objects": [deployment],
                     "steadyState": [available], "recoverWithin": "30s",
                     "faults": [{"fault": "delete-pods", "objects": {"selector": "app=web"}, "at": "2s"}]}}


def write(path: Path, document: dict[str, Any]) -> str:
    path.write_text(json.dumps(document), encoding="utf-8")
    return str(path)
