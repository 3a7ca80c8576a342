// A placeholder for a tab that the current ensemble does not support. It explains why and offers to start a
// suitable ensemble.
#pragma once

#include <QString>
#include <functional>

class QWidget;

namespace qs::ui {

struct UnavailablePageContent {
    QString title;
    QString explanation;
    QString buttonText;
    QString buttonObjectName;  ///< Object name of the button.
};

/// Creates the page. Its button calls `startEnsemble`.
QWidget* makeUnavailablePage(const UnavailablePageContent& content, const std::function<void()>& startEnsemble);

}  // namespace qs::ui
