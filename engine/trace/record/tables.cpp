#include "engine/trace/record/tables.h"

#include <algorithm>
#include <utility>

#include "engine/base/containers.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/batch.h"
#include "engine/zookeeper/tree/content_hash.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::trace {

namespace {

constexpr std::uint32_t EvictionBatchSize = 4'096;

}  // namespace

void TextEntry::parseCommand() {
    if (std::exchange(isParsed, true)) return;

    if (auto parsed = command::parse(text.english))
        command = std::make_shared<const command::Command>(std::move(parsed).value());
}

Tables::Tables() : m_txns(1) {}

const TextEntry& Tables::emptyText() {
    static const TextEntry none;
    return none;
}

void Tables::append(const Batch& batch) {
    for (const Text& each : batch.texts)
        m_texts.push_back({each});
    m_txns.append_range(batch.txns);
    parseCommands(batch.records);
}

void Tables::parseCommands(std::span<const Record> records) {
    for (const Record& record : records) {
        const TextRef text = commandTextOf(record);

        // modify() would copy entries that are shared with a checkpoint.
        if (text.index > m_evictedTextCount && !entry(text).isParsed)
            m_texts.modify(text.index - m_evictedTextCount - 1).parseCommand();
    }
}

Sites Tables::sites(const SitesChanged& changed) const {
    const auto* definition = std::get_if<command::SetSites>(entry(changed.command).command.get());
    return definition ? definition->sites : Sites();
}

const TxnEntry& Tables::evictedEntry(TxnRef ref) const {
    auto* restored = findValue(m_restored, ref.index);
    return restored ? *restored : m_txns.front();
}

TextRef commandTextOf(const Record& record) {
    if (const auto* changed = as<SitesChanged>(record)) return changed->command;

    const auto* issued = as<CommandIssued>(record);
    return issued ? issued->text : TextRef();
}

TxnRef lastCommitIn(const std::vector<Record>& records) {
    for (auto record = records.rbegin(); record != records.rend(); ++record) {
        if (const auto* committed = as<Committed>(*record)) return committed->txn;
        if (const auto* established = as<EpochEstablished>(*record)) return established->txn;
    }
    return {};
}

// --- Texts ---------------------------------------------------------------------------------------------------------

int Interner::TextLess::order(const Text& a, const Text& b) {
    if (a.english.size() != b.english.size()) return a.english.size() < b.english.size() ? -1 : 1;
    if (const int comparison = a.english.compare(b.english); comparison != 0) return comparison;
    if (a == b) return 0;
    return a < b ? -1 : 1;
}

TextRef Interner::intern(const Text& text) {
    if (text.empty()) return {};
    if (const std::uint32_t* known = m_textIndex.find(text)) return {*known};
    const auto index = static_cast<std::uint32_t>(textCount());
    m_texts.push_back({text});
    m_textIndex.insertNew(text, index);
    m_textBytes += text.english.size();
    if (m_textIndex.size() > MaxIndexedTexts || m_textBytes > MaxIndexedTextBytes) retireTexts();
    return {index};
}

void Interner::retireTexts() {
    if (!m_roles.allNodes().empty()) return;
    const auto newest = static_cast<std::uint32_t>(textCount() - 1);
    const auto isFull = [this] {
        return m_textIndex.size() > MaxIndexedTexts / 2 || m_textBytes > MaxIndexedTextBytes / 2;
    };
    while (isFull() && m_textsRetired + 1 < newest) {
        const Text& oldest = translatableText({++m_textsRetired});
        m_textBytes -= oldest.english.size();
        m_textIndex.erase(oldest);
    }
}

// --- Transactions --------------------------------------------------------------------------------------------------

TxnRef Interner::intern(const tree::TxnPtr& txn, TxnRef previous, const TreePtr& state) {
    if (tree::isPlaceholder(*txn)) {
        if (const TxnRef known = find(txn->zxid)) return known;
    }
    const auto seen = [this](std::uint32_t index) {
        m_unreferencedUpTo = std::min(m_unreferencedUpTo, index - 1);
        return TxnRef{index};
    };
    if (const std::uint32_t known = indexOfObject(txn)) return seen(known);
    const TxnKey key{txn->zxid, tree::fingerprint(*txn)};
    if (const std::uint32_t* known = m_txnIndex.find(key)) {
        if (!isHeldElsewhere(*known)) m_txns[*known - m_evicted.size()].txn = txn;
        return seen(*known);
    }
    if (const TxnRef old = m_evicted.find(txn->zxid)) {
        m_restored.insert_or_assign(old.index, RestoredEntry{{txn, m_evicted.previous(old)}});
        return old;
    }
    const auto index = static_cast<std::uint32_t>(txnCount());
    m_txns.push_back({txn, previous, state});
    m_txnIndex.insertNew(key, index);
    return {index};
}

