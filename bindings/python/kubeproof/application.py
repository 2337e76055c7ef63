"""Deploys an application from its own manifests, kustomization or chart."""

from __future__ import annotations

import json
import os
import tempfile
from functools import cached_property
from pathlib import Path
from typing import Any, Callable, Iterator, Mapping, Optional, Union

from .client_pod import ClientPod
from .errors import Error, Unsupported
from .images import Image
from .manifest_files import Manifest, manifests
from .objects import Object
from .own_images import pod_specs
from .references import container_port
from .rollout_status import ROLLING_KINDS, remaining, updates_on_delete
from .servers import Server, System
from .simulated import require_real_containers
from .stuck_pods import StuckPods
from .supervised_kill import Supervising

_Images = Mapping[str, Union[Image, Path, str]]
_Values = Union[Mapping[str, Any], str, Path, None]

_WORKLOADS = (*ROLLING_KINDS, "Job", "Pod")
_STEADY_TIME = 1.5


class _Workload(System):
    """Its servers are looked up when they are first needed, because a worker has none."""

    def __init__(self, cluster: Supervising, item: Object, client_pod: Callable[[], ClientPod]):
        super().__init__(cluster, item["kind"].lower(), item.name, item.namespace or cluster.namespace)
        self._client_pod = client_pod

    @cached_property
    def client_pod(self) -> ClientPod:  # type: ignore[override]
        """The default one."""
        return self._client_pod()

    @cached_property
    def servers(self) -> list[Server]:  # type: ignore[override]
        """Each has the first TCP port of its Service."""
        cluster = self._cluster
        item = cluster.get(self._reference, namespace=self.namespace)
        labels = item.at("spec.template.metadata.labels") or item.at("metadata.labels", {})
        services = [each for each in cluster.list("services", self.namespace) if _port_of(each)
                    and each.at("spec.selector") and each.at("spec.selector").items() <= labels.items()]
        if not services:
            raise Error(f"no Service has a TCP port of {self._reference}, so its clients have nothing to connect to")
        service = min(services, key=lambda each: (each.name != item.at("spec.serviceName"), each.name != self.name))
        host = service.name + ("" if self.namespace == cluster.namespace else f".{self.namespace}")
        is_headless = service.at("spec.clusterIP") == "None"
        port = _target_port(item, _port_of(service)) if is_headless else _port_of(service)["port"]
        if not is_headless or service.name != item.at("spec.serviceName"):
            return [Server(cluster, self, f"service/{service.name}", host, 0, port)]
        first = item.at("spec.ordinals.start", 0)
        return [Server(cluster, self, f"pod/{self.name}-{ordinal}", f"{self.name}-{ordinal}.{host}", ordinal, port)
                for ordinal in range(first, first + item.at("spec.replicas", 1))]


class Application(Mapping[str, System]):
    """The result of `Cluster.deploy`: its workloads, by references such as "deployment/api".

    >>> shop["deployment/api"].servers[0].url

    Backends: sim, process, remote
    """

    def __init__(self, workloads: list[System]):
        self._workloads = {each._reference: each for each in workloads}

    def __getitem__(self, reference: str) -> System:
        if reference.lower() not in self._workloads:
            raise KeyError(f"{reference} is none of {', '.join(self)}")
        return self._workloads[reference.lower()]

    def __iter__(self) -> Iterator[str]:
        return iter(self._workloads)

    def __len__(self) -> int:
        return len(self._workloads)

    def __repr__(self) -> str:
        return f"<Application of {', '.join(self)}>"


def deploy(cluster: Supervising, source: Manifest, images: _Images, values: _Values, name: str, within: float,
           client_pod: Callable[[], ClientPod]) -> Application:
    """See `Cluster.deploy`."""
    if isinstance(source, str) and "\n" not in source and not source.lstrip().startswith("{"):
        source = Path(source)
    deadline = cluster.now + within
    is_real = _has_real_containers(cluster)
    if images and not is_real:
        require_real_containers(cluster, "deploy with images")
    if isinstance(source, os.PathLike) and (Path(source, "Chart.yaml").is_file() or str(source).endswith(".tgz")):
        objects = _install(cluster, Path(source), images, values, name, within)
    elif values is not None or name:
        raise ValueError("values and name are for a Helm chart, and this is none")
    else:
        objects = [Object(json.loads(json.dumps(each))) for each in manifests(source)]
        _provide(cluster, objects, images, may_change=True)
        cluster.apply(objects)
    if is_real:
        client_pod()
    workloads = [each for each in objects if each["kind"] in _WORKLOADS and each.name]
    _await(cluster, workloads, max(deadline - cluster.now, 1), is_real)
    return Application([_Workload(cluster, each, client_pod) for each in workloads])


