// Fits the content of the log grid into a scroll area. It selects the sizes for the zoom level and the font, and finds
// the narrow columns. The rows depend only on the number of nodes and the size of the area.
#pragma once

#include "app/gui/views/txn_log/log_content.h"

class QAbstractScrollArea;

namespace qs::views {

class LogGridLayout {
public:
    /// Keeps references to all arguments. Reads the size and the scroll position of `area`, but never changes them.
    LogGridLayout(const model::TraceIndex& index, const LogContent& content, const QAbstractScrollArea& area)
        : m_index(index), m_content(&content), m_area(area) {}

    /// Returns the height of an area for this many rows. It exceeds `limit` only if a row would become illegible.
    static int heightFor(int rowCount, int limit);

    void setContent(const LogContent& content);
    /// Changes the zoom level by `steps`, within its limits. Returns false if the level stays the same.
    bool zoomBy(int steps);
    void updateMetrics();
    /// Examines the columns that are new since the last call.
    void findSessionColumns();

    GridGeometry geometry() const;

private:
    /// What a cell shows. Each level has wider cells than the previous one.
    enum class Zoom { Bar, Zxid, ShortContent, LongContent };

    void updateRowMetrics();
    int cellWidth() const;
    int statusWidth() const;

    const model::TraceIndex& m_index;
    const LogContent* m_content;
    const QAbstractScrollArea& m_area;
    Zoom m_zoom = Zoom::ShortContent;
    GridMetrics m_metrics;
    std::vector<std::size_t> m_sessionColumns;
    std::size_t m_examinedColumns = 0;  ///< How many columns findSessionColumns() has examined.
};

}  // namespace qs::views
