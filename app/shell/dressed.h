// Gives a view the theme, now and after each change of it.
#pragma once

#include "app/model/run/live_status.h"

namespace qs::app {

template <class View>
View* dressed(View* view, const LiveStatus& live) {
    const auto dress = [view, &live] { view->setTheme(live.looks().theme); };
    QObject::connect(&live, &LiveStatus::looksChanged, view, dress);
    dress();
    return view;
}

}  // namespace qs::app
