#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""Programs see the same in containers of the bundled runtime and of containerd: compare.py PROGRAM [POD...]

Runs the pods of pods.yaml on a node of each kind, whose programs print what they see, and shows the lines that only one
of two has. Exits with 1 for a difference that is not listed in differences.yaml, and with 77 where containerd cannot
run. What is listed may be gone with other versions of containerd, runc and Linux.
"""
import contextlib
import hashlib
import io
import json
import os
import re
import subprocess
import sys
import tarfile
from typing import Any

import yaml

sys.dont_write_bytecode = True
FOLDER = os.path.dirname(os.path.abspath(__file__))
from harness.cluster import Cluster  # noqa: E402
from harness.containerd import Containerd, Node, prerequisites  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

TESTPOD = "kubeproof/testpod"
LOOKER = "docker.io/library/looker:1"

# Files of the image beside those of the test image, and what it says of itself.
FILES = {"etc/passwd": "root:x:0:0:root:/root:/bin/sh\nweb:x:33:34:web:/srv:/bin/sh\n",
         "etc/group": "root:x:0:\nweb:x:34:\nstaff:x:50:web,root\naudio:x:29:pulse,web\n",
         "srv/data/file": "of the image\n"}
ABOUT = {"Entrypoint": ["/testpod"], "User": "web:audio", "WorkingDir": "/srv",
         "Env": ["PATH=/bin:/srv", "FROM=the image"], "Volumes": {"/srv/data": {}, "/srv/none": {}},
         "StopSignal": "SIGQUIT"}

# Facts that no two runs have in common.
PASSING = [(re.compile(pattern), word) for pattern, word in (
    (r"[0-9a-f]{64}|[0-9a-f]{8}-[0-9a-f-]{27}|[0-9a-f]{12}", "ID"), (r"\b10\.\d+\.\d+\.\d+", "ADDRESS"),
    (r"\b(ours|theirs)\b", "NAMESPACE"), (r"(pipe|socket):\[\d+\]", r"\1"))]

Line = tuple[str, str]


def write_looker(archive: str, to: str) -> None:
    """The test image's archive again, with a layer and a configuration of its own."""
    with tarfile.open(archive) as source:
        files = [(entry.name, source.extractfile(entry)) for entry in source.getmembers()]
        blobs = {name: file.read() for name, file in files if file}

    def put(content: bytes) -> dict[str, Any]:
        digest = hashlib.sha256(content).hexdigest()
        blobs["blobs/sha256/" + digest] = content
        return {"digest": "sha256:" + digest, "size": len(content)}

    def read(about: dict[str, Any]) -> Any:
        return json.loads(blobs["blobs/sha256/" + about["digest"].split(":")[1]])

    index = json.loads(blobs["index.json"])
    manifest = read(index["manifests"][0])
    config = read(manifest["config"])
    layer = io.BytesIO()
    with tarfile.open(fileobj=layer, mode="w") as tree:
        for name, text in FILES.items():
            about = tarfile.TarInfo(name)
            about.size, about.mode, about.uid = len(text), 0o640, 33
            tree.addfile(about, io.BytesIO(text.encode()))
    fresh = {"mediaType": "application/vnd.oci.image.layer.v1.tar", **put(layer.getvalue())}
    config["rootfs"]["diff_ids"].append(fresh["digest"])
    config["config"] = ABOUT
    manifest["layers"].append(fresh)
    manifest["config"].update(put(json.dumps(config).encode()))
    names = {"io.containerd.image.name": LOOKER, "org.opencontainers.image.ref.name": "1"}
    index["manifests"] = [{**index["manifests"][0], **put(json.dumps(manifest).encode()), "annotations": names}]
    blobs["index.json"] = json.dumps(index).encode()
    blobs.pop("manifest.json", None)  # Docker's own list
    with tarfile.open(to, "w") as target:
        for name, content in blobs.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            target.addfile(entry, io.BytesIO(content))


def run_program(program: str, home: str, *words: str) -> None:
    done = subprocess.run([program, *words], env={"HOME": home, "PATH": os.environ["PATH"]}, capture_output=True,
                          text=True, check=False)
    if done.returncode != 0:
        raise AssertionError(f"{' '.join(words)}: {done.stdout}{done.stderr}")


def pod_of(name: str, spec: dict[str, Any], namespace: str, node: str) -> dict[str, Any]:
    containers = [{"args": ["inside"], "imagePullPolicy": "IfNotPresent", **container,
                   "image": LOOKER if "image" in container else TESTPOD} for container in spec["containers"]]
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": namespace},
            "spec": {"restartPolicy": "Never", "nodeName": node, "terminationGracePeriodSeconds": 0,
                     "automountServiceAccountToken": False, "enableServiceLinks": False, "dnsPolicy": "None",
                     "dnsConfig": {"nameservers": ["192.0.2.53"], "searches": ["example.test"]}, **spec,
                     "containers": containers}}


