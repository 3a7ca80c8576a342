// The texts and transactions that records refer to. The producer interns them, and each batch carries the new entries,
// so that a consumer can build the same tables from the batches. The producer forgets old entries, so that its memory
// does not grow with the run.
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

/// A transaction in its history. `previous`: the transaction before it in the log of the leader that proposed it.
struct TxnEntry {
    tree::TxnPtr txn;
    TxnRef previous;
    /// The tree after `txn`. Set only if the trace began later than the ensemble and the transactions before `txn` are
    /// unknown; `previous` is then 0.
    TreePtr state = nullptr;
};

/// Reading side of the tables.
class Tables {
public:
    Tables();
    /// The English words of the text.
    const std::string& text(TextRef ref) const { return translatableText(ref).english; }
    /// The text that `ref` names; empty for 0 and for a text that is forgotten.
    const Text& translatableText(TextRef ref) const {
        return ref.index > m_evictedTextCount ? m_texts[ref.index - m_evictedTextCount - 1] : emptyText();
    }
    /// The transaction that `ref` names; null for 0 and for a transaction that is forgotten.
    const tree::TxnPtr& txn(TxnRef ref) const { return entry(ref).txn; }
    const TreePtr& state(TxnRef ref) const { return entry(ref).state; }
    // The tables know predecessor and zxid of each transaction, also of those that are forgotten.
    TxnRef previous(TxnRef ref) const {
        return ref.index > m_evicted.size() ? m_txns.at(ref.index - m_evicted.size()).previous : evictedPrevious(ref);
    }
    Zxid zxid(TxnRef ref) const {
        return ref.index > m_evicted.size() ? m_txns.at(ref.index - m_evicted.size()).txn->zxid : evictedZxid(ref);
    }
    /// Name of a node in texts: its number or, in a Paxos ensemble with one role a node, "P1", "A2" or "L1".
    std::string nameOf(NodeId node) const { return m_roles.nameOf(node); }
    void setRoles(const PaxosRules& roles) { m_roles = roles; }
    /// Number of texts and transactions so far, those that are forgotten included, and the entries for 0.
    std::size_t textCount() const { return 1 + m_evictedTextCount + m_texts.size(); }
    std::size_t txnCount() const { return m_evicted.size() + m_txns.size(); }
    void append(const std::vector<Text>& texts, const std::vector<TxnEntry>& txns);

protected:
    PersistentVector<Text> m_texts;        ///< [i] is the text with the index m_evictedTextCount + 1 + i
    std::uint32_t m_evictedTextCount = 0;  ///< number of texts that are forgotten
    std::vector<TxnEntry> m_txns;          ///< [0] is the empty history; [i] has the index m_evicted.size() + i
    EvictedTxns m_evicted;                 ///< the transactions that are forgotten
    /// A forgotten transaction that was interned again.
    struct RestoredEntry : TxnEntry {
        bool isUnreferenced = false;  ///< nobody else held it when transactions were forgotten last
    };
    std::map<std::uint32_t, RestoredEntry> m_restored;  ///< by index
    PaxosRules m_roles;                                 ///< without nodes for other protocols

private:
    static const Text& emptyText();
    const TxnEntry& entry(TxnRef ref) const {
        return ref.index > m_evicted.size() ? m_txns.at(ref.index - m_evicted.size()) : evictedEntry(ref);
    }
    const TxnEntry& evictedEntry(TxnRef ref) const;
    TxnRef evictedPrevious(TxnRef ref) const { return ref ? m_evicted.previous(ref) : TxnRef{}; }
    Zxid evictedZxid(TxnRef ref) const { return ref ? m_evicted.zxid(ref) : Zxid{}; }
};

/// Writing side of the tables: finds an entry, or adds it.
class Interner : public Tables {
public:
    static constexpr std::size_t MaxTexts = 32'768;                     ///< texts that are looked up
    static constexpr std::size_t MaxTextBytes = std::size_t{8} << 20U;  ///< length of these texts together
    static constexpr std::uint32_t MinRetainedTxns = 8'192;             ///< newest transactions, which always stay

    /// Beyond MaxTexts or MaxTextBytes the older half of the texts is looked up no more: such a text gets a new entry
    /// when it comes again. That depends on the texts alone, so that the same run gives the same references. The texts
    /// of Paxos are looked up for ever, because checks compare values by reference.
    TextRef intern(const Text& text);
    /// `previous` and `state` are used only for a new entry. If `txn` is a stand-in (tree/stand_in.h), a transaction of
    /// which only the zxid is known, returns the real transaction with that zxid, if the table has one. A transaction
    /// that is forgotten is recognized by its zxid.
    TxnRef intern(const tree::TxnPtr& txn, TxnRef previous, const TreePtr& state = nullptr);
    /// A transaction with the zxid `zxid`, stand-ins excluded; 0: there is none.
    TxnRef find(Zxid zxid) const;

    /// Frees texts that are looked up no more, and old transactions that nobody else holds. What the records since the
    /// last call name stays until the next one.
    void evict();

private:
    void retireTexts();
    std::uint32_t indexOfObject(const tree::TxnPtr& txn) const;
    void evictTxns();
    bool isHeldElsewhere(std::uint32_t index) const { return m_txns[index - m_evicted.size()].txn.use_count() > 1; }

    /// An order of texts that tells most of them apart by their length.
    struct TextLess {
        static int order(const Text& a, const Text& b);
        bool operator()(const Text& a, const Text& b) const { return order(a, b) < 0; }
    };
    using TxnKey = std::pair<Zxid, std::uint64_t>;  ///< zxid and tree::contentHash()

    PersistentMap<Text, std::uint32_t, TextLess> m_textIndex;
    std::size_t m_textBytes = 0;        ///< length of the English words in m_textIndex
    std::uint32_t m_textsRetired = 0;   ///< texts up to this index are looked up no more
    std::uint32_t m_retiredBefore = 0;  ///< the value of m_textsRetired at the last call of evict()
    PersistentMap<TxnKey, std::uint32_t> m_txnIndex;
    /// Nobody else held the transactions up to this index at the last call of evict(), and none was interned since.
    std::uint32_t m_unreferencedUpTo = 0;
};

}  // namespace qs::trace
