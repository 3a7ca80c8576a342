// Applies the current theme to a view and reapplies it whenever the theme changes.
#pragma once

#include "app/model/run/live_status.h"

namespace qs::app {

template <class View>
View* bindTheme(View* view, const LiveStatus& live) {
    const auto applyTheme = [view, &live] { view->setTheme(live.appearance().theme); };
    QObject::connect(&live, &LiveStatus::appearanceChanged, view, applyTheme);
    applyTheme();
    return view;
}

}  // namespace qs::app
