// Asks for confirmation before unsaved input is discarded.
#pragma once

#include <QWidget>
#include <functional>

namespace qs::views {

/// Returns immediately. Calls `discard` if the user confirms, unless `dialog` is deleted first.
void askToDiscard(QWidget& dialog, const QString& question, const QString& details,
                  const std::function<void()>& discard);

}  // namespace qs::views
