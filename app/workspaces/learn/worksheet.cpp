#include "app/workspaces/learn/worksheet.h"

#include <QCoreApplication>
#include <QPageSize>
#include <QPdfWriter>
#include <QTextDocument>

#include "app/common/save_file.h"
#include "app/model/store/text.h"
#include "app/workspaces/learn/lesson_panel.h"
#include "app/workspaces/learn/task_card.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int FontPoints = 11;
constexpr int QuestionsPerPage = 2;

QString toHtml(const BilingualText& text) {
    return translated(text).toHtmlEscaped();
}

/// Returns blank ruled lines for handwritten answers.
QString ruledLines(int lines) {
    return u"<p style='margin-top:16px; margin-bottom:0'>&nbsp;</p><hr>"_s.repeated(lines);
}

QString questionHtml(const LessonPage& page, int number) {
    const bool isFirst = number > 1 && number % QuestionsPerPage == 1;
    QString out = u"<p style='margin-top:24px; page-break-before:%1'><b>%2. %3</b></p>"_s.arg(
        isFirst ? u"always"_s : u"auto"_s, QString::number(number), toHtml(page.question));
    for (const LessonChoice& each : page.choices)
        out += u"<p style='margin-left:16px; margin-top:4px'>\u25a1 %1</p>"_s.arg(toHtml(each.label));
    out += u"<p style='margin-top:12px'>%1</p>"_s.arg(LessonPanel::tr("Explain your reasoning.")) + ruledLines(1);
    if (!page.task.text.empty()) out += u"<p>%1</p>"_s.arg(TaskCard::tr("Try it: %1").arg(toHtml(page.task)));
    return out + u"<p>%1</p>"_s.arg(LessonPanel::tr("What happened?")) + ruledLines(2);
}

QString answerHtml(const LessonPage& page, int number) {
    QString wrong;
    QString right;
    for (const LessonChoice& each : page.choices) {
        if (each.isCorrect()) right = toHtml(each.label);
        if (!each.isCorrect())
            wrong += u"<p style='margin-left:16px; margin-top:4px'><i>%1</i> %2</p>"_s.arg(
                LessonPanel::tr("Why not \"%1\"?").arg(toHtml(each.label)), toHtml(each.feedback));
    }
    return u"<p style='margin-top:16px'><b>%1. %2</b></p><p style='margin-top:4px'>%3</p>"_s.arg(number).arg(
               right, toHtml(page.explanation)) +
           wrong;
}

}  // namespace

QString worksheetHtml(const Lesson& lesson) {
    const QString name = toHtml(lesson.name);
    QString questions = u"<h2>%1</h2>"_s.arg(name);
    QString answers =
        u"<h2 style='page-break-before:always'>%1</h2>"_s.arg(LessonPanel::tr("Answer key: %1").arg(name));
    int number = 0;
    for (const LessonPage& page : lesson.pages) {
        ++number;
        questions += questionHtml(page, number);
        answers += answerHtml(page, number);
    }
    return questions + answers;
}

QString saveWorksheet(const Lesson& lesson, const QString& file) {
    return saveFile(file, [&lesson](QIODevice& out) {
        QPdfWriter paper(&out);
        paper.setPageSize(QPageSize(QPageSize::A4));
        paper.setTitle(translated(lesson.name));
        QTextDocument document;
        QFont font = document.defaultFont();
        font.setPointSize(FontPoints);
        document.setDefaultFont(font);
        document.setHtml(worksheetHtml(lesson));
        document.print(&paper);
    });
}

}  // namespace qs::app
