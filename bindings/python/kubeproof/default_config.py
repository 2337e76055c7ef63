"""Leads the code that loads its default configuration to a test's cluster, and away from the developer's own."""

from __future__ import annotations

import json
import os
import shutil
import sys
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import _kubeproof

from .errors import NoVerdict

# lightkube prefers the variables of a pod to KUBECONFIG, and Helm prefers its own.
_OTHER_WAYS = ("KUBERNETES_SERVICE_", "KUBERNETES_MASTER", "HELM_KUBE")
# The official client reads KUBECONFIG once, when one of these modules is imported.
_CLIENT_MODULES = [f"{package}.config{module}" for package in ("kubernetes", "kubernetes.aio", "kubernetes_asyncio")
                   for module in ("", ".kube_config")]
_CLIENT_CONSTANT = "KUBE_CONFIG_DEFAULT_LOCATION"
_PATH_FIELDS = ("certificate-authority", "client-certificate", "client-key", "tokenFile")
_NO_ADDRESS = ("kubeproof: this test has no cluster that other clients can reach; "
               "use the fixture cluster with the marker kubeproof(backend='process')")

type _Server = tuple[str, int]


class DefaultConfig:
    """A home directory that has links to the files of the real one, except for its own .kube/config.

    Its path is the same for a whole session, because libraries remember it.
    """

    current: DefaultConfig | None = None  # while it is in force
    _has_audit_hook = False

    def __init__(self) -> None:
        self._directory = tempfile.TemporaryDirectory(prefix="kubeproof-home-")
        self._home = Path(self._directory.name)
        self.file = self._home / ".kube/config"
        self.file.parent.mkdir()
        self._real_home = Path.home()
        self._own: dict[str, str] = {}
        self._replaced: dict[str, str | None] = {}  # the earlier values of the variables
        self._own_servers: set[_Server] = set()
        self.allowed_servers: set[_Server] = set()
        self.has_cluster = False
        self._text = ""
        self._leads_nowhere = False

    def lead_to(self, config: dict[str, Any] | None) -> None:
        """Takes a result of `single_context`. Without one, clients fail when they load the file."""
        # Clients name a file that they cannot read, and port 0 leads nowhere.
        nowhere = {"server": "https://127.0.0.1:0", "certificate-authority": f"/{_NO_ADDRESS}"}
        text = json.dumps(config or _config_of(nowhere, {"token": "none"}, "default"))
        self._leads_nowhere = config is None
        if text != self._text:
            self._text = text
            self.file.with_name("new").write_text(text, encoding="utf-8")
            self.file.with_name("new").replace(self.file)
            _point_clients_at(str(self.file))
        if DefaultConfig.current is not self:
            self._begin()

    def _begin(self) -> None:
        self._real_home, self._own_servers = Path.home(), set()
        for path in {*kubeconfig_paths(), self._real_home / ".kube/config"}:
            with suppress(OSError, ValueError):  # no client can have loaded it either
                self._own_servers |= servers_in(_read(path))
        if host := os.environ.get("KUBERNETES_SERVICE_HOST"):
            self._own_servers.add((host, int(os.environ.get("KUBERNETES_SERVICE_PORT") or 443)))
        self._link()
        self._replaced = {name: os.environ.pop(name) for name in list(os.environ) if name.startswith(_OTHER_WAYS)}
        # What is stored in a cache may contain its path.
        self._own = {"HOME": str(self._home), "KUBECONFIG": str(self.file),
                     "XDG_CACHE_HOME": os.environ.get("XDG_CACHE_HOME") or str(self._real_home / ".cache")}
        self._replaced |= {name: os.environ.get(name) for name in self._own}
        os.environ.update(self._own)
        DefaultConfig.current = self
        if not DefaultConfig._has_audit_hook:
            DefaultConfig._has_audit_hook = True
            sys.addaudithook(_watch_clients)

    def end(self) -> None:
        """Restores the environment, and moves the files that were created in the home directory to the real one."""
        if DefaultConfig.current is not self:
            return
        DefaultConfig.current = None
        for name, value in self._replaced.items():
            if os.environ.get(name) == self._own.get(name):  # or else a fixture has restored it
                os.environ.pop(name, None)
                os.environ.update({} if value is None else {name: value})
        self._text = ""
        _point_clients_at(os.environ.get("KUBECONFIG", "~/.kube/config"))
        for real, created in self._pairs(self._home, self._real_home):
            if not created.is_symlink() and os.access(real.parent, os.W_OK):
                shutil.move(created, real)
                created.symlink_to(real)

    def _link(self) -> None:
        for path in (*self._home.glob("*"), *self._home.glob(".kube/*")):
            if path.is_symlink():
                path.unlink()
        for link, real in self._pairs(self._real_home, self._home):
            link.symlink_to(real)

    def close(self) -> None:
        """Removes the directory."""
        self.end()
        self._directory.cleanup()

    def _pairs(self, source: Path, other: Path) -> list[tuple[Path, Path]]:
        """Returns the paths that `other` lacks, each with that in `source`. Login plugins keep tokens in .kube."""
        paths = [*source.glob("*"), *source.glob(".kube/*")]
        pairs = [(other / path.relative_to(source), path) for path in paths
                 if path not in (self.file, self.file.parent)]
        return [(missing, path) for missing, path in pairs if not os.path.lexists(missing)]


