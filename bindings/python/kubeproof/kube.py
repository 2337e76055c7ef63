"""The Kubernetes API: plain calls that return when the answer is there."""

from __future__ import annotations

import builtins
import json
import sys
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from typing import Any, Callable, Iterator, Mapping, Optional, Sequence, Union
from urllib.parse import urlencode

import _kubeproof

from .access import Identity, attributes_of, denied_verb, is_allowed, preparing
from .assertions import is_own_frame, place_of_caller
from .consent import Consent, created
from .core import Core
from .denials import Denials, Question
from .errors import ApiError, Error, Forbidden, ForcedPull, NotFound, NoVerdict, TimedOut
from .field_paths import FieldPaths
from .manifest_files import Manifest, manifests
from .mistakes import must_be_used
from .objects import Object, Objects, origins, selector_text
from .own_images import own_containers, pod_specs
from .paging import read_pages
from .pending import defer
from .refusals import STRICT, UNDECLARED, Refusals
from .resources import Resource, Resources
from .sightings import Sightings, namespace_address
from .unmodeled import describe_unmodeled
from .watch import Watch

__all__ = ["Kube", "Manifest", "Watch", "manifests"]

Labels = Union[str, Mapping[str, str]]

_CRD_TIMEOUT = 60.0
_SCHEMA_TIMEOUT = 10.0
_PATCHES = {
    "merge": "application/merge-patch+json",
    "strategic": "application/strategic-merge-patch+json",
    "json": "application/json-patch+json",
    "apply": "application/apply-patch+yaml",
}


