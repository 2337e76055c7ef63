"""Requests to Services and pods, through the proxy of the API server or from a pod."""

from __future__ import annotations

import json
import math
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import Any, Iterator, NamedTuple, Optional, Union
from urllib.parse import quote

import _kubeproof
from _kubeproof import streams

from .blocks import must_be_entered
from .containers import Containers
from .errors import ApiError, Error, Unreachable
from .evidence import Tally
from .images import image
from .node_images import load_into_nodes
from .pod_traffic import PodTraffic, TrafficResults, hold_traffic
from .references import Reference, Target, container_port, parse_address, service_port

_MOST_RATE = 1000
_OF_AGENTS = "kubeproof-agents"  # the namespace
_URL_CHARACTERS = "/?&=%:@!$'()*+,;"


class Response(NamedTuple):
    """The response to `Cluster.http`. It is true in a condition only if its status is below 400.

    Attributes:
        status: the HTTP status code.
        text: the body.
        content_type: the Content-Type header.
    """

    status: int
    text: str
    content_type: str

    def json(self) -> Any:
        """Parses the body as JSON.

        >>> cluster.http("service/web:80/status").json()["version"]

        Backends: sim, process, remote
        """
        return json.loads(self.text)

    def __bool__(self) -> bool:
        return self.status < 400


class Traffic(TrafficResults):
    """The results of `Cluster.traffic`. They grow during its `with` block, and are complete after it.

    They are true in a condition only if there were requests, and none of them failed. In pytest, failures fail the test
    unless it uses their truth, `failures`, `longest_outage` or `errors` for more than printing,
    after the first failure.

    Backends: sim, process, remote
    """

    def __init__(self, running: streams.Traffic):
        super().__init__()
        self._running: Optional[streams.Traffic] = running
        self._final: dict[str, Any] = {}

    @property
    def requests(self) -> int:
        """The number of requests that have a result."""
        return int(self._counts()["requests"])

    @property
    def failures(self) -> int:
        """The number of requests that got no response in time, or a status of 400 or more."""
        self._use.note_read(self._counts()["failures"] == 0)
        return int(self._counts()["failures"])

    @property
    def longest_outage(self) -> float:
        """The longest time in which every request failed, in seconds. It is infinite if all requests failed."""
        self._use.note_read(self._counts()["failures"] == 0)
        counts = self._counts()
        return math.inf if 0 < counts["requests"] == counts["failures"] else float(counts["longestOutage"])

    @property
    def errors(self) -> dict[str, int]:
        """The number of failures for each error message."""
        self._use.note_read(self._counts()["failures"] == 0)
        return dict(self._counts()["errors"])

    def _counts(self) -> dict[str, Any]:
        return self._running.counts() if self._running else self._final

    def __bool__(self) -> bool:
        self._use.note_read(self._counts()["failures"] == 0)
        return self.requests > 0 and self.failures == 0

    def __repr__(self) -> str:
        errors = self.errors
        mostly = f", most often: {max(errors, key=errors.__getitem__)}" if errors else ""
        return (f"<Traffic: {self.failures} of {self.requests} requests failed, longest outage "
                f"{self.longest_outage:.2f} s{mostly}>")


