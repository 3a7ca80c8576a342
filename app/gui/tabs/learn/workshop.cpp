#include "app/gui/tabs/learn/workshop.h"

#include <QRegularExpression>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>
#include <QTextTable>
#include <algorithm>

#include "app/gui/tabs/learn/worksheet.h"
#include "app/gui/tabs/learn/workshop_bar.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int MinutesPerHour = 60;

struct PageSection {
    QString title;
    QString text = {};
};

QList<PageSection> splitAtHeadings(const QString& page) {
    static const QRegularExpression heading(u"^#+ "_s, QRegularExpression::MultilineOption);
    QList<PageSection> out;
    for (const QString& part : page.split(heading, Qt::SkipEmptyParts))
        out.append({part.section(u'\n', 0, 0), part.section(u'\n', 1).trimmed()});
    return out;
}

void readStepSection(const QString& text, WorkshopStep& step) {
    static const QRegularExpression quote(uR"(^> \*\*(.+?)\*\*(.+))"_s, QRegularExpression::DotMatchesEverythingOption);
    for (QString paragraph : text.split(u"\n\n"_s)) {
        const QRegularExpressionMatch match = quote.match(paragraph.replace(u"\n> "_s, u" "_s));
        if (match.hasMatch()) {
            step.questions.append({match.captured(1), match.captured(2).trimmed()});
        } else {
            step.notes += paragraph + u"\n\n"_s;
        }
    }
}

QList<WorkshopStep> readAgenda(const QString& agenda, const QList<PageSection>& sections) {
    static const QRegularExpression row(uR"(^\| (\d+):(\d\d) \| (\d+) \| \[(.+?)\]\(.+?\) \| (?:`(.+?)`)?)"_s,
                                        QRegularExpression::MultilineOption);
    QList<WorkshopStep> out;
    for (const QRegularExpressionMatch& match : row.globalMatch(agenda)) {
        WorkshopStep step{.title = match.captured(4),
                          .startMinute = match.captured(1).toInt() * MinutesPerHour + match.captured(2).toInt(),
                          .minutes = match.captured(3).toInt(),
                          .target = match.captured(5)};
        const auto section = std::ranges::find(sections, step.title, &PageSection::title);
        if (section != sections.end()) readStepSection(section->text, step);
        out << step;
    }
    return out;
}

QString agendaTime(int minute) {
    return u"%1:%2"_s.arg(minute / MinutesPerHour).arg(minute % MinutesPerHour, 2, 10, QChar(u'0'));
}

}  // namespace

QString WorkshopStep::timeText() const {
    return WorkshopBar::tr("%1 to %2").arg(agendaTime(startMinute), agendaTime(startMinute + minutes));
}

QString WorkshopStep::questionsText() const {
    QString out;
    for (const DiscussionQuestion& each : questions)
        out += u"**%1**\n\n"_s.arg(each.question);
    return out;
}

QString WorkshopStep::answersText() const {
    QString out;
    for (const DiscussionQuestion& each : questions)
        out += u"**%1**\n\n%2\n\n"_s.arg(each.question, each.answer);
    return out;
}

int Workshop::minutes() const {
    int out = 0;
    for (const WorkshopStep& step : steps)
        out += step.minutes;
    return out;
}

QList<Workshop> parseWorkshops(const QString& page) {
    const QList<PageSection> sections = splitAtHeadings(page);
    QList<Workshop> out;
    for (const PageSection& section : sections) {
        const QList<WorkshopStep> steps = readAgenda(section.text, sections);
        if (steps.isEmpty()) continue;

        out.append(
            {.title = section.title, .preparation = sections.first().text, .agenda = section.text, .steps = steps});
    }
    return out;
}

void setWorkshopText(QTextDocument& document, const QString& markdown) {
    constexpr int BlockGap = 6;
    constexpr int CellPadding = 3;
    document.setMarkdown(markdown);

    for (QTextFrame* frame : document.rootFrame()->childFrames()) {
        auto* table = qobject_cast<QTextTable*>(frame);
        if (!table) continue;

        QTextTableFormat format = table->format();
        format.setBorder(0);
        format.setCellPadding(CellPadding);
        table->setFormat(format);
    }

    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        QTextCursor cursor(block);
        if (cursor.currentTable()) continue;

        QTextBlockFormat format = block.blockFormat();
        format.setNonBreakableLines(false);
        format.setTopMargin(format.headingLevel() > 0 ? 3 * BlockGap : BlockGap);
        format.setBottomMargin(BlockGap);
        cursor.setBlockFormat(format);
    }
}

QString printedNotes(const Workshop& workshop) {
    // The last column of the agenda tells the window what to open.
    static const QRegularExpression lastCell(uR"([^|\n]*\|$)"_s, QRegularExpression::MultilineOption);
    const QString agenda = QString(workshop.agenda).remove(lastCell);

    QString out = u"# %1\n\n%2\n\n%3\n\n"_s.arg(workshop.title, agenda, workshop.preparation);
    for (const WorkshopStep& step : workshop.steps)
        out += u"## %1 (%2)\n\n%3%4"_s.arg(step.title, step.timeText(), step.notes, step.answersText());

    static const QRegularExpression link(uR"(\[([^\]]+)\]\([^)]+\))"_s);
    return out.replace(link, u"\\1"_s);
}

Result<void> saveWorkshopNotes(const Workshop& workshop, const QString& file) {
    QTextDocument document;
    setPrintFont(document);
    setWorkshopText(document, printedNotes(workshop));

    // Each step gets its own sheet, because QTextDocument cannot keep a heading with the text below it.
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        QTextBlockFormat format = block.blockFormat();
        if (format.headingLevel() != 2) continue;

        format.setPageBreakPolicy(QTextFormat::PageBreak_AlwaysBefore);
        QTextCursor(block).setBlockFormat(format);
    }
    return savePdf(document, workshop.title, file);
}

}  // namespace qs::tabs
