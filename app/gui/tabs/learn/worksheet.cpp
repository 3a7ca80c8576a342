#include "app/gui/tabs/learn/worksheet.h"

#include <QPageSize>
#include <QPdfWriter>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/save_file.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/learn/lesson_panel.h"
#include "app/gui/tabs/learn/move_text.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/views/tally/tally_view.h"
#include "app/gui/views/topology/run_picture.h"
#include "app/gui/views/txn_log/log_pane.h"
#include "app/model/run/branch_state.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int FontPoints = 11;
constexpr QSize WorksheetCanvasSize(900, 420);
constexpr int WorksheetRunHeight = 800;  ///< A view of this height has text in the logs of up to nine nodes.
constexpr int WorksheetDiagramWidth = 560;
constexpr std::size_t MaxWorksheetDiagrams = 20;  ///< Bounds the memory for the images.

QString toHtml(const BilingualText& text) {
    return translated(text).toHtmlEscaped();
}

/// Returns blank ruled lines for handwritten answers.
QString ruledLines(int lines) {
    return u"<p style='margin-top:16px; margin-bottom:0'>&nbsp;</p><hr>"_s.repeated(lines);
}

/// Extends `image` with a picture of `view`, which is laid out at `width` and scaled to the width of the image.
void drawBelow(QImage& image, QWidget& view, int width) {
    view.setPalette(ui::paletteOf(lightTheme()));
    view.setAttribute(Qt::WA_DontShowOnScreen);  // The views update only while they are visible.
    view.setAttribute(Qt::WA_QuitOnClose, false);
    view.resize(width, view.sizeHint().height());
    view.show();

    const int top = image.height();
    const qreal scale = static_cast<qreal>(image.width()) / view.width();
    image = image.copy(0, 0, image.width(), top + static_cast<int>(view.height() * scale));
    QPainter painter(&image);
    painter.translate(0, top);
    painter.scale(scale, scale);
    view.render(&painter);
}

/// Draws the topology, the log and the tally at the question that ends `trace`, in the light theme.
/// `width` is in pixels at font scale 1.
QImage drawRun(const simulator::SimulatorConfig& config, const trace::Batch& trace, int width) {
    views::RunPicture picture(simulator::Simulator(config).ensembleSettings());
    picture.canvas.setReducedMotion(true);
    picture.run.viewState.setAwaitingPrediction(true);
    picture.run.append(trace);
    QImage out = picture.draw({width, WorksheetCanvasSize.height()}, 2 * width, lightTheme());

    if (traitsOf(config.protocol).hasZnodes) {
        views::LogPane log(picture.run.index, picture.run.viewState);
        log.findChild<QAbstractScrollArea*>()->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        log.setSharedHeight(ui::scaled(WorksheetRunHeight));
        drawBelow(out, log, ui::scaled(width));
    }
    if (views::maxTallyCount(config.protocol) > 0) {
        views::TallyView tally(picture.run.index, picture.run.viewState);
        tally.setContentsMargins(16, 0, 16, 0);
        drawBelow(out, tally, ui::scaled(width));
    }
    return out;
}

QString diagramUrl(qsizetype number) {
    return u"diagram:%1"_s.arg(number);
}

/// Returns the HTML of the diagram at each question, with the other protocol beside it if the lesson has one. Appends
/// the images to `images`, where diagramUrl() counts from 1.
Result<QStringList> drawQuestions(const scenario::Scenario& lesson, QList<QImage>& images) {
    const std::vector<LessonPage> pages = scenario::lessonPages(lesson);
    std::optional<RivalProtocol> rival = lesson.view ? lesson.view->rival : std::nullopt;

    const auto cellOf = [&](const simulator::SimulatorConfig& config, const trace::Batch& trace) {
        const int sides = rival ? 2 : 1;
        images << drawRun(config, trace, WorksheetCanvasSize.width() / sides);
        return u"<td><b>%1</b><br><img src='%2' width='%3'></td>"_s
            .arg(model::BranchState::nameOf({config.protocol, config.variant}), diagramUrl(images.size()))
            .arg(WorksheetDiagramWidth / sides);
    };

    QStringList out;
    trace::Batch history;
    trace::Tables tables;
    const auto drawQuestion = [&](const trace::Batch& batch) {
        tables.append(batch);
        append(history, trace::Batch(batch));

        if (const LessonPage& page = pages[static_cast<std::size_t>(out.size())]; page.rival) rival = page.rival;
        QString cells = cellOf(lesson.config, history);
        if (rival) {
            const simulator::SimulatorConfig other = scenario::withProtocol(lesson.config, *rival);
            cells += cellOf(other, backend::repeatCommands(history, tables, other, [](VirtualTime, const QString&) {}));
        }

        out << u"<table align='center' cellspacing='6'><tr>%1</tr></table>"_s.arg(cells);
    };

    QS_TRY(backend::playLessonQuestions(lesson, std::min(MaxWorksheetDiagrams, pages.size()), drawQuestion));
    return out;
}

