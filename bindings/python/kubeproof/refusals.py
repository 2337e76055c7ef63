"""The refusals that satisfy a `pytest.raises` without `match`, although a misspelled name may have caused them."""

from __future__ import annotations

from typing import Any

import _kubeproof

from .access import denied_verb
from .denials import Question
from .errors import ApiError, NotFound
from .mistakes import doubted
from .objects import Object

# Server-side apply refuses an unknown field in these words, even without strict validation.
UNDECLARED = "field not declared in schema"
STRICT = "strict decoding error"  # text of: the API server
# The classes of the exceptions with which each kind of policy rejects a request.
_REJECTIONS = {"ValidatingAdmissionPolicyBinding": {"Forbidden", "Invalid"}, "ResourceQuota": {"Forbidden"},
               "ValidatingWebhookConfiguration": {"Forbidden", "Invalid"}, "LimitRange": {"Forbidden"}}


class Refusals:
    """The evidence of what a test expects from one cluster: the policies that it has written, and who is asking."""

    def __init__(self) -> None:
        self.rejections: set[str] = set()  # the classes that those policies can raise

    def note_write(self, answer: Any) -> None:
        """Takes the response to a write that has succeeded."""
        item = Object(answer if isinstance(answer, dict) else {})
        self.rejections |= _REJECTIONS.get(str(item.get("kind")), set())
        level = item.at("metadata.labels.pod-security.kubernetes.io/enforce", "privileged")
        if item.get("kind") == "Namespace" and level != "privileged":
            self.rejections.add("Forbidden")

    def note_refusal(self, error: ApiError, question: Question, *, is_other_user: bool) -> None:
        """Doubts a refusal that is probably not the one that the test is about."""
        missing = Object(error.status).at("details.kind") if isinstance(error, NotFound) else ""
        lacks_namespace = missing == "namespaces" and question.resource != "namespaces"
        message = str(error)
        is_write = question.verb not in ("get", "list", "watch")
        if STRICT in message or UNDECLARED in message or (is_write and lacks_namespace):
            doubted(error, "concerns a name in the request", "ApiError", *self.rejections)
        elif error.code == 401 or denied_verb(error):
            return
        elif is_write and self.rejections and not _kubeproof.policy_in(message):
            doubted(error, "comes from no policy, although the test has created one", "ApiError", *self.rejections)
        elif is_other_user and error.code != 403 and not _kubeproof.policy_in(message):
            doubted(error, "does not deny this user anything", "ApiError")
