#include "app/workspaces/compare/compare_report.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QCoreApplication>
#include <QFile>
#include <QGuiApplication>
#include <QLocale>
#include <QPdfWriter>
#include <QPixmap>
#include <QScreen>
#include <QTextBlock>
#include <QTextDocument>
#include <QTextFrame>
#include <algorithm>
#include <cmath>

#include "app/common/save_file.h"
#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/views/history/charts/axis_scale.h"
#include "app/workspaces/compare/cap_text.h"
#include "app/workspaces/compare/compare_text.h"
#include "app/workspaces/compare/compare_timeline.h"
#include "app/workspaces/compare/indexed_run.h"
#include "engine/base/check.h"
#include "engine/base/io/read_file.h"
#include "engine/base/phrases.h"
#include "engine/base/printable.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

namespace {

constexpr int PageWidth = 900;   ///< Width at which images are rendered, in pixels.
constexpr int PaperWidth = 600;  ///< Width of images in the PDF report. The HTML report shows images at full size.
constexpr qreal TextPoints = 10;
constexpr int TimelineRowHeight = 30;

class Report {
    Q_DECLARE_TR_FUNCTIONS(CompareReport)
public:
    /// Creates a report whose metrics cover the whole run.
    explicit Report(const ComparisonState& state) : m_state(std::make_shared<ComparisonState>(state)) {
        for (SystemState& system : m_state->systems) {
            system.metrics.recentAvailability = system.metrics.overallAvailability;
            system.metrics.writeLatency = system.metrics.overallWriteLatency;
            system.metrics.readLatency = system.metrics.overallReadLatency;
        }
    }

    QString title() const {
        const QString name = model::translated(m_state->plan.name);
        return name.isEmpty() ? tr("Comparison") : name;
    }

    QString body() const {
        const QString systems = perSystem([](const SystemState& system) { return systemDescription(system.plan); });
        return u"<h1>%1</h1>\n"_s.arg(title().toHtmlEscaped()) + question() +
               section(tr("CAP trade-offs in this run"), conclusions()) +
               section(tr("Systems compared"), systems + setup()) +
               section(tr("Results by partition"), partitionTable()) +
               section(tr("Availability over time"), timelineImage() + legend()) +
               section(tr("Summary of the run"), perSystem(runSummary)) + section(tr("Metrics"), metricTable()) +
               section(tr("Evidence"), evidence()) + section(tr("Reproducing this run"), reproductionSteps()) +
               section(tr("Metric definitions"), metricDefinitions());
    }

private:
    static QString section(const QString& title, const QString& content) {
        return content.isEmpty() ? QString() : u"<h2>%1</h2>\n%2"_s.arg(title.toHtmlEscaped(), content);
    }
    static QString paragraph(const QString& text, const char* style = "") {
        return u"<p class=\"%1\">%2</p>\n"_s.arg(QLatin1String(style), text.toHtmlEscaped());
    }

    static QString definition(const QString& term, const QString& text) {
        return u"<p><b>%1</b>: %2</p>\n"_s.arg(term.toHtmlEscaped(), text.toHtmlEscaped());
    }

    QString question() const {
        const QString text = model::translated(m_state->plan.question);
        return text.isEmpty() ? QString() : paragraph(text, "question");
    }

    QString setup() const {
        const compare::Workload& load = m_state->plan.workload;
        const QString fault = activeFaultText(*m_state);
        const QString end =
            fault.isEmpty() ? QString() : tr("A fault was still active when the run ended: %1.").arg(fault);
        return paragraph(tr("Each system has %1 nodes. Every node has one reader and one writer that connect only to "
                            "that node. Together they send %2 requests per second, of which %3% are reads. The run "
                            "lasted %4 s of virtual time.")
                             .arg(m_state->systems.front().scene.nodes.size())
                             .arg(load.requestsPerSecond)
                             .arg(load.readPercent)
                             .arg(views::inSeconds(m_state->now), 0, 'f', 1),
                         "muted") +
               (end.isEmpty() ? QString() : paragraph(end));
    }

    /// Returns the indexes of the partitions with a nonzero duration. Simultaneous commands can create zero-length
    /// partitions.
    std::vector<std::size_t> nonEmptyPartitions() const {
        std::vector<std::size_t> out;
        for (std::size_t i = 0; i < m_state->partitions.size(); ++i)
            if (m_state->partitions[i].startTime < m_state->partitions[i].endTime) out.push_back(i);
        return out;
    }

