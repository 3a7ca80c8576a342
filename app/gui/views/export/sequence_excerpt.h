// The rows of the sequence diagram within a span of time, as pages to paint or as Mermaid text.
#pragma once

#include "app/gui/views/sequence/sequence_painter.h"
#include "app/model/run/view_context.h"

namespace qs::views {

class SequenceExcerpt {
public:
    /// The span includes both ends. The object becomes invalid when the run's TraceIndex restarts.
    SequenceExcerpt(const model::ViewContext& context, VirtualTime from, VirtualTime to);

    /// Reads the trace for a few milliseconds. The other functions require that it has returned true.
    bool readMore();
    std::size_t rowCount() const { return m_endRow - m_firstRow; }
    /// Returns the size of one picture with all rows, in device-independent pixels.
    QSize size() const;
    /// Returns the number of pages of this size that the rows fill.
    int pageCount(QSize pageSize) const;
    /// Paints a page, counted from 0, at the origin.
    void paint(QPainter& p, QSize pageSize, int page) const;
    /// Returns a Mermaid `sequenceDiagram`.
    QString toMermaid() const;

private:
    SequenceGeometry geometryOf(QSize pageSize, std::size_t firstRow) const;

    const model::ViewContext m_context;
    const VirtualTime m_from;
    const VirtualTime m_to;
    SequenceIndex m_sequence;
    std::size_t m_firstRow = 0;
    std::size_t m_endRow = 0;
};

}  // namespace qs::views
