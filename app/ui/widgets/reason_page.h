// A page in the place of a workspace that the present ensemble cannot fill: it says why, and offers another ensemble.
#pragma once

#include <QString>
#include <functional>

class QWidget;

namespace qs::app {

struct Reason {
    QString title;
    QString why;
    QString offer;       ///< text of the button
    QString buttonName;  ///< object name of the button
};

/// `begin`: begins the ensemble that the button offers.
QWidget* makeReasonPage(const Reason& reason, const std::function<void()>& begin);

}  // namespace qs::app
