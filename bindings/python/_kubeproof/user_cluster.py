"""Experiments and traffic pods on a cluster that is known by its kubeconfig.

See core/experiments.cc and core/pod_traffic.cc.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from .held import seed_of
from .session import separate_session


def run_experiment(experiment: dict[str, Any], seed: int, kubeconfig: str, context: str) -> str:
    """Returns the text of results.json."""
    with separate_session() as session:
        results: str = session.ask("run_experiment", experiment, seed_of(seed), kubeconfig, context)
        return results


@contextmanager
def pod_traffic(experiment: dict[str, Any], kubeconfig: str, context: str) -> Iterator[dict[str, Any]]:
    """Runs the experiment's only traffic during the block.

    The result has the key "request" at once, and "traffic" and "doubts" after the block.
    """
    with separate_session() as session:
        cluster, traffic = session.new_number(), session.new_number()
        session.ask("cluster.reach", cluster, kubeconfig, context)
        results = {"request": session.ask("pod_traffic", traffic, cluster, experiment, kubeconfig, context)}
        try:
            yield results
        except BaseException as error:
            try:
                session.ask("pod_traffic.end", traffic)
            except Exception as second:
                error.add_note(f"The traffic did not end in order either: {second}")
            raise
        results.update(session.ask("pod_traffic.end", traffic))
