"""What can go wrong, as exceptions. All are `kubeproof.Error`; a wrong argument is a ValueError or TypeError."""

from __future__ import annotations

from typing import Any, Optional


class Error(Exception):
    """Something that kubeproof could not do; the message says what and why."""


class Unsupported(Error):
    """This cluster cannot do it: a store has no apiserver, a remote cluster may not be broken."""


class UnsupportedFault(Unsupported):
    """This cluster cannot inject the fault. The message names the backends that can. pytest does not skip such a test,
    unless it has `--kubeproof-skip-unsupported-faults`."""


class NoEffect(Error):
    """A fault did not begin, had no effect, or ended early, so the test has not shown what it claims."""


class Unreachable(Error):
    """No answer came. A write may or may not have been carried out."""


class TimedOut(Error, TimeoutError):
    """What was waited for did not happen in time."""


class StoreError(Error):
    """The store refused a call, or gave no answer.

    Attributes:
        code: gRPC's name of the reason: "NOT_FOUND", "OUT_OF_RANGE" (compacted), "UNAVAILABLE" ...
        message: the server's words.
        maybe_done: True when nobody knows whether a write was carried out.
    """

    def __init__(self, code: str, message: str):
        super().__init__(f"{code}: {message}")
        self.code = code
        self.message = message
        self.maybe_done = code in ("UNAVAILABLE", "DEADLINE_EXCEEDED", "CANCELLED", "UNKNOWN", "INTERNAL")


class ApiError(Error):
    """The apiserver refused a request.

    Attributes:
        code: the HTTP status, such as 409.
        reason: one word for programs: "AlreadyExists", "Conflict", "NotFound" ...
        message: the server's words.
        status: the whole Status object, with causes by field.
        maybe_done: True if a write may have been carried out nevertheless, as after any 5xx.
    """

    def __init__(self, code: int, reason: str, message: str, status: Optional[dict[str, Any]] = None):
        super().__init__(f"{reason or 'error'} ({code}): {message}")
        self.code = code
        self.reason = reason
        self.message = message
        self.status = status or {}
        self.maybe_done = code >= 500 or code == 408

    @staticmethod
    def of(code: int, status: dict[str, Any]) -> ApiError:
        """The exception for a Status object: a NotFound for a 404, and so on."""
        reason = status.get("reason", "")
        kind = _BY_REASON.get(reason) or _BY_CODE.get(code, ApiError)
        return kind(code, reason, status.get("message", ""), status)


class NotFound(ApiError):
    """404: there is no such object, or no such resource."""


class AlreadyExists(ApiError):
    """409: a create met an object of this name."""


class Conflict(ApiError):
    """409: the object has changed since it was read, or another manager owns a field."""


class Invalid(ApiError):
    """422: a field has a value that it may not have; `status` lists the causes."""


class Forbidden(ApiError):
    """403: this user may not do it."""


class Expired(ApiError):
    """410: the resourceVersion is of a past that the server has forgotten."""


_BY_REASON = {"AlreadyExists": AlreadyExists, "Conflict": Conflict, "Invalid": Invalid, "Expired": Expired}
_BY_CODE = {403: Forbidden, 404: NotFound, 409: Conflict, 410: Expired, 422: Invalid}
