// A placeholder for a workspace that the current ensemble does not support. It explains why and offers to start a
// suitable ensemble.
#pragma once

#include <QString>
#include <functional>

class QWidget;

namespace qs::app {

struct UnavailableReason {
    QString title;
    QString explanation;
    QString buttonText;
    QString buttonName;  ///< Object name of the button.
};

/// Clicking the button calls `startEnsemble`.
QWidget* makeUnavailablePage(const UnavailableReason& reason, const std::function<void()>& startEnsemble);

}  // namespace qs::app
