#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../../.ci/python" "$0" "$@"'
"""Makes vocabulary.json from the requests that the catalogue's tests send.

    kubeproof conform list --requests | chaos/hunt/kubernetes/derived/distill.py \\
        > chaos/hunt/kubernetes/derived/vocabulary.json

For each kind, the result has its `objects` in a plain form, the `features` that tests add to them as JSON merge
patches, the patches of its `subresources`, and the kinds that tests create `beside` it. The features of pods and of
containers apply to each kind with a template. A CRD has the custom resources of its test as `instances`. A name that
refers to another object becomes "@KIND", and a label becomes "@label".
"""

import collections
import json
import re
import sys
from typing import Any, Iterator, NamedTuple

import yaml

Json = Any
MOST_OBJECTS = 12
MOST_VALUES = 8  # of one field
MOST_BYTES = 900
MOST_PODS = 6
MOST_KINDS = 8  # a test with more is about all kinds, and does not show which belong together
CRD = "CustomResourceDefinition"
GROUP = "hunt-namespace.test"
ZONE = "topology.kubernetes.io/zone"
# These would tie a trial to the test's own cluster, let it reach other trials, or concern only a real kubelet.
LEFT_OUT = {"status", "nodeName", "nodeSelector", "namespaceSelector", "namespaces", "namespace", "schedulerName",
            "securityContext", "command", "args", "image", "imagePullPolicy", "lifecycle", "livenessProbe",
            "readinessProbe", "startupProbe", "nodePort", "healthCheckNodePort", "clusterIPs", "externalIPs",
            "globalDefault", "uid", "resourceVersion", "allNodes", "terminationMessagePath"}
HOLD = "example.test/hold"  # the oracles know that nobody removes this finalizer
CONTAINER = {"name": "main", "image": "example.test/main:1"}
ENUMERATION = re.compile("(type|policy|mode|modes|operator|effect|action|format|protocol|scopes)$", re.IGNORECASE)
TARGET = re.compile(r"/apis?/(?P<version>(?:[^/]+/)?v\d\w*)/(?:namespaces/[^/]+/)?(?P<plural>[a-z]+)(?P<rest>/[^?]*)?$")


class Write(NamedTuple):
    version: str
    kind: str
    body: Json
    is_creation: bool
    subresource: str = ""


def walk(value: Json, path: str = "") -> Iterator[tuple[str, dict[str, Json], str]]:
    """Yields the path, the parent and the key of each string."""
    if isinstance(value, list):
        for item in value:
            yield from walk(item, path)
    elif isinstance(value, dict):
        for key, member in value.items():
            if isinstance(member, str):
                yield f"{path}.{key}", value, key
            yield from walk(member, f"{path}.{key}")


def reference_key(path: str) -> str:
    return ".".join(path.split(".")[-2:])


def learn_references(tests: list[list[Write]]) -> dict[str, str]:
    """A field refers to a kind if it mostly has the name of such an object in the same test."""
    votes: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    for test in tests:
        names = {(write.body["metadata"].get("name"), write.kind) for write in test if write.is_creation}
        for write in test:
            for path, parent, key in walk({"spec": write.body.get("spec"), "roleRef": write.body.get("roleRef")}):
                if key.lower().endswith("name") and not path.endswith(("metadata.name", "ontainers.name")):
                    votes[reference_key(path)].update([kind for name, kind in names if name == parent[key]
                                                       and kind != write.kind] + ["*"])
    likeliest = {key: [each for each in counts.most_common() if each[0] != "*"][:1] for key, counts in votes.items()}
    return {key: best[0][0] for key, best in likeliest.items() if best and best[0][1] > 0.4 * votes[key]["*"]}


def for_played_nodes(value: dict[str, Json], key: str) -> dict[str, Json]:
    """Replaces the names, labels and taints of the test's nodes with those that a trial's nodes have."""
    if value.get("topologyKey") not in (None, "kubernetes.io/hostname"):
        return {**value, "topologyKey": ZONE}
    if key == "tolerations" and value.get("key") and "kubernetes.io/" not in value["key"]:
        return {**value, "key": "example.test/taint", "operator": "Exists", "value": ""}
    if key not in ("nodeSelectorTerms", "preference"):
        return value
    targets = {"matchExpressions": (ZONE, "east"), "matchFields": ("metadata.name", "hunt-namespace")}
    return {name: [{**term, "key": label, "values": [text][:len(term.get("values") or [])]} for term in value[name]]
            for name, (label, text) in targets.items() if value.get(name)}


