#include "app/workspaces/learn/worksheet.h"

#include <QPageSize>
#include <QPdfWriter>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/save_file.h"
#include "app/model/store/text.h"
#include "app/ui/style/theme.h"
#include "app/views/topology/run_picture.h"
#include "app/workspaces/learn/lesson_panel.h"
#include "app/workspaces/learn/task_card.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int FontPoints = 11;
constexpr QSize WorksheetCanvasSize(900, 420);
constexpr int WorksheetDiagramWidth = 560;
constexpr std::size_t MaxWorksheetDiagrams = 20;  ///< Bounds the memory for the images.

QString toHtml(const BilingualText& text) {
    return translated(text).toHtmlEscaped();
}

/// Returns blank ruled lines for handwritten answers.
QString ruledLines(int lines) {
    return u"<p style='margin-top:16px; margin-bottom:0'>&nbsp;</p><hr>"_s.repeated(lines);
}

/// Returns an image of the topology at each question, in the light theme.
Result<QList<QImage>> drawQuestions(const scenario::Scenario& lesson) {
    RunPicture picture(simulator::Simulator(lesson.config).ensembleSettings());
    picture.canvas.setRequestTracker(picture.run.clients.requests);
    picture.canvas.setReducedMotion(true);
    QList<QImage> out;
    const std::size_t lastPage = std::min(MaxWorksheetDiagrams, scenario::lessonPages(lesson).size());
    const Result<void> played = playLessonQuestions(lesson, lastPage, [&](const trace::Batch& batch) {
        picture.run.append(batch);
        out << picture.draw(WorksheetCanvasSize, 2 * WorksheetCanvasSize.width(), lightTheme());
    });
    QS_TRY(played);
    return out;
}

QString diagramUrl(int number) {
    return u"diagram:%1"_s.arg(number);
}

QString questionHtml(const LessonPage& page, int number, bool hasDiagram) {
    QString out = u"<p style='margin-top:24px; page-break-before:%1'><b>%2. %3</b></p>"_s.arg(
        number > 1 ? u"always"_s : u"auto"_s, QString::number(number), toHtml(page.question));
    if (hasDiagram)
        out += u"<p align='center'><img src='%1' width='%2'></p>"_s.arg(diagramUrl(number)).arg(WorksheetDiagramWidth);
    for (const LessonChoice& each : page.choices)
        out += u"<p style='margin-left:16px; margin-top:4px'>\u25a1 %1</p>"_s.arg(toHtml(each.label));
    out += u"<p style='margin-top:12px'>%1</p>"_s.arg(LessonPanel::tr("Explain your reasoning.")) + ruledLines(2);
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

QString recapHtml(const LessonRecap& recap) {
    if (recap == LessonRecap()) return {};
    QString out = u"<h3>%1</h3><p>%2</p>"_s.arg(LessonPanel::tr("Recap"), toHtml(recap.summary));
    for (const LessonTerm& term : recap.terms)
        out += u"<p><b>%1</b><br>%2</p>"_s.arg(toHtml(term.name), toHtml(term.definition));
    if (!recap.source.text.empty())
        out += u"<p><b>%1</b><br>%2</p>"_s.arg(LessonPanel::tr("Further reading"), toHtml(recap.source));
    return out;
}

QString quizHtml(const LessonPage& page) {
    QString out = u"<h2>%1</h2>"_s.arg(toHtml(page.question));
    for (const LessonChoice& each : page.choices)
        out += u"<details%1><summary>%2</summary><p><b>%3</b> %4</p></details>"_s.arg(
            each.isCorrect() ? u" class='correct'"_s : QString(), toHtml(each.label),
            each.isCorrect() ? LessonPanel::tr("Correct.") : LessonPanel::tr("Not quite."), toHtml(each.feedback));
    return out +
           u"<p class='note'>%1</p>"_s.arg(LessonPanel::tr("Select an answer. The next steps show what happens."));
}

QString explanationHtml(const LessonPage& page) {
    return u"<h2>%1</h2><p>%2</p>"_s.arg(LessonPanel::tr("What happened?"), toHtml(page.explanation));
}

Result<void> buildWorksheet(const scenario::Scenario& lesson, QTextDocument& document) {
    const QString name = toHtml(lesson.name);
    const auto drawn = drawQuestions(lesson);
    QS_TRY(drawn);
    const QList<QImage>& diagrams = *drawn;
    QString questions = u"<h2>%1</h2>"_s.arg(name);
    QString answers =
        u"<h2 style='page-break-before:always'>%1</h2>"_s.arg(LessonPanel::tr("Answer key: %1").arg(name));
    int number = 0;
    for (const LessonPage& page : scenario::lessonPages(lesson)) {
        ++number;
        questions += questionHtml(page, number, number <= diagrams.size());
        answers += answerHtml(page, number);
    }
    QFont font = document.defaultFont();
    font.setPointSize(FontPoints);
    document.setDefaultFont(font);
    document.setHtml(questions + answers + recapHtml(lesson.recap));
    for (int i = 0; i < diagrams.size(); ++i)
        document.addResource(QTextDocument::ImageResource, QUrl(diagramUrl(i + 1)), diagrams.at(i));
    return {};
}

Result<void> saveWorksheet(const scenario::Scenario& lesson, const QString& file) {
    QTextDocument document;
    QS_TRY(buildWorksheet(lesson, document));
    return saveFile(file, [&](QIODevice& out) {
        QPdfWriter paper(&out);
        paper.setPageSize(QPageSize(QPageSize::A4));
        paper.setTitle(translated(lesson.name));
        document.print(&paper);
    });
}

}  // namespace qs::app
