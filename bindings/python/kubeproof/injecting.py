"""The base class of `Cluster` that has its faults."""

from __future__ import annotations

from typing import Optional

import _kubeproof

from .deployment import Deploying
from .faults import Faults
from .remote_faults import RemoteFaults


class Injecting(Deploying):
    """The part of a `Cluster` that nemeses and runs need."""

    _faults: Optional[Faults] = None

    @property
    def faults(self) -> Faults:
        """The `Faults` of this cluster. A remote cluster needs `allow_disruptive`, or this raises `Unsupported`.

        Backends: sim, process, remote
        """
        if self._faults is None:
            self._faults = Faults(self, _kubeproof.Faults(self._held))
        return self._faults

    def _report_fault(self, words: str, had_effect: bool = True) -> None:
        self.faults._report(words, had_effect)

    def _access_of_core(self) -> tuple[str, str]:
        return self._faults._access() if isinstance(self._faults, RemoteFaults) else super()._access_of_core()