def with_common_names(ports: list[Json]) -> list[Json]:
    """Lets the ports of Services refer to those of containers, whichever tests they are from."""
    renamed = []
    for number, port in enumerate(ports):
        key = "name" if isinstance(port, dict) and "containerPort" in port else "targetPort"
        is_named = isinstance(port, dict) and isinstance(port.get(key), str)
        renamed.append({**port, key: "web" + "-b" * number} if is_named else port)
    return renamed


def cleaned(value: Json, key: str = "") -> Json:
    if isinstance(value, list):
        return [cleaned(item, key) for item in (with_common_names(value) if key == "ports" else value)]
    if not isinstance(value, dict):
        is_count = key.endswith(("eplicas", "parallelism", "completions")) and isinstance(value, int)
        return min(value, MOST_PODS) if is_count else value
    if value.get("finalizers"):
        value = {**value, "finalizers": [HOLD]}
    value = for_played_nodes(value, key)
    is_plain_selector = key == "selector" and not {"matchLabels", "matchExpressions"} & value.keys()
    if value and (key in ("labels", "matchLabels") or is_plain_selector):
        return {"app": "@label"}
    kept = {name: cleaned(member, name) for name, member in value.items()
            if name not in LEFT_OUT and not name.startswith("$") and "kubeproof.test" not in name
            and (name != "clusterIP" or member == "None") and "is-default" not in name}
    return {**kept, "image": CONTAINER["image"]} if key.endswith("ontainers") else kept


def normalized(write: Write, references: dict[str, str]) -> Json:
    body = cleaned({key: value for key, value in write.body.items() if key not in ("apiVersion", "kind", "metadata")})
    for path, parent, key in walk(body):
        if key == "name" and isinstance(parent.get("kind"), str) and parent["kind"] not in ("User", "Group"):
            parent[key] = "@" + parent["kind"]
        elif reference_key(path) in references and parent[key]:
            parent[key] = "@" + references[reference_key(path)]
    return json.loads(re.sub(r"kubeproof-r2h4r5[\w-]*", "hunt-namespace", json.dumps(body)))


def nested(path: list[str], value: Json) -> Json:
    return nested(path[:-1], {path[-1]: value}) if path else value


def take_features(kind: str, holder: Json, path: list[str], features: dict[str, dict[str, list[Json]]]) -> None:
    """Collects the fields below `path`, and reduces the pod templates among them to their plain form."""
    for key, value in list(holder.items()):
        if isinstance(value, dict) and (key in ("spec", "jobTemplate") or (key == "template" and "spec" in value)):
            is_pod = key == "template" or kind == "Pod"
            pod = value.get("spec") if key == "template" else value
            if is_pod and isinstance(pod, dict):
                take_pod(pod, features)
            else:
                take_features(kind, value, [*path, key], features)
        elif key != "metadata":
            features[kind][".".join([*path, key])].append(nested([*path, key], value))


def take_pod(pod: Json, features: dict[str, dict[str, list[Json]]]) -> None:
    containers = pod.get("containers")
    for key, value in containers[0].items() if isinstance(containers, list) and containers else ():
        if key not in CONTAINER and key != "volumeMounts":
            features["Container"][key].append({key: value})
    for key in [key for key in pod if key != "restartPolicy"]:
        value = pod.pop(key)
        if key != "containers":
            features["PodSpec"][key].append({key: value})
    pod["containers"] = [CONTAINER]


def shape(value: Json) -> str:
    return re.sub(r'(?<=: )"[^"@]{14,}"', '""', json.dumps(value, sort_keys=True))


def traits(value: Json, key: str = "") -> set[str]:
    """The fields that a value uses, each with its parent, and the values of those that look like enumerations."""
    if isinstance(value, list):
        return {trait for item in value for trait in traits(item, key)}
    if not isinstance(value, dict):
        return {f"{key}={value}"} if ENUMERATION.search(key) or isinstance(value, bool) else set()
    if key in ("properties", "data", "annotations"):  # the keys are names
        return traits(list(value.values()), "item")
    return {trait for name, member in value.items() for trait in {f"{key}.{name}", *traits(member, name)}}


