#include "app/gui/tabs/debug/programs/request_model.h"

#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/diagnostics/history_text.h"
#include "app/model/store/time_slice.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::tabs {

namespace {

/// Aligns numbers to the right, and text to the left.
int requestAlignmentOf(int column) {
    const bool isNumber = column == RequestModel::TxnId || column == RequestModel::Latency;
    return int((isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
}

}  // namespace

RequestModel::RequestModel(const model::Run& run, QObject* parent)
    : QAbstractTableModel(parent), m_run(run), m_formatter(run) {
    connect(&run.index, &model::TraceIndex::restarted, this, [this] {
        m_formatter = CallFormatter(m_run);
        rebuild();
    });
    refresh();
}

const model::ClientCallEntry& RequestModel::callAt(int row) const {
    const auto at = static_cast<std::size_t>(row);
    return calls().at(m_filter.isEmpty() ? at : m_matches.at(at));
}

Cursor RequestModel::outcomeOf(int row) const {
    const model::ClientCallEntry& call = callAt(row);
    const model::RecordStore& records = m_run.index.records();
    const trace::Record& last = records.at(std::max(call.beginSeq, call.endSeq));

    if (call.responseDelayMs > 0) return {last.at + VirtualTime::ofMs(call.responseDelayMs)};
    return {last.at, last.seq};
}

int RequestModel::startedCount() const {
    const std::uint64_t shown = m_run.index.shownState().seq();
    const auto hadStarted = [&](const model::ClientCallEntry& call) { return call.beginSeq <= shown; };

    if (m_filter.isEmpty()) {
        if (m_run.index.isLive()) return static_cast<int>(calls().size());
        return static_cast<int>(std::ranges::partition_point(calls(), hadStarted) - calls().begin());
    }

    const auto end =
        std::ranges::partition_point(m_matches, hadStarted, [this](std::uint32_t i) { return calls()[i]; });
    return static_cast<int>(end - m_matches.begin());
}

void RequestModel::refresh() {
    m_cachedCall = -1;
    if (!m_filter.isEmpty()) {
        refilterCompleted();
        continueFiltering();
    }

    setRows(startedCount());
    if (m_rows > 0) emit dataChanged(index(0, 0), index(m_rows - 1, ColumnCount - 1));
    emit refreshed();
}

void RequestModel::setRows(int rows) {
    if (rows > m_rows) {
        beginInsertRows({}, m_rows, rows - 1);
        m_rows = rows;
        endInsertRows();
    } else if (rows < m_rows) {
        beginRemoveRows({}, rows, m_rows - 1);
        m_rows = rows;
        endRemoveRows();
    }
}

void RequestModel::setFilter(const QString& text) {
    if (text == m_filter) return;

    m_filter = text;
    m_query.emplace(text, m_run.index);
    m_minLatency.reset();
    if (text.startsWith(u'>')) m_minLatency = parseDuration(text.mid(1).trimmed().toStdString());
    rebuild();
}

void RequestModel::rebuild() {
    beginResetModel();
    m_matches.clear();
    m_pendingCalls.clear();
    m_scannedCount = 0;
    m_rows = 0;
    m_filterTimer.stop();
    endResetModel();

    refresh();
}

bool RequestModel::matchesFilter(const model::ClientCallEntry& call) {
    if (m_query->isLabel()) return m_formatter.programOf(call) == m_filter.toStdString();

    const CallText cells = m_formatter.format(call);
    if (m_minLatency) return cells.latency > *m_minLatency;

    const analysis::TracedRequest request{
        .receivedAt = cells.time, .latency = cells.latency, .session = cells.session, .zxid = cells.zxid};
    if (m_query->isExact() && m_query->matches(request)) return true;

    QStringList texts = QStringList{cells.clientName, cells.requestText(), cells.result} + cells.operations;
    const analysis::ClientProcess& owner = m_run.clients.sessions.ownerOf(cells.session);
    if (owner.processId != 0) texts << model::HistoryText::process(owner.process()) << toQString(owner.name);
    return std::ranges::any_of(texts,
                               [this](const QString& text) { return text.contains(m_filter, Qt::CaseInsensitive); });
}

/// Applies the filter for one time slice, and schedules another slice if unfiltered calls remain.
void RequestModel::continueFiltering() {
    const model::TimeSlice slice;
    while (m_scannedCount < calls().size() && !slice.hasExpired()) {
        const auto at = static_cast<std::uint32_t>(m_scannedCount++);
        if (matchesFilter(calls()[at])) {
            m_matches.push_back(at);
        } else if (calls()[at].endSeq == 0) {
            m_pendingCalls.push_back(at);
        }
    }

    if (m_scannedCount < calls().size()) m_filterTimer.start();
}

/// Reapplies the filter to calls that have completed since they were first examined.
void RequestModel::refilterCompleted() {
    const auto completed = std::stable_partition(m_pendingCalls.begin(), m_pendingCalls.end(),
                                                 [this](std::uint32_t i) { return calls()[i].endSeq == 0; });
    const std::vector<std::uint32_t> completedCalls(completed, m_pendingCalls.end());
    m_pendingCalls.erase(completed, m_pendingCalls.end());

    for (const std::uint32_t at : completedCalls)
        if (matchesFilter(calls()[at])) insertMatch(at);
}

void RequestModel::insertMatch(std::uint32_t call) {
    const auto position = std::ranges::lower_bound(m_matches, call);
    const auto row = static_cast<int>(position - m_matches.begin());
    if (row >= m_rows) {
        m_matches.insert(position, call);
        return;
    }

    beginInsertRows({}, row, row);
    m_matches.insert(position, call);
    ++m_rows;
    endInsertRows();
}

/// Returns the text of a row. The most recently requested row is cached because views request the cells of a row
/// consecutively.
const CallText& RequestModel::textAt(int row) const {
    const model::ClientCallEntry& call = callAt(row);
    const std::int64_t at = &call - calls().data();
    if (m_cachedCall != at) m_cachedText = m_formatter.format(call);
    m_cachedCall = at;
    return m_cachedText;
}

QVariant RequestModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= m_rows) return {};
    if (role == Qt::TextAlignmentRole) return requestAlignmentOf(index.column());
    if (role == SeqRole) return QVariant::fromValue<quint64>(callAt(index.row()).beginSeq);
    if (role == ClientNameRole) return toQString(m_formatter.programOf(callAt(index.row())));

