// A comparison, followed by the models of the window, which know its past.
#pragma once

#include <QLocale>
#include <deque>
#include <functional>
#include <optional>

#include "app/workspaces/compare/comparison_state.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::app {

class IndexedRun {
public:
    /// Called with the total number of trace records after each slice of a long run. Returns true to stop the run.
    using ShouldStop = std::function<bool(std::uint64_t records)>;

    /// Stands where the clients begin to ask.
    explicit IndexedRun(const compare::Plan& plan, ShouldStop shouldStop = {});

    /// Whether the ShouldStop function or a limit has stopped the run. A stopped run does not advance any more.
    bool isStopped() const { return m_isStopped; }
    std::optional<std::string> exceededLimit() const { return m_comparison.exceededLimit(); }
    bool isFinished() const { return m_comparison.now() >= m_comparison.plan().end; }
    void runFor(VirtualTime span) { runUntil(m_comparison.now() + span); }
    /// Runs up to that moment as if somebody had looked on, so that its past can be shown.
    void fastForward(VirtualTime until);
    /// Gives all systems the commands in place of earlier ones that are not due yet. Their times count from the
    /// present.
    void execute(const std::vector<compare::TimedCommand>& timedCommands);
    /// `past`: the moment to be shown; nullopt: the present one.
    ComparisonStatePtr buildState(std::optional<HistoryCursor> cursor = {});
    /// The run of one system, up to the present moment or to an earlier one.
    scenario::Scenario exportScenario(std::size_t system, VirtualTime until = VirtualTime::never()) const;

private:
    void runUntil(VirtualTime until);
    void collectTraces();
    void recordMetrics();
    std::vector<FaultPeriod> faultHistory();

    /// The figures of all systems at a moment. They speak of all that had happened by then, so they are kept.
    struct MetricsSample {
        VirtualTime at;
        std::vector<SystemMetrics> metrics;
        std::vector<compare::History> counterexamples;
    };

    compare::Comparison m_comparison;
    ShouldStop m_shouldStop;
    bool m_isStopped = false;
    std::uint64_t m_records = 0;  ///< The number of trace records in m_indices.
    std::deque<TraceIndex> m_indices;
    std::vector<MetricsSample> m_samples;
    std::vector<FaultPeriod> m_faultHistory;
    std::size_t m_processedCommands = 0;  ///< number of commands of the plan that m_faultHistory knows
    QLocale m_language;                   ///< that of m_faultHistory
};

}  // namespace qs::app
