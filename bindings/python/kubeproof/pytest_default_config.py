"""The part of the pytest plugin that makes a test's cluster the default one of all other clients."""

# mypy: allow-untyped-decorators

from __future__ import annotations

import os
from collections.abc import Generator
from pathlib import Path
from typing import Any
from weakref import WeakKeyDictionary

import pytest

from .cluster import Cluster
from .default_config import DefaultConfig, servers_in, single_context
from .pytest_results import cluster_of
from .verbs import cluster_observers


def pytest_configure(config: pytest.Config) -> None:
    """Registers the hooks for this run."""
    plugin = _Redirection()
    config.pluginmanager.register(plugin, "kubeproof-default-config")
    cluster_observers.append(plugin.on_open)
    config.add_cleanup(plugin.close)


class _Redirection:
    """It is in force for all of a test that has one of the plugin's fixtures, and in others once a cluster is open.

    The plugin is loaded wherever the package is installed, so it leaves all other tests alone.
    """

    def __init__(self) -> None:
        self._default: DefaultConfig | None = None
        self._clusters: WeakKeyDictionary[Cluster, dict[str, Any] | None] = WeakKeyDictionary()
        self._item: pytest.Item | None = None

    def on_open(self, cluster: Cluster) -> None:
        named = cluster._kubeconfig
        listed = map(Path, str(named).split(os.pathsep))
        paths = [] if named is None else [named] if named.exists() else [each for each in listed if each.exists()]
        self._clusters[cluster] = single_context(paths, cluster._context, cluster.namespace) if paths else None
        cluster._cleanups.callback(self._on_close, cluster)
        self._update()

    def _on_close(self, cluster: Cluster) -> None:
        if self._clusters.pop(cluster, False) is not False:  # or else the session has ended
            self._update()

    def _update(self) -> None:
        fixtures = set(getattr(self._item, "fixturenames", ()))
        if not self._clusters and fixtures.isdisjoint(("kubeproof_seed", "module_cluster")):
            if self._default is None or DefaultConfig.current is not self._default:
                return
            if self._item is None:  # no earlier, because `monkeypatch` would bring our variables back
                self._default.end()
                return
        own = cluster_of(self._item) if self._item else None
        chosen = own if own is not None and own in self._clusters else [None, *self._clusters][-1]
        config = self._clusters[chosen] if chosen else None
        if chosen and config:
            config["contexts"][0]["context"]["namespace"] = chosen.namespace
        self._default = self._default or DefaultConfig()
        self._default.has_cluster = chosen is not None
        self._default.allowed_servers = {each for kept in self._clusters.values() for each in servers_in(kept or {})}
        self._default.lead_to(config)

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> Generator[None, Any, Any]:
        self._item = item
        self._update()
        try:
            return (yield)
        finally:
            self._item = None
            self._update()

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self) -> Generator[None, Any, Any]:
        value = yield
        if isinstance(value, Cluster):  # a remote one now has its namespace
            self._update()
        return value

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_call(self) -> None:
        self._update()

    def close(self) -> None:
        cluster_observers.remove(self.on_open)
        self._clusters.clear()
        if self._default is not None:
            self._default.close()
