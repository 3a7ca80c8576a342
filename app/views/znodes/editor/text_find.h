// Finds text in an editor that keeps long lines in pieces, also across the end of a piece.
#pragma once

#include <QStringList>

#include "app/ui/widgets/long_line_edit.h"

namespace qs::app {

/// Selects the first of the words that stands at or behind `position` in the document, else the first one before it;
/// without regard to case. False: none is in the text.
bool selectNext(LongLineEdit& edit, const QStringList& terms, int position);

}  // namespace qs::app
