"""Tests of a Kubernetes, or of an etcd, also while it is being broken.

    simulate, start, connect        a cluster: simulated, of local processes, or yours by its kubeconfig
    start_store, connect_store      an etcd alone; `simulate(store_only=True)` is a simulated one
    cluster.apply, get, wait_for    objects of Kubernetes, and waiting for them
    cluster.store, endpoints        the etcd behind it, for this test and for your own program
    cluster.faults.kill, cut, ...   breaks it by hand
    cluster.run                     clients of `workloads` at work, while a `nemesis` breaks it
    run.check, check                the verdict on what they saw: `linearizable()`, a name of `checkers()`, a function
    Workload, Model, Verdict        for operations, objects and checkers of your own
    behaviour                       puts a test into the reports
    stateful                        state machines of Hypothesis

    import kubeproof as kp

    with kp.simulate(nodes=2) as cluster:
        cluster.apply(Path("web.yaml"))
        cluster.wait_for("deployment", "web", "Available")

In pytest the fixtures `cluster` and `sim` are such clusters; `pytest --help` has the options.
"""

import importlib
import os
from typing import Any

import _kubeproof

from . import nemesis, store as etcd, workloads
from .behaviour import behaviour
from .cluster import Cluster, connect, connect_store, simulate
from .commands import CommandFailed
from .containers import Rollout
from .errors import (AlreadyExists, ApiError, Conflict, Error, Expired, Forbidden, Invalid, NoEffect, NotFound,
                     StoreError, TimedOut, Unreachable, Unsupported, UnsupportedFault)
from .experiment import Experiment, ExperimentResult
from .faults import Faults
from .forwarding import PortForward
from .history import Checker, History, Verdict, check, checkers, linearizable, models
from .kube import Kube, manifests
from .model import Model
from .objects import Object, Objects
from .processes import start, start_store
from .program import Program
from .run import Run
from .store import Store
from .targets import Selection, nodes, pods
from .traffic import Response, Traffic
from .workload import Op, Refused, Workload

_kubeproof.set_mutant(os.environ.get("KUBEPROOF_MUTANT", ""))  # of `kubeproof --mutant NAME python ...`

def __getattr__(name: str) -> Any:
    """`kubeproof.stateful` needs Hypothesis, which the rest does without: it is imported when it is used. `__version__` is
    that of the program, which is started then."""
    if name == "stateful":
        return importlib.import_module(".stateful", __name__)
    if name == "__version__":
        return _kubeproof.version
    raise AttributeError(f"module '{__name__}' has no attribute '{name}'")


__all__ = [
    "AlreadyExists", "ApiError", "Checker", "Cluster", "CommandFailed", "Conflict", "Error", "Experiment",
    "ExperimentResult", "Expired", "Faults", "Forbidden", "History", "Invalid", "Kube", "Model", "NoEffect", "NotFound",
    "Object", "Objects", "Op", "PortForward", "Program", "Refused", "Response", "Rollout", "Run", "Selection", "Store",
    "StoreError", "TimedOut", "Traffic", "Unreachable", "Unsupported", "UnsupportedFault", "Verdict", "Workload",
    "behaviour", "check", "checkers", "connect", "connect_store", "etcd", "linearizable", "manifests", "models",
    "nemesis", "nodes", "pods", "simulate", "start", "start_store", "workloads",
]
