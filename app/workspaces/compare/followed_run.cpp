#include "app/workspaces/compare/followed_run.h"

#include <algorithm>

#include "app/workspaces/compare/compare_text.h"

namespace qs::app {

namespace {

/// Whether a later proof would say no more. One with an old read names the answer that is wrong.
bool isFinal(const compare::History& breach, const SystemMetrics& metrics) {
    if (breach.empty()) return false;
    return metrics.consistency == compare::Consistency::None || metrics.oldReads.count == 0 ||
           compare::countStaleReads(breach).count > 0;
}

/// `before`: the same a moment ago. A broken promise stays broken, so it is not looked for again.
compare::History breachIn(const compare::System& system, compare::Consistency now, const compare::History& before,
                          bool isSame) {
    if (now == compare::Consistency::Linearizable) return {};
    if (isSame) return before;
    return now == compare::Consistency::None ? compare::findMonotonicityAnomaly(system.history(), system.lineage())
                                             : compare::findLinearizabilityAnomaly(system.history());
}

}  // namespace

FollowedRun::FollowedRun(const compare::Plan& plan, ShouldStop shouldStop)
    : m_comparison(plan), m_shouldStop(std::move(shouldStop)) {
    for (const compare::System& system : m_comparison.systems())
        m_indices.emplace_back(system.simulator().setting());
    runUntil(plan.load.from);
}

void FollowedRun::runUntil(VirtualTime until) {
    const VirtualTime end = std::min(until, m_comparison.plan().end);
    while (!m_isStopped) {
        m_comparison.runSlice(end);
        collectTraces();
        m_isStopped = exceededLimit() || (m_shouldStop && m_shouldStop(m_records));
        if (m_comparison.now() >= end) return;
    }
}

void FollowedRun::collectTraces() {
    for (std::size_t i = 0; i < m_indices.size(); ++i) {
        const trace::Batch batch = m_comparison.systems()[i].takeBatch();
        m_records += batch.records.size();
        m_indices[i].append(batch);
    }
}

void FollowedRun::execute(const std::vector<compare::TimedCommand>& orders) {
    m_comparison.dropFutureCommands();
    for (const compare::TimedCommand& timed : orders)
        m_comparison.add({m_comparison.now() + timed.at, timed.command});
}

void FollowedRun::reach(VirtualTime until) {
    constexpr VirtualTime MinStep = VirtualTime::ofMs(500);
    constexpr std::int64_t MaxSteps = 60;  // the work of a step grows with the run
    const VirtualTime end = std::min(until, m_comparison.plan().end);
    const VirtualTime step = std::max(MinStep, VirtualTime{(end - m_comparison.now()).us / MaxSteps});
    while (m_comparison.now() < end) {
        runUntil(std::min(m_comparison.now() + step, end));
        if (m_isStopped) return;
        note();
    }
}

void FollowedRun::note() {
    collectTraces();
    Figures out{m_comparison.now(), {}, {}};
    for (std::size_t i = 0; i < m_indices.size(); ++i) {
        const compare::System& system = m_comparison.systems()[i];
        out.metrics.push_back(metricsOf(system, m_comparison.plan().load.deadline));
        const compare::Consistency now = out.metrics.back().consistency;
        const Figures* before = m_figures.empty() ? nullptr : &m_figures.back();
        const bool wasNone = before && before->metrics[i].consistency == compare::Consistency::None;
        const bool isSame = before && isFinal(before->breaches[i], out.metrics.back()) &&
                            wasNone == (now == compare::Consistency::None);
        out.breaches.push_back(breachIn(system, now, before ? before->breaches[i] : compare::History(), isSame));
    }
    if (!m_figures.empty() && m_figures.back().at == out.at) m_figures.pop_back();
    m_figures.push_back(std::move(out));
}

/// The active faults change with the commands alone, so each of them is looked at once.
std::vector<ComparedFault> FollowedRun::story() {
    if (m_language != QLocale()) {
        m_language = QLocale();
        m_story.clear();
        m_told = 0;
    }
    const std::vector<compare::TimedCommand>& script = m_comparison.plan().script;
    const compare::System& system = m_comparison.systems().front();
    for (; m_told < script.size() && script[m_told].at <= m_comparison.now(); ++m_told) {
        const VirtualTime at = script[m_told].at;
        if (m_told + 1 < script.size() && script[m_told + 1].at == at) continue;
        ComparisonState partial;
        partial.now = at;
        partial.cuts = system.partitions();
        partial.distances = system.distances();
        m_indices.front().seekToTime(at);
        partial.faults = activeFaults(m_indices.front());
        m_indices.front().showLive();
        const QString text = faultText(partial);
        if (!m_story.empty() && m_story.back().until.isNever()) {
            if (m_story.back().text == text) continue;
            m_story.back().until = at;
        }
        if (!text.isEmpty()) m_story.push_back({at, VirtualTime::never(), text});
    }
    return m_story;
}

scenario::Scenario FollowedRun::alone(std::size_t system, VirtualTime until) const {
    scenario::Scenario out = m_comparison.systems()[system].toScenario(until);
    out.name = m_comparison.plan().name;
    return out;
}

/// The figures of a moment of the past are the first that were noted then or later, so that an event has its effect.
ComparisonStatePtr FollowedRun::buildState(std::optional<HistoryCursor> past) {
    note();
    auto out = std::make_shared<ComparisonState>();
    out->newest = m_comparison.now();
    out->now = past ? std::min(past->at, out->newest) : out->newest;
    out->isOver = isOver();
    out->plan = m_comparison.plan();
    out->cuts = m_comparison.systems().front().partitions();
    out->distances = m_comparison.systems().front().distances();
    out->story = story();
    const Figures& figures = *std::ranges::lower_bound(m_figures, out->now, {}, &Figures::at);
    for (std::size_t i = 0; i < m_indices.size(); ++i) {
        TraceIndex& index = m_indices[i];
        if (out->isPast()) index.seekToTime(out->now);
        if (i == 0) out->faults = activeFaults(index);
        out->systems.push_back(comparedSystemOf(m_comparison.systems()[i], index, out->plan.load.deadline,
                                                past ? past->key : ShownRegister));
        out->systems.back().metrics = figures.metrics[i];
        out->systems.back().breach = figures.breaches[i];
        index.showLive();
    }
    return out;
}

}  // namespace qs::app
