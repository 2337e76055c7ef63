"""The pytest plugin: fixtures for clusters, and the options that choose them."""

from __future__ import annotations

import inspect
import os
import shutil
import sys
import zlib
from contextlib import AbstractContextManager, contextmanager, nullcontext
from functools import partial
from typing import Any, Callable, Iterator

import pytest

import _kubeproof

from . import pytest_directory, pytest_results
from .cluster import Cluster, connect_store, simulate
from .errors import Error, Unsupported
from .faults import Faults
from .guest import Unusable
from .machine_guards import machine_guards
from .processes import start, start_store
from .pytest_findings import load_acceptance
from .pytest_remote import Remote, remote_of
from .pytest_results import wishes_of
from .pytest_session import Reporter
from .verbs import cluster_observers

BACKENDS = ("sim", "process", "remote")
_OWN_WISHES = ("backend", "containers", "as_written")  # the others are arguments of `simulate`


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("kubeproof")
    group.addoption("--kubeproof-backend", choices=BACKENDS,
                    help="the backend of the fixture `cluster`: the simulator, local processes, or your own cluster; "
                         "default: sim, or process with --kubeproof-kubernetes or --kubeproof-real-containers")
    group.addoption("--kubeproof-target", choices=("own", "etcd"), default="own",
                    help="the store of the process backend: the bundled one, or the etcd on PATH")
    group.addoption("--kubeproof-kubernetes", metavar="VERSION|DIR",
                    help="run this release of Kubernetes as local processes, instead of the bundled cluster")
    group.addoption("--kubeproof-stock", metavar="COMPONENT,...", default="",
                    help="take only these components from that release, such as scheduler")
    group.addoption("--kubeproof-real-containers", action="store_true",
                    help="run pods as real processes, on the process backend; stock kubelets need root")
    group.addoption("--kubeproof-store", metavar="ADDRESS", action="append", default=[],
                    help="test the running etcd at this address, such as 127.0.0.1:2379; repeat it for each member")
    group.addoption("--kubeproof-kubeconfig", metavar="FILE",
                    help="the kubeconfig of the remote backend; default: $KUBECONFIG, ~/.kube/config")
    group.addoption("--kubeproof-namespace-labels", metavar="KEY=VALUE,...", action="append", default=[],
                    help="labels for the tests' namespaces on the remote cluster, such as those that a policy requires")
    group.addoption("--kubeproof-pod-patch", metavar="FILE",
                    help="fields for the tests' pods on the remote cluster, as with `kubeproof conform --pod-patch`")
    group.addoption("--kubeproof-allow-disruptive", action="store_true",
                    help="allow tests to inject faults into the remote cluster, and to change objects there that they "
                         "did not create")
    group.addoption("--kubeproof-skip-unsupported-faults", action="store_true",
                    help="skip the tests that inject a fault which the backend lacks, instead of failing them")
    group.addoption("--kubeproof-image", metavar="NAME", default="",
                    help="the name under which remote nodes can pull `cluster.image`; see kubeproof image --help")
    group.addoption("--kubeproof-keep", action="store_true",
                    help="after a failure, keep the test's local cluster or remote namespace until Ctrl-C")
    group.addoption("--kubeproof-seed", type=int, metavar="N",
                    help="the seed of every test; default: derived from the test's name")
    group.addoption("--kubeproof-mutant", metavar="NAME", default=_kubeproof.mutant(),
                    help="enable a deliberate bug in the bundled cluster, to check that the tests detect it")
    group.addoption("--kubeproof-accept", metavar="FILE",
                    help="the acceptance file of kubeproof's commands; a test whose findings it lists is an expected "
                         "failure")
    group.addoption("--kubeproof-report", metavar="DIR", default="",
                    help="the directory for the reports of the session; default: runs/<time>, if there are "
                         "@kubeproof.behaviour tests")


def pytest_load_initial_conftests(early_config: pytest.Config) -> None:
    pytest_directory.take_early(early_config)


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "kubeproof(nodes=3, containers='real', backend='process', ...): the cluster "
                                       "that a test needs; also takes as_written=True, and the arguments of "
                                       "kubeproof.simulate")
    try:
        _kubeproof.set_mutant(config.getoption("--kubeproof-mutant"))
    except (ValueError, Unsupported) as error:
        raise pytest.UsageError(f"--kubeproof-mutant: {error}") from None
    _choose_backend(config)
    load_acceptance(config)
    config.pluginmanager.register(Remote(config), "kubeproof-remote")
    config.pluginmanager.register(pytest_results)
    config.pluginmanager.import_plugin("kubeproof.pytest_run")
    config.pluginmanager.import_plugin("kubeproof.pytest_default_config")
    config.pluginmanager.import_plugin("kubeproof.pytest_pending")
    config.pluginmanager.import_plugin("kubeproof.pytest_mistakes")
    config.pluginmanager.import_plugin("kubeproof.pytest_pods")
    config.pluginmanager.import_plugin("kubeproof.pytest_keeping")
    cluster_observers.append(_leave_saving_to_plugin)
    config.add_cleanup(lambda: cluster_observers.remove(_leave_saving_to_plugin))
    if config.getoption("--kubeproof-target") != "own" and config.getoption("--kubeproof-backend") != "process":
        raise pytest.UsageError("--kubeproof-target etcd needs --kubeproof-backend process")
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(Reporter(config), "kubeproof-reporter")


