// The example of the empty Fault test page: a lock holder that ignores the state of its connection. It needs only
// Python 3, without any library.
#pragma once

#include <QStringList>

#include "engine/base/result.h"

namespace qs::tabs {

enum class ExampleVariant { WithBug, Corrected };

QString exampleSource();
/// Returns false if Python 3 is not installed.
bool canRunExample();
/// Saves the program in `directory`, unless it is there already.
Result<void> saveExample(const QString& directory);
/// Returns the arguments of `quorumscope`, which must run in the directory of the program.
QStringList exampleArguments(ExampleVariant variant);

}  // namespace qs::tabs