    // The remaining roles need the text of the row, which is expensive to format.
    const bool isText = role == Qt::DisplayRole || role == Qt::ToolTipRole;
    const bool isTextProperty = role == StatusRole || role == VerbRole || role == TargetRole;
    if (!isText && !isTextProperty) return {};

    const CallText& cells = textAt(index.row());
    if (role == StatusRole) return static_cast<int>(cells.status);
    if (role == VerbRole) return cells.verb;
    if (role == TargetRole) {
        // A multi has a path after each space.
        const QString parent = u' ' + toQString(m_commonParent) + u'/';
        return m_commonParent.empty() ? cells.target
                                      : QString(u' ' + cells.target).replace(parent, QStringLiteral(" ")).mid(1);
    }

    switch (index.column()) {
        case Time:
            return timeText(cells.time, m_run.index.extent().startUnixMs);
        case Client:
            if (role == Qt::ToolTipRole && cells.session)
                return tr("%1, session %2")
                    .arg(model::HistoryText::process(m_run.clients.sessions.ownerOf(cells.session)),
                         toQString(cells.session));
            return cells.clientName;
        case TxnId:
            if (cells.zxid == Zxid{}) return {};
            return m_run.index.traits().hasRequestLog ? QString::number(cells.zxid.value)
                                                      : toQString(toHex(cells.zxid));
        case Request:
            return role == Qt::ToolTipRole && !cells.operations.isEmpty() ? cells.operationList() : cells.requestText();
        case Result:
            return cells.result;
        case Latency:
            return cells.latencyText;
        default:
            return {};
    }
}

QVariant RequestModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};
    if (role == Qt::TextAlignmentRole) return requestAlignmentOf(section);
    if (role != Qt::DisplayRole) return {};
    return QStringList{tr("Time"),
                       tr("Client"),
                       tr("Request"),
                       tr("Result"),
                       model::txnIdTitle(model::presenterOf(m_run.index).txnNotation()),
                       tr("Latency")}
        .value(section);
}

}  // namespace qs::tabs

#include "moc_request_model.cpp"
