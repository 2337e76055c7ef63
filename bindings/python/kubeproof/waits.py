"""Waiting for conditions and objects."""

from __future__ import annotations

from typing import Any, Callable, Optional, TypeVar, Union

from .errors import Error, NotFound, StoreError, TimedOut, Unreachable
from .kube import Kube
from .mistakes import refuse_unrun
from .objects import Object

T = TypeVar("T")

# The condition of an object that does its work, where it is not "Ready".
_WORKING = {"APIService": "Available", "CustomResourceDefinition": "Established", "Deployment": "Available",
            "Job": "Complete"}


class Waits(Kube):
    """The methods of a `Cluster` that wait. Times are in seconds of the cluster's clock."""

    def eventually(self, holds: Callable[[], T], *, within: float = 30, what: str = "") -> T:
        """Waits until `holds()` is true, and returns what it gave. While an object is not there yet, or a server does not
        answer, it is not.

        Raises:
            TimedOut: it was not within so many seconds.

        >>> cluster.eventually(lambda: cluster.get("deployment", "web").at("status.readyReplicas") == 3)
        """
        deadline = self._cluster.now + within
        pause = 0.002  # quick answers stay quick, long waits cheap
        while True:
            last: Optional[Exception] = None
            try:
                value = holds()
                refuse_unrun(value, holds)
                if value:
                    return value
            except (NotFound, Unreachable) as error:
                last = error
            except StoreError as error:
                if not error.maybe_done:
                    raise
                last = error
            if self._cluster.now >= deadline:
                raise TimedOut(f"{what or 'this'} did not hold within {within} s" + (f": {last}" if last else ""))
            self._cluster.sleep(pause)
            pause = min(pause * 2, 0.1)

    def always(self, holds: Callable[[], Any], *, during: float = 2, what: str = "") -> None:
        """Looks again and again whether `holds()` stays true for so long; `AssertionError` when it does not.

        It looks every millisecond at first and more and more rarely later. To miss nothing, use `watch`.
        """
        deadline = self._cluster.now + during
        pause = 0.001
        while self._cluster.now < deadline:
            value = holds()
            refuse_unrun(value, holds)
            if not value:
                raise AssertionError(f"{what or 'this'} did not hold all the time")
            self._cluster.sleep(pause)
            pause = min(pause * 1.2, 0.05)

    def wait_for(self, kind: str, name: str, condition: Union[str, Callable[[Object], Any]] = "", *,
                 namespace: Optional[str] = None, within: float = 30) -> Object:
        """Waits until an object is there and has a condition, or a function of it is true. Without one it is the condition
        that says that the object works: "Ready", or what its kind has in that place ("Available" of a Deployment).

        >>> cluster.wait_for("deployment", "web")
        >>> cluster.wait_for("deployment", "web", "Progressing")
        >>> cluster.wait_for("pod", "job", lambda pod: pod.at("status.phase") == "Succeeded")
        """
        seen: list[Object] = []

        def holds() -> bool:
            seen[:] = [self.get(kind, name, namespace)]
            if isinstance(condition, str):
                wanted = condition or _WORKING.get(seen[0].get("kind", ""), "Ready")
                return seen[0].condition(wanted) == "True"
            value = condition(seen[0])
            refuse_unrun(value, condition)
            return bool(value)

        try:
            self.eventually(holds, within=within, what=f"{kind}/{name}: {condition or 'readiness'}")
        except TimedOut as error:
            status = f"last seen: {dict(seen[0]).get('status') if seen else 'nothing'}"
            raise TimedOut("; ".join([str(error), status, *self._warned(namespace)])) from None
        return seen[0]

    def _warned(self, namespace: Optional[str]) -> list[str]:
        """For a message: what the last events of a namespace warn of, such as an image that no node can get."""
        try:
            events = [event for event in self.list("events", namespace) if event.get("type") == "Warning"]
        except Error:  # not everybody may read them
            return []
        events.sort(key=lambda event: event.get("lastTimestamp") or event.get("eventTime") or "")
        # All pods of a template have the same problem.
        names = {event.get("message"): event.at("involvedObject.name") for event in events}
        return [f"{name}: {message}" for message, name in list(names.items())[-3:]]

    def wait_gone(self, kind: str, name: str, *, namespace: Optional[str] = None, within: float = 30) -> None:
        """Waits until an object has ended."""
        def gone() -> bool:
            try:
                self.get(kind, name, namespace)
            except NotFound:
                return True
            return False

        self.eventually(gone, within=within, what=f"the end of {kind}/{name}")
