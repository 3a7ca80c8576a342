// Prepares text of any length for a read-only QPlainTextEdit. Qt lays out a whole line at once, which takes seconds for
// a megabyte, and it spends microseconds on each block of a document.
#pragma once

#include <QString>

namespace qs::ui {

/// The visible mark and the line break that splitIntoChunks() inserts into a long line.
inline constexpr QStringView ChunkBreak = u"\u21a9\n";

/// Splits long lines with ChunkBreak. In a large text, also joins short lines with U+2028, so that they share a block.
QString splitIntoChunks(const QString& text);

}  // namespace qs::ui
