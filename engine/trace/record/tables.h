// The texts and transactions that records refer to. The producer interns them, and each batch carries the new entries
// so that consumers can build identical tables. The producer evicts old entries to bound its memory use.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/paxos_rules.h"
#include "engine/base/persistent_map.h"
#include "engine/base/persistent_vector.h"
#include "engine/base/text.h"
#include "engine/trace/record/evicted_txns.h"
#include "engine/trace/record/record.h"

namespace qs::tree {
class Tree;
}

namespace qs::trace {

using TreePtr = std::shared_ptr<const tree::Tree>;

/// A transaction and its predecessor in the log of the leader that proposed it.
struct TxnEntry {
    tree::TxnPtr txn;
    TxnRef previous;
    /// The tree after `txn`. Set only if tracing started after the ensemble did, in which case earlier transactions are
    /// unknown and `previous` is 0.
    TreePtr treeAfterTxn = nullptr;
};

/// Read access to the tables.
class Tables {
public:
    Tables();
    /// Returns the text in English.
    const std::string& text(TextRef ref) const { return translatableText(ref).english; }
    /// Returns the translatable text. It is empty if `ref` is 0 or the text was evicted.
    const Text& translatableText(TextRef ref) const {
        return ref.index > m_evictedTextCount ? m_texts[ref.index - m_evictedTextCount - 1] : emptyText();
    }
    /// Returns the transaction, or null if `ref` is 0 or the transaction was evicted.
    const tree::TxnPtr& txn(TxnRef ref) const { return entry(ref).txn; }
    const TreePtr& treeAfter(TxnRef ref) const { return entry(ref).treeAfterTxn; }
    // The predecessor and zxid remain available after a transaction is evicted.
    TxnRef previous(TxnRef ref) const {
        return ref.index > m_evicted.size() ? m_txns.at(ref.index - m_evicted.size()).previous : evictedPrevious(ref);
    }
    Zxid zxid(TxnRef ref) const {
        return ref.index > m_evicted.size() ? m_txns.at(ref.index - m_evicted.size()).txn->zxid : evictedZxid(ref);
    }
    /// Returns a node's display name: its ID, or "P1", "A2" or "L1" in a Paxos ensemble with separate roles.
    std::string nameOf(NodeId node) const { return m_roles.nameOf(node); }
    void setPaxosRoles(const PaxosRules& roles) { m_roles = roles; }
    /// textCount() and txnCount() include evicted entries and entry 0.
    std::size_t textCount() const { return 1 + m_evictedTextCount + m_texts.size(); }
    std::size_t txnCount() const { return m_evicted.size() + m_txns.size(); }
    void append(const std::vector<Text>& texts, const std::vector<TxnEntry>& txns);

protected:
    PersistentVector<Text> m_texts;  ///< Element i has index m_evictedTextCount + 1 + i.
    std::uint32_t m_evictedTextCount = 0;
    std::vector<TxnEntry> m_txns;  ///< Element 0 is the empty history. Element i has index m_evicted.size() + i.
    EvictedTxns m_evicted;
    /// An evicted transaction that was interned again.
    struct RestoredEntry : TxnEntry {
        /// Nothing outside the table referenced the transaction at the last eviction.
        bool isUnreferenced = false;
    };
    std::map<std::uint32_t, RestoredEntry> m_restored;  ///< Keyed by index.
    PaxosRules m_roles;                                 ///< Empty except for Paxos.

private:
    static const Text& emptyText();
    const TxnEntry& entry(TxnRef ref) const {
        return ref.index > m_evicted.size() ? m_txns.at(ref.index - m_evicted.size()) : evictedEntry(ref);
    }
    const TxnEntry& evictedEntry(TxnRef ref) const;
    TxnRef evictedPrevious(TxnRef ref) const { return ref ? m_evicted.previous(ref) : TxnRef{}; }
    Zxid evictedZxid(TxnRef ref) const { return ref ? m_evicted.zxid(ref) : Zxid{}; }
};

/// Write access to the tables. Looks up entries and adds those that are missing.
class Interner : public Tables {
public:
    static constexpr std::size_t MaxTexts = 32'768;  ///< maximum number of indexed texts
    /// Maximum total length of the indexed texts.
    static constexpr std::size_t MaxTextBytes = std::size_t{8} << 20U;
    /// Number of newest transactions that are never evicted.
    static constexpr std::uint32_t MinRetainedTxns = 8'192;

    /// Returns a reference to `text`, adding an entry if necessary. When MaxTexts or MaxTextBytes is exceeded, the
    /// older half of the texts is removed from the index. Interning one of those texts again creates a new entry.
    /// Removal depends only on the sequence of texts, so references are deterministic. Paxos texts are never removed,
    /// because checkers compare values by reference.
    TextRef intern(const Text& text);
    /// Returns a reference to `txn`, adding an entry if necessary. `previous` and `state` are used only for a new
    /// entry. If `txn` is a placeholder, returns the real transaction with the same zxid if the table has one. Evicted
    /// transactions are matched by zxid.
    TxnRef intern(const tree::TxnPtr& txn, TxnRef previous, const TreePtr& state = nullptr);
    /// Returns a non-placeholder transaction with this zxid, or 0 if there is none.
    TxnRef find(Zxid zxid) const;

    /// Frees texts that are no longer indexed and old transactions that are not referenced elsewhere. Entries used by
    /// records written since the previous call are retained until the next call.
    void evict();

private:
    void retireTexts();
    std::uint32_t indexOfObject(const tree::TxnPtr& txn) const;
    void evictTxns();
    bool isHeldElsewhere(std::uint32_t index) const { return m_txns[index - m_evicted.size()].txn.use_count() > 1; }

    /// Orders texts by length first, which makes most comparisons cheap.
    struct TextLess {
        static int order(const Text& a, const Text& b);
        bool operator()(const Text& a, const Text& b) const { return order(a, b) < 0; }
    };
    using TxnKey = std::pair<Zxid, std::uint64_t>;  ///< zxid and tree::contentHash()

    PersistentMap<Text, std::uint32_t, TextLess> m_textIndex;
    std::size_t m_textBytes = 0;        ///< The total length of the English texts in m_textIndex.
    std::uint32_t m_textsRetired = 0;   ///< Texts up to this index have been removed from m_textIndex.
    std::uint32_t m_retiredBefore = 0;  ///< The value of m_textsRetired at the last evict().
    PersistentMap<TxnKey, std::uint32_t> m_txnIndex;
    /// Transactions up to this index were unreferenced at the last evict() and have not been interned again since then.
    std::uint32_t m_unreferencedUpTo = 0;
};

}  // namespace qs::trace
