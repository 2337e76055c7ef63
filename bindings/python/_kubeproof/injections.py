"""The faults of experiments, and the API proxies of programs. See core/injections.cc and core/proxies.cc."""

# mypy: disable-error-code="no-any-return"
# The core returns what the signatures say.

from __future__ import annotations

from typing import Any

from .cluster import Cluster, ClusterClient
from .held import Pending, seed_of
from .session import current


def fault_rows() -> list[dict[str, Any]]:
    """Returns the table of all faults."""
    return current.get().ask("fault_rows")


def judge_fault(outcome: dict[str, Any], witnesses: dict[str, bool]) -> tuple[str, list[str]]:
    """Returns the reason why a fault is no evidence, or "", and the limits of its evidence. All are predicates."""
    return current.get().ask("judge_fault", outcome, witnesses)


class Injection(ClusterClient):
    """The single fault of an experiment. With a `kubeconfig`, it has a journal and a guard until `close`."""

    def __init__(self, cluster: Cluster, experiment: dict[str, Any], seed: int, kubeconfig: str = "",
                 context: str = ""):
        super().__init__("injection", cluster, experiment, seed_of(seed), kubeconfig, context)

    def begin(self) -> Pending:
        """Results in (what it hit, its pods or nodes, ""), or in ("", [], why it did not begin)."""
        return self._start(Pending(self._session), "injection.begin")

    def end(self) -> Pending:
        """Results in the outcome that `judge_fault` takes."""
        return self._start(Pending(self._session), "injection.end")

    def close(self) -> None:
        """Undoes what is left of the fault, and removes its journal."""
        self._ask("injection.close")


class Proxy(ClusterClient):
    """A proxy of the API server on this machine. API faults reach it by its name."""

    def __init__(self, cluster: Cluster, name: str):
        super().__init__("proxy", cluster, name)

    def access(self) -> tuple[str, str, str]:
        """Returns its address, certificate authority and token."""
        return self._ask("proxy.access")

    def activity(self) -> tuple[int, int, float, str]:
        """Returns the requests, the writes, the seconds since the client did something new, and its last write."""
        return self._ask("proxy.activity")

    def drop_response(self) -> Pending:
        """Results in the next successful write, whose response is dropped, or in None after `keep_responses`."""
        pending = Pending(self._session)
        self._session.ask("proxy.drop_response", pending.number, self.number)
        return pending

    def keep_responses(self) -> None:
        """Withdraws `drop_response`."""
        self._ask("proxy.keep_responses")
