#include "engine/invariants/register_history.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "engine/base/check.h"

namespace qs::invariants {

namespace {

using Kind = RegisterOp::Kind;
using Result = RegisterOp::Result;

struct State {
    bool exists = false;
    std::int32_t version = 0;
    std::string value;
    auto operator<=>(const State&) const = default;
};

/// Returns the state after `op`, or nullopt if the result of `op` is impossible in the state `before`. An operation
/// with an Unknown result is tried only if it would change the state.
std::optional<State> applyOp(const State& before, const RegisterOp& op) {
    const bool versionFits = op.version == -1 || op.version == before.version;
    const Result versionCheck = versionFits ? Result::Ok : Result::BadVersion;
    Result result = Result::Ok;
    State out = before;
    switch (op.kind) {
        case Kind::Create:
            result = before.exists ? Result::Exists : Result::Ok;
            out = {true, 0, op.value};
            break;
        case Kind::Set:
            result = before.exists ? versionCheck : Result::Missing;
            out = {true, before.version + 1, op.value};
            break;
        case Kind::Delete:
            result = before.exists ? versionCheck : Result::Missing;
            out = {};
            break;
        case Kind::Read:
            result = before.exists ? Result::Ok : Result::Missing;
            if (op.result == Result::Ok && (before.value != op.value || !versionFits)) return std::nullopt;
            break;
    }
    if (op.result == Result::Unknown)
        return result == Result::Ok && op.kind != Kind::Read ? std::optional(out) : std::nullopt;
    if (op.result != result) return std::nullopt;
    return result == Result::Ok ? out : before;
}

/// A linked list of the calls and returns in time order. The search unlinks and relinks operations.
class Timeline {
public:
    struct Entry {
        std::size_t op = 0;
        bool isCall = false;
    };
    static constexpr std::size_t Head = 0;

    explicit Timeline(const std::vector<RegisterOp>& ops) : m_entries(1), m_calls(ops.size()), m_returns(ops.size()) {
        struct Event {
            VirtualTime at;
            bool isReturn;
            std::size_t op;
            auto operator<=>(const Event&) const = default;
        };
        std::vector<Event> events;
        for (std::size_t i = 0; i < ops.size(); ++i) {
            events.push_back({ops[i].invokedAt, false, i});
            if (ops[i].result != Result::Unknown) events.push_back({ops[i].returnedAt, true, i});
        }
        std::sort(events.begin(), events.end());
        std::size_t open = 0;
        for (const Event& m : events) {
            (m.isReturn ? m_returns : m_calls)[m.op] = m_entries.size();
            m_entries.push_back({m.op, !m.isReturn});
            open = m.isReturn ? open - 1 : open + 1;
            m_maxOpen = std::max(m_maxOpen, open);
        }
        for (std::size_t i = 0; i < m_entries.size(); ++i) {
            m_next.push_back(i + 1);
            m_previous.push_back(i == 0 ? 0 : i - 1);
        }
    }

    std::size_t maxOpen() const { return m_maxOpen; }
    const Entry& operator[](std::size_t entry) const { return m_entries[entry]; }
    bool atEnd(std::size_t entry) const { return entry == m_entries.size(); }
    std::size_t next(std::size_t entry) const { return m_next[entry]; }
    std::size_t callOf(std::size_t op) const { return m_calls[op]; }

    void take(std::size_t op) {
        unlink(m_calls[op]);
        if (m_returns[op] != Head) unlink(m_returns[op]);
    }
    /// Operations must be put back in the reverse order of take().
    void putBack(std::size_t op) {
        if (m_returns[op] != Head) link(m_returns[op]);
        link(m_calls[op]);
    }

private:
    void unlink(std::size_t e) {
        m_next[m_previous[e]] = m_next[e];
        if (!atEnd(m_next[e])) m_previous[m_next[e]] = m_previous[e];
    }
    void link(std::size_t e) {
        m_next[m_previous[e]] = e;
        if (!atEnd(m_next[e])) m_previous[m_next[e]] = e;
    }