    QString conclusions() const {
        QStringList out;
        for (const std::size_t cut : nonEmptyPartitions())
            out << paragraph(capConclusion(*m_state, cut), "conclusion");
        if (out.isEmpty()) out << paragraph(latestCapConclusion(*m_state), "conclusion");
        out.removeDuplicates();
        return out.join(QString()) + paragraph(capTheoremExplanation());
    }

    /// Returns one paragraph for each system, with its name and the result of `describe`.
    QString perSystem(QString (*describe)(const SystemState&)) const {
        QString out;
        for (const SystemState& system : m_state->systems)
            out += definition(systemName(system.plan), describe(system));
        return out;
    }

    /// Returns the opening tag and header row of a table with one column per system.
    QString tableHead() const {
        QString out = u"<table class=\"lined\" width=\"100%\" cellspacing=\"0\">\n<tr><td></td>"_s;
        for (const SystemState& system : m_state->systems)
            out += u"<td><b>%1</b></td>"_s.arg(systemName(system.plan).toHtmlEscaped());
        return out + u"</tr>\n"_s;
    }

    static QString cell(const QString& value, const QStringList& details, bool isBad = false) {
        return u"<td><b class=\"%1\">%2</b><br><span class=\"muted\">%3</span></td>"_s.arg(
            isBad ? u"bad"_s : QString(), value.toHtmlEscaped(),
            details.join(u'\n').toHtmlEscaped().replace(u'\n', u"<br>"_s));
    }

    static QString cellOf(const PartitionImpact& cost) {
        QStringList details;
        if (!cost.unwritableServers.empty())
            details << tr("no writes acknowledged on %1").arg(nodesText(cost.unwritableServers));
        if (!cost.stoppedServers.empty())
            details << tr("excluded while crashed or frozen: %1").arg(nodesText(cost.stoppedServers));
        details << tr("stale reads: %1").arg(cost.staleReadCount)
                << (cost.atRiskWriteCount > 0 ? tr("writes at risk: %1").arg(cost.atRiskWriteCount)
                                              : tr("lost writes: %1").arg(cost.lostWriteCount));
        return cell(cost.successRate.eligibleRequestCount == 0 ? tr("no requests to measure")
                                                               : tr("%1% available").arg(cost.successRate.percent()),
                    details, cost.successRate.successCount < cost.successRate.eligibleRequestCount);
    }

    QString partitionTable() const {
        QString rows;
        for (const std::size_t i : nonEmptyPartitions()) {
            const compare::PartitionPeriod& cut = m_state->partitions[i];
            const QStringList sides = model::toStringList(cut.sides, model::nodeListText);
            const QString time = tr("%1 to %2 s")
                                     .arg(views::inSeconds(cut.startTime), 0, 'f', 1)
                                     .arg(views::inSeconds(std::min(cut.endTime, m_state->now)), 0, 'f', 1);
            rows += u"<tr>"_s + cell(tr("Partition %1").arg(partitionSizesText(cut)),
                                     {tr("nodes %1").arg(sides.join(u" | "_s)), time});
            for (const SystemState& system : m_state->systems)
                rows += cellOf(system.metrics.partitionImpacts.at(i));
            rows += u"</tr>\n"_s;
        }
        if (rows.isEmpty()) return {};
        return tableHead() + rows + u"</table>\n"_s +
               paragraph(tr("Each row counts only requests whose send time and deadline both fall within that "
                            "partition. An isolated node may keep serving reads until it detects the partition.") +
                             u' ' +
                             tr("In this table, lost writes are writes that were overwritten by the other side of the "
                                "partition."),
                         "muted");
    }

    QString legend() const {
        const Theme light = lightTheme();
        const auto entry = [](const QColor& foreground, const QColor& background, const QString& text) {
            return u"<span style=\"color: %1; background-color: %2\">&nbsp;%3&nbsp;</span> "_s.arg(
                foreground.name(), background.name(), text.toHtmlEscaped());
        };
        return u"<p>%1</p>\n"_s.arg(
            entry(light.statusOk, light.okTint, tr("Green: all running nodes respond.")) +
            entry(light.statusWarning, light.warningTint, tr("Yellow: some nodes serve only reads.")) +
            entry(light.statusError, light.errorTint,
                  tr("Red: at least one running node does not respond, or no node is running.")) +
            tr("Time runs from left to right and ends at the blue line.").toHtmlEscaped());
    }