QString headingHtml(const LessonPage& page) {
    return page.isExercise() ? LessonPanel::tr("Exercise: %1").arg(toHtml(page.task)) : toHtml(page.question);
}

QString questionHtml(const LessonPage& page, int number, const QString& diagram) {
    QString out = u"<p style='margin-top:24px; page-break-before:%1'><b>%2. %3</b></p>"_s.arg(
        number > 1 ? u"always"_s : u"auto"_s, QString::number(number), headingHtml(page));
    out += diagram;
    if (page.isExercise()) {
        out += u"<p>%1</p>"_s.arg(describeAllowedMoves(*page.goalOptions).toHtmlEscaped());
        out += u"<p>%1</p>"_s.arg(LessonPanel::tr("Which moves reach the goal?")) + ruledLines(4);
        return out + u"<p>%1</p>"_s.arg(LessonPanel::tr("Explain your reasoning.")) + ruledLines(2);
    }

    for (const LessonChoice& each : page.choices)
        out += u"<p style='margin-left:16px; margin-top:4px'>\u25a1 %1</p>"_s.arg(toHtml(each.label));
    out += u"<p style='margin-top:12px'>%1</p>"_s.arg(LessonPanel::tr("Explain your reasoning.")) + ruledLines(2);
    if (!page.task.text.empty()) out += u"<p>%1</p>"_s.arg(LessonPanel::tr("Try it: %1").arg(toHtml(page.task)));
    return out + u"<p>%1</p>"_s.arg(LessonPanel::tr("What happened?")) + ruledLines(2);
}

QString answerHtml(const LessonPage& page, int number) {
    QString wrong;
    QString right = page.isExercise() ? headingHtml(page) : QString();

    for (const LessonChoice& each : page.choices) {
        if (each.isCorrect()) {
            right = toHtml(each.label);
        } else {
            wrong += u"<p style='margin-left:16px; margin-top:4px'><i>%1</i> %2</p>"_s.arg(
                LessonPanel::tr("Why not \"%1\"?").arg(toHtml(each.label)), toHtml(each.feedback));
        }
    }

    const QString pattern = u"<p style='margin-top:16px'><b>%1. %2</b></p><p style='margin-top:4px'>%3</p>"_s;
    return pattern.arg(number).arg(right, toHtml(page.explanation)) + wrong;
}

/// Returns an empty string if the lesson has no recap.
QString recapHtml(const LessonRecap& recap) {
    if (recap == LessonRecap()) return {};

    QString out = u"<h3>%1</h3><p>%2</p>"_s.arg(LessonPanel::tr("Recap"), toHtml(recap.summary));
    for (const LessonTerm& term : recap.terms)
        out += u"<p><b>%1</b><br>%2</p>"_s.arg(toHtml(term.name), toHtml(term.definition));
    if (!recap.source.text.empty())
        out += u"<p><b>%1</b><br>%2</p>"_s.arg(LessonPanel::tr("Further reading"), toHtml(recap.source));
    return out;
}

}  // namespace

Result<void> buildWorksheet(const scenario::Scenario& lesson, QTextDocument& document) {
    const QString name = toHtml(lesson.name);
    QList<QImage> images;
    const auto diagrams = drawQuestions(lesson, images);
    QS_TRY(diagrams);

    QString questions = u"<h2>%1</h2>"_s.arg(name);
    QString answers =
        u"<h2 style='page-break-before:always'>%1</h2>"_s.arg(LessonPanel::tr("Answer key: %1").arg(name));
    int number = 0;
    for (const LessonPage& page : scenario::lessonPages(lesson)) {
        ++number;
        questions += questionHtml(page, number, diagrams->value(number - 1));
        answers += answerHtml(page, number);
    }

    setPrintFont(document);
    document.setHtml(questions + answers + recapHtml(lesson.recap));
    for (int i = 0; i < images.size(); ++i)
        document.addResource(QTextDocument::ImageResource, QUrl(diagramUrl(i + 1)), images.at(i));
    return {};
}

Result<void> saveWorksheet(const scenario::Scenario& lesson, const QString& file) {
    QTextDocument document;
    QS_TRY(buildWorksheet(lesson, document));
    return savePdf(document, translated(lesson.name), file);
}

void setPrintFont(QTextDocument& document) {
    QFont font = document.defaultFont();
    font.setPointSize(FontPoints);
    document.setDefaultFont(font);
}

Result<void> savePdf(const QTextDocument& document, const QString& title, const QString& file) {
    return saveFile(file, [&](QIODevice& out) {
        QPdfWriter paper(&out);
        paper.setPageSize(QPageSize(QPageSize::A4));
        paper.setTitle(title);
        document.print(&paper);
    });
}

}  // namespace qs::tabs
