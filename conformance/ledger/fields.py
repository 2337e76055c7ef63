"""The statements of the stable API, from the OpenAPI document that an API server serves at /openapi/v2."""

import collections
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from sentences import Sentence, Statement, identified, split

STABLE = re.compile(r"(?:.*\.(?:api|apis|pkg|util)\.)(?P<group>[\w-]+)(?:\.(?P<version>v\d+))?\.(?P<type>[A-Z]\w*)")
# A blank line, or the beginning of an item of a list.
BREAK = re.compile(r"\n\s*\n|\n\s*(?=[-*] )")
LINK = re.compile(r"\s*More info:? https?://\S+")


def _sentences(description: str) -> Iterator[str]:
    for paragraph in BREAK.split(LINK.sub("", description)):
        yield from (text for _, text in split(paragraph))


def _descriptions(definitions: dict[str, Any]) -> Iterator[tuple[str, str, str]]:
    """Yields the API group, the type or field, and its description."""
    for name, definition in sorted(definitions.items()):
        parts = STABLE.fullmatch(name)
        if not parts:
            continue
        group = "-".join(filter(None, (parts["group"], parts["version"])))
        yield group, parts["type"], definition.get("description", "")
        for field, schema in sorted(definition.get("properties", {}).items()):
            yield group, f"{parts['type']}.{field}", schema.get("description", "")


def read_fields(path: Path) -> dict[str, list[Statement]]:
    """Returns the statements of each version of an API group, by a name such as api/apps-v1."""
    try:
        definitions = json.loads(path.read_bytes())["definitions"]
    except (ValueError, KeyError, TypeError) as error:
        raise ValueError(f"{path} is not the JSON that an API server serves at /openapi/v2") from error
    groups: dict[str, list[tuple[str, Sentence]]] = collections.defaultdict(list)
    for group, field, description in _descriptions(definitions):
        groups[f"api/{group}"] += [(f"{group}.{field}", Sentence(field, 0, text)) for text in _sentences(description)]
    return {name: identified(sentences) for name, sentences in groups.items() if sentences}
