// Decides which values of zoo.cfg may appear in a command line or a report. A plug-in can have a key of any name, so a
// value is private unless its key is known to be harmless.
#pragma once

#include <QString>

namespace qs::cluster {

/// Returns true if the text has the form KEY=VALUE, and the value may be a secret. An option, such as --port=1, and an
/// absolute path are no settings.
bool isPrivateSetting(const QString& text);

}  // namespace qs::cluster
