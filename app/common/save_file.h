// Saves files for the application. A failed save leaves the existing file intact; see engine/base/io/output_file.h.
#pragma once

#include <QByteArrayView>
#include <QString>
#include <filesystem>
#include <functional>

#include "engine/base/io/output_file.h"

class QIODevice;

namespace qs {

/// Converts a file name to the encoding of the file system.
std::filesystem::path nativePath(const QString& file);

/// Saves `bytes` as `file`. An error names the file.
Result<void> saveFile(const QString& file, QByteArrayView bytes, io::FileAccess access = io::FileAccess::Default);
/// Saves the output of `write`, such as an image or a PDF document.
Result<void> saveFile(const QString& file, const std::function<void(QIODevice&)>& write);

}  // namespace qs
