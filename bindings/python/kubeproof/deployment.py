"""Deploys a system under test, and the pods from which its clients call."""

from __future__ import annotations

import re
import threading
from pathlib import Path
from typing import Any, Mapping, Optional, Sequence, Union

from .application import Application, deploy
from .client_pod import ClientPod
from .connections import Connections
from .errors import Error, Forbidden, Unsupported
from .images import DATA_DIRECTORY, Image
from .log_keeper import LogKeeper
from .manifest_files import Manifest
from .pod_ports import RESTRICTED, helper_container
from .program import Program
from .servers import Stateful
from .simulated import require_real_containers
from .socket_routing import routing_through
from .supervised_kill import CONTROL_PORT, Supervising

_SUPERVISOR = "/kubeproof/testpod"
_DEFAULT_CLASS = "metadata.annotations.storageclass.kubernetes.io/is-default-class"
_FIELDS = {"POD_NAME": "metadata.name", "POD_IP": "status.podIP",
           "ORDINAL": "metadata.labels['apps.kubernetes.io/pod-index']"}


class Deploying(Supervising):
    """The methods of a `Cluster` that deploy a system for a run."""

    _cluster: Deploying  # itself

    def __init__(self, cluster: Deploying):
        super().__init__(cluster)
        self._client_pods: dict[tuple[str, str], ClientPod] = {}
        self._client_pods_lock = threading.RLock()
        self._reached: set[tuple[str, int]] = set()  # through the client pods
        self._log_keeper = LogKeeper(cluster)
        self._has_deployed = False
        self._programs: list[Program] = []
        self._loaded: set[Image] = set()

    def deploy(self, source: Manifest, *, images: Optional[Mapping[str, Union[Image, Path, str]]] = None,
               values: Union[Mapping[str, Any], str, Path, None] = None, name: str = "",
               within: float = 180) -> Application:
        """Deploys manifests, a kustomization or a Helm chart unchanged, and waits until all its workloads are ready.

        With real containers, this process can then reach the Services by their names, as after `client_pod`, and the
        logs of all containers are kept for the reports.

        Args:
            source: a path, or anything that `apply` takes.
            images: for an image that the manifests name, with or without its tag, the result of `kubeproof.image` or
                the path of an archive. A string is the name of another image, which does not work for a chart.
            values: of a chart, as a dictionary or as the path of a file.
            name: the name of a chart's release. The default is that of its directory.

        >>> shop = cluster.deploy("deploy/", images={"shop": kp.image("shop", base="python", source=".")})
        >>> cluster.run(Orders(), on=shop["deployment/api"], nemesis=kp.nemesis.kill(shop["deployment/worker"]))

        Backends: sim, process, remote
        """
        self._has_deployed = True
        self._log_keeper.begin()
        return deploy(self, source, images or {}, values, name, within, self.client_pod)

    def stateful(self, image: Union[Image, str], command: Union[str, Sequence[str]], *, port: int, replicas: int = 1,
                 name: str = "", env: Optional[Mapping[str, str]] = None, storage: Optional[str] = "1Gi",
                 storage_faults: bool = False, within: float = 180) -> Stateful:
        """Deploys a StatefulSet with a headless Service and a volume at /data, and waits until all servers listen.

        The pods start together, and know each other as "NAME-0.NAME", "NAME-1.NAME" and so on. They have the variables
        POD_NAME, POD_IP and ORDINAL. A supervisor runs the command, so the fault `kill` keeps a server down for exactly
        as long as it lasts, without the kubelet's back-off. The container ends if the server exits by itself.

        Args:
            image: the result of `kubeproof.image`, or the name of an image that the nodes have or can pull.
            command: the words of the server's command, or a script for `sh`. It runs again after each kill.
            port: the port that clients connect to. A pod is ready when it accepts connections there.
            name: the default is the image's.
            storage: the size of each PersistentVolumeClaim. With None, the volume is an emptyDir, which outlasts a kill
                but not the pod.
            storage_faults: allows the faults `power-cut`, `truncate-file` and `corrupt-file`, which destroy data in
                /data. The supervisor then follows every write of the server, which slows it down.

        >>> db = cluster.stateful(kp.image("redis", packages=["redis-server"]), "redis-server", port=6379)

        Backends: process, remote
        """
        cluster = self._cluster
        require_real_containers(cluster, "stateful")
        reference = image.name if isinstance(image, Image) else image
        name = name or re.split("[:@]", reference.rpartition("/")[2])[0]
        if not command or replicas < 1 or not 0 < port < 65536 or port == CONTROL_PORT:
            raise ValueError(f"expected a command, at least one replica, and a port other than {CONTROL_PORT}")
        if storage is not None:
            self._require_default_storage_class()
        if isinstance(image, Image) and image not in self._loaded:
            self.load_image(image)
            self._loaded.add(image)
        words = ["sh", "-c", command] if isinstance(command, str) else [str(word) for word in command]
        pod = _pod_spec(cluster, image, words, port, env or {}, storage_faults)
        for manifest in _manifests(name, replicas, port, pod, storage):
            self.create(manifest)
        client_pod = self.client_pod()
        pods = self.rollout(f"statefulset/{name}", within=within).pods
        self._supervised.update((each.namespace, each.name) for each in pods)
        for each in pods:
            (self._with_storage_faults.add if storage_faults else self._with_storage_faults.discard)(
                (each.namespace, each.name))
        # The cluster's DNS may have cached that these names did not exist.
        self.eventually(lambda: all(client_pod.resolve(f"{each.name}.{name}") for each in pods), within=within,
                        what=f"the DNS records of {name}")
        system = Stateful(cluster, name, replicas, port, client_pod)
        system.sync()
        return system

    def client_pod(self, name: str = "client", *, node: str = "") -> ClientPod:
        """Returns the pod of this name from which clients call, and creates it if it is new. It uses `image`.

        From the first call until the cluster closes, this process reaches the cluster's pods and Services through the
        pod "client", by name or by address. So drivers that discover members work unchanged, also those that connect
        in C. Before each connection, the pod opens and closes one of its own, so that `connect` fails if that does.

        Outside of a run, a failed connection counts if the same destination accepts one at another time of the test.
        Otherwise the test has no verdict, unless the Service or the pod exists, has that port, answers through its
        kubelet, and is still closed to the client pod when the test ends.

        >>> cluster.client_pod()
        >>> requests.get("http://web:8080/")

        Backends: process, remote
        """
        require_real_containers(self._cluster, "client_pod")
        key = self.namespace, name
        with self._client_pods_lock:
            is_new = key not in self._client_pods
            if is_new:
                pod = self._client_pods[key] = ClientPod(self._cluster, name, node)
                self._cleanups.enter_context(routing_through(Connections(pod, self._reached)))
        if not is_new:
            self._client_pods[key]._restore()
        return self._client_pods[key]

    def program(self, command: Sequence[Union[str, Path]], *, name: str = "", env: Optional[Mapping[str, str]] = None,
                cwd: Union[str, Path, None] = None) -> Program:
        """Starts a program on this machine, such as an operator. Its KUBECONFIG leads through a proxy that injects API
        faults, and gives it the permissions of the test.

        >>> operator = cluster.program(["./bin/manager"])
        >>> with cluster.faults.inject("conflict", operator, probability=0.5): ...
        >>> operator.wait_converged()

        Backends: process, remote
        """
        if isinstance(command, str) or not command:
            raise TypeError(f"command: expected a list of words, such as [\"./manager\", \"-v\"], got {command!r}")
        if self.backend == "sim":
            raise Unsupported('the simulator cannot run programs; use the marker kubeproof(backend="process")')
        name = name or f"{Path(command[0]).name}#{len(self._programs) + 1}"
        if name in [each.name for each in self._programs]:
            raise ValueError(f"there is already a program named {name}")
        program = Program(self, command, name, env or {}, cwd)
        self._programs.append(program)
        return program

    def _require_default_storage_class(self) -> None:
        try:
            classes = self.list("storageclasses")
        except Forbidden:
            return
        if not any(each.at(_DEFAULT_CLASS) == "true" for each in classes):
            raise Error("the cluster has no default StorageClass; with storage=None, the servers use an emptyDir")


