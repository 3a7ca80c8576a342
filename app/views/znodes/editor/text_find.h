// Finds text in a LongLineEdit, including matches that span chunks.
#pragma once

#include <QStringList>

#include "app/ui/widgets/long_line_edit.h"

namespace qs::views {

/// Selects the first case-insensitive match of any of `terms` at or after `position`, wrapping around. Returns false if
/// there is no match.
bool selectNextMatch(ui::LongLineEdit& edit, const QStringList& terms, int position);

}  // namespace qs::views
