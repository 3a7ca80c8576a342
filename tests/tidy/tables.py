"""Checks that the tables of verification.md agree with the code.

The page lists each invariant with its name, each lasting fault with the backends that inject it, and each ID that a
mutant refers to. It lists nothing else in those tables.

usage: tables.py ROOT"""

import re
import sys
from collections.abc import Iterator, Mapping

import sources

PAGE = "resources/docs/reference/verification.md"
CHECKER_FOLDERS = ("engine/invariants", "engine/simulation/fuzz", "tests/operator_fuzz")
FAULTS = "engine/base/faults.def"
MUTANTS = "engine/base/mutant.cpp"

TABLE = re.compile(r"^\|.*\|\n\|[-|]+\|\n(?:\|.*\|\n)+", re.MULTILINE)
INVARIANT_ID = r"[A-Z]-\d\d"
# A checker's name follows its ID, and starts with a capital letter. The operator fuzzer's invariants have no names.
INVARIANT = re.compile(rf'"({INVARIANT_ID})"(?:,\s*"([A-Z][^"]*)")?')
MUTANT_REFERENCES = re.compile(r'"([PRZ]\d+b?(?:,[PRZ]\d+b?)*)"')
PLACEHOLDER = re.compile(r" [A-Z]+\b")
# The columns "Our servers" and "Apache" for each FaultSupport.
BACKENDS = {"Simulator": "no, no", "OwnServers": "yes, no", "ApacheServers": "yes, yes"}

Row = dict[str, str]
# Maps the key of a row to what the row says about it, or to an empty string.
Entries = Mapping[str, str]


def text_of(root: str, path: str) -> str:
    return sources.read(root, path) or ""


def code_of(root: str, path: str) -> str:
    return sources.blank(text_of(root, path), literals=False)


def cells_of(line: str) -> list[str]:
    return [cell.strip() for cell in line.strip("|").split("|")]


def rows_of(page: str) -> Iterator[Row]:
    """Yields the rows of all tables, with each cell under its column's heading."""
    for table in TABLE.findall(page):
        heading, _, *lines = table.splitlines()
        for line in lines:
            yield dict(zip(cells_of(heading), cells_of(line), strict=True))


def invariants_in_code(root: str) -> Entries:
    names: dict[str, str] = {}
    for path in sources.cpp_files(root, CHECKER_FOLDERS):
        for invariant, name in INVARIANT.findall(code_of(root, path)):
            names[invariant] = name or names.get(invariant, "")
    return names


def faults_in_code(root: str) -> Entries:
    """Returns the backends of each fault that a command injects, by the words of that command."""
    faults = {}
    for row in code_of(root, FAULTS).split("FAULT(")[1:]:
        fields = dict(re.findall(r'\.(keyword|word|support) = (?:"|FaultSupport::)([\w ]+)', row))
        if "keyword" in fields:
            words = f"{fields['keyword']} {fields.get('word', '')}".strip()
            faults[words] = BACKENDS[fields.get("support", "Simulator")]
    return faults


def references_in_code(root: str) -> Entries:
    return {each: "" for listed in MUTANT_REFERENCES.findall(code_of(root, MUTANTS)) for each in listed.split(",")}


def differences(kind: str, in_page: Entries, in_code: Entries) -> Iterator[str]:
    for key in sorted({*in_page, *in_code}):
        if key not in in_page:
            yield f"{PAGE}: {kind} {key} is missing"
        elif key not in in_code:
            yield f"{PAGE}: {kind} {key} is not in the code"
        elif in_code[key] and in_page[key] != in_code[key]:
            yield f'{PAGE}: {kind} {key} has "{in_page[key]}", but the code has "{in_code[key]}"'


def check(root: str) -> list[str]:
    invariants, faults, references = {}, {}, {}
    for row in rows_of(text_of(root, PAGE)):
        if "Lasting fault" in row:
            words = PLACEHOLDER.sub("", row["Lasting fault"].strip("`"))
            faults[words] = f"{row['Our servers']}, {row['Apache']}"
        elif re.fullmatch(INVARIANT_ID, row.get("ID", "")):
            invariants[row["ID"]] = row.get("Invariant", "")
        elif "ID" in row:
            references[row["ID"]] = ""

    return [
        *differences("invariant", invariants, invariants_in_code(root)),
        *differences("fault", faults, faults_in_code(root)),
        *differences("mutant reference", references, references_in_code(root)),
    ]


if __name__ == "__main__":
    sys.exit(sources.report(check(sys.argv[1])))
