#!/usr/bin/env python3
"""Tells CMake the files of each library, the libraries that it needs, and which files are compiled together.

    batches.py OUTPUT.cmake     writes the file only when it has changed

The templates of the standard library are most of what a file costs, and the files of one library use the same ones:
together they take a third of the time. None of them has to know of the others. Where two files have a name in common
in their unnamed namespaces, a macro gives each its own; where that is not safe, the files stay apart. A file that says
something to the headers it includes is compiled alone, and so is each one in the `dev` preset, which shows includes
that are missing.
"""

import functools
import glob
import os
import re
import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Optional

Names = dict[str, Optional[str]]

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
MOST_LINES = 18000

# The directories that are libraries of their own, with their options; those below them belong to them.
LIBRARY = re.compile(r"^ *kp_folder\(([\w/]+)([^)]*)", re.M)
WITH = re.compile(r"\bWITH((?:\s+[a-z][\w/.]*)+)")
# The sources of programs, which are part of no library.
OF_PROGRAMS = re.compile(r"(.*/main|fixtures/testpod/.*|chaos/mutants/.*)\.cc")
TESTPOD = ("fixtures/testpod/*.cc", "fixtures/injection/volumes/*.cc")

DECLARED = re.compile(r"(?:struct|class|enum class|enum|union)\s+(\w+)|.*?(\w+)\s*(?:[=({;\[]|$)")
PLAIN_ENUM = re.compile(r"^enum (?!class)[^{;]*\{([^}]*)\}", re.M)
ALIAS = re.compile(r"(?:using|namespace)\s+(?:[\w:]+::)?(\w+)\s*[=;]")
TELLS_HEADERS = re.compile(r"^#(define|if).*?^#include", re.M | re.S)
BUILD_MACRO = re.compile(r"\bKP_(PROGRAM|ROUTING|SUPERVISOR|TESTPOD|VERSION)\b")
CATCHES = re.compile(r"\} catch \(")
QUALIFIED = re.compile(r"(?:\.|->|::~?)\s*([A-Za-z_]\w*)")
SUITE = re.compile(r"^(?:\w*TEST\w*|RC_\w+)\(\s*(\w+),\s*(\w+)", re.M)
HAS_MEMBERS = re.compile(r"\boverride\b|^\w[^\n(=]*\w::~?\w+\(|^(?:class|struct) \w+ (?:final )?:", re.M)
INDENTED_CALL = re.compile(r"^ +[^\n(]*?(\w+)\(", re.M)
ANY_INCLUDE = re.compile(r'^#include (["<][^">]*[">])', re.M)
NOISE = re.compile(r'//.*|"(?:\\.|[^"\\\n])*"')
RAW_STRING = re.compile(r'\bR"(\w*)\(.*?\)\1"', re.S)
SIGNATURE = re.compile(r"<[\w:<>]+\([^()]*\)>")
WORDS = re.compile(r"(?<![.>:\w])[A-Za-z_]\w*")
NAMESPACE = re.compile(r"^namespace ([\w:]+) \{", re.M)
INCLUDED = re.compile(r'^#include "(.*)"', re.M)
IN_TEST_MACROS = ("AssertionFailure", "AssertionResult", "AssertionSuccess", "Message", "Test", "TestInfo")
NO_NAMES = ("using ", "TEST", "TYPED_TEST", "BEHAVIOUR", "RC_", "INSTANTIATE", "static_assert")


def private_names(text: str) -> Names:
    """What a file declares in unnamed namespaces, where clang-format indents nothing, and its macros: each name with
    what it is an alias of, or None."""
    names: Names = {}
    inside = False
    for line in RAW_STRING.sub('""', text).splitlines():
        if line.startswith("namespace {"):
            inside = True
        elif line == "}  // namespace":
            inside = False
        elif line.startswith("#define"):
            names[line.split()[1].partition("(")[0]] = None
        elif alias := ALIAS.match(line):
            names[alias[1]] = line.replace(" ::", " ")
        elif inside and (name := declared_name(line)):
            names[name] = None
    for members in PLAIN_ENUM.findall(NOISE.sub("", text)):
        names.update(dict.fromkeys(re.findall(r"(?:^|,)\s*(\w+)", members)))
    return names


def declared_name(line: str) -> Optional[str]:
    """Of a line that is not within a class or a function."""
    if not line[:1].isalpha() or line.startswith(NO_NAMES):
        return None
    line = SIGNATURE.sub("<>", line)
    match = DECLARED.match(line)
    if not match or not match.lastindex or line[match.start(match.lastindex) - 1] == ":":
        return None  # the last is a member, defined outside of its class
    return match[match.lastindex]


def within(text: str, names: Iterable[str]) -> set[str]:
    """The names behind the namespace that a file is about."""
    space = NAMESPACE.search(text)
    return {f"{space[1]}::{name}" for name in names} if space else set()


@functools.cache
def read(path: str) -> str:
    """Nothing of a file that is generated."""
    if not os.path.exists(path):
        return ""
    with open(path, encoding="utf-8") as file:
        return file.read()


