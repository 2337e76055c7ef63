"""The files on which the result of a case depends.

Every file of the repository is an input of every case, unless one of the lists below says that it is harmless. Even a
harmless file is an input of the cases whose scripts import or name it, directly or through other scripts.
"""

import ast
import functools
import posixpath
import re
from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase
from pathlib import Path
from typing import NamedTuple

# In all patterns, * also matches a slash.
DOCUMENTS = ("*.md", "docs/*")
SCRIPTS = ("*_test.py", ".ci/cases/*.py", ".ci/releasing/*.py", "bindings/python/examples/*.py",
           "bindings/python/tests/*.py", "chaos/tests/*.py", "conformance/etcd/*.py", "conformance/kubectl/*.py",
           "conformance/official/*.py", "conformance/releases/*.py", "fixtures/testing/*.py")
UNIT_TESTS = "*_test.cc"
UNIT_TEST_PROGRAM = r"\bkp_\w+_test\b"


class Engine(NamedTuple):
    """Directories of the product that only some commands reach.

    A case reaches them if its command or its scripts match `commands`. Every case reaches a directory that is included
    from outside the engine and its `front_ends`.
    """

    commands: str
    directories: tuple[str, ...]
    front_ends: tuple[str, ...] = ()


ENGINES = (
    Engine(r"\b(hunt|replay)\b|--on\b",
           ("chaos/hunt/kubernetes/", "chaos/hunt/operators/", "chaos/hunt/store/"),
           ("bindings/cli/hunt/", "bindings/cli/spread/", "chaos/spread/")),
    Engine(r"\b(audit|completion|help|replay)\b", ("chaos/audit/charts/",),
           ("bindings/cli/audit/", "bindings/cli/help/")),
    Engine(r"\b(bench|explore)\b", ("bindings/tools/bench/",), ("bindings/cli/tool/",)),
    Engine(r"\b(bench|completion|conform|help|hunt|mutants|pages|pytest|replay|upgrade)\b",
           ("conformance/behaviours/", "conformance/cases/", "conformance/histories/", "conformance/properties/")),
)
# A case that compiles depends on all engines.
BUILD_TOOL = r"\b(cmake|ninja)\b"
# Modules are looked up in these directories, and in all that are above the importing file.
IMPORT_PATH = ("fixtures/testing", "bindings/python")
# Besides files that begin with #!, these can name files that a case then reads.
FOLLOWED = ("*.py", "*.yaml", "*.yml")
# A word with a slash or a dot, or a whole string literal.
FILE_NAME = r"(?m)(?<![\w.*/-])[\w*-]*[/.][\w.*/-]*[\w*]|^[\w-]+$"
# The wrapper names every directory, and a case that starts it also has the binary that it builds.
WRAPPER = "kubeproof"


def matches(path: str, patterns: Iterable[str]) -> bool:
    return any(fnmatchcase(path, pattern) for pattern in patterns)


