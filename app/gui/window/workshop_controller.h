// Connects the workshops of the guide to the main window.
#pragma once

#include "app/gui/tabs/learn/workshop.h"

namespace qs::window {

class MainWindow;

/// Returns the workshops in the UI language.
QList<tabs::Workshop> builtInWorkshops();
/// Adds the bar that steps through a workshop to `window`.
void addWorkshopBar(MainWindow& window);

}  // namespace qs::window
