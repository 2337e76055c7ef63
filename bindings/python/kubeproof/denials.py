"""The evidence that a denial needs. An authorizer also denies every request with a misspelled name."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Any, NamedTuple

from .access import UNSERVED, Identity, Request, decision, groups_of, subject_of
from .assertions import place_of_caller
from .errors import Error, NotFound, NoVerdict
from .evidence import Tally
from .objects import Object
from .pending import defer, withdraw
from .resources import Resources
from .sightings import Address, Sightings, namespace_address, parse_path

_RBAC = "/apis/rbac.authorization.k8s.io/v1"
_STRANGER = "kubeproof-stranger"  # a user to whom nobody has granted anything
_ACCOUNT = re.compile(r"system:serviceaccount:([^:]*):?(.*)")
_NODE = re.compile(r"system:node:(.*)")
_VERBS = {"POST": "create", "PUT": "update", "PATCH": "patch", "DELETE": "delete", "GET": "get"}

type _Subject = tuple[str, str]  # the kind and the name, as in a binding


class Question(NamedTuple):
    """The attributes of a request. Either `path` or `resource` is empty."""

    verb: str
    path: str = ""
    group: str = ""
    resource: str = ""
    subresource: str = ""
    namespace: str = ""
    name: str = ""

    @classmethod
    def of_request(cls, method: str, path: str) -> Question:
        """Derives the attributes as the API server does."""
        if not (parsed := parse_path(path)):
            return cls(method.lower(), path)
        (group, plural, namespace, name), subresource = parsed
        verb = _VERBS.get(method, method.lower())
        verb = verb if name else {"get": "list", "delete": "deletecollection"}.get(verb, verb)
        return cls(verb, "", group, plural, subresource, name if plural == "namespaces" else namespace, name)

    @classmethod
    def of_review(cls, spec: dict[str, Any]) -> Question:
        """Is the inverse of `spec`."""
        return cls(**(spec.get("resourceAttributes") or spec["nonResourceAttributes"]))

    def spec(self) -> dict[str, Any]:
        """Returns the spec of an access review."""
        fields = {key: value for key, value in self._asdict().items() if value}
        return {"nonResourceAttributes" if self.path else "resourceAttributes": fields}

    def __str__(self) -> str:
        target = self.path or "/".join(filter(None, (self.resource, self.name, self.subresource)))
        return f"{self.verb} {target}" + (self.namespace and f" in the namespace {self.namespace}")


class Denials:
    """The answers that the users of `as_user` have got from one cluster.

    A denial counts if the same request of the same user succeeds at another time. Otherwise, all that it names must
    exist, and a control must succeed.
    """

    def __init__(self, cluster: object, request: Request, list_all: Callable[[str, dict[str, Any]], Any],
                 resources: Resources, sightings: Sightings):
        self._cluster, self._request, self._list = cluster, request, list_all
        self._resources, self._sightings = resources, sightings
        self._settled: set[tuple[str, Question]] = set()
        self._is_sound: dict[tuple[tuple[str, Question], bool], bool] = {}
        self._compared: set[tuple[_Subject, Question]] = set()
        self._effective: set[_Subject] = set()  # those that are known to have a permission

    def note_success(self, identity: Identity, question: Question) -> None:
        """A permission that a stranger lacks shows that a subject exists, even if RBAC has not granted it."""
        key = repr(identity), question
        self._settled.add(key)
        withdraw((self, key))
        for subject in set(_named_subjects(identity)) - self._effective:
            if (kind := (subject, question._replace(name=""))) not in self._compared:
                self._compared.add(kind)
                with suppress(Error), Tally.set_aside():
                    if self._allows(subject, question) and not self._allows(("User", _STRANGER), question):
                        self._effective.add(subject)

    def note_denial(self, identity: Identity, question: Question, ask: Callable[[Question], bool], *,
                    is_namespace_implied: bool) -> None:
        """`ask` is an access review for this user."""
        key = repr(identity), question
        if key in self._settled:
            return
        text = f"the denial of {question} for {identity.user or 'this user'} at {place_of_caller()} shows nothing"

        def find_doubt() -> str:
            try:
                with Tally.set_aside():
                    return (self._missing_object(identity, question)
                            or self._missing_control(identity, question)
                            or (self._other_namespace(identity, question, ask) if is_namespace_implied else ""))
            except Error as error:
                return f"its evidence cannot be read: {error}"

        def check() -> None:
            if doubt := find_doubt():
                raise NoVerdict(f"{text}: {doubt}")

        def refuse_stale() -> None:
            raise NoVerdict(f"{text}: it was allowed a moment later, so a new binding had not taken effect yet")

        # A test that waits for a permission is denied many times, and only the first time is examined.
        examined = key, is_namespace_implied
        if examined not in self._is_sound:
            self._is_sound[examined] = not find_doubt()
            with suppress(Error), Tally.set_aside():
                if ask(question):
                    defer((self, key), refuse_stale, self._cluster)
        if not self._is_sound[examined]:
            defer((self, key), check, self._cluster)

    def _missing_object(self, identity: Identity, question: Question) -> str:
        needed = []
        if account := _ACCOUNT.fullmatch(identity.user):
            needed.append(Address("", "serviceaccounts", account[1], account[2]))
        if node := _NODE.fullmatch(identity.user):
            needed.append(Address("", "nodes", "", node[1]))
        is_new = question.verb == "create" and not question.subresource
        if question.namespace and not (is_new and question.resource == "namespaces"):
            needed.append(namespace_address(question.namespace))
        if question.path and "*" not in question.path and not self._exists(question.path):
            return f"the server has no path {question.path}"
        if question.resource and question.resource not in UNSERVED:
            resource = self._resources.named(f"{question.resource}.{question.group}")
            if question.name and not is_new and (question.namespace or not resource.namespaced):
                needed.append(Address(question.group, resource.plural, question.namespace * resource.namespaced,
                                      question.name))
        for address in needed:
            path = self._resources.named(f"{address.plural}.{address.group}").path(address.namespace, address.name)
            if address not in self._sightings and not (address.name and self._exists(path)):
                return f"{address} does not exist"
        return ""

    def _exists(self, path: str) -> bool:
        with suppress(NotFound):
            self._request("GET", path, None)
            return True
        return False

    def _missing_control(self, identity: Identity, question: Question) -> str:
        subjects = _named_subjects(identity)
        if not subjects and not decision(self._request, "SelfSubjectAccessReview", question.spec()):
            return "the cluster's own user is denied too, so there is no control"
        for subject in subjects:
            if subject in self._effective:
                continue
            bindings = [each for each in self._bindings() if subject in _subjects_in(each)]
            if not bindings:
                return (f"no binding names the {subject[0].lower()} {subject[1]}; for a user without permissions of "
                        'its own, use groups=["system:authenticated"]')
            if not any(self._allows(subject, granted) for each in bindings for granted in self._granted_by(each)):
                return f"the bindings of the {subject[0].lower()} {subject[1]} grant nothing, so there is no control"
            self._effective.add(subject)
        return ""

    def _other_namespace(self, identity: Identity, question: Question, ask: Callable[[Question], bool]) -> str:
        own = subject_of(identity)
        subjects = {("User", own.get("user")), *(("Group", group) for group in own.get("groups", ()))}
        places = {each.namespace for each in self._bindings() if not own or subjects & _subjects_in(each)}
        for place in sorted(places - {"", question.namespace}):
            if ask(question._replace(namespace=place)):
                return f"the call names no namespace, and the request is allowed in the namespace {place}"
        return ""

    def _bindings(self) -> list[Object]:
        return [Object(each) for plural in ("clusterrolebindings", "rolebindings")
                for each in self._list(f"{_RBAC}/{plural}", {})["items"]]

    def _granted_by(self, binding: Object) -> Iterator[Question]:
        """Yields a request that the first rule of the binding's role allows."""
        place = f"namespaces/{binding.namespace}/roles" if binding.at("roleRef.kind") == "Role" else "clusterroles"
        try:
            role = self._request("GET", f"{_RBAC}/{place}/{binding.at('roleRef.name')}", None)
        except NotFound:
            return
        for rule in (role.get("rules") or ())[:1]:
            verb, path, group, resource, name = ((rule.get(field) or [""])[0] for field in (
                "verbs", "nonResourceURLs", "apiGroups", "resources", "resourceNames"))
            whole, _, part = resource.partition("/")
            yield Question(verb, path) if path else Question(verb, "", group, whole, part, binding.namespace, name)

    def _allows(self, subject: _Subject, question: Question) -> bool:
        kind, name = subject
        user = Identity(name, [], "", False) if kind == "User" else Identity(_STRANGER, [name], "", False)
        return decision(self._request, "SubjectAccessReview", {**question.spec(), **subject_of(user)})


def _named_subjects(identity: Identity) -> list[_Subject]:
    """Returns the names that only a binding can confirm.

    Beside groups, the name of a user is arbitrary, unless it has the prefix that Kubernetes reserves.
    """
    implied = groups_of(identity.user, ())
    groups = [("Group", group) for group in identity.groups if group not in implied]
    is_confirmed = identity.user in ("", "system:anonymous") or _ACCOUNT.fullmatch(identity.user)
    is_reserved = re.match(r"system:(?!node:|bootstrap:)", identity.user)
    return groups if is_confirmed or (groups and not is_reserved) else [*groups, ("User", identity.user)]


def _subjects_in(binding: Object) -> set[_Subject]:
    return {("User", f"system:serviceaccount:{each.get('namespace') or binding.namespace}:{each['name']}")
            if each["kind"] == "ServiceAccount" else (each["kind"], each["name"])
            for each in binding.get("subjects") or ()}
