"""Traffic from a pod in the cluster, which takes the same way as that of real callers."""

from __future__ import annotations

from contextlib import contextmanager
from typing import Any, Iterator, Mapping, Optional

import _kubeproof

from .assertions import place_of_caller
from .errors import Error
from .fault_fields import experiment_source, traffic_entry
from .unasserted import Results


class TrafficResults:
    """The base class of the results of traffic. Failures fail a test that never reads a figure about them."""

    def __init__(self) -> None:
        self._use = Results("traffic", "assert a limit for `failures` or the outage after its `with` block")
        self._place = place_of_caller()

    def _end(self, failures: int) -> None:
        self._use.add(failures == 0, repr(self), (), self._place)


class PodTraffic(TrafficResults):
    """The results of `Cluster.pod_traffic`. They can be read after its `with` block.

    They are true in a condition only if there were requests, and none of them failed. In pytest, failures fail the test
    unless it uses their truth, `failures`, `success_rate` or `outage` for more than printing.

    Attributes:
        request: the request that was sent, such as "GET /cart over TLS".

    Backends: process, remote
    """

    def __init__(self, request: str):
        super().__init__()
        self.request = request
        self._results: Optional[dict[str, Any]] = None

    @property
    def requests(self) -> int:
        """The number of requests, or of commands."""
        return int(self._figure("requests"))

    @property
    def failures(self) -> int:
        """The number of those that failed."""
        self._use.note_read(self._figure("failed") == 0)
        return int(self._figure("failed"))

    @property
    def success_rate(self) -> float:
        """The share of those that succeeded, from 0 to 1."""
        self._use.note_read(self._figure("failed") == 0)
        return 1 - self.failures / self.requests

    @property
    def outage(self) -> float:
        """The sum of the periods in which failures were at most a second apart, in seconds."""
        self._use.note_read(self._figure("failed") == 0)
        return float(self._figure("outageMs")) / 1000

    @property
    def p50(self) -> float:
        """The median latency of the successes, in seconds. It is infinite if there were none."""
        return self._latency("p50Ms")

    @property
    def p99(self) -> float:
        """The 99th percentile of that latency."""
        return self._latency("p99Ms")

    def _latency(self, name: str) -> float:
        return float(self._figure(name)) / 1000 if self.failures < self.requests else float("inf")

    def _figure(self, name: str) -> Any:
        if self._results is None:
            raise Error("the results of pod_traffic are known only after its `with` block has ended without an error")
        return self._results[name]

    def __bool__(self) -> bool:
        self._use.note_read(self._figure("failed") == 0)
        return self.requests > 0 and self.failures == 0

    def __repr__(self) -> str:
        if self._results is None:
            return f"<PodTraffic: {self.request}>"
        first = f", first with: {self._results['error']}" if self.failures else ""
        return (f"<PodTraffic: {self.failures} of {self.requests} failed{first}; outage {self.outage:.2f} s, "
                f"p99 {self.p99:.3f} s; {self.request}>")


@contextmanager
def hold_traffic(service: str, namespace: str, fields: Mapping[str, Any],
                 access: tuple[str, str]) -> Iterator[PodTraffic]:
    """`access` is a kubeconfig and its context. The pod is removed even if the test is killed."""
    spec = {"namespace": namespace, "traffic": [traffic_entry("test", service, fields)],
            # An experiment needs an objective, which is not used here.
            "steadyState": [{"name": "requests succeed", "traffic": "test", "successRate": "100%"}]}
    source = experiment_source("python-traffic", spec)
    _kubeproof.validate_experiment(source)
    with _kubeproof.pod_traffic(source, *access) as results:
        seen = PodTraffic(results["request"])
        yield seen
    if results["doubts"]:
        raise Error("the traffic is no evidence: " + "; ".join(results["doubts"]))
    seen._results = results["traffic"]
    seen._end(seen.failures)
