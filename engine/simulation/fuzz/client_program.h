// The requests of one simulated client in a campaign, and what the tree must hold after the answers. Each judged path
// belongs to a single client; after a lost answer about a path the client neither uses nor judges it any more. Only its
// counter stays in use: the value must lie between the last acknowledged and the last submitted one. So the answers
// alone determine what the tree must hold. The checks on the trace judge the rest: znodes that several clients change,
// ACLs and watches.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/base/rng.h"
#include "engine/invariants/register_history.h"
#include "engine/simulation/simulator/simulator.h"

namespace qs::campaign {

class ClientProgram {
public:
    /// `others`: names of the other clients. This client also tries to use their znodes, which ACLs may protect from
    /// it.
    ClientProgram(std::string name, std::vector<std::string> others)
        : m_name(std::move(name)), m_others(std::move(others)) {}

    const std::string& name() const { return m_name; }
    int pending() const { return static_cast<int>(m_pending.size()); }
    /// Draws the next request, as command text after "client NAME: ". The first request creates the counter.
    std::string draw(Rng& rng);
    /// Returns a sync as the next request.
    std::string sync() { return unverified(Kind::Read, "sync /"); }
    /// Notes that the last request drawn was submitted, so that an answer will follow.
    void onSubmitted(VirtualTime now);
    /// Whether the last request must be followed at once by a read, which the next draw() returns.
    bool needsFollowUpRead() const { return m_readRegister; }
    /// Draws the last write of a run, for a healed ensemble. This write may fail once, if the client's session has
    /// expired.
    std::string finalWrite();
    bool finalWriteSucceeded() const { return m_finalWriteSucceeded; }

    /// Processes an answer. `granted`: sequential paths that any client has received so far; the answer may add one.
    /// Returns a description of the contradiction that the answer shows; empty: none.
    std::string onResponse(const client::NamedResponse& response, std::set<std::string>& granted);
    /// The operation on the shared register that the last answer completed; nullopt: none. A read counts only directly
    /// after a write that became a transaction: without such a write a read need not be linearizable.
    std::optional<check::RegisterOp> registerOp(const client::NamedResponse& response, VirtualTime now) const;
    std::uint64_t acknowledgedWrites() const { return m_acknowledgedWrites; }

    struct Loss {
        std::string path;
        bool mustExist = true;
        std::string text;
    };
    /// The first acknowledged write that `tree` does not hold; nullopt: it holds all.
    std::optional<Loss> findLostWrite(const tree::Tree& tree) const;

private:
    /// Kinds of requests. onResponse() and findLostWrite() do not judge Boxed and the kinds after it. The box is a
    /// znode of the client. Boxed creates a sequential znode below the box; Emptied deletes these znodes and the box,
    /// and creates the box again.
    enum class Kind {
        Create,
        Sequential,
        Set,
        Delete,
        Counter,
        FinalWrite,
        Multi,
        FailingMulti,
        CreateInBox,
        RecreateBox,
        Register,
        ReadRegister,
        Write,
        Read,
    };
    struct Request {
        Kind kind = Kind::Create;
        std::string path;
        std::string data;
        std::uint64_t value = 0;
        check::RegisterOp op = {};  ///< operation on the register, for Register and ReadRegister
    };
    struct ExpectedZnode {
        bool exists = true;
        std::string data;
        std::int32_t version = 0;
        bool busy = false;     ///< a request about the znode has no answer yet
        bool unknown = false;  ///< an answer about the znode was lost
    };

    std::string create(bool sequential);
    std::string change(Rng& rng, const std::string& path);
    std::string multi(Rng& rng);
    std::string box();
    std::string writeRegister(Rng& rng);
    std::string readRegister();
    std::string accessProtectedZnode(Rng& rng);
    std::string read(Rng& rng);
    std::string watch(Rng& rng);
    std::string persistentWatch(Rng& rng);
    std::string createExpiringZnode(Rng& rng);
    std::string unverified(Kind kind, std::string request);
    std::optional<std::string> pick(Rng& rng) const;
    std::string applySuccess(const Request& sent, const client::NamedResponse& response,
                             std::set<std::string>& granted);

    std::string m_name;
    std::vector<std::string> m_others;
    std::uint64_t m_submitted = 0;
    std::uint64_t m_serial = 0;               ///< makes paths and values unique
    std::uint64_t m_counter = 0;              ///< last value submitted for the counter
    std::uint64_t m_acknowledgedCounter = 0;  ///< last acknowledged value of the counter
    bool m_counterExists = false;             ///< a write of the counter was acknowledged
    std::uint64_t m_acknowledgedWrites = 0;
    bool m_finalWriteSucceeded = false;
    std::vector<std::string> m_boxed;  ///< paths of the sequential znodes known to be below the box
    bool m_readRegister = false;       ///< the read that must follow a write of the register is still to come
    std::int32_t m_version = -1;       ///< version of the register when last read; -1: unknown
    std::uint64_t m_ordered = 0;       ///< number of the last register write that became a transaction
    Request m_lastCompleted;           ///< request that belongs to the last answer
    Request m_drawn;
    std::map<std::uint64_t, Request> m_pending;  ///< requests without an answer, by number
    std::map<std::string, ExpectedZnode> m_expected;
};

}  // namespace qs::campaign
