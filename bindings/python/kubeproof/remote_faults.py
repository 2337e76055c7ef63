"""Faults on a user's own cluster."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import Any, NoReturn, cast

import _kubeproof

from .core import Core
from .deployment import Deploying
from .errors import Error, NoEffect, UnsupportedFault
from .faults import Faults
from .injection import CoreInjection, Injection, Outcome


class _JournaledInjection(CoreInjection):
    """A fault with a journal in the cluster. `chaos stop` can end it, and a guard undoes it if the test is killed.

    It has a connection of its own, because the credentials of the test's connection may expire before it is undone.
    `checked` says that such a fault was accepted earlier, so that a refusal concerns only this moment.
    """

    def __init__(self, cluster: Core, experiment: dict[str, Any], described: dict[str, Any], seed: int, *,
                 access: tuple[str, str], checked: bool):
        super().__init__(cluster, experiment, described, seed)
        self._access, self._checked = access, checked

    def _create(self) -> _kubeproof.Injection:
        try:
            connection = _kubeproof.Cluster.reach(*self._access)
        except (Error, ValueError) as error:
            raise (NoEffect if self._checked else Error)(f"{self.name} was not injected: {error}") from None
        try:
            connection.check_injection(self._experiment)
        except (Error, ValueError) as error:  # pytest would skip the test for an Unsupported
            raise (NoEffect if self._checked else Error)(str(error)) from None
        try:
            return _kubeproof.Injection(connection, self._experiment, self._seed, *self._access)
        except Error as error:
            raise NoEffect(f"{self.name} was not injected: {error}") from None

    def begin(self) -> str:
        """A fault that does not begin leaves no journal."""
        try:
            return super().begin()
        except Exception:
            with suppress(Error):
                self.end()
            raise

    def end(self) -> Outcome:
        """If something cannot be undone, the guard tries again when this object or this process ends."""
        outcome = super().end()
        if self._injection is not None:
            self._injection.close()
        return outcome


class _NoProcesses:
    def heal_all(self) -> None:
        pass

    def draw_by(self, seed: int) -> None:
        pass

    def __getattr__(self, name: str) -> NoReturn:
        raise UnsupportedFault("this needs the backend sim or process; on your own cluster, use cluster.faults.inject")


class RemoteFaults(Faults):
    """The faults of a cluster from `connect(allow_disruptive=True)`.

    Faults of pods, nodes and components need agents. The components are "kubelet-NODE", "scheduler",
    "controller-manager" and "dns".
    """

    def __init__(self, cluster: Deploying, kubeconfig: Path, context: str):
        super().__init__(cluster, cast(Any, _NoProcesses()))
        self._kubeconfig = kubeconfig
        self._connected = kubeconfig.read_bytes()
        self._context = context

    def _access(self) -> tuple[str, str]:
        """Returns the kubeconfig and the context."""
        if self._kubeconfig.read_bytes() != self._connected:
            raise Error(f"{self._kubeconfig} has changed since connect(), and may now lead to another cluster")
        return str(self._kubeconfig), self._context

    def _is_process(self, target: Any) -> bool:
        return False

    def _check_experiment(self, experiment: dict[str, Any], described: dict[str, Any]) -> None:
        if described["of_api"]:  # the others are checked when they begin
            super()._check_experiment(experiment, described)

    def _check_plan(self, experiment: dict[str, Any], described: dict[str, Any]) -> None:
        if described["of_api"]:
            return self._check_experiment(experiment, described)
        try:
            self._cluster._held.plan_injection(experiment)
        except (Error, ValueError) as error:  # as in _JournaledInjection
            raise Error(str(error)) from None
        return None

    def _injection(self, experiment: dict[str, Any], described: dict[str, Any], checked: bool) -> Injection:
        if described["of_api"]:
            return super()._injection(experiment, described, checked)
        return _JournaledInjection(self._cluster, experiment, described, self._random.getrandbits(63),
                                   access=self._access(), checked=checked)
