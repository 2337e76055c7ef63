"""Breaking a cluster by hand. `Cluster.run` does it by a plan."""

from __future__ import annotations

from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, Callable, ContextManager, Iterator, Optional

import _kubeproof

from .errors import Unsupported

if TYPE_CHECKING:
    from .cluster import Cluster


class Faults:
    """What can be done to the processes of a cluster: "store-0", "apiserver-0", "scheduler-0", "kubelet-node-1" ...

    Each call is done when it returns. A verb that the back end cannot do is an `Unsupported`. Times are seconds of the
    cluster's time. `heal_all` undoes everything.

    >>> cluster.faults.kill("store-0"); cluster.sleep(3); cluster.faults.restart("store-0")
    """

    def __init__(self, cluster: Cluster, faults: _kubeproof.Faults):
        self._cluster = cluster
        self._faults = faults
        self.listener: Optional[Callable[[str], None]] = None  # told of each call, in words

    @property
    def processes(self) -> list[str]:
        """The names of all that can be broken."""
        return self._faults.processes()

    @property
    def leader(self) -> str:
        """The store's leader, as its members see it; "" when none is known."""
        return self._cluster._answer(self._faults.leader(), "who leads")

    def running(self, process: str) -> bool:
        """Whether it is neither killed nor paused."""
        return self._faults.running(self._known(process))

    def kill(self, process: str) -> None:
        """Ends a process without a word. What its disk had not synced may be lost."""
        self._begin(f"kill {process}", "crash", process)

    def cut_power(self, process: str) -> None:
        """Ends a process with its machine: what was not synced is lost or torn."""
        self._begin(f"cut_power {process}", "power-cut", process)

    def restart(self, process: str) -> None:
        """Starts a killed process again, on its old data."""
        self._end(f"restart {process}", "crash", process)

    def pause(self, process: str) -> None:
        """Stops a process where it is (SIGSTOP)."""
        self._begin(f"pause {process}", "pause", process)

    def resume(self, process: str) -> None:
        """Lets a paused process go on."""
        self._end(f"resume {process}", "pause", process)

    def cut(self, sender: str, receiver: str) -> None:
        """No byte passes from one process to another, in this direction; connections stay open."""
        self._begin(f"partition {sender} {receiver}", "partition", sender, receiver)

    def heal(self, sender: str, receiver: str) -> None:
        """Undoes cuts, delays and losses of one direction."""
        self._end(f"heal {sender} {receiver}", "partition", sender, receiver)

    def isolate(self, process: str) -> None:
        """Cuts a process off from all others, both ways."""
        for other in self.processes:
            if other != process:
                self.cut(process, other)
                self.cut(other, process)

    def delay(self, sender: str, receiver: str, seconds: float) -> None:
        """What one process sends to another arrives so much later, in its order."""
        self._begin(f"delay {sender} {receiver} {seconds}", "delay", sender, receiver, seconds=seconds)

    def lose(self, sender: str, receiver: str, probability: float) -> None:
        """Packets are lost with this probability each, and sent again."""
        self._begin(f"lose {sender} {receiver} {probability}", "loss", sender, receiver, probability=probability)

    def reset_connections(self, process: str) -> None:
        """Ends all connections that it has with others; they may connect again at once."""
        self._begin(f"reset_streams {process}", "reset", process)

    def fail_next_sync(self, process: str) -> None:
        """The next sync of its disk fails."""
        self._begin(f"fail_next_sync {process}", "fail-sync", process)

    def stall_disk(self, process: str, seconds: float) -> None:
        """No sync of its disk ends for so long."""
        self._begin(f"stall_disk {process} {seconds}", "stall-disk", process, seconds=seconds)

    def fill_disk(self, process: str, full: bool = True) -> None:
        """Leaves no room on its disk, or makes room again."""
        if full:
            self._begin(f"fill_disk {process} {full}", "full-disk", process)
        else:
            self._end(f"fill_disk {process} {full}", "full-disk", process)

    def skew_clock(self, process: str, seconds: float) -> None:
        """Sets the wall clock of a process forwards, or back by a negative time."""
        self._begin(f"skew_clock {process} {seconds}", "clock-skew", process, seconds=seconds)

    def heal_all(self) -> None:
        """Undoes everything and restarts what is down."""
        self._faults.heal_all()
        self._tell("heal_all")

    @property
    def effects(self) -> dict[str, int]:
        """How often each kind of fault really did something."""
        return dict(self._faults.effects())

    @contextmanager
    def broken(self, process: str) -> Iterator[None]:
        """Without this process while the block runs.

        >>> with cluster.faults.broken("store-1"): cluster.store.put("a", "1")
        """
        self.kill(process)
        try:
            yield
        finally:
            self.restart(process)

    def inject(self, fault: str, *, limit: float = 600, **fields: Any) -> ContextManager[None]:
        """Holds a fault of pods, nodes or objects on your own cluster; see `kubeproof.remote_faults`."""
        raise Unsupported("inject needs the backend remote, with --kubeproof-allow-disruptive")

    def draw_by(self, seed: int) -> None:
        """What `begin` draws from now on. All that is broken is mended."""
        self._faults.draw_by(seed)

    def begin(self, fault: str) -> None:
        """Breaks something by its name in `kubeproof run --help`: "kill:leader", "delay:minority:amount=50ms". What lasts
        is ended by `end`. Where it comes to nothing, for lack of a leader say, nothing happens."""
        name, lasts = _kubeproof.fault_named(fault)
        met, why = self._cluster._answer(self._faults.begin(fault), fault)
        if self.listener is not None:
            self.listener(f"start-{name} {met}" if met and lasts else f"{name} {met or why}")

    def end(self, name: str) -> None:
        """Mends what was begun by this name."""
        self._faults.end(name)
        if self.listener is not None:
            self.listener(f"stop-{name}")
        self._cluster.sleep(0)

    def _begin(self, words: str, kind: str, process: str, peer: str = "", *, seconds: float = 0,
               probability: float = 0) -> None:
        """A fault by its name in `kubeproof run --help`; `words` are for the listener."""
        self._faults.start(kind, self._known(process), peer and self._known(peer), seconds, probability)
        self._tell(words)

    def _end(self, words: str, kind: str, process: str, peer: str = "") -> None:
        self._faults.stop(kind, self._known(process), peer and self._known(peer), 0, 0)
        self._tell(words)

    def _tell(self, words: str) -> None:
        """Faults act between two events of the cluster, so it runs for a moment."""
        if self.listener is not None:
            self.listener(words)
        self._cluster.sleep(0)

    def _known(self, process: str) -> str:
        if process not in self.processes:
            raise ValueError(f"no process '{process}'; there are {', '.join(self.processes)}")
        return process
