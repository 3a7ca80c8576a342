// Describes a tab of the main window. Each tab has one main view.
#pragma once

#include <QString>
#include <functional>

class QWidget;

namespace qs::ui {

/// Creates a view and its row of large buttons for a tab that embeds them.
struct ViewFactory {
    std::function<QWidget*()> createView;
    std::function<QWidget*()> createButtonRow;
};

struct Tab {
    QString name;  ///< Identifier used in settings and in code, such as "explore".
    QString title;
    int shortcutDigit = 0;                           ///< Ctrl plus this digit opens the tab.
    std::function<QWidget*()> createView = {};       ///< Creates the main view on first use.
    std::function<QWidget*()> createButtonRow = {};  ///< Creates the row of large buttons on first use. Optional.
    bool hasRail = true;                             ///< Whether the sidebar and the panels are shown next to the view.
    bool hasTimeBar = true;                          ///< Whether the caption and the time bar are shown below the view.
    /// Whether the view shows the ensemble. If so, the corner of the tab strip shows the ensemble's controls, and menu
    /// commands apply to the ensemble.
    bool showsEnsemble = hasRail;
    /// Whether the bars may cover the edges of the view in presenter mode, because it has no controls there. Otherwise,
    /// the lower bars stay visible.
    bool allowsOverlays = false;
};

}  // namespace qs::ui