def _has_real_containers(cluster: Supervising) -> bool:
    try:
        require_real_containers(cluster, "")
    except Unsupported:
        return False
    return True


def _install(cluster: Supervising, chart: Path, images: _Images, values: _Values, name: str,
             within: float) -> list[Object]:
    """Returns the objects of the release, without its hooks."""
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(values if isinstance(values, Mapping) else {}, file)
        file.flush()
        name = name or chart.resolve().name.removesuffix(".tgz").replace(".", "-").replace("_", "-").lower()
        words = [name, str(chart), "--values", str(values) if isinstance(values, (str, Path)) else file.name]
        if cluster._consent:
            cluster._consent.install(cluster.namespace, name,
                                     lambda: cluster.helm("status", name, check=False).returncode == 0)
        if images:
            _provide(cluster, manifests(cluster.helm("template", *words).stdout), images, may_change=False)
        cluster.helm("upgrade", "--install", *words, f"--timeout={within:.0f}s", within=within + 30)
    return manifests(cluster.helm("get", "manifest", name).stdout)


def _provide(cluster: Supervising, objects: list[Object], images: _Images, may_change: bool) -> None:
    containers = [container for item in objects for spec in pod_specs(item)
                  for field in ("initContainers", "containers") for container in spec.get(field) or ()]
    users: dict[str, list[Any]] = {}
    for container in containers:
        users.setdefault(container.get("image", ""), []).append(container)
    keys = {reference: next((key for key in (reference, _repository(reference)) if key in images), None)
            for reference in users}
    for key in sorted(images.keys() - keys.values()):
        raise ValueError(f"images: no container has {key}; they have {', '.join(sorted(users))}")
    for reference, chosen in keys.items():
        if chosen is not None:
            name = _load(cluster, images[chosen], reference)
            if name != reference and not may_change:
                raise ValueError(f"images: the chart cannot use {name} in place of {reference}; name it in the values")
            for container in users[reference]:
                container["image"] = name
                if not isinstance(images[chosen], str):
                    container["imagePullPolicy"] = "IfNotPresent"


def _load(cluster: Supervising, image: Union[Image, Path, str], reference: str) -> str:
    """Returns the name under which the nodes have the image."""
    if isinstance(image, str):
        return image
    is_renamed = cluster.backend == "process"
    cluster.load_image(image, name=reference if is_renamed else "")
    return image.name if isinstance(image, Image) and not is_renamed else reference


def _repository(reference: str) -> str:
    directory, slash, name = reference.partition("@")[0].rpartition("/")
    return directory + slash + name.partition(":")[0]


def _await(cluster: Supervising, workloads: list[Object], within: float, is_real: bool) -> None:
    """A container without a readiness probe is ready as soon as it starts, so it must also stay up for a moment."""
    lacks_probe = any("readinessProbe" not in container for item in workloads for spec in pod_specs(item)
                      for container in spec.get("containers") or ())
    watched = [(item, StuckPods(cluster, item.namespace or cluster.namespace)) for item in workloads]
    waiting: list[str] = []
    since = cluster.now

    def is_ready() -> bool:
        nonlocal since
        waiting.clear()
        for item, stuck in watched:
            now = cluster.get(item["kind"], item.name, item.namespace or None)
            name = f"{item['kind'].lower()}/{item.name}"
            has_failed = now.condition("Failed") == "True"
            if problem := "it has failed" * has_failed if item["kind"] == "Job" else stuck.problem(now):
                raise cluster._timed_out(f"{name} does not start: {problem}", item.namespace or None)
            waiting.extend([] if _works(now) else [name])
        since = cluster.now if waiting else since
        return not waiting and cluster.now - since >= _STEADY_TIME * (lacks_probe and is_real)

    cluster._poll(is_ready, within + _STEADY_TIME,
                  lambda last: f"not ready within {within:.0f} s: {last or ', '.join(waiting)}", None)


def _works(item: Object) -> bool:
    if item["kind"] not in ROLLING_KINDS:
        return "True" in (item.condition("Ready"), item.condition("Complete")) or item.at("status.phase") == "Succeeded"
    if not updates_on_delete(item):
        return not remaining(item)
    wanted = item.at("status.desiredNumberScheduled", item.at("spec.replicas", 1))
    return bool(item.at("status.readyReplicas", item.at("status.numberReady", 0)) >= wanted)


def _port_of(service: Object) -> Any:
    return next((port for port in service.at("spec.ports", []) if port.get("protocol", "TCP") == "TCP"), None)


def _target_port(item: Object, port: Mapping[str, Any]) -> int:
    target: Optional[Union[int, str]] = port.get("targetPort")
    return target if isinstance(target, int) else container_port(item, target or str(port["port"]))
