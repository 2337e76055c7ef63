"""The part of the pytest plugin that gives tests a user's cluster, on the terms of `kubeproof conform`."""

from __future__ import annotations

from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Iterator, Optional, cast

import pytest

import _kubeproof

from .cluster import Cluster, connect_by
from .default_config import kubeconfig_paths
from .errors import Error
from .guest import Guest, Survey, Terms, Unusable


class Remote:
    """The user's cluster during a session. It is surveyed once.

    Attributes:
        survey: is None until a test has reached the cluster.
        guests: the users of the cluster that have not left yet.
        left: the names of the objects that could not be removed, until a report has taken them.
    """

    def __init__(self, config: pytest.Config):
        self._options = config.option
        for name in ("namespace-labels", "pod-patch") if config.option.kubeproof_backend != "remote" else ():
            if config.getoption(f"--kubeproof-{name}") not in (None, []):
                raise pytest.UsageError(f"--kubeproof-{name} needs --kubeproof-backend remote")
        self.terms = Terms(_labels(config.option.kubeproof_namespace_labels), _patch(config.option.kubeproof_pod_patch))
        self.guests: dict[Cluster, Guest] = {}
        self.left: list[str] = []
        self.survey: Optional[Survey] = None
        self._has_left_objects = False
        self._trouble = ""  # why the first attempt to use the cluster failed

    @contextmanager
    def visited(self, *, as_written: bool) -> Iterator[Cluster]:
        """Provides a connection with a new namespace."""
        cluster, survey = self._connect()
        with cluster, self._lease(cluster, survey.mark):
            guest = self.guests[cluster] = Guest(cluster, self.terms, survey)
            guest.as_written = as_written
            try:
                guest.enter()
                yield cluster
                if self._options.kubeproof_allow_disruptive:
                    cluster.faults._heal_all()  # their journals are in the namespace
            finally:
                left = self.guests.pop(cluster).leave()
                self.left += left
                self._has_left_objects |= bool(left)

    @contextmanager
    def _lease(self, cluster: Cluster, mark: str) -> Iterator[None]:
        """Keeps clean-ups away from a test's objects. Under `kubeproof conform`, that command has the Lease."""
        if hasattr(self._options, "kubeproof_exchange"):
            yield
            return
        cluster._held.hold_lease(mark)
        try:
            yield
        finally:
            with suppress(Error):  # the test has closed its connection, so the Lease expires
                cluster._held.end_lease(mark, delete=not self.guests and not self._has_left_objects)

    def _connect(self) -> tuple[Cluster, Survey]:
        if self._trouble:
            raise Unusable(self._trouble)
        options, cluster = self._options, None
        try:
            cluster = connect_by(kubeconfig_paths(options.kubeproof_kubeconfig), "", options.kubeproof_image,
                                 options.kubeproof_allow_disruptive)
            self.survey = self.survey or Survey.of(cluster, self.terms)
        except (Error, OSError, ValueError) as error:
            if cluster is not None:
                cluster.close()
            trouble = f"the cluster cannot be used: {error}"
            self._trouble = "" if self.survey else trouble
            raise Unusable(trouble) from None
        return cluster, self.survey


def remote_of(config: pytest.Config) -> Remote:
    """Returns the one of this session."""
    return cast(Remote, config.pluginmanager.get_plugin("kubeproof-remote"))


def _labels(texts: list[str]) -> dict[str, str]:
    labels = {}
    for label in (each for text in texts for each in text.split(",")):
        key, equals, labels[key] = label.partition("=")
        if not key or not equals:
            raise pytest.UsageError(f"--kubeproof-namespace-labels: expected KEY=VALUE, got {label!r}")
    return labels


def _patch(path: Optional[str]) -> Optional[dict[str, Any]]:
    try:
        return None if path is None else _kubeproof.parse_pod_patch(Path(path).read_bytes())
    except (OSError, ValueError) as error:
        raise pytest.UsageError(f"--kubeproof-pod-patch {path}: {error}") from None
