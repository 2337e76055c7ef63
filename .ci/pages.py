"""The Markdown files of the repository, for the tests of their commands and links."""
import os
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent


def pages() -> list[Path]:
    """All Markdown files, without those that builds, runs and other tools have written. README.md comes first."""
    found = []
    for directory, children, files in os.walk(ROOT):
        generated = ("build", "runs", "dist") if Path(directory) == ROOT else ("node_modules", "target")
        children[:] = sorted(name for name in children
                             if name not in generated and (name == ".ci" or not name.startswith(".")))
        found += [Path(directory, name) for name in sorted(files) if name.endswith(".md")]
    return found