@functools.cache
def header(path: str) -> tuple[frozenset[str], frozenset[str], tuple[str, ...]]:
    """What a header declares, what may be methods of its classes, and which headers it includes."""
    text = read(path)
    declared = within(text, filter(None, map(declared_name, text.splitlines())))
    return frozenset(declared), frozenset(INDENTED_CALL.findall(text)), tuple(INCLUDED.findall(text))


def seen_names(folder: str, text: str) -> tuple[set[str], set[str]]:
    """The declarations and the methods of all the headers that a file includes."""
    names: set[str] = set()
    methods: set[str] = set()
    left, known = INCLUDED.findall(text), set()
    while left:
        path = left.pop()
        if path not in known:
            known.add(path)
            declared, called, more = header(os.path.join(folder, path))
            names |= declared
            methods |= called
            left.extend(more)
    return names, methods


@dataclass
class Batch:
    """One file, or several that are compiled together."""
    files: list[str] = field(default_factory=list)
    lines: int = 0
    names: Names = field(default_factory=dict)  # private, and not renamed; each behind its namespace
    words: set[str] = field(default_factory=set)  # used, and not renamed; each behind every namespace it is sought in
    seen: set[str] = field(default_factory=set)  # declared by headers
    unseen: set[str] = field(default_factory=set)  # private names that would be found twice beside the wrong header
    renamed: dict[str, set[str]] = field(default_factory=dict)  # by file

    def fits(self, other: "Batch") -> bool:
        return not (clash(other.names, self.words, self.names) or clash(self.names, other.words, other.names) or
                    other.unseen & self.seen or self.unseen & other.seen)

    def add(self, other: "Batch") -> None:
        self.files += other.files
        self.lines += other.lines
        self.names |= other.names
        self.words |= other.words
        self.seen |= other.seen
        self.unseen |= other.unseen
        self.renamed |= other.renamed

    def source(self, folder: str) -> str:
        """All headers come first, so that no macro changes them. The kernel's must follow those of the C library."""
        headers = dict.fromkeys(name for path in self.files for name in ANY_INCLUDE.findall(read(f"{folder}/{path}")))
        lines = [f"#include {name}" for name in sorted(headers, key=lambda name: name.startswith("<linux/"))]
        for path in self.files:
            suffix = re.sub(r"\W", "_", os.path.splitext(path)[0].split("/", 2)[-1])
            names = sorted(self.renamed[path])
            lines += [*(f"#define {name} {name}_in_{suffix}" for name in names), f'#include "{path}"',
                      *(f"#undef {name}" for name in names)]
        return "\n".join([*lines, ""])


def clash(names: Names, words: set[str], others: Names) -> bool:
    """Whether a private name means something else to a file that has `others` for its own and uses `words`. A file that
    uses a name which another one imports with `using`, and does not declare it, gets the same one from a header."""
    return any(name in words and (meaning is None or others.get(name, meaning if "=" not in meaning else "") != meaning)
               for name, meaning in names.items())


def batch_of(folder: str, path: str, renames: bool) -> Batch:
    text = read(os.path.join(folder, path))
    code = NOISE.sub("", RAW_STRING.sub("", text))
    names = private_names(text)
    seen, methods = seen_names(folder, text)
    macros = re.findall(r"^#define (\w+)", text, re.M)
    # A macro would also change these where they mean something else.
    fixed = {*(IN_TEST_MACROS if path.endswith("_test.cc") else ()), *QUALIFIED.findall(code),
             *(word for pair in SUITE.findall(code) for word in pair),
             *macros, *(methods if HAS_MEMBERS.search(code) else ()),
             *(name for name in names if within(text, [name]) & seen)}
    renamed = {name for name in names.keys() - fixed
               if renames and (re.fullmatch(r"k?[A-Z]\w*[a-z]\w*", name) or f"\nnamespace {name} = " in code)}
    kept = {name: meaning for name, meaning in names.items() if name not in renamed}
    opened = NAMESPACE.findall(text) or [""]
    scoped = {f"{space}::{name}": meaning for name, meaning in kept.items()
              for space in ([""] if name in macros or is_global(name, text) else opened)}
    words = {f"{space}::{word}" for word in set(WORDS.findall(code)) - renamed for space in enclosing(opened)}
    return Batch([path], text.count("\n"), scoped, words, seen, within(text, kept) - seen, {path: renamed})


def is_global(name: str, text: str) -> bool:
    """Whether the name may be declared before the first named namespace of its file."""
    return name in private_names(NAMESPACE.split(text, maxsplit=1)[0])


def enclosing(namespaces: list[str]) -> set[str]:
    """The namespaces in which code inside these looks for a name."""
    return {"::".join(parts[:count]) for parts in (space.split("::") for space in namespaces)
            for count in range(len(parts) + 1)}


def stands_alone(text: str) -> bool:
    return bool(TELLS_HEADERS.search(text) or BUILD_MACRO.search(text))


