"""Checks that every text of the window is translated: no entry is unfinished, missing or left over, and each
translation has the placeholders of its source, and one word for one thing.

usage: translations.py ROOT [--update]
--update brings the .ts files up to date with the sources; new entries stay unfinished."""

import glob
import os
import re
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as xml

PLACE = re.compile(r"%(?:L?\d+|n)")
LITERAL = r'((?:"(?:[^"\\]|\\.)*"\s*)+)'
PHRASE = re.compile(r'PHRASE\(\w+,\s*' + LITERAL + r'\)')
# Id, name and promise of a check, as its constructor gives them.
CHECK = re.compile(r'Checker\(\s*"[A-Z]-\d+",\s*' + LITERAL + r',\s*' + LITERAL)
# A call of tr() or trPlural() (engine/trace/text/description.h), a comment for translators, or any other comment.
PATTERN = re.compile(r'\btr(Plural)?\(\s*' + LITERAL + r'|(//:.*)|//.*')
# Options of lupdate for each language. English needs only the plural forms.
LANGUAGES = {"zh_CN": [], "en": ["-pluralonly"]}
# Words that translations do not use, and those that they use instead.
REPLACED = {"计时器": "定时器", "模型之外": "超出模型", "投票者": "投票节点", "少用": "高级", "扣住": "拦截",
            "扣留": "拦截"}


def lupdate():
    for place in (shutil.which("lupdate6"), "/usr/lib/qt6/bin/lupdate", shutil.which("lupdate")):
        if place and os.path.exists(place):
            return place
    sys.exit("no lupdate: install qt6-l10n-tools")


def texts_of_engine(root):
    """The phrases (engine/base/phrases.h), the texts of the checks and the descriptions of records, as source code in
    which lupdate finds them."""
    def found(files, pattern):
        for file in sorted(glob.glob(os.path.join(root, "engine", files))):
            with open(file) as text:
                yield from pattern.findall(text.read())
    texts = [("Phrases", words) for words in found("base/phrases_*.def", PHRASE)]
    texts += [("Checks", words) for both in found("invariants/*.cpp", CHECK) for words in both]
    lines = ['QT_TRANSLATE_NOOP("%s", %s);' % text for text in texts]
    for plural, words, comment in found("trace/text/*.cpp", PATTERN):
        lines.append('QT_TRANSLATE%s_NOOP("Trace", %s);' % ("_N" if plural else "", words) if words else comment)
    return "\n".join(lines) + "\n"


def update(root, language, file):
    with tempfile.NamedTemporaryFile("w", suffix=".cpp") as engine:
        if language != "en":  # the engine forms its own English plurals
            engine.write(texts_of_engine(root))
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


def findings(root):
    for language in LANGUAGES:
        name = "resources/translations/quorumscope_%s.ts" % language
        committed = os.path.join(root, name)
        with tempfile.TemporaryDirectory() as folder:
            fresh = os.path.join(folder, os.path.basename(committed))
            shutil.copy(committed, fresh)
            update(root, language, fresh)
            wanted = messages(fresh)
        for key in messages(committed).keys() - wanted.keys():
            yield "%s: no source has %s any more" % (name, key[:2])
        for (context, source, _), (state, forms) in sorted(wanted.items(), key=str):
            place = "%s: %s: %r" % (name, context, source)
            if state or not all(forms):
                yield place + " is not translated"
            for form in forms:
                missing = set(PLACE.findall(source)) - set(PLACE.findall(form)) - ({"%n"} if len(forms) > 1 else set())
                if all(forms) and (missing or set(PLACE.findall(form)) - set(PLACE.findall(source))):
                    yield "%s has other place holders in %r" % (place, form)
                for word in (word for word in REPLACED if word in form):
                    yield "%s says %s, not %s" % (place, word, REPLACED[word])


def main(root, arguments):
    if "--update" in arguments:
        for language in LANGUAGES:
            update(root, language, os.path.join(root, "resources/translations/quorumscope_%s.ts" % language))
        return 0
    found = list(findings(root))
    for line in found:
        print(line)
    print("%d findings" % len(found))
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
