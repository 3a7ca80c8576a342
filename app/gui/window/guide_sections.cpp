#include "app/gui/window/guide_sections.h"

#include <QDir>
#include <QRegularExpression>

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

QString withoutInlineMarkup(QString markdown) {
    static const QRegularExpression markup(uR"(^\s*(?:- |\d+\. |> )?|!\[.*|\]\([^)]*\)|[`*\[])"_s);
    return markdown.remove(markup).simplified();
}

QString cellsOfRow(const QString& row) {
    static const QRegularExpression separator(uR"((?<!\\)\|)"_s);
    QStringList cells;
    for (const QString& cell : row.split(separator))
        cells << withoutInlineMarkup(cell).replace(u"\\|"_s, u"|"_s);
    cells.removeAll(QString());
    return cells.join(u'\t');
}

QList<tabs::LessonEntry> sectionsOfPage(const QFileInfo& page, const QString& markdown) {
    static const QRegularExpression itemStart(uR"(^\s*(?:- |\d+\. ))"_s);
    QList<tabs::LessonEntry> out;
    bool isCode = false;
    bool isInParagraph = false;
    for (const QString& line : markdown.split(u'\n')) {
        const bool continuesParagraph = isInParagraph && !line.contains(itemStart);
        isInParagraph = false;

        if (line.trimmed().startsWith(u"```")) {
            isCode = !isCode;
        } else if (!isCode && line.startsWith(u'#')) {
            const QString heading = withoutInlineMarkup(line.section(u' ', 1));
            // The name of the file is the main topic of a page, for which its first section stands.
            out.append({.question = heading,
                        .filePath = u'/' + page.fileName() + u'#' + anchorOf(heading),
                        .chapter = u"guide"_s,
                        .terms = {out.isEmpty() ? heading : out.first().question},
                        .keywords = out.isEmpty() ? page.baseName() : QString()});
        } else if (out.isEmpty() || withoutInlineMarkup(line).isEmpty()) {
            continue;
        } else if (isCode) {
            out.last().text += u'\n' + line.simplified();
        } else if (line.startsWith(u"|-")) {
            // The row above has the titles of the columns, which are no passage.
            out.last().text.truncate(out.last().text.lastIndexOf(u'\n'));
        } else if (line.startsWith(u'|')) {
            out.last().text += u'\n' + cellsOfRow(line);
        } else {
            out.last().text += (continuesParagraph ? u' ' : u'\n') + withoutInlineMarkup(line);
            isInParagraph = true;
        }
    }

    for (tabs::LessonEntry& section : out)
        section.text = section.text.trimmed();
    return out;
}

}  // namespace

QString anchorOf(const QString& heading) {
    static const QRegularExpression punctuation(uR"([^\w\- ])"_s, QRegularExpression::UseUnicodePropertiesOption);
    return heading.toLower().remove(punctuation).replace(u' ', u'-');
}

QList<tabs::LessonEntry> readGuideSections(const QString& directory) {
    QList<tabs::LessonEntry> out;
    for (const QFileInfo& page : QDir(directory).entryInfoList(QDir::Files)) {
        QFile file(page.filePath());
        if (page.baseName() != u"index" && file.open(QIODevice::ReadOnly))
            out << sectionsOfPage(page, QString::fromUtf8(file.readAll()));
    }
    return out;
}

}  // namespace qs::window