def parse_python(source: bytes, path: str) -> tuple[str, list[str]]:
    """Returns the string literals of a script without its docstrings, and the names of the modules that it imports."""
    nodes = list(ast.walk(ast.parse(source, path)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    literals, modules = [], []
    for node in nodes:
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and node not in docstrings:
            literals.append(node.value)
        elif isinstance(node, ast.Import):
            modules += [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            modules += [node.module or "", *(f"{node.module or ''}.{alias.name}" for alias in node.names)]
    return "\n".join(literals), modules


class Inputs:
    """The inputs of the cases in one working tree.

    `files` are the paths of the repository's files, including deleted ones that `affects` will be asked about.
    `includes` are pairs of a C++ source of the product and a header that it includes.
    """

    def __init__(self, root: Path, files: Iterable[str], includes: Iterable[tuple[str, str]]) -> None:
        self.root, self.files, self.includes = root, frozenset(files), list(includes)
        self.below: dict[str, list[str]] = {}
        for file in (file for file in self.files if not file.endswith("/README.md")):
            for directory in Path(file).parents[:-1]:
                self.below.setdefault(str(directory), []).append(file)
        self.read = functools.cache(self._read)
        self.closure = functools.cache(self._closure)
        self.private = {engine: self._private(engine) for engine in ENGINES}

    def affects(self, path: str, command: str) -> bool:
        """Returns whether a change of this file can change the result of a case.

        `command` is the command of the case, with paths relative to the root. An empty one depends on every file.
        """
        if not command:
            return True
        is_apart = matches(path, DOCUMENTS + SCRIPTS)
        engine = next((each for each in ENGINES if path.startswith(self.private[each])), None)
        if not (is_apart or engine or fnmatchcase(path, UNIT_TESTS)):
            return True
        files, text = self.closure(command)
        if path in files or is_apart:
            return path in files
        if engine is None or fnmatchcase(path, UNIT_TESTS):
            return bool(re.search(UNIT_TEST_PROGRAM, text))
        return bool(re.search(f"{engine.commands}|{BUILD_TOOL}|{UNIT_TEST_PROGRAM}", text))

    def _private(self, engine: Engine) -> tuple[str, ...]:
        """Returns the directories of an engine that nothing else includes, not even through another one of them."""
        private = engine.directories
        while shared := {directory for source, header in self.includes
                         if header.startswith(private) and not source.startswith(private + engine.front_ends)
                         for directory in private if header.startswith(directory)}:
            private = tuple(directory for directory in private if directory not in shared)
        return private

    def _closure(self, command: str) -> tuple[set[str], str]:
        """Returns the files that a command names, directly or through others, and the text of all of them."""
        found: set[str] = set()
        texts, waiting = [command], [word for word in command.split() if word in self.files]
        while waiting:
            if (path := waiting.pop()) not in found:
                found.add(path)
                text, named = self.read(path)
                texts.append(text)
                waiting += named
        return found, "\n".join(texts)

    def _read(self, path: str) -> tuple[str, list[str]]:
        """Returns the text of a file without its comments, and the files that it imports or names."""
        source = (self.root / path).read_bytes() if (self.root / path).is_file() else b""
        if path.endswith(".py"):
            text, modules = parse_python(source, path)
            modules += ["conftest"] * Path(path).name.startswith("test_")  # pytest imports it
        else:
            text, modules = re.sub(r"(?m)^\s*#.*|\$\w+(?=/)", "", source.decode(errors="replace")), []
        if path == WRAPPER or not (source.startswith(b"#!") or matches(path, FOLLOWED)):
            return text if matches(path, DOCUMENTS) else "", []  # some cases run the commands of a document
        places = [*map(str, Path(path).parents), *IMPORT_PATH]
        stems = [str(Path(place, *module.split(".")[:end])) for module in modules
                 for end in range(1, module.count(".") + 2) for place in places]
        named = [stem + end for stem in stems for end in (".py", "/__init__.py") if stem + end in self.files]
        for word in set(re.findall(FILE_NAME, text)):
            named += self._named_by(word.lstrip("/"), posixpath.dirname(path))
        return text, named

    def _named_by(self, word: str, directory: str) -> Iterator[str]:
        """Yields the files that a word of a script can stand for: a file, those in a directory, or those of a glob.

        A path or a name with an extension may be relative to any directory above the script. Other words are too common
        for that. A directory does not stand for its README.
        """
        is_path = re.search(r"[\w*][/.]\w|\w[/.]\*", word)
        for place in (directory, *map(str, Path(directory).parents)) if is_path else (directory,):
            path = posixpath.normpath(posixpath.join(place, word))
            if "*" in word and is_path:
                candidates = self.below.get(posixpath.dirname(path.partition("*")[0]), [])
                yield from (file for file in candidates if file.count("/") == path.count("/") and
                            fnmatchcase(file, path))
            else:
                yield from [path] if path in self.files else self.below.get(path, [])
