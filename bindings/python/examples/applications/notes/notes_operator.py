"""An operator on kopf that creates one ConfigMap for each Note.

With NAMING=generateName it has a common bug: its handler is not idempotent, so a retry creates a second ConfigMap.
"""

# mypy: allow-untyped-decorators

import os
from typing import Any

import kopf
import kubernetes


@kopf.on.startup()
def configure(settings: kopf.OperatorSettings, **_: Any) -> None:
    kubernetes.config.load_kube_config()
    settings.posting.enabled = False


@kopf.on.create("example.com", "v1", "notes", backoff=0.5)
def create_configmap(body: kopf.Body, **_: Any) -> dict[str, str]:
    note = body["metadata"]["name"]
    metadata = {os.environ.get("NAMING", "name"): f"note-{note}", "labels": {"note": note}}
    configmap = {"metadata": metadata, "data": {"text": body["spec"]["text"]}}
    kopf.append_owner_reference(configmap)
    try:
        kubernetes.client.CoreV1Api().create_namespaced_config_map(body["metadata"]["namespace"], configmap)
    except kubernetes.client.ApiException as error:
        if "AlreadyExists" not in str(error.body):
            raise
    return {"phase": "Done"}