    QString timelineImage() const {
        CompareTimeline timeline;
        timeline.showComparison(m_state);
        return u"<p>%1</p>\n"_s.arg(
            renderImage(timeline, TimelineRowHeight * (static_cast<int>(m_state->systems.size()) + 1)));
    }

    QString metricTable() const {
        std::vector<std::vector<MetricRow>> columns;
        for (const SystemState& system : m_state->systems)
            columns.push_back(metricRowsOf(system, *m_state));
        QString out = tableHead();
        for (std::size_t row = 0; row < columns.front().size(); ++row) {
            out += u"<tr><td class=\"muted\">%1</td>"_s.arg(columns.front()[row].name.toHtmlEscaped());
            for (const std::vector<MetricRow>& column : columns)
                out += cell(column[row].value, {column[row].details}, column[row].isError);
            out += u"</tr>\n"_s;
        }
        return out + u"</table>\n"_s;
    }

    QString evidence() const {
        constexpr int MaxReportedLostWrites = 5;  // per system
        const auto proof = [](const QString& title, const QStringList& lines) {
            return lines.isEmpty() ? QString()
                                   : paragraph(title) + u"<pre>%1</pre>\n"_s.arg(lines.join(u'\n').toHtmlEscaped());
        };
        QString out;
        for (const SystemState& system : m_state->systems) {
            const QStringList operations = model::toStringList(system.counterexample, operationText);
            QStringList lost;
            for (const compare::LostWrite& each : system.lostWrites)
                lost << lostWriteText(each);
            out += proof(model::asSentence(anomalyText(system)), operations) +
                   proof(tr("%1: most recent lost writes").arg(systemName(system.plan)),
                         lost.mid(std::max<qsizetype>(0, lost.size() - MaxReportedLostWrites)));
        }
        return out;
    }

    QString reproductionSteps() const {
        compare::ComparisonPlan plan = m_state->plan;
        plan.endTime = m_state->now;
        // Drop all translations except the UI language's, so that the plan's text fits the width of a printed page.
        plan.name = {model::translated(plan.name).toStdString()};
        plan.question = {model::translated(plan.question).toStdString()};
        std::erase_if(plan.script,
                      [&plan](const compare::TimedCommand& order) { return order.scheduledTime > plan.endTime; });
        const QString command = u"quorumscope compare FILE"_s;
        return paragraph(tr("To get exactly the same results, save these lines to a file and run %1.").arg(command)) +
               u"<pre class=\"recipe\">%1</pre>\n"_s.arg(QString::fromStdString(compare::format(plan)).toHtmlEscaped());
    }

    QString metricDefinitions() const {
        QString out;
        std::vector<MetricRow> lines = metricRowsOf(m_state->systems.front(), *m_state);
        lines.front().toolTip =
            tr("The percentage of all requests that succeeded before their deadline. Requests to crashed or frozen "
               "nodes are not counted.");
        lines.back().toolTip = tr(
            "Time from request to response, measured over the whole run. The first value is the median write latency.");
        for (const MetricRow& line : lines)
            out += definition(line.name, line.toolTip);
        return out;
    }

    /// Renders a widget in the light theme as an embedded image, at 2x resolution so that it prints sharply.
    static QString renderImage(QWidget& view, int height) {
        constexpr int PixelRatio = 2;
        const Theme light = lightTheme();
        QPalette palette(light.text, light.surface, light.surface, light.border, light.border, light.text,
                         light.surface);
        palette.setColor(QPalette::Window, light.surface);
        view.setPalette(palette);
        view.resize(ui::scaled(PageWidth), ui::scaled(height));
        QPixmap pixmap(view.size() * PixelRatio);
        pixmap.setDevicePixelRatio(PixelRatio);
        pixmap.fill(light.surface);
        view.render(&pixmap);
        QBuffer png;
        pixmap.save(&png, "PNG");
        return u"<img alt=\"%1\" width=\"%2\" height=\"%3\" src=\"data:image/png;base64,%4\">"_s.arg(
            view.accessibleName().toHtmlEscaped(), QString::number(PaperWidth),
            QString::number(height * PaperWidth / PageWidth), QString::fromLatin1(png.data().toBase64()));
    }

