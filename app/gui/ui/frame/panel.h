// Describes a panel, which is a tab of the column beside the main view.
#pragma once

#include <QString>
#include <functional>

class QWidget;

namespace qs::ui {

struct Panel {
    QString name;  ///< Identifier used in settings and in code, such as "faults".
    QString title;
    QString toolTip;
    std::function<QWidget*()> createWidget;  ///< Creates the panel when it is first opened.
    std::function<int()> badgeCount = {};    ///< Returns the number shown on the tab, or 0 for none. Optional.
    bool isAvailable = true;                 ///< False if the protocol has nothing to show in this panel.
};

}  // namespace qs::ui
