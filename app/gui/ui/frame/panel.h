// Describes a side panel that can be opened from the sidebar.
#pragma once

#include <QString>
#include <functional>

#include "app/gui/ui/style/icons.h"

class QWidget;

namespace qs::ui {

struct Panel {
    QString name;  ///< Identifier used in settings and in code, such as "faults".
    QString title;
    Icon icon;
    /// The tooltip of the panel's sidebar button, phrased as the question that the panel answers.
    QString toolTip;
    std::function<QWidget*()> createWidget;  ///< Creates the panel when it is first opened.
    std::function<int()> badgeCount = {};    ///< Returns the number shown on the icon, or 0 for none. Optional.
    bool isAvailable = true;                 ///< False if the protocol has nothing to show in this panel.
};

}  // namespace qs::ui
