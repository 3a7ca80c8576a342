// The texts and transactions that records refer to. The producer interns them, and each batch carries the new entries
// so that consumers can build identical tables. The producer evicts old entries to bound its memory use.
//
// A table parses the text of a command once, when it sees the record. Everything else reads the result with
// commandOf() or commandAs().
#pragma once

#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/paxos_rules.h"
#include "engine/base/persistent_map.h"
#include "engine/base/persistent_vector.h"
#include "engine/base/sites.h"
#include "engine/base/text.h"
#include "engine/trace/record/evicted_txn_table.h"
#include "engine/trace/record/record.h"

namespace qs::command {
struct Command;
}

namespace qs::tree {
class Tree;
}

namespace qs::trace {

struct Batch;

using TreePtr = std::shared_ptr<const tree::Tree>;
using CommandPtr = std::shared_ptr<const command::Command>;

struct TextEntry {
    /// Sets `command` if the text is a valid command. Only the first call parses the text.
    void parseCommand();

    Text text;
    CommandPtr command = nullptr;  ///< Set only if a record refers to the text as a command.
    bool isParsed = false;
};

/// A transaction and its predecessor in the log of the leader that proposed it.
struct TxnEntry {
    tree::TxnPtr txn;
    TxnRef previous;
    /// The tree after `txn`. Set only if tracing started while the ensemble was already running. In that case, earlier
    /// transactions are unknown and `previous` is 0.
    TreePtr treeAfterTxn = nullptr;
    /// If `previous` is 0, the number of earlier transactions that are known to exist.
    std::uint64_t omittedTxnCount = 0;
};

/// Provides read-only access to the texts and transactions that trace records refer to.
class Tables {
public:
    Tables();
    /// Returns the text in English.
    const std::string& text(TextRef ref) const { return translatableText(ref).english; }
    /// Returns the translatable text. It is empty if `ref` is 0 or the text was evicted.
    const Text& translatableText(TextRef ref) const { return entry(ref).text; }
    /// Returns the command, or null if its text is invalid or was evicted.
    const command::Command* command(const CommandIssued& issued) const { return entry(issued.text).command.get(); }
    /// Returns the new sites. Only a damaged recording has an invalid command, which yields no sites.
    Sites sites(const SitesChanged& changed) const;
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
    /// Returns the number of texts. Like txnCount(), this includes evicted entries and the reserved entry 0.
    std::size_t textCount() const { return 1 + m_evictedTextCount + m_texts.size(); }
    std::size_t txnCount() const { return m_evicted.size() + m_txns.size(); }
    /// Adds the batch's texts and transactions, and parses its commands.
    void append(const Batch& batch);
    /// Parses the commands among records that were not in a batch, such as those of a checkpoint.
    void parseCommands(std::span<const Record> records);

protected:
    PersistentVector<TextEntry> m_texts;  ///< Element i has index m_evictedTextCount + 1 + i.
    std::uint32_t m_evictedTextCount = 0;
    std::vector<TxnEntry> m_txns;  ///< Element 0 is the empty history. Element i has index m_evicted.size() + i.
    EvictedTxnTable m_evicted;
    /// An evicted transaction that was interned again.
    struct RestoredEntry : TxnEntry {
        /// True if nothing outside the table referenced the transaction at the last eviction.
        bool isUnreferenced = false;
    };
    /// Evicted transactions that were interned again, keyed by table index.
    std::map<std::uint32_t, RestoredEntry> m_restored;
    PaxosRules m_roles;  ///< The node roles. Empty unless the ensemble runs Paxos.

private:
    static const TextEntry& emptyText();
    const TextEntry& entry(TextRef ref) const {
        return ref.index > m_evictedTextCount ? m_texts[ref.index - m_evictedTextCount - 1] : emptyText();
    }
    const TxnEntry& entry(TxnRef ref) const {
        return ref.index > m_evicted.size() ? m_txns.at(ref.index - m_evicted.size()) : evictedEntry(ref);
    }
    const TxnEntry& evictedEntry(TxnRef ref) const;
    TxnRef evictedPrevious(TxnRef ref) const { return ref ? m_evicted.previous(ref) : TxnRef{}; }
    Zxid evictedZxid(TxnRef ref) const { return ref ? m_evicted.zxid(ref) : Zxid{}; }
};

/// Returns the text of the record that the tables must parse, or 0.
TextRef commandTextOf(const Record& record);
/// Returns the command that the record issues, or null. `tables` is a Tables or a SegmentTables.
const command::Command* commandOf(const Record& record, const auto& tables) {
    const auto* issued = as<CommandIssued>(record);
    return issued ? tables.command(*issued) : nullptr;
}
/// Returns the command that the record issues if it has type C, or null otherwise.
template <class C>
const C* commandAs(const Record& record, const auto& tables) {
    return std::get_if<C>(commandOf(record, tables));
}

/// Returns the last transaction that the records commit, or 0. The checkers need the content of a transaction only
/// until it is committed.
TxnRef lastCommitIn(const std::vector<Record>& records);

/// Adds texts and transactions to the trace tables, reusing an existing entry where there is one.
class Interner : public Tables {
public:
    static constexpr std::size_t MaxIndexedTexts = 32'768;  ///< The maximum number of texts in the deduplication index.
    /// The maximum total length of the texts in the deduplication index.
    static constexpr std::size_t MaxIndexedTextBytes = 8UZ << 20U;
    /// The number of most recent transactions that are exempt from eviction.
    static constexpr std::uint32_t MinRetainedTxns = 8'192;
    static constexpr std::size_t MinRetainedTxnBytes = 12UZ << 20U;  ///< See evictCommitted().

