"""Questions about access, and the refusals that answer them.

Source: https://kubernetes.io/docs/reference/access-authn-authz/authorization/
"""

from __future__ import annotations

import re
from contextlib import contextmanager, suppress
from typing import Any, Callable, Iterator, NamedTuple, Sequence

from .errors import ApiError, Error, Forbidden, NoVerdict, Unreachable
from .resources import Resources

Request = Callable[[str, str, Any], Any]

_REFUSALS = (401, 403)
_REVIEWS = "/apis/authorization.k8s.io/v1"
_VERBS = ("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection", "impersonate", "bind",
          "escalate", "approve", "sign", "attest", "use", "proxy", "*")
_METHODS = ("get", "head", "post", "put", "patch", "delete", "*")
# Only the authorizers know these, so discovery does not list them.
UNSERVED = {"*": "*", "users": "", "groups": "", "uids": "authentication.k8s.io",
            "userextras": "authentication.k8s.io", "signers": "certificates.k8s.io"}
_UNSERVED_PARTS = ("*", "finalizers")
_KUBELET_PARTS = ("stats", "metrics", "log", "spec", "checkpoint", "pods", "healthz", "configz")
_REFUSED_USER = re.compile(r'User "(.*?)" cannot (\S+)')  # text of: the API server


class Identity(NamedTuple):
    """The user of a client. If all fields are empty, it is the user of the cluster."""

    user: str
    groups: list[str]
    token: str
    anonymous: bool

    def error_of(self, code: int, status: dict[str, Any]) -> Error:
        """Returns the exception for a refusal, which is a `NoVerdict` if it concerns another user."""
        error = ApiError.of(code, status)
        refused = _REFUSED_USER.search(error.message) if code == 403 else None
        if self.user and (code == 401 or (refused and refused[2].startswith("impersonate"))):
            return NoVerdict(f"the impersonation of {self.user} was refused, so its access is unknown: {error.message}")
        if self.user and refused and refused[1] != self.user:
            return NoVerdict(f"the impersonation of {self.user} was ignored, so its access is unknown: {error.message}")
        return error


def denied_verb(error: Error) -> str:
    """Returns the verb that an authorizer has denied, or "" for any other error, such as a refusal by admission."""
    refused = _REFUSED_USER.search(error.message) if isinstance(error, Forbidden) else None
    return refused[2] if refused else ""


@contextmanager
def preparing(what: str) -> Iterator[None]:
    """Keeps the refusal of a preparatory request from passing for the answer to the test's own."""
    try:
        yield
    except ApiError as error:
        if error.code not in _REFUSALS:
            raise
        raise NoVerdict(f"{what} was refused: {error}") from None


def attributes_of(resources: Resources, verb: str, resource: str, name: str, namespace: str) -> dict[str, Any]:
    """Returns the spec of an access review."""
    verbs = _METHODS if resource.startswith("/") else _VERBS
    if verb not in verbs:
        raise ValueError(f"verb: expected one of {', '.join(verbs)}, got {verb!r}")
    if resource.startswith("/"):
        return {"nonResourceAttributes": {"verb": verb, "path": resource}}
    whole, _, part = resource.partition("/")
    attributes = {"verb": verb, "name": name, "subresource": part, "namespace": "" if namespace == "*" else namespace}
    if whole in UNSERVED:
        place = attributes["namespace"] if whole == "*" else ""
        return {"resourceAttributes": {**attributes, "group": UNSERVED[whole], "resource": whole, "namespace": place}}
    try:
        found = resources.named(whole)
    except (ApiError, NoVerdict, Unreachable):
        raise
    except Error as error:
        raise ValueError(str(error)) from None
    parts = (*found.subresources, *_UNSERVED_PARTS, *(_KUBELET_PARTS if found.plural == "nodes" else ()))
    if part and part not in parts:
        raise ValueError(f"{found.plural} have no subresource {part!r}; an object is named by the next argument")
    if not found.namespaced:  # the request for a namespace counts as one inside of it
        attributes["namespace"] = name if found.plural == "namespaces" else ""
    return {"resourceAttributes": {**attributes, "group": found.group, "resource": found.plural}}


def is_allowed(identity: Identity, attributes: dict[str, Any], as_user: Request, as_owner: Request) -> bool:
    """Asks as the user. If that user may not ask, the user of the cluster asks about it."""
    subject = subject_of(identity)
    with preparing("the access review"):
        with suppress(*((ApiError, NoVerdict) if subject else ())):
            if not identity.anonymous:
                return decision(as_user, "SelfSubjectAccessReview", attributes)
        return decision(as_owner, "SubjectAccessReview", {**attributes, **subject})


def groups_of(user: str, groups: Sequence[str]) -> list[str]:
    """Adds those that the token of a ServiceAccount has, through which it may have permissions."""
    account = re.fullmatch(r"system:serviceaccount:([^:]+):[^:]+", user)
    implied = ["system:serviceaccounts", f"system:serviceaccounts:{account[1]}"] if account else []
    return list(dict.fromkeys([*groups, *implied]))


def subject_of(identity: Identity) -> dict[str, Any]:
    """Adds the group that the server would. The user of a token is unknown."""
    if identity.anonymous or identity.user == "system:anonymous":
        return {"user": "system:anonymous", "groups": [*identity.groups, "system:unauthenticated"]}
    groups = list(identity.groups)
    if "system:unauthenticated" not in groups:
        groups.append("system:authenticated")
    return {"user": identity.user, "groups": groups} if identity.user else {}


def decision(request: Request, kind: str, spec: dict[str, Any]) -> bool:
    """Sends an access review of this kind, and returns whether the request is allowed."""
    review = {"apiVersion": "authorization.k8s.io/v1", "kind": kind, "spec": spec}
    status = request("POST", f"{_REVIEWS}/{kind.lower()}s", review)["status"]
    problem = status.get("evaluationError", "")
    # text of: the RBAC authorizer, for which a binding to a missing role simply grants nothing
    if problem and not status.get("allowed") and not status.get("denied") and "not found" not in problem:
        raise NoVerdict(f"an authorizer has failed: {problem}")
    return bool(status.get("allowed"))
