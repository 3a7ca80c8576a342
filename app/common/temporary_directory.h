// Chooses where temporary files go. In a container, TMPDIR or HOME is often missing, read-only or shared.
// The candidates are `preferred` unless it is empty, $TMPDIR, /tmp, /var/tmp, /dev/shm and $XDG_RUNTIME_DIR.
#pragma once

#include <QString>

#include "engine/base/result.h"

namespace qs {

/// Returns the first writable candidate, or $TMPDIR if there is none. Other users may be able to rename its entries, so
/// it suits only files that are never opened again by name.
QString findScratchDirectory(const QString& preferred = {});
/// Returns the first writable candidate in which no other user can replace a subdirectory.

Result<QString> findTrustedTemporaryRoot(const QString& preferred = {});

}  // namespace qs