    std::vector<Entry> m_entries;  ///< list entries; index 0 is the head of the list
    std::vector<std::size_t> m_next;
    std::vector<std::size_t> m_previous;
    std::vector<std::size_t> m_calls;
    std::vector<std::size_t> m_returns;  ///< each operation's return entry, or Head if it has none
    std::size_t m_maxOpen = 0;
};

class Search {
public:
    Search(const std::vector<RegisterOp>& ops, std::uint64_t steps)
        : m_ops(ops), m_timeline(ops), m_done(ops.size(), false), m_steps(steps) {
        for (const RegisterOp& op : ops)
            m_left += op.result != Result::Unknown ? 1U : 0U;
    }
    std::size_t maxOpen() const { return m_timeline.maxOpen(); }

    LinearizabilityResult run() {
        std::size_t entry = m_timeline.next(Timeline::Head);
        while (m_left > 0) {
            if (m_steps-- == 0) return LinearizabilityResult::Undecided;
            // The list cannot end here, because every operation counted in m_left still has a return entry.
            QS_CHECK(!m_timeline.atEnd(entry));
            if (!m_timeline[entry].isCall) {
                if (m_taken.empty()) return LinearizabilityResult::Violated;
                entry = m_timeline.next(backtrack());
            } else {
                entry = tryLinearize(m_timeline[entry].op) ? m_timeline.next(Timeline::Head) : m_timeline.next(entry);
            }
        }
        return LinearizabilityResult::Holds;
    }

private:
    struct Taken {
        std::size_t op;
        State before;
    };

    /// Linearizes `op` next. Returns false if its result is inconsistent with the state, or if this state and set of
    /// operations have already been visited.
    bool tryLinearize(std::size_t op) {
        auto next = applyOp(m_state, m_ops[op]);
        if (!next) return false;
        m_done[op] = true;
        if (!m_tried.emplace(m_done, *next).second) {
            m_done[op] = false;
            return false;
        }
        m_taken.push_back({op, std::exchange(m_state, std::move(*next))});
        m_timeline.take(op);
        if (m_ops[op].result != Result::Unknown) --m_left;
        return true;
    }
    /// Undoes the last linearized operation, and returns the list entry of its call.
    std::size_t backtrack() {
        const Taken last = std::move(m_taken.back());
        m_taken.pop_back();
        m_state = last.before;
        m_done[last.op] = false;
        m_timeline.putBack(last.op);
        if (m_ops[last.op].result != Result::Unknown) ++m_left;
        return m_timeline.callOf(last.op);
    }

    const std::vector<RegisterOp>& m_ops;
    Timeline m_timeline;
    std::vector<bool> m_done;
    std::uint64_t m_steps;
    std::size_t m_left = 0;  ///< operations with a known result that have not been linearized
    State m_state;
    std::vector<Taken> m_taken;
    std::set<std::pair<std::vector<bool>, State>> m_tried;
};

}  // namespace

LinearizabilityResult checkRegisterLinearizability(const std::vector<RegisterOp>& ops, const SearchBudget& budget) {
    Search search(ops, budget.maxSteps);
    if (search.maxOpen() > budget.maxConcurrentOps) return LinearizabilityResult::Undecided;
    return search.run();
}

RegisterHistory::Verdict RegisterHistory::verify(const SearchBudget& budget) const {
    Verdict out;
    for (const auto& [name, ops] : m_ops) {
        ++out.checkedCount;
        const LinearizabilityResult one = checkRegisterLinearizability(ops, budget);
        if (one == LinearizabilityResult::Undecided) ++out.undecidedCount;
        if (one == LinearizabilityResult::Violated && out.firstViolatingRegister.empty())
            out.firstViolatingRegister = name;
    }
    return out;
}

}  // namespace qs::invariants
