// Lays out one lane for the ensemble, and one for each program with its connections and its locks.
#pragma once

#include <QCoreApplication>

#include "app/gui/tabs/debug/programs/program.h"
#include "app/gui/ui/widgets/lanes.h"
#include "app/model/run/run.h"
#include "engine/analysis/incidents/symptom.h"

namespace qs::tabs {

class ProgramLanes {
    Q_DECLARE_TR_FUNCTIONS(ProgramLanes)

public:
    static constexpr std::size_t MaxLanes = 30;

    /// Paths below `parent` are shown relative to it.
    ProgramLanes(const model::Run& run, analysis::Period period, std::string parent);

    ui::LaneContent ensemble() const;
    /// If there are more than MaxLanes, prefers the selected program, those with locks, and those that are connected.
    ui::LaneContent of(std::vector<const Program*> programs, const Program* selected) const;
    /// Whether the program has anything to show in the period.
    bool isPresent(const Program& program) const;

private:
    using Bar = ui::LaneContent::Bar;
    using Claims = std::vector<const analysis::Claim*>;

    ui::LaneContent frame() const;
    /// Adds the part of the bar that is in the period, if there is one.
    void addBar(QList<Bar>& bars, VirtualTime from, VirtualTime to, Bar bar) const;
    ui::LaneContent::Lane laneOf(const Program& program, const Claims& claims) const;
    QString subtitleOf(const Program& program) const;
    /// Returns when the last bar ends.
    VirtualTime addSession(QList<Bar>& bars, const analysis::TracedSession& session, bool isFirst, int row) const;
    void addClaims(QList<Bar>& bars, const Claims& claims, int firstRow) const;
    bool isCutOff(const analysis::TracedSession& session) const;

    const model::Run& m_run;
    const analysis::Period m_period;
    const std::string m_parent;
    const VirtualTime m_end;  ///< The end of the records in memory.
};

}  // namespace qs::tabs