    const std::shared_ptr<ComparisonState> m_state;
};

/// Inserts page breaks so that images and tables are not split across pages and each heading stays with its content.
void insertPageBreaks(QTextDocument& document, QPdfWriter& pdf) {
    constexpr double MarginInches = 2 / 2.54;  // matches QTextDocument::print()
    const QTextFrameFormat before = document.rootFrame()->frameFormat();
    QTextFrameFormat format = before;
    format.setMargin(static_cast<int>(MarginInches * QGuiApplication::primaryScreen()->logicalDotsPerInchY()));
    document.documentLayout()->setPaintDevice(&pdf);
    document.rootFrame()->setFrameFormat(format);
    document.setPageSize(QSizeF(pdf.width(), pdf.height()));
    const qreal page = pdf.height();
    QTextBlock first;  // first block of the group that must stay on one page
    for (auto it = document.rootFrame()->begin(); !it.atEnd(); ++it) {
        const QTextBlock block = it.currentBlock();
        if (!first.isValid()) first = block;
        if (block.isValid() && block.blockFormat().headingLevel() > 0) continue;
        const QAbstractTextDocumentLayout& layout = *document.documentLayout();
        const QRectF last =
            block.isValid() ? layout.blockBoundingRect(block) : layout.frameBoundingRect(it.currentFrame());
        const qreal top = first.isValid() ? layout.blockBoundingRect(first).top() : last.top();
        const qreal end = (std::floor(top / page) + 1) * page - MarginInches * pdf.logicalDpiY();
        const bool crossesPageBreak = last.bottom() > end;
        if (crossesPageBreak && first.isValid() && last.bottom() - top < page) {
            QTextCursor cursor(first);
            QTextBlockFormat breaks;
            breaks.setPageBreakPolicy(QTextFormat::PageBreak_AlwaysBefore);
            cursor.mergeBlockFormat(breaks);
        }
        first = QTextBlock();
    }
    document.setPageSize(QSizeF());
    document.rootFrame()->setFrameFormat(before);
    document.documentLayout()->setPaintDevice(nullptr);
}

}  // namespace

QString reportHtml(const ComparisonState& state) {
    QFile file(u":/comparisons/report.html"_s);
    QS_CHECK(file.open(QIODevice::ReadOnly));
    const Report report(state);
    // Replace all placeholders in one pass, because the title and body contain user-supplied text that may itself look
    // like a placeholder.
    const QString html =
        QString::fromUtf8(file.readAll()).arg(QLocale().bcp47Name(), report.title().toHtmlEscaped(), report.body());
    return QString::fromStdString(toPrintableLines(html.toStdString()));
}

Result<void> writeReport(const QString& file, const ComparisonState& state) {
    if (!file.endsWith(u".pdf"_s, Qt::CaseInsensitive)) return saveFile(file, reportHtml(state).toUtf8());
    return saveFile(file, [&state](QIODevice& out) {
        QPdfWriter pdf(&out);
        pdf.setPageSize(QPageSize(QPageSize::A4));
        pdf.setTitle(Report(state).title());
        QTextDocument document;
        QFont font = document.defaultFont();
        font.setPointSizeF(TextPoints);  // heading sizes are relative to this size, which must be in points
        document.setDefaultFont(font);
        document.setMetaInformation(QTextDocument::CssMedia, u"print"_s);
        document.setHtml(reportHtml(state));
        insertPageBreaks(document, pdf);
        document.print(&pdf);
    });
}

Result<bool> runAndWriteReport(const QString& comparison, const QString& report) {
    const auto text = io::readFile(comparison.toStdString(), scenario::MaxScenarioBytes, io::PipePolicy::Allow);
    const auto plan = text ? compare::parsePlan(*text, comparison.toStdString()) : text.error();
    QS_TRY(plan);
    // Limits memory use, because the traces of all systems are kept in RAM.
    constexpr std::uint64_t MaxRecords = 10'000'000;
    IndexedRun run(*plan, [](std::uint64_t records) { return records > MaxRecords; });
    run.runFor(plan->endTime);
    if (const auto exceeded = run.exceededLimit()) return Error{comparison.toStdString(), *exceeded};
    if (run.isStopped())
        return Error{comparison.toStdString(),
                     "the run exceeds the limit of " + std::to_string(MaxRecords) + " trace records for a report"};
    QS_TRY(writeReport(report, *run.buildState()));
    return run.hasViolation();
}

}  // namespace qs::workspaces
