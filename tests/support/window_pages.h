// Helpers for tests that inspect every page of a window.
#pragma once

#include <QTabWidget>

#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/snapshot_window.h"

namespace qs::test {

/// Shrinks the window and its panels to their minimum size.
inline void makeSmall(window::SnapshotWindow& scene) {
    scene.window().resize(1, 1);
    scene.window().frame().body().setPanelWidth(1);
    scene.waitForStableLayout();
}

/// Calls `visit` once for each panel while it is open, and once for each page of each tab widget in it.
template <class Look>
void eachPage(window::SnapshotWindow& scene, Look visit) {
    ui::PanelColumn& panels = scene.window().frame().panelColumn();
    for (const ui::Panel& panel : panels.panels()) {
        panels.open(panel.name);
        scene.waitForStableLayout();
        visit();
        for (QTabWidget* tabs : panels.findChildren<QTabWidget*>()) {
            if (!tabs->isVisible()) continue;
            for (int i = 0; i < tabs->count(); ++i) {
                tabs->setCurrentIndex(i);
                scene.waitForStableLayout();
                visit();
            }
        }
    }
}

}  // namespace qs::test
