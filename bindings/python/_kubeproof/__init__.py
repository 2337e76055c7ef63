"""Clusters, histories and faults as the package `kubeproof` uses them. Private: its shape follows what kubeproof/*.py
need.

Each object stands for one in the core (session.py), which drops it together with this one.
"""

# mypy: disable-error-code="no-any-return"
# The process returns what the signatures say.

from __future__ import annotations

import time
from typing import Any, Union

from .clients import Kube, Store, Stream, Watch
from .cluster import Cluster
from .faults import FaultInterval, Faults
from .held import Awaited, Pending, text_of
from .history import History, run, write_history
from .injections import Injection, Proxy, fault_rows, judge_fault
from .installs import Gateway, helm_environment, kustomize_commands, objects_of
from .program import find_program
from .session import current
from .user_cluster import pod_traffic, run_experiment

__all__ = [
    "Awaited", "Cluster", "FaultInterval", "Faults", "History", "Kube", "Pending", "Store", "Stream", "Watch",
    "catalogue_note", "checkers", "fault_named", "find_program", "models", "mutant", "parse_yaml", "run", "set_mutant",
    "workloads", "write_history", "write_run", "take_directory", "leave_directory",
    "Injection", "Proxy", "fault_rows", "judge_fault", "library_experiment",
    "validate_experiment", "decide", "write_results", "Gateway", "helm_environment", "kustomize_commands",
    "objects_of", "parse_pod_patch", "patched_pod", "policy_in", "pod_traffic", "run_experiment",
]


def __getattr__(name: str) -> Any:
    """`version` is the program's: nothing starts it before somebody wants to know."""
    if name == "version":
        return current.get().ask("version")
    raise AttributeError(f"module '{__name__}' has no attribute '{name}'")


def set_mutant(name: str) -> None:
    """Switches on a deliberate bug, which replaces the one before."""
    current.set_mutant(name)


def mutant() -> str:
    """The one that is on."""
    return current.mutant


def parse_yaml(text: Union[str, bytes], path: str) -> list[dict[str, Any]]:
    """All documents of a manifest; errors name the path if there is one."""
    return current.get().ask("parse_yaml", text_of(text), path)


def catalogue_note(id: str) -> str:
    """What the catalogue says of a behaviour, as JSON; "" for one that it does not have."""
    return current.get().ask("catalogue_note", id)


def parse_pod_patch(text: bytes) -> dict[str, Any]:
    """Reads the file of `conform --pod-patch`. Raises a ValueError that names the wrong field."""
    return current.get().ask("parse_pod_patch", text_of(text))


def patched_pod(pod: dict[str, Any], patch: dict[str, Any]) -> dict[str, Any]:
    """Returns a pod or a pod template with those fields of the patch that it does not have."""
    return current.get().ask("patched_pod", pod, patch)


def policy_in(message: str) -> str:
    """Returns the part of a refusal that comes from a policy, a webhook or a quota; "" if there is none."""
    return current.get().ask("policy_in", message)


def routing_library() -> str:
    """Returns the shared library that routes drivers in C, in base64."""
    return current.get().ask("routing_library")


def hide_secrets(objects: Any, arguments: list[str]) -> None:
    """Keeps the values of these Secrets, and the credentials of this command line, out of all later reports."""
    current.get().ask("hide_secrets", objects, arguments)


def redacted(text: str) -> str:
    """Returns the text without those values. It may have surrogates in place of bytes that are not UTF-8."""
    valid = _valid(text)
    result: str = current.get().ask("redacted", valid)
    return text if result == valid else result


def take_directory(directory: str, json: str) -> None:
    """Locks the directory of a session's report, or a new one for "", and writes a report without a verdict there."""
    current.get().ask("take_directory", directory, json)


def leave_directory(reason: str) -> None:
    """Unlocks it. A report without a verdict that is still there gets the reason, or is removed if there is none."""
    current.get().ask("leave_directory", reason)


def without_values(command: list[str]) -> list[str]:
    """Returns a command with REDACTED for each argument that is not the name of a flag, a variable or a file."""
    return current.get().ask("without_values", [_valid(word) for word in command])


def keep_private(name: str, text: str) -> str:
    """Saves the text in the private directory, and returns "see PATH"."""
    return current.get().ask("keep_private", name, _valid(text))


def _valid(text: str) -> str:
    return text.encode("utf-8", "backslashreplace").decode("utf-8")


def write_run(folder: str, json: str) -> str:
    """Writes the reports of a run of tests; the folder."""
    return current.get().ask("write_run", folder, json)


def write_results(directory: str, json: str) -> None:
    """Writes the same reports except for the page, into the directory of a history."""
    current.get().ask("write_results", directory, json)


def decide(claim: dict[str, Any]) -> dict[str, Any]:
    """Returns the verdict of a claim. Both are as in results.json."""
    return current.get().ask("decide", claim)


def sentence(finding: dict[str, Any]) -> str:
    """Returns the sentence of a finding, which is as in results.json."""
    text: str = current.get().ask("sentence", finding)
    return text


def accept(text: str, findings: list[dict[str, Any]]) -> tuple[list[dict[str, Any]], list[str]]:
    """Applies an acceptance file. Returns the findings, and warnings about its expired and unused entries."""
    marked, warnings = current.get().ask("accept", text, findings, int(time.time()))
    return marked, warnings


def storage_facts(text: str) -> tuple[bool, bool, str]:
    """Returns the fields of volumes::OutcomeFacts for the outcome of a storage fault."""
    valid = text.encode("utf-8", "backslashreplace").decode("utf-8")
    is_unfinished, has_torn_file, surviving_file = current.get().ask("storage_facts", valid)
    return is_unfinished, has_torn_file, surviving_file


def library_experiment(name: str) -> str:
    """The YAML of an experiment of the library; "" if there is none of this name."""
    return current.get().ask("library_experiment", name)


def validate_experiment(experiment: dict[str, Any]) -> None:
    """Raises a ValueError that names the wrong field."""
    current.get().ask("validate_experiment", experiment)


def models() -> list[tuple[str, str]]:
    """Names and summaries, here and below."""
    return current.get().ask("models")


def checkers() -> list[tuple[str, str]]:
    """What judges a history by name."""
    return current.get().ask("checkers")


def workloads() -> list[tuple[str, str]]:
    """What clients do in `run`."""
    return current.get().ask("workloads")


def fault_named(fault: str) -> tuple[str, float, float]:
    """Returns the name in "kill:leader", its interval, and its duration, which is 0 if it is over at once."""
    name, every, lasting = current.get().ask("fault_named", fault)
    return name, every, lasting
