"""Waiting for conditions and objects."""

from __future__ import annotations

import ast
import inspect
import linecache
import os
import re
import textwrap
from typing import Any, Callable, Optional, TypeVar, Union

from .api import Api
from .diagnosis import diagnose, summarize
from .errors import ApiError, Forbidden, NotFound, NoVerdict, StoreError, TimedOut, Unreachable
from .finding import Finding, Violation
from .kube import kind_and_name
from .mistakes import doubted, is_met, is_of_library, name_of, refuse_unrun
from .objects import Object
from .rollout_status import ROLLING_KINDS, is_available_when_updated, remaining
from .sightings import Address

T = TypeVar("T")

# The condition of an object that does its work, where it is not "Ready".
_WORKING = {"APIService": "Available", "CustomResourceDefinition": "Established", "Job": "Complete"}

# The answers of API servers and kubelets to logs and exec before a container runs. They have no reason of their own.
_NOT_STARTED = re.compile(r"is waiting to start|does not have a host assigned|in pod \S+ is not available|"
                          r"previous terminated container .* not found|container not found|pod does not exist")


class Waits(Api):
    """The methods of a `Cluster` that wait. Times are in seconds of the cluster's clock."""

    def eventually(self, holds: Callable[[], T], *, within: float = 30, what: str = "") -> T:
        """Waits until `holds()` returns a true value, and returns that value.

        It keeps trying while an object does not exist, a container has not started, or a server does not answer,
        also to another library. A function that has `assert` statements and returns nothing holds when they all do.
        A condition with `all(...)` does not hold while the lists that it reads have never had an element.
        Here and in `always` and `wait_for`, a list of truth values holds only if all of them are true.

        Raises:
            TimedOut: the condition did not hold in time. The message shows the pods, their logs and warning Events.

        >>> cluster.eventually(lambda: "listening" in cluster.logs("deployment/web"))

        Backends: sim, process, remote
        """
        def problem(last: Optional[Exception]) -> str:
            return f"{what or _describe(holds)} did not hold within {within:g} s" + (f": {last}" if last else "")

        def evaluate() -> T:
            value, vacuity = self._evaluate(holds)
            if vacuity:
                raise NotFound(404, "NotFound", vacuity)
            return value

        if not _only_asserts(holds):
            return self._poll(evaluate, within, problem, None)
        return self._poll(lambda: [evaluate()], within, problem, None, AssertionError)[0]

    def _evaluate(self, holds: Callable[[], T]) -> tuple[T, str]:
        """Returns the value of a condition, and the reason why that shows nothing."""
        self._sightings.take_empty_lists()
        value = holds()
        refuse_unrun(value, holds)
        empty = self._sightings.take_empty_lists()
        if not empty or "all" not in getattr(getattr(holds, "__code__", None), "co_names", ()):
            return value, ""
        return value, f"all(...) had no element, because there have been no {' and no '.join(empty)}"

    def always(self, holds: Callable[[], Any], *, during: float = 2, what: str = "") -> None:
        """Checks that `holds()` stays true for `during` seconds, and raises `Violation` if it does not.

        It polls every millisecond at first, and every 50 ms in the end. To see every change, use `watch`.

        Raises:
            NoVerdict: the condition has `all(...)`, and the lists that it reads have never had an element.

        >>> cluster.always(lambda: len(cluster.list("pods")) <= 4, during=10)

        Backends: sim, process, remote
        """
        if not during > 0:
            raise ValueError(f"during: expected more than 0 seconds, got {during}")
        deadline = self._cluster.now + during
        pause = 0.001
        while True:
            value, vacuity = self._evaluate(holds)
            if not is_met(value):
                finding = Finding("invariant-broken", object=what or _describe(holds),
                                  message="did not hold all the time")
                raise Violation(f"{finding.object} {finding.message}", [finding])
            self._cluster.sleep(pause)
            pause = min(pause * 1.2, 0.05)
            if self._cluster.now >= deadline:
                break
        if vacuity:
            raise NoVerdict(f"{what or _describe(holds)} shows nothing: {vacuity}")

    def wait_for(self, kind: str, name: Any = None, condition: Union[str, Callable[[Object], Any]] = "", *,
                 namespace: Optional[str] = None, within: float = 30) -> Object:
        """Waits until an object exists and has a status condition, or until a function of it is true. Returns it.

        Without a condition, it waits until the object works: a pod is Ready, a Job is Complete, a StatefulSet or
        DaemonSet is rolled out, and a Deployment is Available with no pod of an older template left.

        >>> cluster.wait_for("deployment", "web")
        >>> cluster.wait_for("deployment", "web", "Progressing")
        >>> cluster.wait_for("pod", "job", lambda pod: pod.at("status.phase") == "Succeeded")

        Backends: sim, process, remote
        """
        if "/" in kind and name is not None and not condition:
            name, condition = None, name
        kind, name = kind_and_name(kind, name)
        seen: list[Object] = []

        def holds() -> bool:
            seen[:] = [self.get(kind, name, namespace)]
            if isinstance(condition, str):
                return seen[0].condition(condition) == "True" if condition else _works(seen[0])
            value = condition(seen[0])
            refuse_unrun(value, condition)
            return is_met(value)

        def problem(last: Optional[Exception]) -> str:
            wanted = (condition or "readiness") if isinstance(condition, str) else _describe(condition)
            text = f"{kind}/{name}: {wanted} did not hold within {within:g} s" + (f": {last}" if last else "")
            text += f"; last seen: {summarize(seen[0]) if seen else 'nothing'}"
            if not condition and seen and seen[0].get("kind") == "Deployment" and seen[0].condition(
                    "Available") == "True":
                text += ("\nThe Deployment is Available, but not with pods of its current template alone. To accept "
                         f'that, use wait_for("{kind}", "{name}", "Available").')
            return text

        self._poll(holds, within, problem, namespace)
        return seen[0]

    def wait_gone(self, kind: str, name: Optional[str] = None, *, namespace: Optional[str] = None,
                  within: float = 30) -> None:
        """Waits until an object no longer exists.

        Raises:
            NoVerdict: nothing shows that it ever existed. No call of this cluster has seen it, and no Event names it.

        >>> cluster.delete("pod", "web")
        >>> cluster.wait_gone("pod", "web")

        Backends: sim, process, remote
        """
        kind, name = kind_and_name(kind, name)
        seen: list[Object] = []

        def gone() -> bool:
            try:
                seen[:] = [self.get(kind, name, namespace)]
            except NotFound:
                return True
            return False

        def problem(last: Optional[Exception]) -> str:
            finalizers = ", ".join(seen[0].at("metadata.finalizers", [])) if seen else ""
            return (f"{kind}/{name} was not gone within {within:g} s" + (f": {last}" if last else "")
                    + (finalizers and f"; its finalizers: {finalizers}"))

        self._poll(gone, within, problem, namespace)
        resource = self._resources.named(kind)
        address = Address(resource.group, resource.plural, (namespace or self.namespace) * resource.namespaced, name)
        if address not in self._sightings and not self._has_events(resource.kind, address):
            raise NoVerdict(f"nothing shows that {address} ever existed; check its name, or read it before it goes")

    def _has_events(self, kind: str, address: Address) -> bool:
        try:
            return bool(self.list("events", address.namespace or "default",
                                  fields={"involvedObject.kind": kind, "involvedObject.name": address.name}))
        except Forbidden:
            return False

    def _poll(self, holds: Callable[[], T], within: float, problem: Callable[[Optional[Exception]], str],
              namespace: Optional[str], *tolerated: type[Exception]) -> T:
        """`problem` gives the start of the timeout's message, from the exception of the last attempt."""
        deadline = self._cluster.now + within
        pause = 0.002  # quick answers stay quick, long waits cheap
        while True:
            last: Optional[Exception] = None
            try:
                value = holds()
                refuse_unrun(value, holds)
                if is_met(value):
                    return value
            except Exception as error:
                if not isinstance(error, tolerated) and not _may_pass(error):
                    raise
                last = error
            if self._cluster.now >= deadline:
                timeout = self._timed_out(problem(last), namespace)
                if isinstance(last, NotFound):
                    doubted(timeout, "only shows that an object does not exist", "TimedOut", "TimeoutError")
                raise timeout
            self._cluster.sleep(pause)
            pause = min(pause * 2, 0.1)

    def _timed_out(self, problem: str, namespace: Optional[str]) -> TimedOut:
        diagnosis = diagnose(self._cluster, namespace)
        error = TimedOut(f"{problem}\n{diagnosis}".rstrip())
        error._has_diagnosis = bool(diagnosis)
        return error