def kubeconfig_paths(named: str | Path | None = None) -> list[Path]:
    """Returns the named file, or those that kubectl would merge outside of a test. Some may not exist."""
    config, listed = DefaultConfig.current, os.environ.get("KUBECONFIG")
    if config is not None and listed == str(config.file):
        listed = config._replaced["KUBECONFIG"]
    paths = [Path(named)] if named else [Path(each) for each in (listed or "~/.kube/config").split(os.pathsep) if each]
    return [config._real_home / path.relative_to("~") if config and path.is_relative_to("~") else path.expanduser()
            for path in paths]


def single_context(paths: list[Path], context: str, namespace: str) -> dict[str, Any]:
    """Merges kubeconfigs as kubectl does, and returns one that has only this context, or else the current one."""
    files = [(path, _read(path)) for path in paths]

    def find(kind: str, name: str) -> dict[str, Any]:
        for path, config in files:
            for entry in config.get(f"{kind}s") or ():
                if entry.get("name") == name:
                    return _with_absolute_paths(entry.get(kind) or {}, path.absolute().parent)
        return {}

    chosen = find("context", context or next((each["current-context"] for _, each in files
                                              if each.get("current-context")), ""))
    return _config_of(find("cluster", chosen.get("cluster", "")), find("user", chosen.get("user", "")), namespace)


def servers_in(config: dict[str, Any]) -> set[_Server]:
    """Returns the host and the port of each cluster."""
    urls = [urlsplit((entry.get("cluster") or {}).get("server", "")) for entry in config.get("clusters") or ()]
    return {(url.hostname, url.port or (80 if url.scheme == "http" else 443)) for url in urls if url.hostname}


def _read(path: Path) -> dict[str, Any]:
    return next((each for each in _kubeproof.parse_yaml(path.read_bytes(), str(path)) if isinstance(each, dict)), {})


def _with_absolute_paths(entry: dict[str, Any], directory: Path) -> dict[str, Any]:
    entry = entry | {field: str(directory / entry[field]) for field in _PATH_FIELDS if entry.get(field)}
    if os.sep in (command := (entry.get("exec") or {}).get("command", "")):
        entry["exec"] = entry["exec"] | {"command": str(directory / command)}
    return entry


def _config_of(cluster: dict[str, Any], user: dict[str, Any], namespace: str) -> dict[str, Any]:
    context = {"cluster": "kubeproof", "user": "kubeproof", "namespace": namespace}
    return {"apiVersion": "v1", "kind": "Config", "current-context": "kubeproof",
            "clusters": [{"name": "kubeproof", "cluster": cluster}], "users": [{"name": "kubeproof", "user": user}],
            "contexts": [{"name": "kubeproof", "context": context}]}


def _point_clients_at(location: str) -> None:
    for module in filter(None, map(sys.modules.get, _CLIENT_MODULES)):
        setattr(module, _CLIENT_CONSTANT, location)
    if kr8s := sys.modules.get("kr8s"):  # it reuses the first client of a thread, whatever KUBECONFIG says later
        getattr(getattr(kr8s, "Api", None), "_instances", {}).clear()


def _watch_clients(event: str, arguments: tuple[Any, ...]) -> None:
    """Stops the clients that were configured before the test, for example when their module was imported."""
    if event not in ("open", "socket.getaddrinfo", "socket.connect") or (config := DefaultConfig.current) is None:
        return
    if event == "open":  # some libraries do not say which file they miss
        if config._leads_nowhere and str(arguments[0]) == str(config.file):
            print(_NO_ADDRESS, file=sys.stderr)
        return
    address = arguments[1] if event == "socket.connect" else arguments
    if isinstance(address, tuple) and len(address) > 1:
        host = address[0].decode(errors="replace") if isinstance(address[0], bytes) else address[0]
        if (host, address[1]) in config._own_servers - config.allowed_servers:
            raise NoVerdict(f"a client tried to reach {host}:{address[1]}, which is a cluster of your own kubeconfig "
                            "and not that of the test; let the client load its configuration during the test")
