#include "app/cli/history_coverage.h"

#include <algorithm>
#include "app/common/strings/plain_error.h"

namespace qs::cli {

using model::HistoryText;

QString periodTimeText(qint64 ms, bool isClockTime, HistoryText::Precision precision) {
    if (isClockTime) return HistoryText::time({}, analysis::WallClock(ms), precision);
    return HistoryText::time(VirtualTime::ofMs(ms), analysis::WallClock(), precision);
}

Result<Period> resolveTime(const QString& text, bool hasClockTimes, const QDateTime& latest) {
    if (const std::optional<VirtualTime> duration = parseDuration(text.toStdString())) {
        const qint64 ms = hasClockTimes ? QDateTime::currentMSecsSinceEpoch() - duration->ms() : duration->ms();
        return Period{ms, ms};
    }

    if (!hasClockTimes) {
        return plainError(
            HistoryCoverage::tr(
                "the recording is in virtual time; expected a time since its start, such as 4.5s, but got '%1'")
                .arg(text));
    }
    const auto span = model::parseClockTime(text, latest);
    if (!span) return plainError(HistoryCoverage::tr("the time '%1' does not exist").arg(text));
    return Period{span->firstUnixMs, span->lastUnixMs};
}

Result<Period> requestedPeriod(const HistoryOptions& options, bool hasClockTimes, QDateTime latest) {
    Period out;
    if (!options.since.isEmpty()) {
        const auto since = resolveTime(options.since, hasClockTimes, latest);
        QS_TRY(since);
        out.firstMs = since->firstMs;

        // In "--since 14:00 --until 15:00", both times are on the same day, even if it is only 14:30.
        if (!parseDuration(options.since.toStdString()))
            latest = QDateTime::fromMSecsSinceEpoch(out.firstMs - 1).addDays(1);
    }

    if (!options.until.isEmpty()) {
        const auto until = resolveTime(options.until, hasClockTimes, latest);
        QS_TRY(until);
        out.lastMs = until->lastMs;
    }

    if (out.firstMs <= out.lastMs) return out;
    return plainError(HistoryCoverage::tr("--since %1 is later than --until %2").arg(options.since, options.until));
}

void HistoryCoverage::visit(const std::function<void(const HistoryRun&)>& read) {
    findMissingFiles();
    m_source.visit(HistorySource::Order::OldestFirst, [&](const HistoryRun& run) {
        add(run);
        if (run.isLive() || run.period().overlaps(m_period)) read(run);
        return !m_output.isClosed();
    });

    for (const Error& error : m_source.takeUnreadable()) {
        warn(error);
        m_hasUnreadable = true;
    }
    if (!m_runs.empty() && !m_source.daemon()) reportEnd();
}

void HistoryCoverage::findMissingFiles() {
    if (m_source.cluster()) m_missing = cluster::MissingFiles(*m_source.cluster());
}

void HistoryCoverage::warn(const Error& error) {
    m_output.warn(error);
    m_isIncomplete = true;
}

void HistoryCoverage::add(const HistoryRun& run) {
    if (run.isLive()) findMissingFiles();
    if (m_runs.empty()) {
        reportBeginning(run);
    } else {
        reportBreakBefore(run);
    }

    m_runs.emplace_back();
    m_startUnixMs = run.startUnixMs();
    m_wasKilled = m_source.cluster() && run.recording().isUnfinished();
    m_damage = m_wasKilled ? std::nullopt : run.fileDamage();
    update(run);
}

void HistoryCoverage::update(const HistoryRun& run) {
    m_runs.back() = run.period();
    if (!run.period().overlaps(m_period)) return;
    if (run.logDamage()) warn(*run.logDamage());

    for (const analysis::Incident& incident : run.log().incidents()) {
        for (const analysis::Effect& effect : incident.effects) {
            const analysis::Symptom& symptom = effect.symptom;
            const Period gap = run.periodOf(symptom.start, symptom.end);
            if (!symptom.as<analysis::Gap>() || !gap.overlaps(m_period)) continue;

            m_isIncomplete = true;
            if (symptom.isOngoing()) {
                m_output.note(tr("The recording has a gap from %1 on. Requests and incidents are missing.")
                                  .arg(time(gap.firstMs)));
            } else {
                m_output.note(tr("The recording has a gap from %1 to %2. Requests and incidents are missing.")
                                  .arg(time(gap.firstMs), time(gap.lastMs)));
            }
        }
    }
}

void HistoryCoverage::reportBeginning(const HistoryRun& first) {
    const qint64 startMs = first.period().firstMs;
    if (m_period.firstMs >= startMs) return;

    const bool lacksBeginning = !first.hasBeginning() || m_missing.precede(first.startUnixMs());
    m_isIncomplete = m_isIncomplete || lacksBeginning;
    if (first.isLive() && first.part().paths.empty()) {
        m_output.note(tr("The history is not being stored, because it is turned off or does not fit. The "
                         "daemon has only the part from %1 on.")
                          .arg(time(startMs)));
    } else if (lacksBeginning) {
        m_output.note(tr("The history begins at %1. What precedes it was dropped or not stored.").arg(time(startMs)));
    } else if (m_period.firstMs != Period::Earliest) {
        m_output.note(tr("The history begins at %1.").arg(time(startMs)));
    }
}

void HistoryCoverage::reportBreakBefore(const HistoryRun& run) {
    const Period gap{m_runs.back().lastMs, std::max(m_runs.back().lastMs, run.period().firstMs)};
    if (!gap.overlaps(m_period)) return;
    if (m_damage) warn(*m_damage);

    const bool isSameRun = run.startUnixMs() == m_startUnixMs;
    const bool isLost = m_damage || isSameRun || !run.hasBeginning() || m_missing.precede(run.startUnixMs());
    QString remark = tr("The history has nothing from %1 to %2, when the cluster was started again.");
    if (isLost) {
        remark = tr("the history from %1 to %2 was deleted, is damaged or was not stored");
    } else if (m_wasKilled) {
        remark = tr("The history has nothing from %1, when the daemon exited unexpectedly, to %2.");
    }

    constexpr qint64 ShortGapMs = 2000;  // In whole seconds, both ends of a shorter gap could look the same.
    const auto precision =
        gap.lastMs - gap.firstMs < ShortGapMs ? HistoryText::Precision::Milliseconds : HistoryText::Precision::Seconds;
    remark = remark.arg(periodTimeText(gap.firstMs, true, precision), periodTimeText(gap.lastMs, true, precision));
    if (isLost) return warn(plainError(remark));
    m_output.note(remark);
}

void HistoryCoverage::reportEnd() {
    const qint64 endMs = m_runs.back().lastMs;
    if (m_period.lastMs <= endMs) return;
    if (m_damage) warn(*m_damage);
    if (m_missing.areLast())
        return warn(plainError(tr("the history after %1 was deleted, is damaged or was not stored").arg(time(endMs))));

    const std::optional<cluster::Cluster>& cluster = m_source.cluster();
    if (cluster && cluster->state() != cluster::Cluster::State::Running) {
        m_output.note(tr("The history ends at %1. The cluster is not running.").arg(time(endMs)));
    } else if (cluster || m_damage || m_period.lastMs != Period::Latest) {
        m_output.note(tr("The history ends at %1.").arg(time(endMs)));
    }
}

bool HistoryCoverage::covers(Period period) const {
    return std::ranges::any_of(m_runs, [period](Period run) { return run.overlaps(period); });
}

QString HistoryCoverage::describeHistory() const {
    if (m_runs.empty() && m_hasUnreadable) return tr("no part of the history can be read");
    if (m_runs.empty() && m_missing.areLast())
        return tr("the history is empty, because it was deleted, it is turned off, or the disk was full");
    if (m_runs.empty())
        return tr("the history is empty, because it is turned off, the disk was full, or the cluster has never run");

    const QString first = time(m_runs.front().firstMs);
    const QString last = time(m_runs.back().lastMs);
    if (m_runs.size() == 1) return tr("the history covers %1 to %2").arg(first, last);
    return tr("the history covers %1 to %2, with interruptions").arg(first, last);
}

QString HistoryCoverage::describePeriod() const {
    std::vector<Period> runs = m_runs;
    std::erase_if(runs, [this](Period run) { return !run.overlaps(m_period); });

    const QString first = time(std::max(runs.front().firstMs, m_period.firstMs));
    const QString last = time(std::min(runs.back().lastMs, m_period.lastMs));
    if (runs.size() == 1 && !m_isIncomplete) return tr("from %1 to %2").arg(first, last);
    return tr("in the recorded parts of %1 to %2").arg(first, last);
}

}  // namespace qs::cli
