"""What counts of an answer: not its ids and times, the order of its errors, or descriptions of built-in fields."""

import json
import operator
import re
from typing import Any

from server import Answer

VARYING = {"uid", "resourceVersion", "creationTimestamp", "deletionTimestamp", "time", "lastTransitionTime",
           "storageVersionHash", "requestReceivedTimestamp", "stageTimestamp", "auditID"}
REWRITTEN = [
    (r"(Object 'Kind' is missing).*", r"\1"),
    (r"selfType\d*", "selfType"),
    # Whole parts of definitions are shown as Go has them.
    (r'(?s)^Invalid value: (\{.*\}|\[.*\]|null|".*"): '
     r"(?=(messageExpression )?(compilation failed|must evaluate to)|cel expr)", "Invalid value: "),
    (r"(?s)^Invalid value: (\{.*\}|\[.*\]|null): (?=only \[|must (have exactly|contain unique))", "Invalid value: "),
    # Before 1.35, a broken rule showed the type of the value in place of the value.
    (r'Invalid value: ("[^"]*": |[\d.]+: )?(?=failed rule|own:)', "Invalid value: "),
    # These are the words of the libraries for regular expressions and for parsing.
    (r"(?s)(error parsing regexp|Syntax error).*", r"\1"),
    (r"(?s)compilation failed: ERROR: <input>:\d+:\d+: ([^\n]*).*", r"compilation failed: \1"),
]


def text_of(text: str) -> str:
    for pattern, replacement in REWRITTEN:
        text = re.sub(pattern, replacement, text)
    return text


def without_varying(value: Any) -> Any:
    if isinstance(value, list):
        return [without_varying(item) for item in value]
    if not isinstance(value, dict):
        return value
    kept = {key: without_varying(item) for key, item in value.items()
            if key not in VARYING and not key.startswith("apiserver.latency")
            and not (key == "description" and isinstance(item, str) and not item.startswith("Own"))}
    if "managedFields" in kept:
        entries = sorted(kept["managedFields"], key=lambda entry: (entry["manager"], entry["operation"]))
        kept["managedFields"] = {" ".join(entry[key] for key in ("manager", "operation", "apiVersion", "subresource")
                                          if key in entry): entry["fieldsV1"] for entry in entries}
    for unordered, key in (("conditions", "type"), ("resources", "name")):
        if isinstance(kept.get(unordered), list):
            kept[unordered].sort(key=operator.itemgetter(key))
    return kept


def essence(answer: Answer, shown: list[str] | None) -> dict[str, Any]:
    """`shown` is the path of the part that counts of a success; None for only its code."""
    kept: dict[str, Any] = {"code": answer.code}
    if answer.warnings:
        kept["warnings"] = sorted(text_of(json.loads(warning.removeprefix("299 - "))) for warning in answer.warnings)
    body = answer.body
    if answer.code < 300:
        for step in shown or []:
            body = body.get(step) if isinstance(body, dict) else body
        if shown is not None:
            kept["body"] = without_varying({shown[-1]: body} if shown else body)
    elif isinstance(body, dict):
        causes = body.get("details", {}).get("causes", [])
        kept["errors"] = sorted({f"{cause.get('field', '')}: {text_of(cause['message'])}" for cause in causes}
                                or [text_of(body["message"])])
    return kept
