"""The paths that `Object.at` did not find. A field may be unset, but the server's schema must have it."""

from __future__ import annotations

import difflib
from collections.abc import Callable
from typing import Any

from .assertions import place_of_caller
from .errors import Error, NoVerdict
from .objects import Object
from .pending import defer


class FieldPaths:
    """The missing fields of one cluster's objects. They are checked at the end, which leaves a test's timing alone."""

    def __init__(self, cluster: object, get: Callable[[str], Any]):
        self._cluster, self._get = cluster, get
        self._kinds: dict[str, set[tuple[str, str]]] = {}  # by path, because a helper may serve several kinds
        self._schemas: dict[str, dict[str, Any]] = {}  # by apiVersion

    def note_missing(self, item: Object, path: str) -> None:
        """Takes a path that the test's own code has asked for."""
        self._kinds.setdefault(path, set()).add((item.get("apiVersion", ""), item.get("kind", "")))
        place = place_of_caller()

        def check() -> None:
            problems = [self._problem(api_version, kind, path) for api_version, kind in sorted(self._kinds[path])]
            if all(problems):
                raise NoVerdict(f"at({path!r}) at {place} could never find anything: {problems[0]}")

        defer((self, path), check, self._cluster)

    def _problem(self, api_version: str, kind: str, path: str) -> str:
        if api_version not in self._schemas:
            try:
                document = self._get(f"/openapi/v3/{'apis' if '/' in api_version else 'api'}/{api_version}")
            except Error:  # the test has deleted the CRD, or has left the API server down
                return ""
            self._schemas[api_version] = document["components"]["schemas"]
        schemas = self._schemas[api_version]
        group, _, version = api_version.rpartition("/")
        wanted = {"group": group, "version": version, "kind": kind}
        for schema in schemas.values():
            if wanted in schema.get("x-kubernetes-group-version-kind", ()):
                return _problem_in(schemas, schema, path.split("."), kind)
        return ""


def _problem_in(schemas: dict[str, Any], schema: dict[str, Any], steps: list[str], walked: str) -> str:
    """A step into a map may contain dots, and so may the name of a custom resource's field."""
    while reference := schema.get("$ref") or (schema.get("allOf") or [{}])[0].get("$ref"):
        schema = schemas[reference.rpartition("/")[2]]
    if not steps or schema.get("x-kubernetes-preserve-unknown-fields") or schema.get("additionalProperties"):
        return ""
    if schema.get("type") == "array":
        if not steps[0].isdigit():
            return f"{walked} is a list, so an index must follow it"
        return _problem_in(schemas, schema.get("items", {}), steps[1:], f"{walked}.{steps[0]}")
    fields = schema.get("properties", {})
    for count in range(1, len(steps) + 1):
        if (name := ".".join(steps[:count])) in fields:
            return _problem_in(schemas, fields[name], steps[count:], f"{walked}.{name}")
    if not fields and schema.get("type", "object") == "object":
        return ""
    similar = "".join(f"; did you mean {name}?" for name in difflib.get_close_matches(steps[0], fields, n=1))
    return f"{walked} has no field {steps[0]}{similar}"
