"""Derives the bundled interface fonts from Inter and Noto Sans CJK SC.

Usage: python3 make_fonts.py INTER_DIRECTORY NOTO_DIRECTORY
Requires the Debian packages python3-fonttools, fonts-inter and fonts-noto-cjk.

Qt 6.4 cannot select OpenType features, so the tabular figures replace the default ones. The Chinese font gets the
vertical metrics of Inter, so that a line keeps its height and its baseline in both languages.
"""
import pathlib
import sys

from fontTools import subset
from fontTools.ttLib import TTFont

HERE = pathlib.Path(__file__).resolve().parent
SIMPLIFIED_CHINESE = 2  # The index in the font collection.
WESTERN = [*range(0x20, 0x180), *range(0x370, 0x460), *range(0x2000, 0x2800)]


def chinese_characters():
    """Returns the 3,755 common characters of GB 2312, the punctuation, and all characters that our texts use."""
    text = "".join(bytes([row, cell]).decode("gb2312", "ignore") for row in range(0xB0, 0xD8) for cell in range(0xA1, 0xFF))
    for pattern in "translations/*.ts", "docs/guide/zh_CN/*.md", "scenarios/*.scenario":
        text += "".join(file.read_text("utf-8") for file in HERE.parent.glob(pattern))
    return [ord(c) for c in set(text) if ord(c) >= 0x3000] + [*range(0x3000, 0x3012), *range(0xFF01, 0xFF20)]


def use_tabular_figures(font):
    table = font["GSUB"].table
    feature = next(each.Feature for each in table.FeatureList.FeatureRecord if each.FeatureTag == "tnum")
    tabular = table.LookupList.Lookup[feature.LookupListIndex[0]].SubTable[0].mapping
    digits = {ord(digit): tabular[font.getBestCmap()[ord(digit)]] for digit in "0123456789"}
    for characters in font["cmap"].tables:
        characters.cmap.update(digits)


def save(font, family, style, characters):
    subsetter = subset.Subsetter(subset.Options(layout_features=["kern"], name_IDs=[0, 5, 13, 14], notdef_outline=True))
    subsetter.populate(unicodes=characters)
    subsetter.subset(font)
    name = "%s-%s" % (family.replace(" ", ""), style)
    for number, value in (1, family), (2, style), (3, name), (4, family + " " + style), (6, name):
        font["name"].setName(value, number, 3, 1, 0x409)
    font["CFF "].cff.fontNames = [name]
    ascent, descent = (round(font["head"].unitsPerEm * part) for part in (0.969, 0.241))
    metrics = font["OS/2"]
    font["hhea"].ascent = metrics.sTypoAscender = metrics.usWinAscent = ascent
    font["hhea"].descent = metrics.sTypoDescender = -descent
    metrics.usWinDescent = descent
    font.save(HERE / (name + ".otf"))


for weight in "Regular", "Bold":
    inter = TTFont("%s/Inter-%s.otf" % (sys.argv[1], weight), recalcTimestamp=False)
    use_tabular_figures(inter)
    save(inter, "Quorumscope Sans", weight, WESTERN)
    noto = TTFont("%s/NotoSansCJK-%s.ttc" % (sys.argv[2], weight), fontNumber=SIMPLIFIED_CHINESE, recalcTimestamp=False)
    save(noto, "Quorumscope Sans SC", weight, chinese_characters())
