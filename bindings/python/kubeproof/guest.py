"""A test's use of a user's cluster: its namespace, the fields that policies ask for, and the removal of its objects."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import Any, Iterator, Mapping, NamedTuple, Optional

import _kubeproof

from .assertions import expects_any_error
from .cluster import Cluster
from .errors import ApiError, Conflict, Error, NotFound, NoVerdict
from .objects import Object

_RUN_LABEL = "kubeproof.test/run"  # `kubeproof conform --clean-up` finds objects by it
_LOGIN = "test-image"
_TIME_TO_GO = 60.0


class Unusable(NoVerdict):
    """The cluster cannot be started or reached, or no test can run on it."""


class Terms(NamedTuple):
    """The settings for all tests of a session. `flag` is how their options begin on the user's command line."""

    namespace_labels: Mapping[str, str] = {}
    pod_patch: Optional[dict[str, Any]] = None
    image_login: str = ""  # a Docker configuration
    flag: str = "--kubeproof-"


class Survey(NamedTuple):
    """The part of the survey of `kubeproof conform` that matters to tests in Python."""

    server: str  # with the user
    mark: str  # the name of the run
    lack_of_nodes: str  # the way to a node that takes test pods, or "" if there is one

    @classmethod
    def of(cls, cluster: Cluster, terms: Terms) -> Survey:
        """Raises an `Error` if the server does not know the user, or the user may not create namespaces."""
        return cls(*cluster._held.survey(terms.pod_patch))


