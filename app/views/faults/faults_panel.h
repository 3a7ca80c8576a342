// The Faults panel. It combines the list of active and armed faults with the fault injection tools.
#pragma once

#include "app/model/run/context.h"
#include "app/ui/widgets/stable_scroll_area.h"

namespace qs::app {

class FaultPalette;
class FaultPanel;

class FaultsPanel : public StableScrollArea {
    Q_OBJECT
public:
    explicit FaultsPanel(const Context& context, QWidget* parent = nullptr);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void refreshNow();

    const TraceIndex& m_index;
    FaultPalette* m_palette;
    FaultPanel* m_active;
};

}  // namespace qs::app
