"""Checks that every UI string is translated. No entry may be unfinished, missing or obsolete. Each translation must have
the same placeholders as its source and use consistent terminology. The rules for Chinese also apply to the scenarios
and the guide.

usage: translations.py ROOT [--update]
--update updates the .ts files from the sources. New entries are marked as unfinished."""

import glob
import os
import re
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as xml

PLACEHOLDER = re.compile(r"%(?:L?\d+|n)")
LITERAL = r'((?:"(?:[^"\\]|\\.)*"\s*)+)'
PHRASE = re.compile(r'PHRASE\(\w+,\s*' + LITERAL + r'\)')
# The ID, name and invariant that a checker passes to its base class constructor.
CHECK = re.compile(r'Checker\(\s*(?:"[A-Z]-\d+"|id),\s*' + LITERAL + r',\s*' + LITERAL)
# The description in a row of engine/base/timer_kinds.def.
TIMER = re.compile(r'^TIMER\(\w+,\s*"\w+",[^"]*' + LITERAL, re.MULTILINE)
# A call to tr() or trPlural() (engine/trace/text/description.h), a comment for translators, or any other comment.
PATTERN = re.compile(r'\btr(Plural)?\(\s*' + LITERAL + r'|(//:.*)|//.*')
CONTEXT = re.compile(r'Q_DECLARE_TR_FUNCTIONS\((\w+)\)|class (\w+)[^;{]*\{\s*Q_OBJECT|(?:translate|NOOP)\(\s*"(\w+)"')
# lupdate options for each language. English needs only the plural forms.
LANGUAGES = {"zh_CN": [], "en": ["-pluralonly"]}
# Terms that translations must avoid, mapped to the preferred terms.
PREFERRED_TERMS = {"计时器": "定时器", "模型之外": "超出模型", "投票者": "投票节点", "少用": "高级", "扣住": "暂扣",
                   "扣留": "暂扣", "法定人数": "多数派", "领导者": "Leader", "跟随者": "Follower", "追随者": "Follower",
                   "观察者": "Observer", "候选者": "Candidate (Raft's role), 候选节点 or 参选者 (in a recipe)"}
# 法定人数 is a number. It remains for R and W of the AP store, which need not be majorities, and in the glossary.
QUORUM_AS_NUMBER = re.compile("[读写]法定人数|节点数称为法定人数")
# Notations that Chinese texts must avoid, mapped to what to write instead.
PREFERRED_NOTATIONS = {
    # "2/3 个节点" reads as two thirds of the nodes.
    re.compile(r"%(?:\d|n) ?/ ?%(?:\d|n)|\d/\d+ ?[个票台份组：，]"): "3 个节点中的 2 个 or 2 票（共 3）",
    # The code formats some durations itself, and always with these symbols.
    re.compile(r"%\d ?秒|\d ?毫秒"): "s or ms",
}


def lupdate():
    for path in (shutil.which("lupdate6"), "/usr/lib/qt6/bin/lupdate", shutil.which("lupdate")):
        if path and os.path.exists(path):
            return path
    sys.exit("lupdate not found: install qt6-l10n-tools")


def engine_strings(root):
    """Returns the engine's phrases (engine/base/phrases.h), invariant texts, the texts of faults, rules and timers, and record
    descriptions as source code that lupdate can scan."""
    def found(files, pattern):
        for file in sorted(glob.glob(os.path.join(root, "engine", files))):
            with open(file, encoding="utf-8") as text:
                yield from pattern.findall(text.read())
    texts = [("Phrases", literal) for literal in found("base/phrases_*.def", PHRASE)]
    texts += [("Checks", literal) for pair in found("invariants/*.cpp", CHECK) for literal in pair]
    texts += [("Trace", literal) for literal in found("base/timer_kinds.def", TIMER)]
    lines = ['QT_TRANSLATE_NOOP("%s", %s);' % text for text in texts]
    for plural, literal, comment in [*found("base/faults.def", PATTERN), *found("base/rules.def", PATTERN),
                                     *found("trace/text/*.cpp", PATTERN)]:
        lines.append('QT_TRANSLATE%s_NOOP("Trace", %s);' % ("_N" if plural else "", literal) if literal else comment)
    return "\n".join(lines) + "\n"


