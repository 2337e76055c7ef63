#!/usr/bin/env python3
"""Checks what a compiler does not: banned calls, include arrows, verdicts, sizes, keys of API objects, formatting.

    tidy.py [ROOT]      prints `file:line: rule: message` and exits 1 if there is one, or else 77 if formatting
                        could not be checked

A line may be excused by a comment on it or above it, with a reason: `// tidy: allow RULE, because ...`; a whole
file by `// tidy: allow-file RULE, because ...` in its first lines. A file that is a table of data says
`// tidy: data table` in its first lines and may be of any length.
"""

import hashlib
import os
import pathlib
import re
import shutil
import subprocess
import sys
from typing import Iterable, Iterator, NamedTuple, Optional

import object_keys
import python_layers
import verdict_rule
import wording_rule
from dependencies import ARROWS, LAYERS, PYTHON_LAYERS, REFERENCE, layer_of
from lint import CLEAN

CLANG_FORMAT = "clang-format-14"  # other versions format differently


class Finding(NamedTuple):
    path: str
    line: int
    rule: str
    message: str
    warning: bool = False

    def __str__(self) -> str:
        note = "warning: " if self.warning else ""
        return f"{self.path}:{self.line}: {note}{self.rule}: {self.message}"


# Rule -> (pattern in code, what to do instead, folders where it is at home). Comments and strings
# are not looked at. Determinism rests on these: what a simulated process must not do, nobody may.
POSIX = ["reference/runtime/posix"]
ROOTS = [*POSIX, "reference/runtime/subprocess", "bindings", "fixtures/host", "fixtures/images", "fixtures/install",
         "fixtures/backends/kubeconfig", "fixtures/backends/releases", "chaos/experiments/host", "chaos/history",
         "conformance/engine", "conformance/compare", "conformance/mutation", "reports/runs"]
# Containers are processes, mounts and kernel interfaces. Time and chance come from Env there, too, but for the
# supervisor, which has none.
KERNEL = ["chaos/agent/host", "reference/containers", "reference/proxy/kernel", "reference/addons/balancer/kernel",
          "fixtures/testpod", "fixtures/injection/volumes"]
BANNED: dict[str, tuple[str, str, list[str]]] = {
    "clock": (r"\b(system|steady|high_resolution)_clock\b"
              r"|\b(clock_gettime|gettimeofday|timespec_get|localtime(_r)?)\s*\("
              r"|(?<![\w.>])time\s*\(\s*(nullptr|NULL|0|&)", "take the time from Env",
              [*POSIX, ".ci", "reference/containers/supervisor"]),
    "thread": (r"\bstd::(jthread|thread|mutex|shared_mutex|recursive_mutex|async|future|promise|condition_variable)\b"
               r"|\bpthread_\w+\s*\(|#\s*include\s*<(thread|mutex|future|condition_variable|pthread\.h)>",
               "one thread, one Env", POSIX),
    "sleep": (r"\b(sleep_for|sleep_until)\b|(?<![\w.>])(sleep|usleep|nanosleep)\s*\(", "set a timer on Env", POSIX),
    "socket": (r"#\s*include\s*<(sys/socket\.h|sys/epoll\.h|netinet/\w+\.h|arpa/inet\.h|netdb\.h|poll\.h)>"
               r"|::(socket|bind|connect|accept4?|epoll_\w+)\s*\(", "go through Env", [*ROOTS, *KERNEL]),
    "file": (r"\bstd::(i|o)?fstream\b|\bstd::filesystem\b|(?<![\w.>])(fopen|freopen|tmpfile|mkstemp|mkdtemp)\s*\("
             r"|(?<!\w)::(open|openat|read|write|fsync|fdatasync|rename|unlink|mkdir)\s*\("
             r"|#\s*include\s*<(fstream|filesystem|fcntl\.h|unistd\.h|sys/stat\.h)>", "use Env's disk",
             [*ROOTS, *KERNEL, "chaos/mutants"]),
    "random": (r"(?<![\w.>])s?rand\s*\(|\bstd::(random_device|mt19937(_64)?|shuffle)\b"
               r"|\bgetrandom\s*\(|\bRAND_bytes\s*\(",
               "draw from env.random()", POSIX),
    "environment": (r"\b(secure_)?getenv\s*\(|\b(setenv|unsetenv|putenv)\s*\(", "take it as an option",
                    [*ROOTS, "fixtures/testpod", "chaos/mutants"]),
    "process": (r"(?<![\w.>])(v?fork|popen|system|execvp?e?|posix_spawnp?)\s*\(",
                "processes belong to fixtures and the composition roots", [*ROOTS, *KERNEL]),
    "coroutine": (r"\bco_(await|return|yield)\b", "write an actor", []),
    "regex": (r"\bstd::(basic_)?regex\b|#\s*include\s*<regex>", "three seconds a file and deep recursion", []),
    "using-std": (r"\busing\s+namespace\s+std\b", "name it", []),
}
# A test may read its data and make scratch files; it may not wait.
TESTS_MAY = {"file"}

