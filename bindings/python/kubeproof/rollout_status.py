"""The progress of a rollout, by the rules of `kubectl rollout status`.

Source: k8s.io/kubectl, pkg/polymorphichelpers/rollout_status.go.
"""

from __future__ import annotations

from .objects import Object

ROLLING_KINDS = ("Deployment", "StatefulSet", "DaemonSet")


def is_observed(workload: Object) -> bool:
    """Whether the status is about the current spec."""
    return _count(workload, "observedGeneration") >= int(workload.at("metadata.generation", 1))


def updates_on_delete(workload: Object) -> bool:
    """Whether pods get a new template only when somebody deletes them."""
    return bool(workload.at("spec.updateStrategy.type") == "OnDelete")


def has_exceeded_deadline(workload: Object) -> bool:
    """Whether the controller of a Deployment reports that the current rollout is stuck."""
    return is_observed(workload) and any(
        each.get("type") == "Progressing" and each.get("reason") == "ProgressDeadlineExceeded"
        for each in workload.at("status.conditions", []))


def remaining(workload: Object) -> str:
    """Says what the rollout still waits for, or returns "" if it is complete."""
    if not is_observed(workload):
        return "the controller has not seen the latest spec"
    return {"Deployment": _of_deployment, "StatefulSet": _of_stateful_set,
            "DaemonSet": _of_daemon_set}[workload["kind"]](workload)


def is_available_when_updated(deployment: Object) -> bool:
    """Whether a Deployment is Available, and owes that to pods of its current template alone."""
    return (is_observed(deployment) and deployment.condition("Available") == "True"
            and _count(deployment, "replicas") == _count(deployment, "updatedReplicas")
            and (_count(deployment, "availableReplicas") > 0 or deployment.at("spec.replicas") == 0))


def _count(workload: Object, field: str) -> int:
    return int(workload.at(f"status.{field}", 0))


def _of_deployment(deployment: Object) -> str:
    wanted, updated = deployment.at("spec.replicas", 1), _count(deployment, "updatedReplicas")
    if updated < wanted:
        return f"{updated} of {wanted} replicas have been updated"
    if _count(deployment, "replicas") > updated:
        return f"{_count(deployment, 'replicas') - updated} old replicas are pending termination"
    if _count(deployment, "availableReplicas") < updated:
        return f"{_count(deployment, 'availableReplicas')} of {updated} updated replicas are available"
    return ""


def _of_stateful_set(workload: Object) -> str:
    wanted, updated = workload.at("spec.replicas", 1), _count(workload, "updatedReplicas")
    if _count(workload, "readyReplicas") < wanted:
        return f"{_count(workload, 'readyReplicas')} of {wanted} pods are ready"
    if wanted == 0 and updated > 0:
        return f"{updated} pods have yet to be deleted"
    if updates_on_delete(workload):
        return ""
    if workload.at("spec.updateStrategy.rollingUpdate") is not None:
        due = wanted - workload.at("spec.updateStrategy.rollingUpdate.partition", 0)
        return f"{updated} of {due} pods have been updated" if updated < due else ""
    if workload.at("status.updateRevision") != workload.at("status.currentRevision"):
        return f"{updated} of {wanted} pods have been updated"
    return ""


def _of_daemon_set(workload: Object) -> str:
    wanted = _count(workload, "desiredNumberScheduled")
    if _count(workload, "updatedNumberScheduled") < wanted and not updates_on_delete(workload):
        return f"{_count(workload, 'updatedNumberScheduled')} of {wanted} pods have been updated"
    if _count(workload, "numberAvailable") < wanted:
        return f"{_count(workload, 'numberAvailable')} of {wanted} updated pods are available"
    return ""
