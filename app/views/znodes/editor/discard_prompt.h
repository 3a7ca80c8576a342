// Question before a dialog is left with text that is then lost.
#pragma once

#include <QWidget>
#include <functional>

namespace qs::app {

/// Returns at once. Calls `discard` if the user agrees, unless `dialog` is deleted before.
void askToDiscard(QWidget& dialog, const QString& question, const QString& details,
                  const std::function<void()>& discard);

}  // namespace qs::app