MAX_FUNCTION_LINES = 70
WARN_FILE_LINES = 500
MAX_FILE_LINES = 600

NOISE = re.compile(r"//[^\n]*|/\*.*?\*/"
                   r'|R"(?P<tag>\w*)\(.*?\)(?P=tag)"|"(?:\\.|[^"\\\n])*"'
                   r"|(?<![0-9a-fA-F])'(?:\\.|[^'\\\n])+'", re.S)
INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]', re.M)
PATH_EDIT = re.compile(r"\bsys\.path\s*(\.(insert|append|extend)|(\[.*\]\s*)?\+?=[^=])")
MAY_EDIT_PATH = {".ci/no_mutants.py"}  # it imports a script of the build
ALLOW = re.compile(r"//\s*tidy: allow ([\w-]+), because \S")
ALLOW_FILE = re.compile(r"//\s*tidy: allow-file ([\w-]+), because \S")


def code_only(text: str) -> str:
    """The text with comments and literals blanked, lines kept."""
    def blank(match: re.Match[str]) -> str:
        token = match.group(0)
        if token.startswith('"') or token.startswith("R"):
            return '"' + re.sub(r"[^\n]", " ", token[1:-1]) + '"'
        return re.sub(r"[^\n]", " ", token)
    return NOISE.sub(blank, text)


def within(path: str, folders: Iterable[str]) -> bool:
    return any(path.startswith(folder + "/") for folder in folders)


def folder_of(path: str) -> Optional[str]:
    owners = [folder for folder in ARROWS if path.startswith(folder + "/")]
    return max(owners, key=len) if owners else None


def is_test(path: str) -> bool:
    shared = os.path.basename(path).startswith("test_") and path.endswith(".h")
    return path.endswith("_test.cc") or shared or path.startswith("properties/")


def check_banned(path: str, code: str) -> Iterator[Finding]:
    # An #include's name is not a string literal; the patterns need it.
    for rule, (pattern, advice, homes) in BANNED.items():
        if within(path, homes) or (is_test(path) and rule in TESTS_MAY):
            continue
        for match in re.finditer(pattern, code):
            line = code.count("\n", 0, match.start()) + 1
            yield Finding(path, line, rule, f"'{match.group(0).strip()}': {advice}")


def check_waits(path: str, code: str) -> Iterator[Finding]:
    """A loop that runs until a callback has set a variable. After a timeout, that callback may outlive the variable."""
    if is_test(path) or within(path, ["reference"]):
        return
    is_set = r"(\*\w+|\w+(\.|->)has_value\(\))"
    for match in re.finditer(rf"\b(Pump|RunUntil)\(\s*\[(?!this\])[^\]]*\]\s*\{{\s*return {is_set};", code):
        yield Finding(path, code.count("\n", 0, match.start()) + 1, "wait",
                      "use Await of fixtures/backends/cluster/await.h")


def check_starts(path: str, code: str) -> Iterator[Finding]:
    if is_test(path) or within(path, ["fixtures", "bindings/tools/bench"]):
        return
    starts = r"\b(Process|Store)Cluster::Start\(|\b(RemoteCluster|ForeignStore)::Connect\(|\bSimCluster(>| \w+)\("
    for match in re.finditer(starts, code.replace("StartCluster<fixtures::SimCluster>", "")):
        line = match.string.count("\n", 0, match.start()) + 1
        yield Finding(path, line, "start", "use StartCluster of fixtures/backends/start_cluster.h")


def check_includes(path: str, text: str) -> Iterator[Finding]:
    folder = folder_of(path)
    for match in INCLUDE.finditer(text):
        line = text.count("\n", 0, match.start()) + 1
        kind, name = match.groups()
        if path.endswith(".h"):
            standard = kind == "<" and ("." not in name)
            library = re.match(r"nlohmann|openssl|yaml|google", name)
            system = kind == "<" and within(path, [*ROOTS, *KERNEL]) and not library
            ours = kind == '"' and not name.endswith(".pb.h")
            testing = path.startswith("properties/") and re.match(r"gtest/|gmock/|rapidcheck", name)
            for_tests = os.path.basename(path).startswith("test_")  # few files include it
            if not (standard or system or ours or testing or for_tests):
                yield Finding(path, line, "third-party-header", f"<{name}> belongs in a .cc file")
        if kind == "<" or name.endswith(".pb.h") or folder is None:
            continue
        target = folder_of(name)
        allowed = ARROWS[folder] + (REFERENCE if is_test(path) else [])
        if target is None:
            yield Finding(path, line, "include-path", f'"{name}" does not start at the root')
        elif target != folder and target not in allowed:
            yield Finding(path, line, "arrow", f"{folder} must not include {target}")