/// Returns the index of the entry that points to the same object as `txn`, or 0 if there is none. This fast path avoids
/// hashing a transaction that is interned repeatedly.
std::uint32_t Interner::indexOfObject(const tree::TxnPtr& txn) const {
    // The newest entries usually have consecutive zxids.
    const std::uint64_t age = m_txns.size() > 1 ? m_txns.back().txn->zxid.value - txn->zxid.value : 0;
    if (age < m_txns.size() - 1 && m_txns[m_txns.size() - 1 - age].txn == txn)
        return static_cast<std::uint32_t>(txnCount() - 1 - age);
    std::uint32_t out = 0;
    m_txnIndex.forEachFrom(TxnKey{txn->zxid, 0}, [&](const TxnKey& key, std::uint32_t each) {
        if (key.first == txn->zxid && m_txns[each - m_evicted.size()].txn == txn) out = each;
        return key.first == txn->zxid && out == 0;
    });
    return out;
}

TxnRef Interner::find(Zxid zxid) const {
    TxnRef out;
    m_txnIndex.forEachFrom(TxnKey{zxid, 0}, [&](const TxnKey& key, std::uint32_t each) {
        if (key.first == zxid && !tree::isPlaceholder(*txn({each}))) out = {each};
        return key.first == zxid && !out;
    });
    return out ? out : m_evicted.find(zxid);
}

// --- Eviction ------------------------------------------------------------------------------------------------------

void Interner::evictTexts() {
    if (m_retiredBefore > m_evictedTextCount) {
        m_texts.dropFront(m_retiredBefore - m_evictedTextCount);
        m_evictedTextCount = m_retiredBefore;
    }
    m_retiredBefore = m_textsRetired;
}

void Interner::evictOldEntries() {
    evictTexts();
    if (m_unreferencedUpTo >= m_evicted.size() + EvictionBatchSize) evictUnreferencedTxns();
    while (m_unreferencedUpTo + MinRetainedTxns + 1 < txnCount() && !isHeldElsewhere(m_unreferencedUpTo + 1))
        ++m_unreferencedUpTo;
}

void Interner::evictCommitted(TxnRef committed) {
    evictTexts();
    m_restored.clear();
    while (m_committedUpTo < committed.index)
        m_committedBytes += tree::heapSize(txn({++m_committedUpTo})->body);
    const std::uint32_t held = m_committedUpTo - m_evicted.size();
    if (held < MinRetainedTxns + EvictionBatchSize && m_committedBytes < MinRetainedTxnBytes * 3 / 2) return;
    std::uint32_t count = 0;
    while (count + 1 < held && (held - count > MinRetainedTxns || m_committedBytes > MinRetainedTxnBytes))
        m_committedBytes -= tree::heapSize(m_txns[++count].txn->body);
    evictOldestTxns(count);
}

/// Evicts the oldest transactions, up to index m_unreferencedUpTo. Stops at the first transaction that is in use again.
void Interner::evictUnreferencedTxns() {
    std::uint32_t count = 0;
    while (m_evicted.size() + count < m_unreferencedUpTo && m_txns[count + 1].txn.use_count() == 1)
        ++count;
    evictOldestTxns(count);
    m_unreferencedUpTo = m_evicted.size();
    for (auto each = m_restored.begin(); each != m_restored.end();) {
        const bool isUnreferenced = each->second.txn.use_count() == 1;
        const bool wasUnreferenced = std::exchange(each->second.isUnreferenced, isUnreferenced);
        each = wasUnreferenced && isUnreferenced ? m_restored.erase(each) : std::next(each);
    }
}

void Interner::evictOldestTxns(std::uint32_t count) {
    const std::uint32_t before = m_evicted.size();
    for (std::uint32_t i = 1; i <= count; ++i) {
        const TxnEntry& entry = m_txns[i];
        TxnKey key{entry.txn->zxid, 0};  // Finding the key is faster than hashing the transaction again.
        m_txnIndex.forEachFrom(TxnKey{key}, [&](const TxnKey& each, std::uint32_t index) {
            key = each;
            return index != before + i;
        });
        m_txnIndex.erase(key);
        m_evicted.add(entry.txn->zxid, entry.previous, !tree::isPlaceholder(*entry.txn));
    }
    m_txns.erase(m_txns.begin() + 1, m_txns.begin() + 1 + count);
}

}  // namespace qs::trace