def _may_pass(error: Exception) -> bool:
    if isinstance(error, ApiError):
        return isinstance(error, NotFound) or (error.code in (400, 500) and bool(_NOT_STARTED.search(error.message)))
    return error.maybe_done if isinstance(error, StoreError) else isinstance(error, Unreachable) or is_of_library(error)


def _only_asserts(function: Callable[..., Any]) -> bool:
    """A function that has merely forgotten to return its condition must never count as true."""
    try:
        definition = ast.parse(textwrap.dedent(inspect.getsource(function))).body[0]
    except (OSError, TypeError, SyntaxError):
        return False
    nodes = list(ast.walk(definition)) if isinstance(definition, ast.FunctionDef) else []
    return any(isinstance(node, ast.Assert) for node in nodes) and not any(
        isinstance(node, ast.Yield) or (isinstance(node, ast.Return) and node.value) for node in nodes)


def _works(item: Object) -> bool:
    kind = item.get("kind", "")
    if kind in ROLLING_KINDS and item.get("apiVersion") == "apps/v1":
        return is_available_when_updated(item) if kind == "Deployment" else not remaining(item)
    return item.condition(_WORKING.get(kind, "Available" if kind == "Deployment" else "Ready")) == "True"


def _describe(function: Callable[..., Any]) -> str:
    """A function by its name, and a lambda by its place and source line."""
    code = getattr(function, "__code__", None)
    if code is None or code.co_name != "<lambda>":
        return f"{name_of(getattr(function, 'func', function))}()"
    line = linecache.getline(code.co_filename, code.co_firstlineno).strip()
    return f"the condition at {os.path.basename(code.co_filename)}:{code.co_firstlineno}" + (line and f" ({line:.120})")
