#include "app/gui/tabs/debug/incidents/incident_feed.h"

#include <QDeadlineTimer>

#include "app/common/strings/translation.h"
#include "app/model/diagnostics/log_text.h"

namespace qs::tabs {

namespace {

/// What the feed has read so far.
struct Progress {
    analysis::IncidentLog log;
    std::optional<EarlierHistory> earlier;
    std::vector<HistorySummaryPtr> earlierRuns;
};

std::vector<HistorySummaryPtr> summarizeAll(const EarlierHistory& earlier) {
    std::vector<HistorySummaryPtr> out;
    for (const RunOpener& open : earlier.runs) {
        const auto recording = open();
        if (!recording) continue;  // The daemon deletes old files at any time.

        analysis::IncidentLog log;
        const std::optional<Error> problem = log.read(**recording).failure();
        HistorySummary summary = summarize(log, {(*recording)->header().settings});
        summary.problem = (problem || (*recording)->isUnfinished()) ? problem : (*recording)->problem();
        summary.followsMissingFiles = earlier.runsAfterMissingFiles.contains((*recording)->header().startUnixMs);
        summary.open = open;
        out.push_back(std::make_shared<const HistorySummary>(std::move(summary)));
    }
    return out;
}

}  // namespace

IncidentFeed::IncidentFeed(const model::ViewContext& context, backend::HistoryCopier source, EarlierRuns earlierRuns,
                           std::shared_ptr<const analysis::LogHistory> logs, QObject* parent)
    : QObject(parent),
      m_index(context.run.index),
      m_live(context.live),
      m_earlierRuns(std::move(earlierRuns)),
      m_logs(std::move(logs)),
      m_source(std::move(source)),
      m_follower(m_index, m_source, [this](const Error& error) { publish(nullptr, errorText(error)); }) {
    connect(&context.live.branches(), &model::BranchState::runReplaced, this, [this] {
        restart();
        emit restarted();
    });
    connect(&m_index, &model::TraceIndex::updated, this, [this] {
        if (m_index.extent().startUnixMs != m_startUnixMs) restart();
    });
    restart();
}

QString IncidentFeed::progressText(VirtualTime readUntil) const {
    const HistoryExtent& extent = m_index.extent();
    const std::int64_t length = std::max<std::int64_t>((extent.endTime - extent.startTime).us, 1);
    const std::int64_t percent = std::clamp<std::int64_t>((readUntil - extent.startTime).us * 100 / length, 0, 99);
    return tr("Reading the history... %1%").arg(percent);
}

QString IncidentFeed::errorText(const Error& error) {
    return tr("The history cannot be read: %1").arg(translated(error));
}

void IncidentFeed::restart() {
    m_startUnixMs = m_index.extent().startUnixMs;

    const auto progress = std::make_shared<Progress>();
    const bool isLive = !m_live.capabilities().isReadOnly;
    m_follower.restart([this, progress, isLive, logs = m_logs,
                        earlierRuns = m_earlierRuns](trace::Recording& recording) -> Result<HistoryFollower::Step> {
        if (logs) {
            const auto summary =
                std::make_shared<HistorySummary>(summarize(logs->incidentLog(), model::LogText::contextOf(logs)));
            return HistoryFollower::Step{
                .readUntil = logs->logs.end, .hasMore = false, .isFinal = true, .present = [this, summary] {
                    publish(summary, {});
                }};
        }
        const std::int64_t startUnixMs = recording.header().startUnixMs;
        if (!progress->earlier) {
            progress->earlier = earlierRuns ? earlierRuns(startUnixMs) : EarlierHistory();
            progress->earlierRuns = summarizeAll(*progress->earlier);
        }

        analysis::IncidentLog& log = progress->log;
        const QDeadlineTimer deadline(HistoryFollower::StepMs);
        Result<bool> hasRead = true;
        while (hasRead && *hasRead && !deadline.hasExpired())
            hasRead = log.readMore(recording);

        HistoryFollower::Step step{
            .readUntil = log.endTime(), .hasMore = hasRead && *hasRead, .isFinal = !hasRead, .present = {}};
        if (step.hasMore) {
            step.present = [this, time = step.readUntil] { publish(m_summary, progressText(time)); };
            return step;
        }

        const auto summary = std::make_shared<HistorySummary>(
            summarize(log, {.settings = recording.header().settings, .isLive = isLive}));
        if (!hasRead) summary->problem = hasRead.error();
        summary->earlierRuns = progress->earlierRuns;
        summary->followsMissingFiles = progress->earlier->runsAfterMissingFiles.contains(startUnixMs);
        summary->unreadableFiles = progress->earlier->unreadableFiles;
        step.present = [this, summary] { publish(summary, {}); };
        return step;
    });
    publish(nullptr, progressText({}));
}

void IncidentFeed::publish(HistorySummaryPtr summary, const QString& status) {
    m_summary = std::move(summary);
    m_status = status;
    emit changed();
}

QStringList IncidentFeed::limitations() const {
    QStringList out;
    if (!m_summary) return out;

    const std::vector<HistorySummaryPtr> runs = runsOf(m_summary);
    for (const HistorySummaryPtr& run : runs) {
        const bool hasEarlierRun = run != runs.back();
        if (run->startTime > VirtualTime{} || run->followsMissingFiles) {
            out << (hasEarlierRun ? tr("Part of the history before %1 is missing.")
                                  : tr("The history before %1 is no longer stored."))
                       .arg(run->timeText(run->startTime));
        }
        if (run->problem) {
            out << tr("The recording is damaged after %1 (%2). Later incidents are unknown.")
                       .arg(run->timeText(run->run.now), translated(*run->problem));
        }
    }

    // A newer release can have left dozens of files, all with the same problem.
    if (!m_summary->unreadableFiles.empty()) out << errorText(m_summary->unreadableFiles.back());
    if (m_logs) out << model::LogText::remarks(*m_logs);
    if (!m_summary->problem && m_index.extent().isIncomplete) {
        out << tr("The recording is damaged or incomplete, so incidents may be missing.");
    }
    return out;
}

}  // namespace qs::tabs

#include "moc_incident_feed.cpp"
