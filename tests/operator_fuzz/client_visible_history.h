// Tracks the history that an ensemble of FileServers has served and the writes that it must preserve. Writes
// acknowledged by a standalone server are excluded.
#pragma once

#include <array>
#include <set>

#include "tests/operator_fuzz/file_server.h"

namespace qs::fuzz {

/// The invariants that the operator fuzzer checks, in the same order as OperatorInvariants.
enum class OperatorInvariant : std::uint8_t {
    LeaderCompleteness,
    Agreement,
    Convergence,
    Liveness,
    Startup,
    MissingLogDetection,
    OwnMembers
};
struct InvariantInfo {
    const char* id;
    const char* description;
};
inline constexpr std::array<InvariantInfo, 7> OperatorInvariants{{
    {"O-01", "every new leader has all committed writes"},
    {"O-02", "all serving servers have the same transaction and tree at each zxid"},
    {"O-03", "every member eventually has all committed writes"},
    {"O-04", "after the faults are cleared, a leader is elected, all members serve and a write succeeds"},
    {"O-05", "every server can start from its own disk"},
    {"O-06", "if an older log is missing, the server fails to start or recovers the same history"},
    {"O-07", "no server uses or publishes the server list of another ensemble"},
}};

class ClientVisibleHistory {
public:
    using ExerciseCounts = std::array<std::uint64_t, OperatorInvariants.size()>;

    /// If `onlyInvariant` is not empty, violations of all other invariants are ignored.
    explicit ClientVisibleHistory(std::string onlyInvariant) : m_onlyInvariant(std::move(onlyInvariant)) {}

    /// Processes an event from an ensemble member.
    void observe(const FileServer& s, const trace::EmittedEvent& emitted);
    void onAcknowledged(const std::string& path, Zxid zxid) { m_committedPaths.emplace(path, zxid); }
    /// Requires the ensemble to preserve all persistent znodes in `tree`.
    void recordAllCommitted(const tree::Tree& tree);
    /// Checks a server list that the server uses or publishes.
    void checkServerList(const FileServer& s, std::string_view text);
    /// Checks the server list in the server's /zookeeper/config.
    void checkConfigZnode(const FileServer& s);
    /// Returns true if the server's tree contains all committed writes. Otherwise reports a violation of `invariant`.
    bool checkHasAllWrites(const FileServer& s, OperatorInvariant invariant);
    void reportViolation(OperatorInvariant invariant, const std::string& message);
    void markExercised(OperatorInvariant invariant) { ++m_exercised[static_cast<std::size_t>(invariant)]; }

    /// Returns the first violated invariant, if any.
    const std::optional<OperatorInvariant>& violatedInvariant() const { return m_violated; }
    const std::string& violationMessage() const { return m_violationMessage; }
    /// Returns, for each invariant, how often its precondition held and it was actually checked.
    const ExerciseCounts& exercisedCounts() const { return m_exercised; }
    std::size_t committedTxnCount() const { return m_committed; }
    /// Returns a hash of everything observed, for comparing two runs of one seed.
    std::uint64_t hash() const { return m_hash; }

private:
    struct AppliedTxn {
        std::uint64_t content = 0;  ///< The hash of the transaction.
        std::uint64_t digest = 0;   ///< The digest of the tree after the transaction.
        NodeId firstAppliedBy;      ///< The first server that applied the transaction.
        bool operator==(const AppliedTxn& o) const { return content == o.content && digest == o.digest; }
    };
    struct Member {
        bool serves = false;
        /// The transactions that the server applied since its tree was last reset. They are buffered until the server
        /// starts serving.
        std::vector<std::pair<Zxid, AppliedTxn>> applied;
    };
    const std::string m_onlyInvariant;

    void checkAgreement(Zxid zxid, const AppliedTxn& txn);
    void recordCommitted(const tree::Txn& txn);

    std::map<std::string, Zxid> m_committedPaths;  ///< Committed persistent znodes, which the fuzzer never deletes.
    std::map<Zxid, AppliedTxn> m_txn;
    std::map<NodeId, Member> m_members;
    std::size_t m_committed = 0;
    std::uint64_t m_hash = 0;
    ExerciseCounts m_exercised{};
    std::optional<OperatorInvariant> m_violated;
    std::string m_violationMessage;
};

}  // namespace qs::fuzz