class Guest:
    """The objects of one test, or of the tests that share a cluster.

    Attributes:
        as_written: whether the objects of the current test are sent without any further fields.
        created: the objects that the test has created.
        changed: the names of those that got fields of the user's options.
        unchecked: the pods whose refusal the test expects, whatever its reason is.
    """

    def __init__(self, cluster: Cluster, terms: Terms, survey: Survey):
        self.cluster, self.terms, self.survey = cluster, terms, survey
        self.as_written = False
        self.created: list[Object] = []
        self.changed: list[str] = []
        self.unchecked: list[Object] = []
        self.under_own_label: list[Object] = []  # the pods whose Pod Security Standard the run has chosen
        self._mark = survey.mark
        self._namespace: Optional[Object] = None

    def enter(self) -> None:
        """Creates the test's namespace. The caller must call `leave` even if this fails."""
        cluster = self.cluster
        labels = {**self.terms.namespace_labels, _RUN_LABEL: self._mark}
        metadata = {"generateName": f"{self._mark}-kp-", "labels": labels}
        try:
            self._namespace = cluster.create({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})
        except ApiError as error:
            if error.maybe_done:
                raise
            advice = f"; if it requires labels, set them with {self.terms.flag}namespace-labels"
            policy = _kubeproof.policy_in(error.message)
            raise NoVerdict(f"a policy of the cluster rejects the test's namespace{advice}: {policy}" if policy else
                            f"the test's namespace cannot be created: {error}") from None
        cluster.namespace = self._namespace.name
        cluster._refusals.rejections.clear()  # the labels of this namespace are no policy of the test
        cluster.eventually(lambda: cluster.get("serviceaccount", "default"), what="the namespace's ServiceAccount")
        if self.terms.image_login:
            cluster.create({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": _LOGIN},
                            "type": "kubernetes.io/dockerconfigjson",
                            "stringData": {".dockerconfigjson": self.terms.image_login}})
        self._check_patch()
        cluster._before_write.append(self._fitted)
        cluster._after_create.append(self.created.append)

    def plain_pod(self, like: Optional[Object] = None) -> Object:
        """Returns a pod that has only an image and the fields of the pod patch, with the place and names of `like`."""
        pod = _bare_pod(self.cluster)
        if like is not None:
            pod["metadata"]["namespace"] = like.namespace or self.cluster.namespace
            [container] = pod["spec"]["containers"]
            pod["spec"]["containers"] = [{**container, "name": each.get("name", "c")}
                                         for each in like.at("spec.containers", [container])]
        self._patch(pod)
        return pod

    def _has_enforcing_label(self, pod: Object) -> bool:
        is_own = self._namespace is not None and (pod.namespace or self.cluster.namespace) == self._namespace.name
        return is_own and "pod-security.kubernetes.io/enforce" in self.terms.namespace_labels

    def refusal_of(self, pod: Object) -> str:
        """Returns the server's message if it refuses the pod in a dry run."""
        try:
            self.cluster.request("POST", f"/api/v1/namespaces/{pod.namespace or self.cluster.namespace}/pods", pod,
                                 query={"dryRun": "All"})
        except ApiError as error:
            return "" if error.maybe_done else error.message
        return ""

    def _check_patch(self) -> None:
        """For example, the patch may name a PriorityClass that does not exist."""
        refusal = self.refusal_of(self.plain_pod()) if self.terms.pod_patch else ""
        if not refusal or _kubeproof.policy_in(refusal):
            return
        without = self.refusal_of(_bare_pod(self.cluster))
        if not without or _kubeproof.policy_in(without):
            raise Unusable(f"{self.terms.flag}pod-patch: the cluster rejects the patched pods: {refusal}")

    def _patch(self, pod: dict[str, Any]) -> None:
        if self.terms.pod_patch:
            pod.update(_kubeproof.patched_pod(pod, self.terms.pod_patch))
        if self.terms.image_login:
            pod.update(_kubeproof.patched_pod(pod, {"spec": {"imagePullSecrets": [{"name": _LOGIN}]}}))

    def _fitted(self, written: Object) -> Object:
        item = written if self.as_written else self._with_fields(written)
        if item.get("kind") == "Pod" and expects_any_error():
            self.unchecked.append(item)
        if item.get("kind") == "Pod" and not self.as_written and self._has_enforcing_label(item):
            self.under_own_label.append(item)
        return item

    def _with_fields(self, written: Object) -> Object:
        original = json.loads(json.dumps(written))
        item = Object(json.loads(json.dumps(written)))
        is_own = self._is_own_at_cluster_scope(item)
        for pod in _pods_in(item):
            self._patch(pod)
        if is_own and item.get("kind") == "Namespace":
            _add_labels(item, self.terms.namespace_labels)
        if item != original:
            self.changed.append(_name_of(item))
        if is_own:
            _add_labels(item, {_RUN_LABEL: self._mark})
        return item

    def _is_own_at_cluster_scope(self, item: Object) -> bool:
        """An object that exists already must never get the run's label, because the clean-up would delete it."""
        resource = self.cluster._resources.of(item["apiVersion"], item["kind"])
        if resource.namespaced or not item.name:
            return not resource.namespaced and bool(item.at("metadata.generateName"))
        try:
            uid = Object(self.cluster.request("GET", resource.path("", item.name))).uid
        except ApiError as error:
            return isinstance(error, NotFound)
        return any(each.uid == uid for each in self.created)

    def leave(self) -> list[str]:
        """Deletes the namespace, and all that the test has created elsewhere. Returns the names of what remains.

        It waits for the latter, because the next test may use the same names.
        """
        if self._namespace is None:
            return []
        left = [] if self._delete(self._namespace) else [_name_of(self._namespace)]
        namespaces = {self._namespace.name, *(each.name for each in self.created if each.get("kind") == "Namespace")}
        outside = [each for each in reversed(self.created) if each.namespace not in namespaces and self._path_of(each)]
        deleted = [each for each in outside if self._delete(each)]
        deadline = self.cluster.now + _TIME_TO_GO
        while (remaining := list(filter(self._may_exist, deleted))) and self.cluster.now < deadline:
            self.cluster.sleep(0.2)
        return left + [_name_of(each) for each in outside if each in remaining or each not in deleted]

    def _path_of(self, item: Object) -> str:
        """Returns "" for a response that is no stored object, such as a TokenRequest."""
        try:
            resource = self.cluster._resources.of(item.get("apiVersion", ""), item.get("kind", ""))
        except (Error, ValueError):
            return ""
        return resource.path(item.namespace, item.name)

    def _delete(self, item: Object) -> bool:
        options = {"apiVersion": "v1", "kind": "DeleteOptions", "preconditions": {"uid": item.uid},
                   "propagationPolicy": "Background"}
        try:
            with suppress(NotFound, Conflict):  # it is gone or terminating, or another object has its name
                self.cluster.request("DELETE", self._path_of(item), options)
        except Error:
            return False
        return True

    def _may_exist(self, item: Object) -> bool:
        path = self._path_of(item)
        try:
            return bool(path) and Object(self.cluster.request("GET", path)).uid == item.uid
        except Error as error:
            return not isinstance(error, NotFound)


def _bare_pod(cluster: Cluster) -> Object:
    container = {"name": "c", "image": cluster.image, "imagePullPolicy": "IfNotPresent"}
    return Object(apiVersion="v1", kind="Pod", metadata={"generateName": "plain-"}, spec={"containers": [container]})


def _pods_in(item: Object) -> Iterator[dict[str, Any]]:
    """Yields the pod itself, or the pod templates at any depth. The spec of a stored pod is immutable."""
    if item.get("kind") != "Pod":
        yield from _templates_in(item)
    elif isinstance(item.at("spec.containers"), list) and not item.uid:
        yield item


def _templates_in(value: dict[str, Any]) -> Iterator[dict[str, Any]]:
    for key, child in value.items():
        if isinstance(child, dict) and key == "template" and isinstance(Object(child).at("spec.containers"), list):
            yield child
        elif isinstance(child, dict):
            yield from _templates_in(child)


def _add_labels(item: Object, labels: Mapping[str, str]) -> None:
    own = item["metadata"].get("labels") or {}
    if labels and isinstance(own, dict):
        item["metadata"]["labels"] = {**labels, **own}


def _name_of(item: Object) -> str:
    name = f"{item.get('kind', '')}/{item.name or item.at('metadata.generateName', '')}"
    return f"{name} in {item.namespace}" if item.namespace else name
