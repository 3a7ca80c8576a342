// The file format of the application's settings.
//
// In Qt 6.4, QSettings replaces its INI file with an empty one if the disk is full, which destroys the saved profiles,
// connections and lesson progress. A custom format is the only way to detect the failed write in time. It also lets us
// make the file private, because a profile can contain secrets.
#pragma once

namespace qs::window {

/// Makes every QSettings() use a JSON file with mode 0600. Call it before creating the first QSettings.
void useJsonSettings();

}  // namespace qs::window