class Requests(Containers):
    """The methods of a `Cluster` that send HTTP requests."""

    def http(self, ref: Reference, port: Union[int, str, None] = None, *, method: str = "GET", body: Any = None,
             content_type: str = "", namespace: Optional[str] = None, within: float = 30) -> Response:
        """Sends one HTTP request to a Service, a pod or a workload, through the proxy of the API server.

        It returns the application's response, whatever its status is. In the simulator, only the `http` command of
        `cluster.image` answers. For headers, cookies or binary data, pass `url(...)` to an HTTP library.

        Args:
            body: text is sent as it is, and any other value as JSON.

        Raises:
            Unreachable: the Service has no ready endpoint, or the pod did not answer. `eventually` retries this.

        >>> cluster.http("service/web:80/healthz").status
        200

        Backends: sim, process, remote
        """
        target = parse_address(self, ref, namespace, port)
        is_text = body is None or isinstance(body, str)
        text = (body or "") if is_text else json.dumps(body)
        content_type = content_type or (text and ("text/plain" if is_text else "application/json"))
        pending = self._kube.request(method.upper(), self._proxy_path(target), content_type, "*/*", text)
        self._cluster._note_proxy_use()
        if method.upper() != "GET":
            Tally.note_command()
        if not self._cluster._wait(pending, within):
            raise Unreachable(f"{target}: no response within {within:g} s")
        status, content_type, text = pending.take()
        response = Response(status, text.encode("utf-8", "surrogateescape").decode("utf-8", "replace"), content_type)
        _raise_if_from_proxy(target, response)
        return response

    @must_be_entered
    @contextmanager
    def traffic(self, ref: Reference, port: Union[int, str, None] = None, *, rate: float = 20, timeout: float = 2,
                namespace: Optional[str] = None) -> Iterator[Traffic]:
        """Sends GET requests to a Service or a pod in the background, for the duration of a `with` block.

        The result has `requests`, `failures`, `longest_outage` and `errors`. Requests go through the proxy of the API
        server, which picks a ready endpoint for each. So they bypass kube-proxy, and they fail while the API server
        is down. In the simulator, the same seed gives the same results.

        Args:
            rate: requests per second. They are sent whether or not earlier ones have returned.
            timeout: the seconds after which a request counts as failed.

        Raises:
            Error: the block ended before a request was sent.

        >>> with cluster.traffic("service/web:80", rate=20) as seen:
        ...     cluster.apply(Path("web-v2.yaml"))
        ...     cluster.rollout("deployment/web")
        >>> assert seen.longest_outage < 1, seen

        Backends: sim, process, remote
        """
        if not 0 < rate <= _MOST_RATE or not 0 < timeout <= 3600:
            raise ValueError(f"expected a rate above 0 and up to {_MOST_RATE}, and a timeout above 0 and up to 3600")
        target = parse_address(self, ref, namespace, port)
        if self._resources.named(target.kind).kind not in ("Service", "Pod"):
            raise ValueError(f"{target}: traffic needs a Service or a pod")
        running = streams.Traffic(self._cluster._held, self._proxy_path(target), 1 / rate, timeout)
        seen = Traffic(running)
        self._cluster._traffics.append(seen)
        try:
            yield seen
            running.stop()
            self._cluster._wait(running, timeout + 60)
        finally:
            running.stop()
            seen._final, seen._running = running.counts(), None
            self._cluster._traffics.remove(seen)
            self._cluster._note_proxy_use()
        if seen.requests == 0:
            raise Error(f"no request was sent to {target}, because the block took less than {1 / rate:g} s of the "
                        "cluster's time. Wait inside it, with cluster.rollout() or cluster.sleep()")
        seen._end(seen.failures)

    @must_be_entered
    def pod_traffic(self, service: str, *, namespace: Optional[str] = None,
                    **fields: Any) -> AbstractContextManager[PodTraffic]:
        """Sends requests to a Service from a pod in the cluster, for the duration of a `with` block.

        Unlike those of `traffic`, they pass through kube-proxy, and can use any method, TLS, gRPC, or a client's
        command. The block begins after a baseline without failures. The results cover each second that overlaps it.

        Args:
            fields: the keys of an experiment's `traffic`, such as `http`, `grpc`, `command`, `tls`, `ingress`, `rate`
                and `timeout`. On a remote cluster without agents, `image` must name an image of kubeproof.

        Raises:
            Error: the requests fail from the start, or they are no evidence, as redirects are.

        >>> with cluster.pod_traffic("service/api", http={"method": "POST", "path": "/orders"}, rate=200) as seen:
        ...     cluster.apply(Path("api-v2.yaml"))
        ...     cluster.rollout("deployment/api")
        >>> assert seen.success_rate >= 0.995 and seen.p99 < 0.3, seen

        Backends: process, remote
        """
        cluster = self._cluster
        if cluster.backend == "process" and "image" not in fields and not cluster.list("daemonsets", _OF_AGENTS):
            own = image("kubeproof-traffic", files={"/usr/local/bin/kubeproof": Path(_kubeproof.find_program())})
            load_into_nodes(cluster.kubeconfig.parent, own, "")
            fields["image"] = own.name
        return hold_traffic(service, namespace or cluster.namespace, fields, cluster._access_of_core())

    def _proxy_path(self, target: Target) -> str:
        owner = target.get(self)
        if owner["kind"] == "Service":
            place = f"services/{owner.name}:{service_port(owner, target.port)['port']}"
        else:
            pod = owner if owner["kind"] == "Pod" else self._first_ready_pod(target)
            place = f"pods/{pod.name}:{container_port(pod, target.port)}"
        path = quote(target.path.removeprefix("/"), safe=_URL_CHARACTERS)
        return f"/api/v1/namespaces/{owner.namespace}/{place}/proxy/{path}"


def _raise_if_from_proxy(target: Target, response: Response) -> None:
    """The API server reports its own failures as a Status object."""
    if response.status < 400 or not response.content_type.startswith("application/json"):
        return
    try:
        status = response.json()
    except ValueError:
        return
    if not isinstance(status, dict) or (status.get("kind"), status.get("apiVersion")) != ("Status", "v1"):
        return
    if response.status >= 500 or response.status == 400:  # 400: the pod has no address yet
        raise Unreachable(f"{target}: {status.get('message')}")
    raise ApiError.of(response.status, status)