class Kube:
    """A client of the Kubernetes API for one user. A `Cluster` is one, and `Cluster.as_user` returns others.

    Namespaced objects are in `namespace`, unless the call or the object names another one. A refused request raises a
    subclass of `ApiError`, such as `NotFound`. A request without a response raises `Unreachable`.
    """

    def __init__(self, cluster: Core, *, user: str = "", groups: Sequence[str] = (), token: str = "",
                 anonymous: bool = False, namespace: str = "default"):
        self._cluster = cluster
        self._identity = Identity(user, list(groups), token, anonymous)
        self._client: Optional[_kubeproof.Kube] = None
        self.namespace = namespace
        # Another user may be allowed to read an object, but not the discovery documents.
        self._owner: Kube = cluster if isinstance(cluster, Kube) else self
        self._resources: Resources = Resources(self._discover) if self._owner is self else self._owner._resources
        self._cleanups = ExitStack()  # closed with the cluster, while it still answers
        self._is_namespace_implied = False  # by the latest call
        if self._owner is self:
            self._sightings = Sightings()
            self._refusals = Refusals()
            self._consent: Optional[Consent] = None  # of a user's cluster, unless disruption is allowed
            self._denials = Denials(cluster, self.request, self._list, self._resources, self._sightings)
            self._field_paths = FieldPaths(cluster, lambda path: self._request("GET", path, None, None,
                                                                               within=_SCHEMA_TIMEOUT))
            origins[id(self._field_paths)] = self._field_paths

    @property
    def _kube(self) -> _kubeproof.Kube:
        if self._client is None:
            self._client = _kubeproof.Kube(self._cluster._held, *self._identity)
        return self._client

    def _discover(self, path: str) -> Any:
        with preparing(f"the discovery request for {path}"):
            return self.request("GET", path)

    def _place(self, namespace: Optional[str]) -> str:
        self._is_namespace_implied = not namespace and self.namespace == self._owner.namespace
        return namespace or self.namespace

    def _object(self, answer: Any) -> Object:
        item = Object(answer)
        item._origin = id(self._owner._field_paths)
        return item

    @must_be_used("assert it")
    def can(self, verb: str, resource: str, name: str = "", namespace: Optional[str] = None) -> bool:
        """Returns whether the authorizers allow this user a request, as `kubectl auth can-i` does.

        The resource may have a subresource, as in "pods/exec", or be a path such as "/metrics". With `namespace="*"`,
        the user needs the permission in all namespaces. Admission is not asked. `as_user` says when a denial counts.

        Raises:
            ValueError: the verb or the resource is unknown. The server would answer such a question with no.
            NoVerdict: the server refused the question, or an authorizer failed.

        >>> cluster.as_user("dev", groups=["developers"]).can("list", "secrets")

        Backends: sim, process, remote
        """
        attributes = attributes_of(self._resources, verb, resource, name, self._place(namespace))
        question = Question.of_review(attributes)
        allowed = self._ask(question)
        self._note_access(question, allowed)
        return allowed

    def _ask(self, question: Question) -> bool:
        return is_allowed(self._identity, question.spec(), self.request, self._owner.request)

    def _note_access(self, question: Question, allowed: bool) -> None:
        is_review = question.group == "authorization.k8s.io" and question.resource.startswith("selfsubject")
        if self._owner is self or is_review:
            return
        if allowed:
            self._owner._denials.note_success(self._identity, question)
        else:
            is_implied = self._is_namespace_implied and question.namespace == self.namespace
            self._owner._denials.note_denial(self._identity, question, self._ask, is_namespace_implied=is_implied)

    def _refusal(self, code: int, status: dict[str, Any], question: Question) -> Error:
        error = self._identity.error_of(code, status)
        if verb := denied_verb(error):
            self._note_access(question._replace(verb=verb), False)
        if isinstance(error, ApiError) and not self._cluster._is_in_run:  # a run records the errors of its clients
            self._owner._refusals.note_refusal(error, question, is_other_user=self._owner is not self)
        return error

    # ---- objects ----

    def get(self, kind: str, name: Optional[str] = None, namespace: Optional[str] = None,
            subresource: str = "") -> Object:
        """Reads an object. Here and in all other calls, "deployment/web" is the same as "deployment", "web".

        >>> cluster.get("deployment/web").at("status.readyReplicas")

        Backends: sim, process, remote
        """
        kind, name = kind_and_name(kind, name)
        if subresource == "log":
            raise ValueError(f'a log is text, not an object: use logs("{kind}/{name}")')
        resource = self._resources.named(kind)
        answer = self.request("GET", resource.path(self._place(namespace), name, subresource))
        if not isinstance(answer, dict):
            raise ValueError(f"{kind}/{name}/{subresource} is not an object: use request() to read it")
        return self._object(answer)

    def list(self, kind: str, namespace: Optional[str] = None, *, labels: Labels = "", fields: Labels = "") -> Objects:
        """Lists the objects of a kind. `namespace="*"` covers all namespaces.

        A selector is a dictionary, or a string as kubectl takes it. An empty list leaves the test without a verdict if
        its namespace never exists, or if no object that the test reads or writes has a label that it asks for.

        >>> cluster.list("pods", labels={"app": "web"}).names
        >>> cluster.list("pods", labels="app in (web, db)", fields="status.phase=Running")

        Backends: sim, process, remote
        """
        resource = self._resources.named(kind)
        place = "" if namespace == "*" else self._place(namespace)
        query = {"labelSelector": selector_text(labels), "fieldSelector": selector_text(fields)}
        answer = self._list(resource.path(place), query)
        common = {"apiVersion": resource.api_version, "kind": resource.kind}
        where = [f"in {place}" * bool(place and resource.namespaced), *query.values()]
        self._owner._sightings.note_list(" ".join([resource.plural, *filter(None, where)]), len(answer["items"]))
        if not answer["items"] and not is_own_frame(sys._getframe(1)):
            self._owner._require_namespace(place * resource.namespaced)
            self._owner._require_labels(query["labelSelector"])
        return Objects((self._object({**common, **item}) for item in answer["items"]),
                       answer["metadata"]["resourceVersion"])

    def _require_labels(self, selector: str) -> None:
        def check() -> None:
            if unknown := self._sightings.unknown_labels(selector):
                raise NoVerdict(f"the selector at {place} shows nothing: no object or pod template that the test has "
                                f"seen has the label {unknown[0]}")

        if self._sightings.unknown_labels(selector):
            place = place_of_caller()
            defer((self, selector), check, self._cluster)

    def _require_namespace(self, name: str) -> None:
        """The server lists and watches a namespace that does not exist like an empty one."""
        def is_missing() -> bool:
            try:
                if name and namespace_address(name) not in self._sightings:
                    self.request("GET", self._resources.named("namespaces").path("", name))
            except Forbidden:  # a user who is confined to namespaces cannot list a misspelled one
                self._sightings.note(f"/api/v1/namespaces/{name}", None)
            except NotFound:
                return True
            return False

        def check() -> None:
            if is_missing():
                raise NoVerdict(f"the namespace {name}, which is read at {place}, does not exist")

        if is_missing():
            place = place_of_caller()
            defer((self, namespace_address(name)), check, self._cluster)

    def create(self, manifest: Manifest, *, strict: bool = True) -> Object:
        """Creates the objects of a manifest, and returns the last one. It takes the same arguments as `apply`.

        >>> cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}})

        Backends: sim, process, remote
        """
        return self._each(manifest, lambda resource, place, item: self.request(
            "POST", resource.path(place), item, query=_validation(strict)))

    def apply(self, manifest: Manifest, *, manager: str = "kubeproof", force: bool = False,
              strict: bool = True) -> Object:
        """Creates or updates the objects of a manifest by server-side apply, and returns the last one.

        A manifest is YAML text, an object, the `Path` of a file, a directory or a kustomization, or a list of objects
        and paths; see `kubeproof.manifests`. After a CRD, it waits until the CRD is established. A server without
        server-side apply gets a merge patch.

        Args:
            force: takes over fields that belong to another manager.
            strict: refuses unknown fields, as kubectl does. With False, the server drops them.

        >>> cluster.apply(Path("manifests/"))

        Backends: sim, process, remote
        """
        query = {"fieldManager": manager, "force": "true" if force else "", **_validation(strict)}
        return self._each(manifest, lambda resource, place, item: self._guarded(
            "PATCH", resource.path(place, item.name), item, query, content_type=_PATCHES["apply"],
            start=partial(self._kube.apply, resource.group, resource.version, resource.plural,
                          place if resource.namespaced else "")))

    def replace(self, manifest: Manifest, *, strict: bool = True) -> Object:
        """Overwrites whole objects. If one has a resourceVersion and has changed since, it raises `Conflict`.

        >>> settings = cluster.get("configmap", "settings")
        >>> cluster.replace({**settings, "data": {"mode": "fast"}})

        Backends: sim, process, remote
        """
        return self._each(manifest, lambda resource, place, item: self.request(
            "PUT", resource.path(place, item.name), item, query=_validation(strict)))

    def patch(self, kind: str, name: Any = None, patch: Any = None, namespace: Optional[str] = None, *,
              how: str = "merge", subresource: str = "", strict: bool = True) -> Object:
        """Changes fields of an object. `how` is "merge", "strategic" or "json" (a list of operations).

        Unknown fields are refused, unless `strict=False`.

        >>> cluster.patch("deployment", "web", {"spec": {"replicas": 5}})

        Backends: sim, process, remote
        """
        if "/" in kind and patch is None:
            name, patch = None, name
        kind, name = kind_and_name(kind, name)
        if patch is None:
            raise TypeError("patch: expected the fields to change")
        if how not in _PATCHES:
            raise ValueError(f"how: expected one of {', '.join(_PATCHES)}, not '{how}'")
        path = self._resources.named(kind).path(self._place(namespace), name, subresource)
        with _explaining_strictness():
            return self._note(self.request("PATCH", path, patch, query=_validation(strict), content_type=_PATCHES[how]))

    def delete(self, kind: str, name: Optional[str] = None, namespace: Optional[str] = None, *,
               grace: Optional[float] = None, propagation: str = "") -> None:
        """Deletes an object. It may take a while to disappear; `wait_gone` waits for that.

        Args:
            grace: the seconds that its containers have to terminate.
            propagation: "Background", "Foreground" or "Orphan": what happens to the objects that it owns.

        >>> cluster.delete("pod", "web", grace=0)

        Backends: sim, process, remote
        """
        kind, name = kind_and_name(kind, name)
        options: dict[str, Any] = {"apiVersion": "v1", "kind": "DeleteOptions"}
        if grace is not None:
            options["gracePeriodSeconds"] = int(grace)
        if propagation:
            options["propagationPolicy"] = propagation
        self.request("DELETE", self._resources.named(kind).path(self._place(namespace), name), options)

    def events(self, about: Object) -> builtins.list[str]:
        """Returns the Events about an object, each as "Reason: message".

        >>> cluster.events(cluster.get("pod", "web"))
        ['Scheduled: Successfully assigned default/web to node-1', ...]

        Backends: sim, process, remote
        """
        place = about.namespace or "default"
        found = self.list("events", place, fields=f"involvedObject.uid={about.uid}" if about.uid else "")
        return [f"{event.get('reason', '')}: {event.get('message', '')}" for event in found]

    def watch(self, kind: str, namespace: Optional[str] = None, *, since: str = "", labels: Labels = "",
              fields: Labels = "") -> Watch:
        """Watches the objects of a kind from the resourceVersion `since`. Without one, it begins with those that exist.

        >>> with cluster.watch("pods", labels={"app": "web"}) as watch:
        ...     change, pod = watch.next()

        Backends: sim, process, remote
        """
        resource = self._resources.named(kind)
        place = "" if namespace == "*" or not resource.namespaced else self._place(namespace)
        opened = self._kube.watch(resource.group, resource.version, resource.plural, place, selector_text(labels),
                                  selector_text(fields), since)
        if not is_own_frame(sys._getframe(1)):
            self._owner._require_namespace(place)
            self._owner._require_labels(selector_text(labels))
        path = resource.path(place)

        def object_of(changed: Any) -> Object:
            self._owner._sightings.note(path, changed)
            if resource.kind == "Secret":
                _kubeproof.hide_secrets(changed, [])
            return self._object(changed)

        return Watch(self._cluster, opened, f"{kind} of {place or 'the cluster'}", object_of,
                     lambda code, status: self._refusal(code, status, Question.of_request("GET", path)))

    # ---- any request ----

    def request(self, method: str, path: str, body: Any = None, *, query: Optional[Mapping[str, Any]] = None,
                content_type: str = "application/json") -> Any:
        """Sends any request to the API server, and returns the parsed JSON or the text of the response.

        >>> cluster.request("GET", "/metrics")

        Backends: sim, process, remote
        """
        return self._guarded(method, path, body, query, content_type=content_type)

    def _guarded(self, method: str, path: str, body: Any, query: Optional[Mapping[str, Any]], **options: Any) -> Any:
        def send(sent: Any, parameters: Mapping[str, Any] | None) -> Any:
            return self._request(method, path, sent, parameters, **options)

        consent = self._owner._consent
        return consent.write(method, path, body, query or {}, send) if consent else send(body, query)

    def _request(self, method: str, path: str, body: Any, query: Optional[Mapping[str, Any]], *,
                 content_type: str = "application/json", within: Optional[float] = None,
                 start: Callable[[str, dict[str, Any]], Any] | None = None) -> Any:
        """`start` takes the body and the query, and sends its own requests in place of this one."""
        given = {key: value for key, value in (query or {}).items() if value not in (None, "")}
        target = path + (("&" if "?" in path else "?") + urlencode(given) if given else "")
        text = "" if body is None else json.dumps(body)
        self._owner._sightings.note_labels(body)
        is_of_secrets = "/secrets" in path and path.startswith("/api/v1/")
        if is_of_secrets and isinstance(body, dict):
            _kubeproof.hide_secrets({**json.loads(text), "kind": "Secret"}, [])
        pending = start(text, given) if start else self._kube.request(method, target, content_type if text else "",
                                                                      "application/json", text)
        if "/proxy" in path:
            self._cluster._note_proxy_use()
        if within is not None and not self._cluster._wait(pending, within):
            raise TimedOut(f"{method} {path}: no answer within {within:g} s")
        code, answered, body = self._cluster._answer(pending, f"{method} {path}") if within is None else pending.take()
        text = _plain(body)
        parsed = json.loads(text) if answered.startswith("application/json") else text
        if code >= 400:
            status = parsed if isinstance(parsed, dict) else {"message": str(parsed)}
            question = Question.of_request(method, path)
            is_apply = content_type == _PATCHES["apply"]  # which may create its object
            raise self._refusal(code, status, question._replace(name="") if is_apply else question)
        if self._owner is not self:
            self._note_access(Question.of_request(method, path), True)
        if "dryRun=" not in target:
            self._owner._sightings.note(path, parsed)
            if method in ("POST", "PUT", "PATCH"):
                self._owner._refusals.note_write(parsed)
        if is_of_secrets and isinstance(parsed, dict) and parsed.get("kind") in ("Secret", "SecretList"):
            _kubeproof.hide_secrets([{**each, "kind": "Secret"} for each in parsed.get("items") or [parsed]], [])
        if "dryRun=" not in target:
            self._cluster._note_write(method, path)
        if code == 201 and "dryRun=" not in target and isinstance(parsed, dict) and Object(parsed).uid:
            if self._cluster.backend != "sim":
                created.add(Object(parsed).uid)
            for observe in self._cluster._after_create:
                observe(Object(parsed))
        return parsed

    def _list(self, path: str, query: Mapping[str, Any], within: Optional[float] = None) -> Any:
        def request(parameters: Mapping[str, Any]) -> Any:
            if within is None:
                return self.request("GET", path, query=parameters)
            return self._request("GET", path, None, parameters, within=within)
        return read_pages(request, query) if self._cluster.backend == "remote" else request(query)

    def _each(self, manifest: Manifest, act: Callable[[Resource, str, Object], Any]) -> Object:
        done: Optional[Object] = None
        definitions: builtins.list[Object] = []  # waited for together
        for item in manifests(manifest):
            is_definition = item.get("kind") == "CustomResourceDefinition"
            while definitions and not is_definition:
                self._await_served(definitions.pop())
            resource = self._resources.of(item.get("apiVersion", ""), item.get("kind", ""))
            for change in self._cluster._before_write:
                item = change(item)
            if self._cluster.backend == "remote":
                item = self._without_own_pulls(item)
            with _explaining_strictness():
                done = self._note(act(resource, self._place(item.namespace), item))
            if is_definition:
                definitions.append(done)
        for definition in definitions:
            self._await_served(definition)
        if done is None:
            raise ValueError("the manifest has no object")
        return done

    def _without_own_pulls(self, item: Object) -> Object:
        named = self._cluster._named_image
        item = Object(json.loads(json.dumps(item)))
        for spec in pod_specs(item):
            containers = own_containers(spec, named)
            for container in containers:
                container["imagePullPolicy"] = "Never"
            if containers and self._forces_pulls(item.namespace or self.namespace, spec):
                raise ForcedPull(f"admission makes the nodes pull {containers[0]['image']} from a public registry, "
                                 "where it is not ours; push it to your own with `kubeproof image push`, and use that "
                                 "name")
        return item

    def _forces_pulls(self, namespace: str, spec: dict[str, Any]) -> bool:
        """Tries the pod without its mounts, which may belong to the claim templates of a StatefulSet."""
        bare = {kind: [{key: value for key, value in each.items() if key != "volumeMounts"} for each in spec[kind]]
                for kind in ("initContainers", "containers") if spec.get(kind)}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"generateName": "kubeproof-"}, "spec": {**spec, **bare}}
        try:
            tried = self.request("POST", f"/api/v1/namespaces/{namespace}/pods", pod, query={"dryRun": "All"})
        except ApiError:
            return False
        return any(each["imagePullPolicy"] != "Never"
                   for each in own_containers(tried["spec"], self._cluster._named_image))

    def _note(self, answer: Any) -> Object:
        written = self._object(answer)
        self._cluster._written_containers |= describe_unmodeled(written)
        return written

    def _await_served(self, definition: Object) -> None:
        """Returns at once for a CRD that will not be served: its names conflict, or it is being deleted."""
        def is_settled() -> bool:
            now = self.get("customresourcedefinitions.apiextensions.k8s.io", definition.name)
            if now.condition("NamesAccepted") == "False" or now.ending:
                return True
            return now.condition("Established") == "True" and all(
                self._resources.serves(f"{now.at('spec.group')}/{version['name']}", now.at("spec.names.kind"))
                for version in now.at("spec.versions") if version.get("served"))

        with suppress(Forbidden, NoVerdict):  # a user may be allowed to write CRDs, but not to read them
            self._cluster.eventually(is_settled, within=_CRD_TIMEOUT, what=f'"the CRD {definition.name} is served"')


def kind_and_name(kind: str, name: Optional[str]) -> tuple[str, str]:
    """Takes "deployment/web" as well as "deployment", "web"."""
    if name is not None and "/" not in kind:
        return kind, name
    own_kind, _, own_name = kind.partition("/")
    if name is not None or not own_name:
        raise TypeError(f'expected an object such as "deployment/web", got {kind!r}' + f" and {name!r}" * bool(name))
    return own_kind, own_name


def _validation(strict: bool) -> dict[str, str]:
    return {"fieldValidation": "Strict"} if strict else {}


@contextmanager
def _explaining_strictness() -> Iterator[None]:
    try:
        yield
    except ApiError as error:
        if STRICT in error.message or UNDECLARED in error.message:
            error.args = (f"{error}\nUnknown fields are refused, as in kubectl. Pass strict=False to drop them.",)
        raise


def _plain(text: str) -> str:
    """Without bytes that are no UTF-8."""
    return text if text.isascii() else text.encode("utf-8", "surrogateescape").decode("utf-8", "replace")
