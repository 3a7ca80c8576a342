#include "app/gui/tabs/debug/incidents/incident_feed.h"

#include <QDeadlineTimer>

#include "app/common/strings/translation.h"

namespace qs::tabs {

IncidentFeed::IncidentFeed(const model::ViewContext& context, backend::HistoryCopier source, QObject* parent)
    : QObject(parent),
      m_index(context.run.index),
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

    const auto log = std::make_shared<analysis::IncidentLog>();
    m_follower.restart([this, log](trace::Recording& recording) -> Result<HistoryFollower::Step> {
        const QDeadlineTimer deadline(HistoryFollower::StepMs);
        Result<bool> hasRead = true;
        while (hasRead && *hasRead && !deadline.hasExpired())
            hasRead = log->readMore(recording);

        HistoryFollower::Step step{
            .readUntil = log->endTime(), .hasMore = hasRead && *hasRead, .isFinal = !hasRead, .present = {}};
        if (step.hasMore) {
            step.present = [this, time = step.readUntil] { publish(m_summary, progressText(time)); };
            return step;
        }

        const std::optional<Error> problem = hasRead ? std::nullopt : std::optional(hasRead.error());
        step.present = [this, summary = summarize(*log, recording.header().settings, problem)] {
            publish(summary, {});
        };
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

    if (m_summary->startTime > VirtualTime{})
        out << tr("The history before %1 is no longer stored.").arg(m_summary->timeText(m_summary->startTime));

    if (m_summary->problem) {
        out << tr("The recording is damaged after %1 (%2). Later incidents are unknown.")
                   .arg(m_summary->timeText(m_summary->run.now), translated(*m_summary->problem));
    } else if (m_index.extent().isIncomplete) {
        out << tr("The recording is damaged or incomplete, so incidents may be missing.");
    }
    return out;
}

}  // namespace qs::tabs

#include "moc_incident_feed.cpp"
