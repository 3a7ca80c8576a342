#include "engine/simulation/model_check/zab/model_disk.h"

#include <algorithm>

#include "engine/base/overload.h"

namespace qs::model_check {

namespace {

void appendOp(const storage::FileOp& op, StateEncoding& out) {
    out.add(op.index());
    std::visit(overload{
                   [&](const OneOf<storage::Create, storage::Fsync, storage::Remove> auto& o) { out.addText(o.name); },
                   [&](const storage::Append& o) {
                       out.addText(o.name);
                       out.addText(o.bytes);
                   },
                   [&](const storage::Truncate& o) {
                       out.addText(o.name);
                       out.add(o.size);
                   },
                   [&](const storage::Rename& o) {
                       out.addText(o.from);
                       out.addText(o.to);
                   },
                   [](const storage::SyncDirectory&) {},
               },
               op);
}

void appendPersist(const zab::Persist& persist, std::uint64_t durable, StateEncoding& out) {
    out.add(persist.id - durable);
    out.add(persist.op.index());
    std::visit(overload{
                   [&](const zab::AppendTxn& op) { zab::appendState(op.txn, out); },
                   [&](const zab::TruncateLog& op) { out.add(op.zxid); },
                   [&](const zab::SaveSnapshot& op) { zab::appendState(op.snapshot->lastTxn, out); },
                   [&](const zab::SaveAcceptedEpoch& op) { out.add(op.epoch); },
                   [&](const zab::SaveCurrentEpoch& op) { out.add(op.epoch); },
                   [](const zab::SaveEnsembleId&) {},  // Model replicas have no ensemble ID.
               },
               persist.op);
}

}  // namespace

// --- Durable content -----------------------------------------------------------------------------------------------

bool DurableLog::contains(TxnHash txn) const {
    const auto end = txns.begin() + static_cast<std::ptrdiff_t>(validPrefixLength);
    return std::find(txns.begin(), end, txn) != end;
}

TxnHash DurableLog::find(Zxid zxid, const HistoryGraph& histories) const {
    for (std::size_t i = 0; i < validPrefixLength; ++i)
        if (histories.zxidOf(txns[i]) == zxid) return txns[i];
    return 0;
}

void ModelDisk::reportViolation(const char* check, std::string text) {
    if (!m_violation) m_violation = InvariantViolation{check, std::move(text)};
}

void ModelDisk::checkEpochs(Epoch accepted, Epoch current) {
    const DurableLog& now = m_durable;
    if (now.acceptedEpoch < accepted || now.currentEpoch < current)
        reportViolation("Z-13", "a persisted epoch decreased");
    if (now.currentEpoch > now.acceptedEpoch)
        reportViolation("Z-13", "the persisted currentEpoch is greater than acceptedEpoch");
    const Epoch logged = now.txns.empty() ? Epoch{} : m_histories->zxidOf(now.txns.back()).epoch();
    if (logged > now.acceptedEpoch)
        reportViolation("Z-13", "a disk contains a transaction from an epoch later than its acceptedEpoch");
}

void ModelDisk::appendDurableTxn(TxnHash txn) {
    const Epoch current = m_durable.currentEpoch;
    const bool joined = current > Epoch{} && current == m_durable.acceptedEpoch;
    if (joined && m_histories->zxidOf(txn).epoch() < current)
        reportViolation("Z-12", "a transaction from an earlier epoch was persisted after currentEpoch");
    auto& txns = m_durable.txns;
    const bool follows = m_histories->predecessorOf(txn) == (txns.empty() ? 0 : txns.back());
    if (follows && m_durable.validPrefixLength == txns.size()) ++m_durable.validPrefixLength;
    txns.push_back(txn);
    checkEpochs(m_durable.acceptedEpoch, current);
}

void ModelDisk::setDurableHistory(std::vector<TxnHash> txns) {
    for (const TxnHash txn : m_durable.txns)
        if (std::find(txns.begin(), txns.end(), txn) == txns.end()) m_removed.push_back(txn);
    m_durable.validPrefixLength = std::min(m_durable.validPrefixLength, txns.size());
    m_durable.txns = std::move(txns);
    checkEpochs(m_durable.acceptedEpoch, m_durable.currentEpoch);
}

void ModelDisk::setDurableEpochs(Epoch accepted, Epoch current) {
    std::swap(m_durable.acceptedEpoch, accepted);
    std::swap(m_durable.currentEpoch, current);
    checkEpochs(accepted, current);
}

void ModelDisk::markDurable(const zab::DurableOp& op) {
    std::visit(overload{
                   [&](const zab::AppendTxn& o) { appendDurableTxn(HistoryGraph::hashOf(o.txn)); },
                   [&](const zab::TruncateLog& o) {
                       auto txns = m_durable.txns;
                       while (!txns.empty() && m_histories->zxidOf(txns.back()) > o.zxid)
                           txns.pop_back();
                       setDurableHistory(std::move(txns));
                   },
                   [&](const zab::SaveSnapshot& o) {
                       setDurableHistory(m_histories->historyUpTo(HistoryGraph::hashOf(o.snapshot->lastTxn)));
                       m_durable.validPrefixLength = m_durable.txns.size();
                   },
                   [&](const zab::SaveAcceptedEpoch& o) { setDurableEpochs(o.epoch, m_durable.currentEpoch); },
                   [&](const zab::SaveCurrentEpoch& o) { setDurableEpochs(m_durable.acceptedEpoch, o.epoch); },
                   [](const zab::SaveEnsembleId&) {},
               },
               op);
}

/// Updates the durable content to match the state recovered at startup. Differences are applied in the same order as in
/// the simulator's disk.
void ModelDisk::applyRecoveredState(const zab::DurableState& found) {
    setDurableEpochs(found.acceptedEpoch, m_durable.currentEpoch);
    std::vector<TxnHash> read = m_histories->historyUpTo(HistoryGraph::hashOf(found.history.baseSnapshot().lastTxn));
    const std::size_t base = read.size();
    for (std::size_t i = 0; i < found.history.log().size(); ++i)
        read.push_back(HistoryGraph::hashOf(found.history.log()[i]));
    auto& known = m_durable.txns;
    std::size_t common = 0;
    while (common < known.size() && common < read.size() && known[common] == read[common])
        ++common;
    if (common < known.size()) setDurableHistory({known.begin(), known.begin() + static_cast<std::ptrdiff_t>(common)});
    if (common < base) {
        setDurableHistory({read.begin(), read.begin() + static_cast<std::ptrdiff_t>(base)});
        m_durable.validPrefixLength = base;
        common = base;
    }
    for (; common < read.size(); ++common)
        appendDurableTxn(read[common]);
    setDurableEpochs(m_durable.acceptedEpoch, found.currentEpoch);
}

// --- Process lifecycle ---------------------------------------------------------------------------------------------

std::optional<zab::DurableState> ModelDisk::start() {
    auto read = storage::recover(m_files.readAllFiles());
    if (!read) {
        reportViolation("start", "a disk cannot be read: " + read.error().message());
        return std::nullopt;
    }
    storage::RecoveryResult found = std::move(read).value();
    for (const storage::FileStep& step : found.repairSteps)
        m_files.execute(step.op);
    m_store.emplace(std::move(found.store));
    applyRecoveredState(found.state);
    return std::move(found.state);
}

void ModelDisk::crash() {
    m_store.reset();
    m_waiting.clear();
    m_inFlight.clear();
    m_steps.clear();
    m_syncing = false;
}

// --- File operations -----------------------------------------------------------------------------------------------

void ModelDisk::enqueuePersist(const zab::Persist& persist) {
    m_waiting.push_back(persist);
}

void ModelDisk::runUntilSync() {
    while (!m_syncing && m_store && (!m_steps.empty() || !m_waiting.empty())) {
        if (m_steps.empty()) {
            for (storage::FileStep& step : m_store->write(m_waiting))
                m_steps.push_back(std::move(step));
            m_inFlight.append_range(m_waiting);
            m_waiting.clear();
        }
        m_syncing = !m_steps.empty() && isSync(m_steps.front().op);
        if (m_syncing || m_steps.empty()) continue;
        m_files.execute(m_steps.front().op);
        m_steps.pop_front();
    }
}

std::uint64_t ModelDisk::finishSync() {
    QS_CHECK(m_syncing);
    m_syncing = false;
    const storage::FileStep step = std::move(m_steps.front());
    m_steps.pop_front();
    m_files.execute(step.op);
    std::uint64_t durable = 0;
    for (; !m_inFlight.empty() && m_inFlight.front().id <= step.durablePersistId; m_inFlight.pop_front()) {
        markDurable(m_inFlight.front().op);
        durable = step.durablePersistId;
    }
    return durable;
}

void ModelDisk::encodeState(std::uint64_t durable, StateEncoding& out) const {
    const storage::FileContentMap files = m_files.readAllFiles();
    out.add(files.size());
    for (const auto& [name, bytes] : files) {
        out.addText(name);
        out.addText(bytes);
    }
    out.add(m_store.has_value());
    if (m_store) m_store->appendState(out);
    out.add(m_waiting.size());
    for (const zab::Persist& persist : m_waiting)
        appendPersist(persist, durable, out);
    out.add(m_inFlight.size());
    for (const zab::Persist& persist : m_inFlight)
        appendPersist(persist, durable, out);
    out.add(m_steps.size());
    for (const storage::FileStep& step : m_steps) {
        appendOp(step.op, out);
        out.add(step.durablePersistId > durable ? step.durablePersistId - durable : 0);
    }
    out.add(m_syncing);
    for (const TxnHash txn : m_durable.txns)
        out.add(txn);
    for (const std::size_t n : {m_durable.txns.size(), m_durable.validPrefixLength})
        out.add(n);
    out.add(m_durable.acceptedEpoch);
    out.add(m_durable.currentEpoch);
}

}  // namespace qs::model_check
