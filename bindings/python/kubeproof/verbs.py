"""The everyday operations on a cluster, as kubectl has them."""

from __future__ import annotations

from contextlib import ExitStack
from typing import TYPE_CHECKING

from .waits import Waits

if TYPE_CHECKING:
    from .cluster import Cluster


class Verbs(Waits):
    """The base class of `Cluster`: the Kubernetes API, and the operations built on it."""

    def __init__(self, cluster: Cluster):
        super().__init__(cluster)
        self._cleanups = ExitStack()  # closed with the cluster, while it still answers