def varied(values: list[Json], most: int, most_bytes: int = MOST_BYTES) -> list[Json]:
    """The most common ones, which are likely to be valid, a spread of the others, and those that add traits."""
    examples = {shape(value): value for value in reversed(values) if len(json.dumps(value)) <= most_bytes}
    counts = collections.Counter(shape(value) for value in values if shape(value) in examples)
    ranked = sorted(counts, key=lambda each: (-counts[each], len(each), each))
    rest = ranked[most // 2:]
    chosen = ranked[:most // 2] + rest[::max(1, -(-len(rest) // (most // 2)))]
    for _ in range(most):
        known = traits([examples[each] for each in chosen])
        gains = {each: len(traits(examples[each]) - known) for each in ranked}
        if any(gains.values()):
            chosen.append(max(gains, key=gains.__getitem__))
    return [examples[each] for each in chosen]


def read_tests(lines: Iterator[str], kinds: dict[str, str]) -> list[list[Write]]:
    tests = []
    for line in lines:
        behaviour = json.loads(line)
        writes = []
        for request in behaviour["requests"]:
            target = TARGET.match(request["target"])
            body = request["body"]
            is_object = isinstance(body, dict) and request["method"] != "DELETE"
            if not target or target["plural"] not in kinds or not is_object:
                continue
            subresource = "".join((target["rest"] or "").split("/")[2:3])
            is_creation = request["method"] == "POST" and isinstance(body.get("metadata"), dict)
            if not subresource or request["method"] == "PATCH":
                writes.append(Write(target["version"], kinds[target["plural"]], body, is_creation, subresource))
        # Most objects of that area are invalid on purpose.
        if not behaviour["id"].startswith("validation/"):
            tests.append(writes)
    return tests


def subresource_patch(write: Write) -> Json:
    patch = {key: value for key, value in write.body.items() if key in ("spec", "status")}
    if write.subresource == "status":
        return patch
    patch = cleaned(patch)
    for container in patch.get("spec", {}).get("containers", []):
        container.pop("image")
        container["name"] = CONTAINER["name"]
    return patch


def custom_kinds(tests: list[list[Write]]) -> dict[str, Json]:
    """Gives all CRDs the same names, so that one can take the versions of another."""
    definitions, specs = [], []
    for test in tests:
        instances = [{"spec": write.body["spec"]} for write in test if write.kind == "Thing" and "spec" in write.body]
        specs += instances
        for write in test:
            versions = write.body.get("spec", {}).get("versions") if write.kind == CRD and write.is_creation else None
            if versions and any(version.get("name") == "v1" for version in versions):
                spec = {"group": GROUP, "scope": "Namespaced", "names": {"plural": "things", "kind": "Thing"},
                        "versions": versions}
                definitions.append({"apiVersion": write.version, "kind": CRD, "spec": spec,
                                    "instances": varied(instances, 4, MOST_BYTES // 4)})
    definitions = varied(definitions, 4 * MOST_OBJECTS, 2 * MOST_BYTES)
    return {CRD: {"objects": definitions, "beside": {"Thing": 100}},
            "Thing": {"objects": [{"apiVersion": GROUP + "/v1", "kind": "Thing"}],
                      "beside": {"Thing": 10, "ResourceQuota": 1},
                      "features": varied(specs, 2 * MOST_OBJECTS, MOST_BYTES // 4)}}


def builtin_kinds(tests: list[list[Write]]) -> dict[str, Json]:
    references = learn_references(tests)
    objects: dict[str, list[Json]] = collections.defaultdict(list)
    features: dict[str, dict[str, list[Json]]] = collections.defaultdict(lambda: collections.defaultdict(list))
    subresources: dict[str, dict[str, list[Json]]] = collections.defaultdict(lambda: collections.defaultdict(list))
    beside: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    for test in tests:
        created = collections.Counter(write.kind for write in test if write.is_creation)
        for kind in created if len(created) <= MOST_KINDS else ():
            beside[kind].update(other for other in created if other != kind or created[kind] > 1)
        for write in test:
            if write.subresource:
                subresources[write.kind][write.subresource].append(subresource_patch(write))
                continue
            body = normalized(write, references)
            take_features(write.kind, body, [], features)
            if write.is_creation:
                objects[write.kind].append({"apiVersion": write.version, "kind": write.kind, **body})
    return {
        kind: {
            "objects": varied(objects[kind], MOST_OBJECTS), "beside": beside[kind],
            "features": [each for _, values in sorted(features[kind].items()) for each in varied(values, MOST_VALUES)],
            "subresources": {name: varied([patch for patch in patches if patch], MOST_VALUES)
                             for name, patches in subresources[kind].items() if any(patches)}}
        for kind in {*objects, *features}}


def main() -> None:
    with open(__file__.replace("distill.py", "kinds.yaml"), encoding="utf-8") as file:
        kinds = {re.sub("y$", "ie", re.sub("ss$", "sse", kind.lower())).removesuffix("s") + "s": kind
                 for kind in yaml.safe_load(file)}
    tests = read_tests(sys.stdin, kinds)
    builtin = builtin_kinds([[write for write in test if write.kind not in (CRD, "Thing")] for test in tests])
    entries = [f'"{kind}": ' + json.dumps(entry, sort_keys=True).replace("}, {", "},\n  {")
               for kind, entry in sorted({**builtin, **custom_kinds(tests)}.items())]
    print("{\n" + ",\n".join(entries) + "\n}")


if __name__ == "__main__":
    main()
