"""The rule that reports/verdict.h is the only way to a pass and to the exit code of a verdict. tidy.py applies it."""

import re
from typing import Iterator

HOME = "reports/verdict.cc"
PASS = r"(?:\w+::)*Outcome::kPass\b"
MAKES_A_PASS = re.compile(rf"(?:(?<![=!])=|\breturn|\?|\s:)\s*{PASS}|\boutcome = kPass\b")
NAMES_AN_EXIT_CODE = re.compile(r"(?<![\w:])(?:cli::|ExitCode::)?k(?:Pass|Failures|Aborted)\b"
                                r"|\breturn (?:[^;]*\? [014] : )?[014];|(?<![\w.>])(?:std::)?exit\([014]\)")

# These commands judge nothing: their exit code says only whether they did their work. Every other file of the command
# line is held to the rule, and uses kNothingToJudge where it only lists or prints something.
WITHOUT_VERDICT = tuple("bindings/cli/" + name for name in (
    "chaos/agent_install.cc", "chaos/cmd_agent.cc", "chaos/image_delivery.cc", "chaos/open_runs.cc",
    "chaos/write_objects.cc", "conform/cmd_behaviours.cc", "dispatch.cc", "doctor/",
    "envtest/", "help/", "image/", "internal/", "python/", "report/cmd_serve.cc", "spread/cmd_shard.cc", "stock/",
    "invocation/component.cc", "invocation/exit_code.h", "invocation/rootless.cc", "invocation/version.cc",
    "tool/cmd_cel.cc", "tool/cmd_explain.cc", "tool/explain_network.cc", "up/")) + ("bindings/tools/cmd_bench.cc",)


def complaints(path: str, code: str) -> Iterator[tuple[int, str]]:
    """Yields a position in `code`, which has no comments and no strings, and a message."""
    if path == HOME or path.endswith("_test.cc"):
        return
    for match in MAKES_A_PASS.finditer(code):
        yield match.end(), "a pass needs evidence: use reports::Settle or reports::Decide"
    if path.startswith("bindings/cli/") and not path.startswith(WITHOUT_VERDICT):
        for match in NAMES_AN_EXIT_CODE.finditer(code):
            yield match.start(), f"'{match.group(0)}': take the exit code from Conclude or reports/verdict.h"
