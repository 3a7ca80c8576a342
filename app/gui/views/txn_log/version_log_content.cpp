#include "app/gui/views/txn_log/version_log_content.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "app/common/slow_motion.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/store/txn_text.h"
#include "engine/base/containers.h"

namespace qs::views {

namespace {

/// The last writer wins in this order.
auto timestampOrderOf(trace::TxnRef txn, const trace::Tables& tables) {
    return std::tuple(tables.txn(txn)->timeMs, tables.zxid(txn), txn.index);
}

}  // namespace

QString VersionLogContent::stateName(CellState state) const {
    if (state == CellState::Committed) return tr("Stored");
    if (state == CellState::Truncated) return tr("Lost");
    return LogSnapshot::stateName(state);
}

bool VersionLogContent::readNewRecords() {
    while (const trace::Record* record = m_index.records().after(m_lastReadSeq)) {
        m_lastReadSeq = record->seq;
        if (!slow_motion::isHeartbeatOrTimerRecord(*record)) m_lastActivitySeq = record->seq;

        const auto* stored = trace::as<trace::VersionStored>(*record);
        if (!stored) continue;

        auto write = m_writes.begin() + static_cast<std::ptrdiff_t>(positionOf(stored->txn));
        if (write == m_writes.end() || write->txn != stored->txn)
            write = m_writes.insert(write, {stored->txn, record->seq});
        write->storeSeqs.try_emplace(record->node, record->seq);

        const model::Caption* caption = m_index.captions().unmergedCaptionAt(record->seq);
        if (const auto* lost = caption ? caption->as<model::caption::WriteLost>() : nullptr)
            m_lossSeqs.try_emplace(lost->write, caption->record.seq);
    }
    return true;
}

std::size_t VersionLogContent::positionOf(trace::TxnRef txn) const {
    const trace::Tables& tables = m_index.tables();
    const auto orderOf = [&tables](const Write& write) { return timestampOrderOf(write.txn, tables); };
    const auto found = std::ranges::lower_bound(m_writes, timestampOrderOf(txn, tables), {}, orderOf);
    return static_cast<std::size_t>(found - m_writes.begin());
}

std::size_t VersionLogContent::shownColumnCount() const {
    std::size_t count = m_writes.size();
    while (count > 0 && m_writes[count - 1].firstSeq > m_index.shownState().seq())
        --count;
    return count;
}

std::optional<std::size_t> VersionLogContent::columnOf(std::uint64_t key) const {
    if (key == 0) return std::nullopt;

    const std::size_t column = positionOf({static_cast<std::uint32_t>(key)});
    if (column == m_writes.size() || keyOf(column) != key) return std::nullopt;
    return column;
}

std::uint64_t VersionLogContent::keyOf(const trace::Record& record) const {
    if (const auto* stored = trace::as<trace::VersionStored>(record)) return stored->txn.index;

    const auto* sent = trace::as<trace::MessageSent>(record);
    return sent ? sent->txn().index : 0;
}

std::uint64_t VersionLogContent::storeSeqOf(const Write& write, NodeId node) const {
    const std::uint64_t seq = valueOr(write.storeSeqs, node);
    return seq <= m_index.shownState().seq() ? seq : 0;
}

CellState VersionLogContent::stateOf(const Write& write, NodeId node) const {
    if (storeSeqOf(write, node) == 0) return CellState::Absent;

    // A node has no version at all once it has purged a tombstone or lost its disk.
    const trace::Tables& tables = m_index.tables();
    const auto* versions = m_index.node(node).versions.find(std::string(tree::pathOf(tables.txn(write.txn)->body)));
    if (!versions) return CellState::Absent;
    if (std::ranges::contains(*versions, write.txn, &model::StoredVersion::txn)) return CellState::Committed;

    const auto isNewer = [&](const model::StoredVersion& other) {
        return timestampOrderOf(other.txn, tables) > timestampOrderOf(write.txn, tables);
    };
    if (std::ranges::none_of(*versions, isNewer)) return CellState::Absent;

    auto* loss = findValue(m_lossSeqs, write.txn);
    const bool isLost = loss && *loss <= m_index.shownState().seq();
    return isLost ? CellState::Truncated : CellState::Overwritten;
}

LogFrame VersionLogContent::frame(std::size_t first, std::size_t last, bool hasText) const {
    std::set<std::pair<NodeId, trace::TxnRef>> inFlight;
    for (const auto& [sent, flight] : m_index.inFlightMessages())
        if (!flight.isBlocked) inFlight.emplace(flight.message.to, flight.message.txn());

    LogFrame out{.headings = {}, .rows = std::vector<LogFrame::Row>(m_replicas.size()), .arePositionsInCells = true};
    for (std::size_t column = first; column < last; ++column) {
        const Write& write = m_writes[column];
        const tree::Txn& txn = *m_index.tables().txn(write.txn);
        LogFrame::Cell cell;
        if (hasText) cell = {{}, model::TxnText::timestampText(txn), model::TxnText::summarize(txn.body)};

        for (std::size_t row = 0; row < m_replicas.size(); ++row) {
            cell.state = stateOf(write, m_replicas[row]);
            if (cell.state == CellState::Absent && inFlight.contains({m_replicas[row], write.txn}))
                cell.state = CellState::InFlight;
            out.rows[row].cells.push_back(cell);
        }
    }
    return out;
}

LogCellDetails VersionLogContent::details(GridCell cell) const {
    const Write& write = m_writes[cell.column];
    const NodeId node = m_replicas[cell.row];
    const tree::Txn& txn = *m_index.tables().txn(write.txn);

    // The epoch field of a version's zxid holds the server that accepted the write.
    LogCellDetails out;
    out.title = tr("Written at node %1 with timestamp %2: %3")
                    .arg(txn.zxid.epoch().value)
                    .arg(model::TxnText::timestampText(txn), model::TxnText::describe(txn.body));
    out.toolTip = out.title;
    out.recordSeq = storeSeqOf(write, node);
    if (out.recordSeq == 0) return out;

    const VirtualTime storedAt = m_index.records().at(out.recordSeq).at;
    out.history.append({tr("stored by node %1 at %2").arg(toQString(node), toQString(storedAt)), out.recordSeq});
    out.toolTip += u'\n' + out.history.first().text;
    return out;
}

}  // namespace qs::views