def _choose_backend(config: pytest.Config) -> None:
    options = config.option
    # An empty value usually comes from a variable that is not set, and must not select another cluster.
    is_first = not hasattr(config, "workerinput")  # the workers of pytest-xdist get the completed options
    for name in ("kubernetes", "kubeconfig"):
        if is_first and getattr(options, f"kubeproof_{name}") == "":
            raise pytest.UsageError(f"--kubeproof-{name} must not be empty")
    if options.kubeproof_kubeconfig and not options.kubeproof_backend:
        raise pytest.UsageError("--kubeproof-kubeconfig needs --kubeproof-backend remote")
    if is_first and options.kubeproof_kubeconfig and options.kubeproof_backend != "remote":
        print("kubeproof: warning: --kubeproof-kubeconfig has no effect on this backend", file=sys.stderr)
    options.kubeproof_kubernetes = options.kubeproof_kubernetes or ""
    needs_processes = options.kubeproof_kubernetes or options.kubeproof_real_containers
    options.kubeproof_backend = options.kubeproof_backend or ("process" if needs_processes else "sim")
    if options.kubeproof_stock and not options.kubeproof_kubernetes:
        raise pytest.UsageError("--kubeproof-stock needs --kubeproof-kubernetes")
    if needs_processes and options.kubeproof_backend != "process":
        raise pytest.UsageError("--kubeproof-kubernetes and --kubeproof-real-containers need "
                                "--kubeproof-backend process")
    if os.path.isdir(options.kubeproof_kubernetes):  # tests may change the working directory
        options.kubeproof_kubernetes = os.path.abspath(options.kubeproof_kubernetes)


def pytest_report_header(config: pytest.Config) -> str:
    mutant = config.getoption("--kubeproof-mutant")
    bug = f", with the deliberate bug {mutant}: this proves tests, not a cluster" if mutant else ""
    release = config.getoption("--kubeproof-kubernetes")
    return f"kubeproof: {config.getoption('--kubeproof-backend')}{release and ', Kubernetes ' + release}{bug}"


# ---- fixtures ----


def _wishes(request: pytest.FixtureRequest) -> dict[str, Any]:
    wishes = wishes_of(request.node)
    known = [*inspect.signature(simulate).parameters, *_OWN_WISHES]
    for key in wishes.keys() - known:
        raise TypeError(f"the marker kubeproof has no argument {key}; it takes {', '.join(known)}")
    for key, allowed in ("backend", ("sim", "process")), ("containers", ("real", "simulated")):
        if wishes.get(key, allowed[0]) not in allowed:
            raise ValueError(f"the marker kubeproof: {key} must be {' or '.join(allowed)}, not {wishes[key]!r}")
    return wishes


def backend_for(wishes: dict[str, Any], chosen: str) -> str:
    """A test that needs real processes gets them in place of the simulator. Other choices of the user stand."""
    needs_processes = wishes.get("backend") == "process" or wishes.get("containers") == "real"
    if wishes.get("backend") == "sim" and needs_processes:
        raise ValueError("the marker kubeproof: the simulator has no real containers")
    return "sim" if wishes.get("backend") == "sim" else "process" if chosen == "sim" and needs_processes else chosen


@pytest.fixture
def kubeproof_seed(request: pytest.FixtureRequest) -> int:
    """The test's seed. It is derived from the test's name, unless `--kubeproof-seed` sets it."""
    return _seed_of(request)


def _seed_of(request: pytest.FixtureRequest) -> int:
    chosen = request.config.getoption("--kubeproof-seed")
    return zlib.crc32(request.node.name.encode()) if chosen is None else chosen


@pytest.fixture
def sim(request: pytest.FixtureRequest, kubeproof_seed: int) -> Iterator[Cluster]:
    """A new simulated cluster, regardless of the chosen backend."""
    with _simulated(request, kubeproof_seed) as cluster:
        yield cluster


