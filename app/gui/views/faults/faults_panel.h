// The Faults panel. It combines the list of active and armed faults with the fault injection tools.
#pragma once

#include "app/gui/ui/widgets/stable_scroll_area.h"
#include "app/model/run/view_context.h"

class QPushButton;

namespace qs::views {

class FaultPalette;
class ActiveFaultList;

class FaultsPanel : public ui::StableScrollArea {
    Q_OBJECT
public:
    explicit FaultsPanel(const model::ViewContext& context);

private:
    void refreshNow();

    const model::TraceIndex& m_index;
    const model::LiveStatus& m_live;
    model::CommandSink& m_sink;
    FaultPalette* m_palette;
    ActiveFaultList* m_active;
    QPushButton* m_sites;
};

}  // namespace qs::views
