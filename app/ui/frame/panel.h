// A panel of the rail: one of the things that can be looked at beside the picture.
#pragma once

#include <QString>
#include <functional>

#include "app/ui/style/icons.h"

class QWidget;

namespace qs::app {

struct Panel {
    QString name;  ///< name in settings and in code, such as "faults"
    QString title;
    Icon icon;
    QString tip;                       ///< the question that the panel answers
    std::function<QWidget*()> create;  ///< makes the panel at its first opening
    std::function<int()> badge = {};   ///< number on the icon; 0: none. Empty: there is never one
    QString disabledReason = {};       ///< reason for which the panel cannot be opened in this window; empty: it can
};

}  // namespace qs::app
