// What LogGrid shows at the cursor. A column is a ZAB transaction, a Multi-Paxos slot, a Raft index or a
// write to an AP store.
#pragma once

#include <QList>
#include <QString>
#include <memory>

#include "app/gui/views/txn_log/grid_geometry.h"
#include "app/gui/views/txn_log/log_snapshot.h"

namespace qs::views {

/// A range of columns, ready to be painted.
struct LogFrame {
    struct Cell {
        CellState state = CellState::Absent;
        QString heading = {};  ///< The zxid, the ballot, the term or the timestamp.
        QString content = {};
        std::uint32_t term = 0;  ///< Selects the color behind the heading, unless it is 0.
    };
    struct Row {
        std::vector<Cell> cells;   ///< One for each column of the range.
        QString status = {};       ///< What the node's log is waiting for. May be empty.
        QString endNote = {};      ///< Set if the node's log ends before the range.
        QString shortStatus = {};  ///< Replaces a status that does not fit.
        /// The leader's matchIndex and nextIndex for this node. The latter may be just past the last column.
        std::optional<std::size_t> matchColumn = {};
        std::optional<std::size_t> nextColumn = {};
    };
    /// A heading above the columns [begin, end).
    struct Heading {
        std::size_t begin = 0;
        std::size_t end = 0;
        QString label;
        QString shortLabel;  ///< Replaces a label that does not fit.
    };

    std::vector<Heading> headings;
    std::vector<Row> rows;
    /// True if the cells name their position in the log. All cells of a column then have the same text.
    bool arePositionsInCells = false;
};

/// One event in the history of a cell, and the sequence number of its record.
struct LogHistoryLine {
    QString text;
    std::uint64_t seq = 0;
};

struct LogCellDetails {
    QString title;
    QString toolTip;
    QList<LogHistoryLine> history;  ///< Oldest first.
    std::uint64_t recordSeq = 0;    ///< The last record that changed the cell, or 0 if there is none.
};

class LogContent {
public:
    virtual ~LogContent() = default;

    /// Returns the width that fits the usual text of a cell, in pixels at a font scale of 1.
    virtual int preferredCellWidth() const { return 138; }
    /// Returns true if the rows nearly always have a status, which then gets its own column. Otherwise, a status
    /// appears only while the cells leave room for it.
    virtual bool hasPermanentStatus() const { return false; }
    /// Returns the protocol's word for a state.
    virtual QString stateName(CellState state) const { return LogSnapshot::stateName(state); }
    /// Reads new records for at most a few milliseconds. Returns true if it has caught up.
    virtual bool readNewRecords() = 0;
    /// Returns the sequence number of the last record read, ignoring heartbeats and timers.
    virtual std::uint64_t lastActivitySeq() const = 0;
    /// Returns the node of each row, ordered by ID.
    virtual const std::vector<NodeId>& replicas() const = 0;
    virtual std::size_t columnCount() const = 0;
    /// Returns how many leading columns existed at the cursor.
    virtual std::size_t shownColumnCount() const = 0;
    /// Returns true if the column only opens a session.
    virtual bool isSessionColumn(std::size_t column) const = 0;
    /// Returns a nonzero key that identifies the column even after others have been inserted before it.
    virtual std::uint64_t keyOf(std::size_t column) const = 0;
    virtual std::optional<std::size_t> columnOf(std::uint64_t key) const = 0;
    /// Returns the key of the column that the record concerns, or 0 if there is none.
    virtual std::uint64_t keyOf(const trace::Record& record) const = 0;
    /// Returns the key of the column that the caption discusses, or 0 if there is none.
    virtual std::uint64_t subjectOf(const model::Caption& caption) const { return keyOf(caption.record); }
    /// Returns the columns [first, last). The cells have no text unless `hasText` is true.
    virtual LogFrame frame(std::size_t first, std::size_t last, bool hasText) const = 0;
    virtual LogCellDetails details(GridCell cell) const = 0;
};

/// Creates the content for the protocol of `index`.
std::unique_ptr<LogContent> makeLogContent(const model::TraceIndex& index);

}  // namespace qs::views
