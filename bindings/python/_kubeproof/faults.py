"""What can be broken in a cluster."""

# mypy: disable-error-code="no-any-return"
# The process returns what the signatures say.

from __future__ import annotations

from .cluster import Cluster, ClusterClient
from .held import Held, Pending, seconds_of, seed_of
from .session import current


class FaultInterval(Held):
    """When a fault that comes again and again begins and ends."""

    def __init__(self, every: float, lasting: float, seed: int):
        super().__init__(current.get())
        self._ask("interval", seconds_of(every), seconds_of(lasting), seed_of(seed))

    def next(self) -> float:
        """The seconds until it begins or ends."""
        return self._ask("interval.next")


class Faults(ClusterClient):
    """What can be broken in a cluster."""

    def __init__(self, cluster: Cluster):
        super().__init__("faults", cluster)

    def processes(self) -> list[str]:
        """Their names."""
        return self._ask("faults.processes")

    def leader(self) -> Pending:
        """Results in its process, or ""."""
        return self._start(Pending(self._session), "faults.leader")

    def running(self, process: str) -> bool:
        """Neither killed nor paused."""
        return self._ask("faults.running", process)

    def start(self, kind: str, process: str, peer: str, seconds: float, probability: float) -> None:
        """Begins a fault."""
        self._ask("faults.start", kind, process, peer, seconds_of(seconds), float(probability), runs=True)

    def stop(self, kind: str, process: str, peer: str, seconds: float, probability: float) -> None:
        """Ends it."""
        self._ask("faults.stop", kind, process, peer, seconds_of(seconds), float(probability), runs=True)

    def draw_by(self, seed: int) -> None:
        """Decides the targets that `begin` draws."""
        self._ask("faults.draw_by", seed_of(seed))

    def begin(self, fault: str) -> Pending:
        """Results in (what it hit, ""), or (None, why it had no effect)."""
        return self._start(Pending(self._session), "faults.begin", fault)

    def end(self, name: str) -> bool:
        """Ends what `begin` began; whether it had an effect."""
        return self._ask("faults.end", name)

    def heal_all(self) -> None:
        """Ends all of them."""
        self._ask("faults.heal_all")

    def effects(self) -> list[tuple[str, int]]:
        """How often each kind had one."""
        return self._ask("faults.effects")