    /// Returns a reference to `text`, adding an entry if necessary. When MaxIndexedTexts or MaxIndexedTextBytes is
    /// exceeded, the older half of the texts is removed from the deduplication index. Interning a removed text again
    /// creates a new entry. Removal depends only on the sequence of texts, so references are deterministic. Paxos texts
    /// are never removed, because checkers compare Paxos values by their TextRef.
    TextRef intern(const Text& text);
    /// Returns a reference to `txn`, adding an entry if necessary. `previous` and `state` are used only for a new
    /// entry. If `txn` is a placeholder, returns the real transaction with the same zxid if the table has one. Evicted
    /// transactions are matched by zxid.
    TxnRef intern(const tree::TxnPtr& txn, TxnRef previous, const TreePtr& state = nullptr);
    /// Returns a non-placeholder transaction with this zxid, or 0 if there is none.
    TxnRef find(Zxid zxid) const;

    /// Frees texts that are no longer indexed and old transactions that are not referenced elsewhere. Entries used by
    /// records written since the previous call are retained until the next call.
    void evictOldEntries();
    /// Like evictOldEntries(), for a producer that does not share its transactions with the replicas. Keeps only the
    /// transactions after `committed`, and those before it that fit MinRetainedTxns and MinRetainedTxnBytes.
    void evictCommitted(TxnRef committed);

private:
    void retireTexts();
    void evictTexts();
    std::uint32_t indexOfObject(const tree::TxnPtr& txn) const;
    void evictUnreferencedTxns();
    void evictOldestTxns(std::uint32_t count);
    bool isHeldElsewhere(std::uint32_t index) const { return m_txns[index - m_evicted.size()].txn.use_count() > 1; }

    /// Orders texts by length first, which makes most comparisons cheap.
    struct TextLess {
        static int order(const Text& a, const Text& b);
        bool operator()(const Text& a, const Text& b) const { return order(a, b) < 0; }
    };
    using TxnKey = std::pair<Zxid, std::uint64_t>;  ///< zxid and tree::fingerprint()

    PersistentMap<Text, std::uint32_t, TextLess> m_textIndex;
    std::size_t m_textBytes = 0;        ///< The total length of the English texts in m_textIndex.
    std::uint32_t m_textsRetired = 0;   ///< Texts up to this index have been removed from m_textIndex.
    std::uint32_t m_retiredBefore = 0;  ///< The value of m_textsRetired at the last evictOldEntries().
    PersistentMap<TxnKey, std::uint32_t> m_txnIndex;
    /// Transactions up to this index were unreferenced at the last evictOldEntries() and have not been interned again
    /// since then.
    std::uint32_t m_unreferencedUpTo = 0;
    std::uint32_t m_committedUpTo = 0;  ///< The highest index that was passed to evictCommitted().
    std::size_t m_committedBytes = 0;   ///< The size of the transactions in m_txns up to that index.
};

}  // namespace qs::trace
