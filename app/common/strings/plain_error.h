// Converts a message that Qt has already translated into the engine's error type.
#pragma once

#include <QString>

#include "engine/base/result.h"

namespace qs {

/// Returns an error without a location.
inline Error plainError(const QString& message) {
    return {{}, message.toStdString()};
}

/// Returns an error about the file or directory `path`.
inline Error fileError(const QString& path, const QString& what) {
    return {path.toStdString(), what.toStdString()};
}

}  // namespace qs
