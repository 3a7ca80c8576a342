// Lays out the roles of the servers over time, with the causes of an incident and the lines that it cites.
#pragma once

#include "app/gui/tabs/debug/incidents/history_summary.h"
#include "app/gui/ui/widgets/lanes.h"

namespace qs::tabs {

class RoleLanes {
    Q_DECLARE_TR_FUNCTIONS(RoleLanes)
public:
    /// Has no lanes if no role is known in the period. The markers are the positions in `citations`, from 1.
    static ui::LaneContent of(const HistorySummary& history, analysis::Period period,
                              const std::vector<analysis::Cause>& causes = {},
                              const std::vector<analysis::Citation>& citations = {});
    static qreal positionIn(analysis::Period period, VirtualTime time);
    static QList<ui::LaneContent::Label> ticksOf(analysis::Period period, const analysis::WallClock& clock);

private:
    static ui::LaneContent::Bar barOf(const analysis::HeldRole& heldRole);
    static QString labelOf(const analysis::Cause& cause);
};

}  // namespace qs::tabs