def _literal(text: str) -> str:
    """The kubelet would expand $(NAME), and turn $$ into $."""
    return text.replace("$", "$$")


def _pod_spec(cluster: Deploying, image: Union[Image, str], command: Sequence[str], port: int,
              env: Mapping[str, str], storage_faults: bool) -> dict[str, Any]:
    supervisor = {"name": "kubeproof", "mountPath": _SUPERVISOR.rpartition("/")[0]}
    variables = [{"name": name, "valueFrom": {"fieldRef": {"fieldPath": path}}} for name, path in _FIELDS.items()]
    user = image.user if isinstance(image, Image) else 0
    following = ["--volume", DATA_DIRECTORY, "--scratch", "/tmp"] * storage_faults
    server = {"name": "server", "image": image.name if isinstance(image, Image) else image,
              "imagePullPolicy": "IfNotPresent",
              "command": [_SUPERVISOR, "supervise", *following, str(CONTROL_PORT), str(port), *map(_literal, command)],
              "env": [*variables, *({"name": name, "value": _literal(str(value))} for name, value in env.items())],
              "ports": [{"containerPort": port}], "readinessProbe": {"tcpSocket": {"port": port}, "periodSeconds": 1},
              "volumeMounts": [supervisor, {"name": "data", "mountPath": DATA_DIRECTORY}],
              "securityContext": RESTRICTED if user else {}}
    install = {**helper_container(cluster, "supervisor", "install", _SUPERVISOR), "volumeMounts": [supervisor]}
    # The variables of Services, such as REDIS_PORT, would configure some servers.
    return {"initContainers": [install], "containers": [server], "volumes": [{"name": "kubeproof", "emptyDir": {}}],
            "terminationGracePeriodSeconds": 5, "enableServiceLinks": False,
            "securityContext": {"fsGroup": user, "fsGroupChangePolicy": "OnRootMismatch"} if user else {}}


def _manifests(name: str, replicas: int, port: int, pod: dict[str, Any],
               storage: Optional[str]) -> list[dict[str, Any]]:
    labels = {"app": name}
    claims = [] if storage is None else [{"metadata": {"name": "data"}, "spec": {
        "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": storage}}}}]
    volumes = pod["volumes"] + [{"name": "data", "emptyDir": {}}] * (storage is None)
    return [{"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": {
                "clusterIP": "None", "publishNotReadyAddresses": True, "selector": labels, "ports": [{"port": port}]}},
            {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name}, "spec": {
                "serviceName": name, "replicas": replicas, "podManagementPolicy": "Parallel",
                "selector": {"matchLabels": labels}, "volumeClaimTemplates": claims,
                "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"},
                "template": {"metadata": {"labels": labels}, "spec": {**pod, "volumes": volumes}}}}]