def batches(folder: str, files: list[str], most_lines: int = MOST_LINES, renames: bool = True) -> list[Batch]:
    """Each file goes into the first group that has room, so that a change moves few of them."""
    groups: list[Batch] = []
    for path in files:
        if stands_alone(read(os.path.join(folder, path))):
            continue
        one = batch_of(folder, path, renames)
        for group in groups:
            if group.lines + one.lines <= most_lines and group.fits(one):
                group.add(one)
                break
        else:
            groups.append(one)
    return groups


class Libraries:
    """The libraries that the CMakeLists.txt files declare."""

    def __init__(self, root: str) -> None:
        self.root = root
        self.options = dict(LIBRARY.findall("".join(map(read, sorted(glob.glob(f"{root}/*/CMakeLists.txt"))))))
        self.owners = {path: library for library, options in self.options.items()
                       for path in (library, *"".join(WITH.findall(options)).split())}
        self.files: dict[str, list[str]] = {library: [] for library in self.options}
        for top in sorted({library.split("/")[0] for library in self.options}):
            for folder, _, names in sorted(os.walk(os.path.join(root, top))):
                for path in (os.path.relpath(os.path.join(folder, name), root) for name in sorted(names)):
                    if path.endswith((".cc", ".h")) and not OF_PROGRAMS.fullmatch(path) and self.owner(path):
                        self.files[self.owner(path)].append(path)

    def owner(self, path: str) -> str:
        """The directory of a file's library, or the .proto file of a generated header."""
        if path.endswith(".pb.h"):
            return path.removesuffix(".pb.h") + ".proto"
        if os.path.isabs(path):
            return ""
        while path and path not in self.owners:
            path = os.path.dirname(path)
        return self.owners.get(path, "")

    def needed(self, library: str, paths: Iterable[str]) -> str:
        """The other libraries that these files include, also through the headers that only tests use."""
        owners: set[str] = set()
        known: set[str] = set()
        left = list(paths)
        while left:
            for name in set(INCLUDED.findall(read(f"{self.root}/{left.pop()}"))) - known:
                known.add(name)
                owners.add(self.owner(name))
                left += [name] if is_for_tests(name) else []
        return " ".join(sorted(owners - {library, ""}))

    def sources(self, target: str, paths: list[str], alone: list[str]) -> Iterator[str]:
        groups = [group for group in batches(self.root, [path for path in paths if path not in alone])
                  if len(group.files) > 1]
        for number, group in enumerate(groups):
            yield f"kp_batch({target}_SOURCES {target}_{number} [[{group.source(self.root)}]] {' '.join(group.files)})"
        if single := sorted(set(paths).difference(*(group.files for group in groups))):
            yield f'kp_batch({target}_SOURCES "" "" {" ".join(single)})'

    def describe(self, library: str) -> Iterator[str]:
        target, files = "kp_" + library.replace("/", "_"), self.files[library]
        tests = [path for path in files if path.endswith("_test.cc")]
        fuzzers = [path for path in files if path.endswith("_fuzz.cc")]
        own = [path for path in files if path not in tests + fuzzers and not is_for_tests(path)]
        sources = [path for path in own if path.endswith(".cc")]
        texts = {path: read(f"{self.root}/{path}") for path in sources + tests}
        catching = [path for path in sources
                    if "NO_EXCEPTIONS" in self.options[library] and CATCHES.search(texts[path])]
        yield from self.sources(target, sources, catching)
        yield from self.sources(f"{target}_test", tests, [])
        yield f"set({target}_DEPENDS {self.needed(library, own)})"
        yield f"set({target}_CATCHING {' '.join(catching)})"
        yield f"set({target}_FUZZERS {' '.join(fuzzers)})"
        yield f"set({target}_test_DEPENDS {self.needed(library, tests)})"
        yield f"set({target}_test_STARTING {' '.join(path for path in tests if 'KP_PROGRAM' in texts[path])})"
        for path in fuzzers:
            yield f"set({os.path.basename(path)[:-3]}_DEPENDS {self.needed(library, [path])})"


def is_for_tests(path: str) -> bool:
    """Of a header that only tests include. One with a source file, such as that of the test image, is not."""
    return path.endswith(".h") and os.path.basename(path).startswith("test_") and not read(f"{ROOT}/{path[:-2]}.cc")


def main(output: str) -> None:
    libraries = Libraries(ROOT)
    lines = [line for library in libraries.options for line in libraries.describe(library)]
    testpod = [path for pattern in TESTPOD for path in sorted(glob.glob(pattern, root_dir=ROOT))]
    lines += libraries.sources("testpod", [path for path in testpod if not path.endswith("_test.cc")], [])
    text = "\n".join(["# Made by .ci/batches.py.", *lines, ""])
    if read(output) != text:
        os.makedirs(os.path.dirname(output), exist_ok=True)
        with open(output, "w", encoding="utf-8") as file:
            file.write(text)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