def update(root, language, file):
    with tempfile.NamedTemporaryFile("w", suffix=".cpp") as engine:
        if language != "en":  # the engine forms its own English plurals
            engine.write(engine_strings(root))
        engine.flush()
        command = [lupdate(), "-silent", "-no-obsolete", "-locations", "none", "-no-ui-lines", "-source-language", "en", "-target-language",
                   language, *LANGUAGES[language], "-recursive", os.path.join(root, "app"), engine.name, "-ts", file]
        done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(done.stdout + done.stderr)


def messages(file):
    """Reads a .ts file to {(context, source, comment): (type, translations)}."""
    out = {}
    for context in xml.parse(file).getroot().iter("context"):
        for message in context.iter("message"):
            translation = message.find("translation")
            forms = [form.text or "" for form in translation.iter("numerusform")] or [translation.text or ""]
            out[context.findtext("name"), message.findtext("source"), message.findtext("comment")] = translation.get("type", ""), forms
    return out


def wording_findings(location, text):
    text = QUORUM_AS_NUMBER.sub("", text)
    for word, preferred in PREFERRED_TERMS.items():
        if word in text:
            yield "%s uses %s instead of %s" % (location, word, preferred)
    for pattern, preferred in PREFERRED_NOTATIONS.items():
        for notation in pattern.findall(text):
            yield "%s uses %s instead of %s" % (location, notation, preferred)


def document_findings(root):
    for files in ("resources/scenarios/**/*.scenario", "resources/docs/guide/zh_CN/*.md"):
        for file in sorted(glob.glob(os.path.join(root, files), recursive=True)):
            with open(file, encoding="utf-8") as lines:
                for number, line in enumerate(lines, 1):
                    yield from wording_findings("%s:%d" % (os.path.relpath(file, root), number), line)


def declared_contexts(root):
    """Returns the classes that have their own tr(). lupdate may guess another context, whose texts then stay English."""
    out = {"Phrases", "Checks", "Trace", "QDialog", "QMenu"}
    for file in glob.glob(os.path.join(root, "app/**/*.[ch]*"), recursive=True):
        with open(file, encoding="utf-8", errors="replace") as text:
            out.update(name for match in CONTEXT.findall(text.read()) for name in match)
    return out


def findings(root):
    contexts = declared_contexts(root)
    for language in LANGUAGES:
        name = "resources/translations/quorumscope_%s.ts" % language
        committed = os.path.join(root, name)
        with tempfile.TemporaryDirectory() as folder:
            fresh = os.path.join(folder, os.path.basename(committed))
            shutil.copy(committed, fresh)
            update(root, language, fresh)
            wanted = messages(fresh)
        for key in messages(committed).keys() - wanted.keys():
            yield "%s: obsolete entry %s" % (name, key[:2])
        for (context, source, _), (state, forms) in sorted(wanted.items(), key=str):
            location = "%s: %s: %r" % (name, context, source)
            if context.split("::")[-1] not in contexts:
                yield location + " is in a context that no class declares"
            if state or not all(forms):
                yield location + " is not translated"
            for form in forms:
                missing = set(PLACEHOLDER.findall(source)) - set(PLACEHOLDER.findall(form)) - ({"%n"} if len(forms) > 1 else set())
                if all(forms) and (missing or set(PLACEHOLDER.findall(form)) - set(PLACEHOLDER.findall(source))):
                    yield "%s has mismatched placeholders in %r" % (location, form)
                yield from wording_findings(location, form)


def main(root, arguments):
    if "--update" in arguments:
        for language in LANGUAGES:
            update(root, language, os.path.join(root, "resources/translations/quorumscope_%s.ts" % language))
        return 0
    found = [*findings(root), *document_findings(root)]
    for line in found:
        print(line)
    print("%d findings" % len(found))
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