def check_layers(arrows: dict[str, list[str]], sources: dict[str, str]) -> Iterator[Finding]:
    """The top-level directories form no cycle if every allowed and every actual include points down in LAYERS.

    No comment excuses a finding of this rule.
    """
    edges = [(".ci/dependencies.py", 1, folder, target) for folder, targets in arrows.items() for target in targets]
    edges += [(path, text.count("\n", 0, match.end()) + 1, path, match[2])
              for path, text in sources.items() for match in INCLUDE.finditer(text)]
    for path, line, origin, target in edges:
        if all(name.split("/")[0] in LAYERS for name in (origin, target)) and layer_of(origin) < layer_of(target):
            yield Finding(path, line, "cycle", f"{origin} must not include {target}, which is in a higher layer")


def check_functions(path: str, code: str) -> Iterator[Finding]:
    """Function bodies by brace matching: '{' after a ')' outside of a function opens one."""
    stack: list[tuple[bool, int]] = []  # (is_function, line)
    since = 0   # where the text before the next brace begins
    line = 1
    code = re.sub(r"^[ \t]*#(?:[^\n\\]|\\\n|\\.)*", lambda m: "\n" * m.group(0).count("\n"), code, flags=re.M)
    for match in re.finditer(r"[{};\n]", code):
        position, char = match.start(), match.group()
        if char == "\n":
            line += 1
        elif char == "{":
            head = code[since:position]
            inside = any(entry[0] for entry in stack)
            container = re.search(r"\b(namespace|class|struct|union|enum|extern)\b", head)
            body = re.search(r"\)\s*$", head) or not container
            initializer = re.search(r"=\s*$", head)
            stack.append((not inside and bool(body) and not initializer and ")" in head, line))
            since = position + 1
        elif char == "}":
            if stack:
                function, start = stack.pop()
                if function and line - start + 1 > MAX_FUNCTION_LINES:
                    yield Finding(path, start, "function-size",
                                  f"{line - start + 1} lines; {MAX_FUNCTION_LINES} at most")
            since = position + 1
        elif char == ";" and not (stack and stack[-1][0]):
            since = position + 1


def check_source(path: str, text: str) -> list[Finding]:
    code = code_only(text)
    findings = [*check_waits(path, code), *check_starts(path, code)]
    findings += [*check_banned(path, code), *check_includes(path, text), *check_functions(path, code)]
    findings += [Finding(path, code.count("\n", 0, position) + 1, "verdict", message)
                 for position, message in verdict_rule.complaints(path, code)]
    lines = text.split("\n")
    count = len(lines) - 1
    top = "\n".join(lines[:20])
    data = "// tidy: data table" in top
    excused = set(ALLOW_FILE.findall(top))
    if count > WARN_FILE_LINES and not data:
        findings.append(Finding(path, 1, "file-size", f"{count} lines; split it by idea",
                                warning=count <= MAX_FILE_LINES))
    kept = []
    for finding in findings:
        near = lines[max(finding.line - 2, 0):finding.line]
        if finding.rule not in excused | {rule for line in near for rule in ALLOW.findall(line)}:
            kept.append(finding)
    return kept


def check_text(path: str, text: str) -> Iterator[Finding]:
    yield from (Finding(path, line, "wording", message) for line, message in wording_rule.complaints(path, text))
    for number, line in enumerate(text.split("\n"), 1):
        if re.search(r"\b(TO" r"DO|FIX" r"ME)\b", line):
            yield Finding(path, number, "to-do", "do it, or write the limit in the docstring")
        if path.endswith(".py") and path not in MAY_EDIT_PATH and PATH_EDIT.search(line):
            yield Finding(path, number, "module-path", "put shared code into fixtures/testing/harness")


def check_first_line(path: str, text: str, is_executable: bool) -> Iterator[Finding]:
    """An executable script gets its import path from .ci/python, which its first line finds from its own place."""
    first = text.partition("\n")[0]
    wanted = "#!/usr/bin/env -S sh -c 'exec \"${0%/*}/" + "../" * path.count("/") + '.ci/python" "$0" "$@"\''
    needs_path = is_executable and re.search(r"^(from|import) harness\b", text, re.M)
    if (needs_path or first.startswith("#!/usr/bin/env -S sh")) and first != wanted:
        yield Finding(path, 1, "module-path", f"begin with {wanted}")


