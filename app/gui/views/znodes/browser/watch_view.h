// The lists of active and fired watches under the znode tree. Activating a row selects its record.
#pragma once

#include <QWidget>

#include "app/gui/views/znodes/browser/watch_models.h"
#include "app/model/store/view_state.h"

class QMenu;

namespace qs::views {

class WatchView : public QWidget {
    Q_OBJECT
public:
    /// The Add watch button opens `addMenu`.
    WatchView(ActiveWatchModel& active, FiredWatchModel& fired, model::ViewState& state, QMenu& addMenu,
              QWidget* parent);

signals:
    void znodeClicked(const std::string& path);
};

}  // namespace qs::views
