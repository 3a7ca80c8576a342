#include "engine/protocols/zab/history.h"

namespace qs::zab {

History::History() : m_base(std::make_shared<const Snapshot>()) {}

std::size_t History::indexAfter(Zxid zxid) const {
    // Zxids are consecutive within an epoch, so the distance from the last zxid usually gives the index directly. If
    // `zxid` is above the last zxid, the unsigned distance wraps around and fails the test.
    const std::uint64_t distance = lastZxid().value - zxid.value;
    if (distance < m_log.size()) {
        const std::size_t guess = m_log.size() - 1 - distance;
        if (m_log[guess]->zxid == zxid) return guess + 1;
    }

    // Otherwise, use binary search.
    std::size_t low = 0;
    std::size_t high = m_log.size();
    while (low < high) {
        const std::size_t middle = low + (high - low) / 2;
        if (m_log[middle]->zxid <= zxid) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

tree::TxnPtr History::find(Zxid zxid) const {
    const std::size_t after = indexAfter(zxid);
    if (after == 0 || m_log[after - 1]->zxid != zxid) return nullptr;
    return m_log[after - 1];
}

void History::rebase(SnapshotPtr snapshot) {
    // Copy the remaining entries instead of calling dropFront(), which would keep up to a chunk of dropped transactions
    // alive. Each transaction may occupy megabytes.
    PersistentVector<tree::TxnPtr> rest;
    for (std::size_t i = indexAfter(snapshot->zxid()); i < m_log.size(); ++i)
        rest.push_back(m_log[i]);
    m_log = std::move(rest);
    m_base = std::move(snapshot);
}

void History::reset(SnapshotPtr snapshot) {
    m_base = std::move(snapshot);
    m_log.clear();
}

void History::append(tree::TxnPtr txn) {
    m_log.push_back(std::move(txn));
}

void History::truncate(Zxid zxid) {
    m_log.truncate(indexAfter(zxid));
}

}  // namespace qs::zab
