// Gives a view the theme, now and after each change of it.
#pragma once

#include "app/model/run/live_facts.h"

namespace qs::app {

template <class View>
View* dressed(View* view, const LiveFacts& live) {
    const auto dress = [view, &live] { view->setTheme(live.looks().theme); };
    QObject::connect(&live, &LiveFacts::looksChanged, view, dress);
    dress();
    return view;
}

}  // namespace qs::app