class Viewer:
    """Reads what the pods of one namespace saw."""

    def __init__(self, node: Node, namespace: str):
        self.node, self.namespace = node, namespace

    def k(self, *words: str, **options: Any) -> str:
        text: str = self.node.k("--namespace", self.namespace, *words, **options)
        return text

    def status(self, name: str) -> dict[str, Any]:
        status: dict[str, Any] = json.loads(self.k("get", "pod", name, "-o", "json"))["status"]
        return status

    def has_looked(self, name: str) -> bool:
        status = self.status(name)
        container = status.get("containerStatuses", [{}])[0]
        return status.get("phase") in ("Succeeded", "Failed") or container.get("restartCount", 0) > 0

    def lines(self, name: str) -> list[Line]:
        if not wait_until(lambda: self.has_looked(name), 60):
            return [("the pod", json.dumps(self.status(name)) + self.k("get", "events"))]
        former = ["--previous"] if self.status(name)["containerStatuses"][0]["restartCount"] else []
        text = self.k("logs", name, *former)
        for pattern, word in PASSING:
            text = pattern.sub(word, text)
        found = []
        for line in text.replace("\r", "").splitlines():
            subject, _, fact = line.partition(": ")
            found.append((subject, fact))
        return found or [("the pod", "said nothing: " + json.dumps(self.status(name)))]


def only_in(one: list[Line], other: list[Line]) -> list[Line]:
    rest = list(other)
    found = []
    for line in one:
        if line in rest:
            rest.remove(line)
        else:
            found.append(line)
    return found


class Known:
    """The differences that have a reason."""

    def __init__(self) -> None:
        with open(os.path.join(FOLDER, "differences.yaml"), encoding="utf-8") as file:
            self.entries = yaml.safe_load(file)
        self.seen = [False] * len(self.entries)

    def has(self, pod: str, runtime: str, line: Line) -> bool:
        for i, entry in enumerate(self.entries):
            fact = entry.get(runtime, entry.get("fact", ".*"))
            if (re.fullmatch(entry["subject"], line[0]) and re.fullmatch(fact, line[1])
                    and pod in entry.get("pods", [pod])):
                self.seen[i] = True
                return True
        return False

    def gone(self) -> list[str]:
        return [str(entry) for entry, seen in zip(self.entries, self.seen) if not seen]


def compare(node: Node, chosen: list[str]) -> int:
    with open(os.path.join(FOLDER, "pods.yaml"), encoding="utf-8") as file:
        pods = {name: spec for name, spec in yaml.safe_load(file).items() if not chosen or name in chosen}
    views = {namespace: Viewer(node, namespace) for namespace in ("ours", "theirs")}
    for (namespace, view), name in zip(views.items(), ("node-1", "node-c")):
        node.k("create", "namespace", namespace)
        assert wait_until(lambda: "default" in view.k("get", "serviceaccounts"), 30)
        for pod, spec in pods.items():
            view.k("create", "-f", "-", stdin=json.dumps(pod_of(pod, spec, namespace, name)))
    known = Known()
    problems = 0
    for pod in pods:
        ours, theirs = (view.lines(pod) for view in views.values())
        unlisted = [(mark, line) for mark, lines in (("bundled   ", only_in(ours, theirs)),
                                                     ("containerd", only_in(theirs, ours)))
                    for line in lines if not known.has(pod, mark.strip(), line)]
        print(f"{pod}: {len(ours)} facts, {len(unlisted) or 'no'} differences that are not listed", flush=True)
        for mark, (subject, fact) in sorted(unlisted, key=lambda entry: entry[1][0]):
            print(f"  {mark} {subject}: {fact}")
        problems += len(unlisted)
    for entry in [] if chosen else known.gone():
        print("listed, and the same here: " + entry)
    return 1 if problems else 0


def run(program: str, kubectl: str, folder: str, chosen: list[str]) -> int:
    with contextlib.ExitStack() as stack:
        containerd = Containerd(folder)
        stack.callback(containerd.end)

        class Real(Cluster):
            containers = "--runtime=process"

        cluster = Real(program, "--nodes=1", "--data-dir=data")
        stack.callback(cluster.end)
        run_program(program, cluster.home, "image", "export", TESTPOD, folder + "/testpod.tar")
        write_looker(folder + "/testpod.tar", folder + "/looker.tar")
        run_program(program, cluster.home, "image", "import", folder + "/looker.tar", "--name", LOOKER)
        for archive in ("/testpod.tar", "/looker.tar"):
            imported = containerd.ctr("images", "import", folder + archive)
            assert imported.returncode == 0, imported
        node = Node(program, kubectl, cluster, containerd)
        stack.callback(node.end)
        code = compare(node, chosen)
    return code


def main() -> int:
    program = os.path.realpath(sys.argv[1])
    with prerequisites(program) as (kubectl, folder):
        return run(program, kubectl, folder, sys.argv[2:])


if __name__ == "__main__":
    sys.exit(main())
