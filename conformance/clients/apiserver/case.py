"""Runs a case of cases/*.yaml. README.md says what they may have."""

import json
from collections.abc import Iterator
from typing import Any

from essence import essence, without_varying
from harness.waiting import wait_until
from server import Answer, Server

DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
POLICIES = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies"
ANY_SECRET = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["*"], "resources": ["secrets"]}
MERGE = {"Content-Type": "application/merge-patch+json"}
WAIT_SECONDS = 30
# A rule is refused with its estimated cost only from one to 100 times the limit. One of these lists makes it so.
COST_PROBES = (1, 50, 2_500, 125_000, 6_250_000)

Labelled = tuple[str, dict[str, Any]]


def merged(base: Any, patch: Any) -> Any:
    if not isinstance(base, dict) or not isinstance(patch, dict):
        return patch
    return {key: merged(base.get(key), patch[key]) if key in patch else base[key]
            for key in base | patch if patch.get(key, base) is not None}


def in_object(**properties: Any) -> dict[str, Any]:
    return {"type": "object", "properties": properties}


def text(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


class Case:
    def __init__(self, source: dict[str, Any], server: Server) -> None:
        self.source, self.server = source, server
        self.group = source["name"] + ".example.com"
        self.changes = 0

    def definition(self, parts: dict[str, Any]) -> Any:
        schema = parts.get("root", in_object(spec=parts.get("spec", {"type": "object"})))
        first = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
        versions = [merged(first, version) for version in parts.get("versions", [parts.get("version", {})])]
        spec = merged({"group": self.group, "scope": "Namespaced", "names": {"plural": "things", "kind": "Thing"},
                       "versions": versions}, parts.get("definition", {}))
        name = f"{spec['names'].get('plural')}.{spec.get('group')}"
        return {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                "metadata": {"name": name} | parts.get("metadata", {}), "spec": spec}

    def define(self) -> None:
        if self.source.keys() & {"objects", "steps"}:
            answer = self.server.call("POST", DEFINITIONS, self.definition(self.source))
            if answer.code != 201:
                raise RuntimeError(f"the definition of {self.group} is refused: {answer.body['message']}")

    def wait_until_served(self, short_name: str | None = None) -> None:
        def is_served() -> bool:
            found = self.server.call("GET", f"/apis/{self.group}/v1")
            return found.code == 200 and (short_name is None or short_name in text(found.body))

        if not wait_until(is_served, WAIT_SECONDS):
            raise RuntimeError(f"{self.group} is not served")

    def run(self) -> Iterator[Labelled]:
        for parts in self.source.get("definitions", []):
            yield text(parts), essence(self.try_definition(self.source | parts), None)
        for schema in self.source.get("schemas", []):
            yield text(schema), essence(self.try_definition({"spec": schema}), None)
        for spec in self.source.get("policies", []):
            policy = {"metadata": {"name": "a"}, "spec": spec | {"matchConstraints": {"resourceRules": [ANY_SECRET]}}}
            yield text(spec), essence(self.server.call("POST", POLICIES + "?dryRun=All", policy), None)
        for rule in self.source.get("costs", []):
            yield rule, self.estimate(rule)
        if self.source.keys() & {"objects", "steps"}:
            self.wait_until_served()
        for spec in self.source.get("objects", []):
            answer = self.server.call("POST", self.collection({}) + "?dryRun=All", self.thing({"spec": spec}, {}))
            yield text(spec), essence(answer, ["spec"])
        for number, step in enumerate(self.source.get("steps", []), 1):
            yield f"{number} {text(step)[:100]}", self.step(step, f"{self.source['name']}-{number}")

    def try_definition(self, parts: dict[str, Any]) -> Answer:
        return self.server.call("POST", DEFINITIONS + "?dryRun=All", self.definition(parts))

    def estimate(self, rule: str) -> dict[str, Any]:
        item = self.source["spec"] | {"x-kubernetes-validations": [{"rule": rule}]}
        for count in COST_PROBES:
            found = essence(self.try_definition({"spec": {"type": "array", "maxItems": count, "items": item}}), None)
            if found["code"] != 201:
                own = [error for error in found["errors"] if "total" not in error]
                return {"times": count, "errors": [error.split(".rule: ")[-1].split(" (try")[0] for error in own]}
        return found

    def collection(self, step: dict[str, Any]) -> str:
        return f"/apis/{self.group}/{step.get('in', 'v1')}/namespaces/default/things"

    def thing(self, content: dict[str, Any], step: dict[str, Any]) -> Any:
        return {"apiVersion": f"{self.group}/{step.get('in', 'v1')}", "kind": "Thing"} | content | {
            "metadata": {"name": step.get("name", "a")} | content.get("metadata", {})}

    def step(self, step: dict[str, Any], audit_id: str) -> dict[str, Any]:
        if "redefine" in step:
            return essence(self.redefine(self.source | step["redefine"]), None)
        headers = step.get("headers", {}) | ({"Audit-ID": audit_id, "Authorization": "Bearer " + step["as"]}
                                             if "as" in step else {})
        answer = self.send(step, headers)
        if "until" in step:
            wait_until(lambda: step["until"] in text(vars(self.send(step, headers))), WAIT_SECONDS)
            answer = self.send(step, headers)
        if "as" in step:
            return {"events": without_varying(self.server.audit_events(audit_id))}
        shown = step.get("show", self.source.get("show", ["spec"]))
        return essence(answer, shown and [part.replace("NAME", self.source["name"]) for part in shown])

    def send(self, step: dict[str, Any], headers: dict[str, str]) -> Answer:
        path = f"{self.collection(step)}/{step.get('name', 'a')}{step.get('at', '')}"
        if "create" in step:
            target = self.collection(step) + step.get("at", "")
            return self.server.call("POST", target, self.thing(step["create"], step))
        if "patch" in step:
            return self.server.call("PATCH", path, step["patch"], MERGE | headers)
        if "apply" in step:
            query = f"?fieldManager={step.get('by', 'one')}&force={text(step.get('force', False))}"
            return self.server.call("PATCH", path + query, self.thing(step["apply"], step),
                                    {"Content-Type": "application/apply-patch+yaml"})
        if "define" in step:
            return self.server.call("POST", DEFINITIONS, self.definition(step["define"]))
        method, target = step["send"].split()
        for name, value in (("THINGS", self.collection(step)), ("DEFINITIONS", DEFINITIONS), ("GROUP", self.group)):
            target = target.replace(name, value)
        body = json.loads(text(step.get("body")).replace("GROUP", self.group))
        return self.server.call(method, target, body, (MERGE if method == "PATCH" else {}) | headers)

    def redefine(self, parts: dict[str, Any]) -> Answer:
        """A new short name shows when the server has the change."""
        self.changes += 1
        mark = f"change{self.changes}"
        spec = merged(self.definition(parts)["spec"], {"names": {"shortNames": [mark]}})
        answer = self.server.call("PATCH", f"{DEFINITIONS}/things.{self.group}", {"spec": spec}, MERGE)
        if answer.code == 200:
            self.wait_until_served(mark)
        return answer
