// Produces the bytes of an exported file.
#pragma once

#include <QByteArray>
#include <array>

#include "app/gui/views/export/sequence_excerpt.h"
#include "app/gui/views/export/slide.h"
#include "engine/base/result.h"

namespace qs::views {

enum class ExportFormat { Png, Svg, Pdf, Mermaid };
inline constexpr std::array PictureFormats{ExportFormat::Png, ExportFormat::Svg, ExportFormat::Pdf};

/// Returns the usual extension of the format, without a period.
QString extensionOf(ExportFormat format);
/// Returns the format that a file's extension names, or nullopt if there is none.
std::optional<ExportFormat> exportFormatOf(const QString& file);

/// Returns a file with a picture of a slide that shows no run. The slide's window title is the title of the document.
/// Requires: `slide` has no parent, and `format` is one of PictureFormats.
QByteArray exportPicture(QWidget& slide, ExportFormat format);

struct ExportRequest {
    ExportFormat format = ExportFormat::Png;
    /// Exports the sequence diagram of the span instead of the slide at the cursor. Mermaid requires this.
    bool isSequenceDiagram = false;
    VirtualTime from = {};  ///< The span includes both ends.
    VirtualTime to = {};
    QString title = {};  ///< The title of the document.
};

/// Returns a file with the slide at the cursor. Requires: the slide is ready, and the format is one of PictureFormats.
QByteArray exportView(Slide& slide, const ExportRequest& request);
/// Returns a file with the diagram. Fails if it is empty or too long. Requires: readMore() has returned true.
Result<QByteArray> exportSequence(const SequenceExcerpt& excerpt, const ExportRequest& request);

/// Returns a cursor for `time` that stays in history, even if `time` is the end of the trace.
Cursor fixedCursorAt(const model::TraceIndex& index, VirtualTime time);

}  // namespace qs::views