def checksum(root: str, path: str) -> str:
    with open(os.path.join(root, ".clang-format"), "rb") as style, open(os.path.join(root, path), "rb") as file:
        return hashlib.sha256(path.encode() + style.read() + file.read()).hexdigest()


def changed_since_clean(root: str, paths: list[str]) -> list[str]:
    """The paths that differ from the commit at which all were formatted, or all if git cannot tell."""
    def listed(*arguments: str) -> set[str]:
        return set(subprocess.check_output(["git", *arguments], cwd=root, text=True, stderr=subprocess.DEVNULL).split())
    try:
        same = listed("ls-files") - listed("diff", "--name-only", "--no-renames", "--relative", CLEAN)
    except (OSError, subprocess.CalledProcessError):
        return paths
    return [path for path in paths if path not in same or ".clang-format" not in same]


def check_format(root: str, paths: list[str]) -> Iterator[Finding]:
    """Formatting takes most of the time, so a tree that has been built remembers which files were in order."""
    if not shutil.which(CLANG_FORMAT):
        return
    paths = changed_since_clean(root, paths)
    memory = pathlib.Path(root, "build", "formatted")
    known = set(memory.read_text(encoding="ascii").split()) if memory.exists() else set()
    sums = {path: checksum(root, path) for path in paths}
    findings = list(run_format(root, [path for path in paths if sums[path] not in known]))
    if not findings and memory.parent.is_dir():
        memory.write_text("\n".join(sums.values()), encoding="ascii")
    yield from findings


def run_format(root: str, paths: list[str]) -> Iterator[Finding]:
    half = (len(paths) + 1) // 2
    chunks = [chunk for chunk in (paths[:half], paths[half:]) if chunk]
    runs = [subprocess.Popen([CLANG_FORMAT, "--dry-run", *chunk], cwd=root, stderr=subprocess.PIPE, text=True)
            for chunk in chunks]
    seen = set()
    for run in runs:
        for match in re.finditer(r"^(\S+?):(\d+):\d+: (warning|error)", run.communicate()[1], re.M):
            if match.group(1) not in seen:
                seen.add(match.group(1))
                yield Finding(match.group(1), int(match.group(2)), "format", "run clang-format -i")


def source_paths(root: str) -> Iterator[str]:
    top = sorted({folder.split("/")[0] for folder in ARROWS} | {".ci"})
    for folder in top:
        for where, names, files in os.walk(os.path.join(root, folder)):
            names[:] = sorted(name for name in names if name not in ("build", "__pycache__"))
            for name in sorted(files):
                yield os.path.relpath(os.path.join(where, name), root)


def check_keys(root: str, sources: dict[str, str]) -> Iterator[Finding]:
    if os.path.exists(os.path.join(root, object_keys.DECLARATIONS)):
        for complaint in object_keys.check_tree(root, sources):
            yield Finding(complaint.path, complaint.line, "key", complaint.message)


def check_tree(root: str) -> list[Finding]:
    findings: list[Finding] = []
    sources: dict[str, str] = {}
    package: dict[str, str] = {}
    for path in source_paths(root):
        if not path.endswith((".cc", ".h", ".py", ".cmake", ".proto", ".yaml", ".js")):
            continue
        with open(os.path.join(root, path), encoding="utf-8") as file:
            text = file.read()
        findings += check_text(path, text)
        if path.endswith(".py"):
            findings += check_first_line(path, text, os.access(os.path.join(root, path), os.X_OK))
            if path.startswith(python_layers.PACKAGES):
                package[path] = text
        if path.endswith((".cc", ".h")):
            sources[path] = text
            findings += check_source(path, text)
    findings += check_layers(ARROWS, sources)
    if package:
        findings += [Finding(path, line, "python-layer", message)
                     for path, line, message in python_layers.complaints(PYTHON_LAYERS, package)]
    return [*findings, *check_keys(root, sources), *check_format(root, list(sources))]


def main() -> int:
    root = sys.argv[1] if len(sys.argv) > 1 else os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
    findings = check_tree(root)
    for finding in findings:
        print(finding)
    errors = sum(not finding.warning for finding in findings)
    print(f"tidy: {errors} errors, {len(findings) - errors} warnings")
    if not errors and not shutil.which(CLANG_FORMAT):
        print(f"not run: the check of formatting needs {CLANG_FORMAT}")
        return 77
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
