// A page in the place of a workspace that the present ensemble cannot fill: it says why, and offers another ensemble.
#pragma once

#include <QString>
#include <functional>

class QWidget;

namespace qs::app {

struct UnavailableReason {
    QString title;
    QString explanation;
    QString buttonText;  ///< text of the button
    QString buttonName;  ///< object name of the button
};

/// `begin`: begins the ensemble that the button offers.
QWidget* makeUnavailablePage(const UnavailableReason& reason, const std::function<void()>& startEnsemble);

}  // namespace qs::app
