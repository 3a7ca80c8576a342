// The history that an ensemble of FileServers has served, and what it owes to its clients. Writes that a server
// acknowledged while it ran alone are no part of it, unless the server later led the ensemble with them.
#pragma once

#include <array>
#include <set>

#include "engine/simulation/operator_fuzz/file_server.h"

namespace qs::campaign {

/// The promises that the campaign judges. Promises has their words, in the same order.
enum class Promise : std::uint8_t { LeaderCompleteness, Agreed, Whole, Serves, Starts, Noticed };
struct InvariantInfo {
    const char* id;
    const char* description;
};
inline constexpr std::array<InvariantInfo, 6> Promises{{
    {"O-01", "every new leader has all committed writes"},
    {"O-02", "all serving servers have the same transaction and tree at each zxid"},
    {"O-03", "every member eventually has all committed writes"},
    {"O-04", "after the faults end, the election completes, all members serve and a write succeeds"},
    {"O-05", "every server can start from its own disk"},
    {"O-06", "if an older log is missing, the server fails to start or recovers the same history"},
}};

class ServedHistory {
public:
    using Counts = std::array<std::uint64_t, Promises.size()>;

    /// `judged`: id of the only promise that can be broken; empty: all.
    explicit ServedHistory(std::string judged) : m_judged(std::move(judged)) {}

    /// Takes in an event of a server that is a member.
    void observe(const FileServer& s, const trace::Emitted& emitted);
    void acknowledged(const std::string& path, Zxid zxid) { m_owed.emplace(path, zxid); }
    /// Whether the server's tree holds all committed writes. If not, the promise is broken.
    bool holdsAll(const FileServer& s, Promise promise);
    void broken(Promise promise, const std::string& how);
    void exercised(Promise promise) { ++m_exercised[static_cast<std::size_t>(promise)]; }

    /// The first broken promise; nullopt: none.
    const std::optional<Promise>& violated() const { return m_violated; }
    const std::string& how() const { return m_how; }
    /// Number of times that each promise was put to the test.
    const Counts& exercisedCounts() const { return m_exercised; }
    std::size_t committed() const { return m_committed; }
    /// Hash of all that was observed, to compare two runs of one seed.
    std::uint64_t hash() const { return m_hash; }

private:
    struct Served {
        std::uint64_t content = 0;  ///< hash of the transaction
        std::uint64_t digest = 0;   ///< digest of the tree after it
        NodeId by;                  ///< server that was seen first with it
        bool operator==(const Served& o) const { return content == o.content && digest == o.digest; }
    };
    struct Member {
        bool serves = false;
        std::vector<std::pair<Zxid, Served>> applied;  ///< since the last reset, until the server serves
    };
    const std::string m_judged;

    void serve(Zxid zxid, const Served& served);
    void owe(const tree::Txn& txn);
    void oweAllOf(const tree::Tree& tree);

    std::map<std::string, Zxid> m_owed;  ///< committed persistent znodes, none of which is ever deleted
    std::map<Zxid, Served> m_served;
    std::map<NodeId, Member> m_members;
    std::size_t m_committed = 0;
    std::uint64_t m_hash = 0;
    Counts m_exercised{};
    std::optional<Promise> m_violated;
    std::string m_how;
};

}  // namespace qs::campaign
