// Produces the bytes of an exported file in short steps, so that the GUI thread stays responsive. The exporters of an
// animation and of a web page move the run's cursor through the span, and paint a Slide at each position.
#pragma once

#include <QByteArray>
#include <array>
#include <functional>
#include <memory>
#include <vector>

#include "app/views/run/export/slide.h"
#include "engine/base/result.h"

namespace qs::views {

enum class ExportFormat { Png, Svg, Pdf, Mermaid, Gif, Html };
inline constexpr std::array PictureFormats{ExportFormat::Png, ExportFormat::Svg, ExportFormat::Pdf};

/// Returns the usual extension of the format, without a period.
QString extensionOf(ExportFormat format);
/// Returns the format that a file's extension names, or nullopt if there is none.
std::optional<ExportFormat> exportFormatOf(const QString& file);

/// Returns a file with a picture of a slide that shows no run. The slide's window title is the title of the document.
/// Requires: `slide` has no parent, and `format` is one of PictureFormats.
QByteArray exportPicture(QWidget& slide, ExportFormat format);

/// A step of a web page that has its own text instead of a caption.
struct PageStop {
    Cursor cursor;
    QString html;
    std::function<void()> prepare = {};  ///< If set, changes the view for this step.
    bool isQuestion = false;             ///< The picture must not give away the answer.
};

struct ExportRequest {
    ExportFormat format = ExportFormat::Png;
    /// For PNG, SVG and PDF: exports the sequence diagram of the span instead of the slide at the cursor.
    bool isSequenceDiagram = false;
    VirtualTime from = {};  ///< The span includes both ends.
    VirtualTime to = {};
    QString title = {};  ///< The title of the document.
    /// If there are stops, a web page runs from the first to the last of them. They must be in chronological order.
    std::vector<PageStop> stops = {};
};

class Exporter {
public:
    virtual ~Exporter() = default;

    /// Returns the next bytes of the file, which may be none. Requires: isDone() is false, and Slide::isReady() is
    /// true.
    virtual Result<QByteArray> next() = 0;
    bool isDone() const { return m_isDone; }
    int percentDone() const { return m_percentDone; }

protected:
    bool m_isDone = false;
    int m_percentDone = 0;
};

/// `slide` must outlive the exporter. The exporter becomes invalid when the run's TraceIndex restarts.
std::unique_ptr<Exporter> makeExporter(const model::ViewContext& context, Slide& slide, const ExportRequest& request);

/// Returns a cursor for `time` that stays in history, even if `time` is the end of the trace.
Cursor fixedCursorAt(const model::TraceIndex& index, VirtualTime time);

}  // namespace qs::views
