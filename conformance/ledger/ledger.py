#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""Shows, checks and renews the ledger of documented statements.

The exit code is 1 if `check` finds a mistake or `compare` finds a difference, and 2 for bad input.
"""

import argparse
import collections
import fnmatch
import signal
import sys
from pathlib import Path

import changes
import citations
import effects
import entries
import records
import yaml
from changes import Text
from entries import Ledger
from fields import read_fields
from pages import read_pages
from sentences import Statement

HERE = Path(__file__).resolve().parent
STATES = ("asserted", "unproven", "unconfirmed", "open", "contradicted", "repeats", "untestable", entries.UNLABELLED)


def is_api(page: str) -> bool:
    return page.startswith("api/")


def read_text(options: argparse.Namespace) -> Text:
    if not options.documentation and not options.openapi:
        raise ValueError("give --documentation, --openapi or both")
    patterns = yaml.safe_load((options.ledger / "sources.yaml").read_text(encoding="utf-8"))["pages"]
    pages = read_pages(options.documentation, patterns) if options.documentation else {}
    fields = read_fields(options.openapi) if options.openapi else {}
    for source, found in ((options.documentation, pages), (options.openapi, fields)):
        if source and not found:
            raise ValueError(f"{source} has none of the ledger's pages or types")
    return pages | fields


def part_with_text(ledger: Ledger, options: argparse.Namespace) -> Ledger:
    return {page: ledger[page] for page in ledger if (options.openapi if is_api(page) else options.documentation)}


def matching(ledger: Ledger, patterns: list[str]) -> Ledger:
    for pattern in patterns:
        if not fnmatch.filter(ledger, pattern):
            raise ValueError(f"no page matches '{pattern}'; `status '*'` lists them")
    return {page: ledger[page] for page in ledger if any(fnmatch.fnmatchcase(page, each) for each in patterns)}


def read_citations(options: argparse.Namespace) -> list[citations.Citation]:
    return citations.read(options.ledger.resolve().parent)


def with_coverage(ledger: Ledger, options: argparse.Namespace) -> Ledger:
    confirmed = records.confirmed_behaviours(options.ledger.resolve().parent / "releases/confirmed.txt")
    return records.applied(ledger, records.read(options.ledger / "citations.txt"), confirmed)


def status(ledger: Ledger, options: argparse.Namespace) -> int:
    ledger = with_coverage(ledger, options)
    rows: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    for page, listed in matching(ledger, options.pages or ["*"]).items():
        row = page if options.pages else "/".join(page.split("/")[:2 if page.startswith("concepts/") else 1])
        rows[row].update(entry.state for entry in listed)
    rows["all"] = sum(rows.values(), collections.Counter())
    width = max(map(len, rows))
    print(" " * width + "".join(f"{state:>14}" for state in (*STATES, "total")))
    for row, counts in rows.items():
        print(row.ljust(width) + "".join(f"{count:>14}" for count in (*(counts[s] for s in STATES), counts.total())))
    return 0


def show(ledger: Ledger, options: argparse.Namespace) -> int:
    ledger = with_coverage(ledger, options)
    texts = {each.id: each.text for statements in read_text(options).values() for each in statements}
    for page, listed in matching(part_with_text(ledger, options), options.pages).items():
        section = None
        for entry in listed:
            if options.state and entry.state != options.state:
                continue
            if entry.section != section:
                section = entry.section
                print(f"\n{page}#{section}".rstrip("#"))
            print(f"  {entry.id} [{entry.label}] {texts.get(entry.id, '(This version of the text lacks it.)')}")
    return 0


def check(ledger: Ledger, options: argparse.Namespace) -> int:
    if not any(ledger.values()):
        raise ValueError(f"{options.ledger} has no statements; `update` generates them")
    files = (options.ledger.resolve().parent / "properties/contradictions").glob("*.yaml")
    known = {each["name"] for path in files for each in yaml.safe_load(path.read_text(encoding="utf-8"))}
    cited = read_citations(options)
    recorded = records.read(options.ledger / "citations.txt")
    now = records.current(recorded, cited, set())
    found = entries.mistakes(ledger, known) + citations.mistakes(ledger, cited) + records.lost(recorded, now)
    if not found and now != recorded:
        found.append("the citations of the tests differ from citations.txt; run `ledger.py record`")
    listed = options.ledger / "effects.txt"
    fields_now = effects.HEADER + effects.unknown(ledger, cited)
    if not found and listed.exists() and listed.read_text(encoding="utf-8-sig") != fields_now:
        found.append("effects.txt is outdated; run `ledger.py record`")
    print(*found, f"{sum(map(len, ledger.values()))} statements, {len(found)} mistakes", sep="\n")
    return 1 if found else 0


def record(ledger: Ledger, options: argparse.Namespace) -> int:
    cited = read_citations(options)
    recorded = records.read(options.ledger / "citations.txt")
    now = records.current(recorded, cited, records.checked_by_models(options.run))
    found = citations.mistakes(ledger, cited) + ([] if options.accept_losses else records.lost(recorded, now))
    if found:
        print(*found, "Nothing was recorded.", sep="\n")
        return 1
    proofs = records.proofs(options.mutants) if options.mutants else {}
    now |= {key: mutant for key, mutant in proofs.items() if now.get(key) == records.UNPROVEN}
    records.write(options.ledger / "citations.txt", now)
    (options.ledger / "effects.txt").write_text(effects.HEADER + effects.unknown(ledger, cited), encoding="utf-8")
    print(f"{len({statement for _, statement in now})} statements have a test.")
    return 0


def corrections(ledger: Ledger, options: argparse.Namespace) -> int:
    places = {entry.id: f"{page}#{entry.section}".rstrip("#") for page, listed in ledger.items() for entry in listed}
    found = collections.defaultdict(list)
    for citation in read_citations(options):
        if citation.correction:
            found[citation.behaviour, citation.correction].append(citation.statement)
    for (behaviour, correction), statements in found.items():
        print(*(f"{places.get(each, 'unknown')} {each}" for each in statements), f"  correction: {correction}",
              f"  evidence: kubeproof conform --kubeconfig FILE --id {behaviour}", sep="\n")
    return 0


def fields(ledger: Ledger, options: argparse.Namespace) -> int:
    print(effects.unknown(ledger, read_citations(options)), end="")
    return 0


def compare(ledger: Ledger, options: argparse.Namespace) -> int:
    found = changes.compare(part_with_text(ledger, options), read_text(options))
    places = collections.defaultdict(list)
    for citation in read_citations(options):
        places[citation.statement].append(citation.place)
    counts: collections.Counter[str] = collections.Counter()
    for change in found:
        counts[change.kind] += len(change.new or change.old)
        print(f"{change.kind}: {change.page}#{(change.new or change.old)[0].section}".rstrip("#"))
        print(*(" ".join((f"  - {entry.id} [{entry.label}]", *places.get(entry.id, ()))) for entry in change.old),
              *(f"  + {statement.id} {statement.text}" for statement in change.new), sep="\n")
    print(f"{counts['new']} new, {counts['changed']} changed, {counts['gone']} gone")
    return 1 if found else 0


def update(ledger: Ledger, options: argparse.Namespace) -> int:
    replaced = part_with_text(ledger, options)
    others = {page: [Statement(entry.id, entry.section, entry.line, "") for entry in listed]
              for page, listed in ledger.items() if page not in replaced}
    result = changes.updated(ledger, others | read_text(options))
    for page in {*ledger, *result}:
        entries.write_page(options.ledger / "statements", page, result.get(page, []))
    unlabelled = sum(entry.state == entries.UNLABELLED for listed in result.values() for entry in listed)
    print(f"{unlabelled} statements need a label. Record the new version of the text in sources.yaml.")
    return 0


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--ledger", type=Path, default=HERE, metavar="DIR", help="has sources.yaml and statements/")
    text = argparse.ArgumentParser(add_help=False)
    text.add_argument("--documentation", type=Path, metavar="DIR", help="a checkout of the website")
    text.add_argument("--openapi", type=Path, metavar="FILE", help="the output of `kubectl get --raw /openapi/v2`")
    commands = parser.add_subparsers(dest="command", required=True)
    counting = commands.add_parser("status", help="count the labels of each area, or of the given pages")
    counting.add_argument("pages", nargs="*", metavar="PATTERN")
    showing = commands.add_parser("show", parents=[text], help="print statements with their IDs and labels")
    showing.add_argument("pages", nargs="+", metavar="PATTERN")
    showing.add_argument("--state", choices=STATES)
    commands.add_parser("check", help="find missing labels, broken references and lost coverage")
    recording = commands.add_parser("record", help="write the citations of the tests to citations.txt")
    recording.add_argument("--run", type=Path, action="append", default=[], metavar="DIR",
                           help="a run of conform, which shows the rules that each model checks")
    recording.add_argument("--mutants", type=Path, metavar="FILE", help="the runs/mutants.json of `tool mutants`")
    recording.add_argument("--accept-losses", action="store_true", help="let statements lose their last test")
    commands.add_parser("fields", help="list the fields that are not known to have an effect on the bundled cluster")
    commands.add_parser("corrections", help="list where cases show that the text is wrong")
    commands.add_parser("compare", parents=[text], help="list the statements that are new, changed and gone")
    commands.add_parser("update", parents=[text], help="adopt another version of the text, and keep the labels")
    return parser.parse_args()


def main() -> int:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    options = parse_arguments()
    command = {"status": status, "show": show, "check": check, "record": record, "corrections": corrections,
               "fields": fields, "compare": compare, "update": update}[options.command]
    try:
        if not (options.ledger / "sources.yaml").is_file():
            raise ValueError(f"{options.ledger} has no sources.yaml")
        return command(entries.read(options.ledger / "statements"), options)
    except (ValueError, OSError, yaml.YAMLError) as error:
        print(f"ledger.py: {error}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