@pytest.fixture
def cluster(request: pytest.FixtureRequest, kubeproof_seed: int) -> Iterator[Cluster]:
    """A new cluster of the chosen backend. On a remote cluster, the test gets a new namespace."""
    with _chosen(request, kubeproof_seed, lambda: nullcontext(request.getfixturevalue("sim"))) as chosen:
        yield chosen


@pytest.fixture(scope="module")
def module_cluster(request: pytest.FixtureRequest) -> Iterator[Cluster]:
    """Like `cluster`, but shared by the tests of a module. The module's `pytestmark` describes it."""
    seed = _seed_of(request)
    with _chosen(request, seed, lambda: _simulated(request, seed)) as chosen:
        yield chosen


def _simulated(request: pytest.FixtureRequest, seed: int) -> Cluster:
    wishes = {key: value for key, value in _wishes(request).items() if key not in _OWN_WISHES}
    return simulate(**{"seed": seed, **wishes})


@contextmanager
def _chosen(request: pytest.FixtureRequest, seed: int,
            simulated: Callable[[], AbstractContextManager[Cluster]]) -> Iterator[Cluster]:
    stores = request.config.getoption("--kubeproof-store")
    wishes = _wishes(request)
    backend = backend_for(wishes, request.config.getoption("--kubeproof-backend"))
    if stores:
        if not wishes.get("store_only"):
            pytest.skip("this test needs more than a store")
        with _started(connect_store, *stores) as store:
            store._seed = seed
            yield store
    elif backend == "sim":
        with simulated() as cluster:
            yield cluster
    elif wishes.get("store_only") and backend == "process":
        with _started(start_store, members=wishes.get("members", 3), etcd=_etcd(request.config)) as store:
            store._seed = seed
            yield store
    elif wishes.get("store_only"):
        pytest.skip("the store of a remote cluster is not reachable; see --kubeproof-store")
    elif backend == "process":
        # As large as a simulated one.
        options = request.config.option
        with _started(start, nodes=wishes.get("nodes", 3), members=wishes.get("members", 3), etcd=_etcd(request.config),
                      kubernetes=options.kubeproof_kubernetes, api_faults=wishes.get("api_faults", False),
                      containers=wishes.get("containers", "real" if options.kubeproof_real_containers else ""),
                      stock=options.kubeproof_stock.split(",") if options.kubeproof_stock else (),
                      apiservers=wishes.get("apiservers", 1) if options.kubeproof_kubernetes else 1) as processes:
            processes._seed = seed
            yield processes
    else:
        with remote_of(request.config).visited(as_written=bool(wishes.get("as_written"))) as remote:
            remote._seed = seed
            yield remote


def _etcd(config: pytest.Config) -> str:
    if config.getoption("--kubeproof-target") == "own":
        return ""
    return shutil.which("etcd") or pytest.fail("--kubeproof-target etcd: no etcd on PATH (package etcd-server)")


def _started(begin: Callable[..., Cluster], *arguments: Any, **options: Any) -> Cluster:
    """A cluster that does not start says nothing about the test, unless a deliberate bug is the reason."""
    try:
        return begin(*arguments, **options)
    except Error as error:
        if isinstance(error, Unsupported) or _kubeproof.mutant():
            raise
        raise Unusable(f"the cluster cannot be used: {error}") from None


@pytest.fixture
def chaos(request: pytest.FixtureRequest, cluster: Cluster) -> Iterator[Faults]:
    """The `Faults` of `cluster`. All faults are undone after the test."""
    if "module_cluster" in request.fixturenames and request.getfixturevalue("module_cluster") is not cluster:
        raise TypeError("the fixture chaos would hit another cluster than module_cluster; use module_cluster.faults")
    yield cluster.faults
    cluster.faults._heal_all()


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Iterator[None]:
    machine_guards.append(partial(_guard_machine, item))
    yield
    machine_guards.pop()


def _guard_machine(item: pytest.Item) -> None:
    """Hypothesis can shrink a failure only if the same steps have the same result."""
    option = item.config.getoption
    if not item.get_closest_marker("kubeproof"):
        item.add_marker(pytest.mark.kubeproof())  # so that the session gets a verdict
    chosen = "remote" if option("--kubeproof-store") else option("--kubeproof-backend")
    if (backend := backend_for(wishes_of(item), chosen)) != "sim":
        raise Unsupported(f"a ClusterMachine runs only in the simulator, not on the backend {backend}; to run it there "
                          'in any session, add the marker kubeproof(backend="sim")')


def _leave_saving_to_plugin(cluster: Cluster) -> None:
    cluster._saves_interrupted_runs = False
