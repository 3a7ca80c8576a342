// Saves files for the application. A failed save leaves the existing file intact; see engine/base/io/output_file.h.
#pragma once

#include <QByteArrayView>
#include <QString>
#include <filesystem>
#include <functional>

class QIODevice;

namespace qs::app {

/// Converts a file name to the encoding of the file system.
std::filesystem::path nativePath(const QString& file);

/// Saves `bytes` as `file`. Returns an error message that names the file, or an empty string on success.
[[nodiscard]] QString saveFile(const QString& file, QByteArrayView bytes);
/// Saves the output of `write`, such as an image or a PDF document.
[[nodiscard]] QString saveFile(const QString& file, const std::function<void(QIODevice&)>& write);

}  // namespace qs::app
