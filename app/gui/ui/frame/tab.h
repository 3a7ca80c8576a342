// Describes a tab of the main window. Each tab has one main view.
#pragma once

#include <QSize>
#include <QString>
#include <functional>

class QWidget;

namespace qs::ui {

/// Creates a view and the row of buttons above it, for a tab that embeds them.
struct ViewFactory {
    std::function<QWidget*()> createView;
    std::function<QWidget*()> createButtonRow;
};

struct Tab {
    QString name;  ///< Identifier used in settings and in code, such as "explore".
    QString title;
    int shortcutDigit = 0;                           ///< Ctrl plus this digit opens the tab.
    std::function<QWidget*()> createView = {};       ///< Creates the main view on first use.
    std::function<QWidget*()> createButtonRow = {};  ///< Creates the row of buttons above the view. Optional.
    bool hasWideButtonRow = false;                   ///< Whether that row also needs the space above the panels.
    bool hasPanels = true;                           ///< Whether the panels are offered next to the view.
    bool hasTimeBar = true;                          ///< Whether the player is shown below the view.
    bool hasCaption = true;                          ///< Whether the caption is shown above the player.
    /// Whether the view shows the ensemble. If so, the corner of the tab strip shows the ensemble's controls, and menu
    /// commands apply to the ensemble.
    bool showsEnsemble = hasPanels;
    /// Whether the buttons and the player may cover the edges of the view in presenter mode, as the tabs always do.
    /// Otherwise, they stay visible.
    bool allowsOverlays = false;
    QSize minViewSize{0, 0};   ///< In less space, the view scrolls instead of being squeezed.
    bool outlivesRun = false;  ///< Whether the tab and its view stay when the run is replaced.
};

}  // namespace qs::ui
