"""The facts about a test from which the core decides whether the test can have noticed a fault."""

from __future__ import annotations

from .evidence import Tally
from .supervised_kill import Supervising


class Witnesses:
    """The activity of a test since one of its faults began.

    Attributes:
        tally: that of the nemesis which has injected the fault, if any.
        hit: the targets of the fault, once it has begun.
    """

    def __init__(self, cluster: Supervising, tally: Tally | None):
        self._cluster = cluster
        self._last_run = cluster._last_run
        self._proxy_uses = cluster._proxy_uses
        self._power_cuts = len(cluster._power_cuts)
        self.tally = tally
        self.hit = ""

    def facts(self) -> dict[str, bool]:
        """Returns the fields of `FaultWitnesses` in chaos/faults/fault_verdict.h."""
        cluster = self._cluster
        with cluster._listeners_lock:
            forwarded = {target.kind.lower() for target, listener in cluster._listeners.items()
                         if listener.forward is not None and listener.bypasses_faults}
        had_run = self.tally is not None or cluster._last_run is not self._last_run
        used_proxy = bool(cluster._traffics) or cluster._proxy_uses > self._proxy_uses
        cut = cluster._power_cuts[self._power_cuts:]
        return {
            # A real API server may run on the pod's own node.
            "may_look_like_probes": used_proxy and cluster.backend != "sim",
            # New connections to a Service or a workload avoid a pod that is not ready. Those to the pod itself do not.
            "ignores_readiness": had_run or not forwarded.isdisjoint(("pod", "pods", "po")),
            "forwards_ports": bool(forwarded),
            "lacks_power_cut": set(cut).isdisjoint(self.hit.replace(",", " ").split())}
