#include "engine/simulation/compare/sequential_consistency.h"

#include <algorithm>
#include <map>

#include "engine/base/containers.h"
#include "engine/simulation/compare/linearizable.h"

namespace qs::compare {

namespace {

/// The ordering constraints that every valid total order must satisfy. Each client's operations are totally ordered, so
/// each operation stores only its earliest successor among the operations of each client.
class PrecedenceGraph {
public:
    explicit PrecedenceGraph(const OperationHistory& history) {
        indexWrites(history);
        std::map<std::pair<NodeId, bool>, std::size_t> clients;
        for (const Operation& op : history) {
            if (op.outcome != OperationOutcome::Ok) continue;
            const auto client = clients.try_emplace({op.node, op.isWrite}, m_clients.size()).first->second;
            if (client == m_clients.size()) m_clients.emplace_back();
            auto* source = findValue(m_sources, {op.key, op.value});
            m_hasUnwrittenValue = m_hasUnwrittenValue || !source;
            if (!source || !source->isAcknowledged) continue;
            if (op.isWrite) source->step = m_steps.size();
            add(client, op.key, op.isWrite, op.value);
        }
        for (Step& step : m_steps) {
            step.source = m_sources.at({step.key, step.value}).step;
            step.next.assign(m_clients.size(), step.client == InitialWriter ? 0 : None);
            step.next[step.client] = step.index + 1;
        }
        for (std::size_t i = 0; i < m_steps.size(); ++i)
            if (!m_steps[i].isWrite) addEdge(m_steps[i].source, i);
    }

    /// Derives constraints from the reads until a fixed point is reached. Returns true if they form a cycle.
    bool hasContradiction() {
        if (m_hasUnwrittenValue) return true;
        for (bool changed = true; changed;) {
            while (propagate()) {
            }
            if (std::ranges::any_of(m_steps, [](const Step& s) { return s.next[s.client] <= s.index; })) return true;
            changed = false;
            for (std::size_t i = 0; i < m_steps.size(); ++i)
                if (!m_steps[i].isWrite) changed = addReadConstraints(i) || changed;
        }
        return false;
    }

private:
    /// Virtual client that writes each register's initial value first.
    static constexpr std::size_t InitialWriter = 0;
    static constexpr std::size_t None = static_cast<std::size_t>(-1);

    struct Step {
        std::size_t client = 0;
        std::size_t index = 0;  ///< Position among the client's operations.
        std::uint32_t key = 0;
        bool isWrite = false;
        std::string value;
        std::size_t source = 0;         ///< The index of the write that produced this operation's value.
        std::vector<std::size_t> next;  ///< For each client, the index of its first operation that must come later.
    };
    struct Client {
        std::vector<std::size_t> steps;
        std::map<std::uint32_t, std::vector<std::size_t>> writes;  ///< Keyed by register.
    };
    struct Source {
        bool isAcknowledged = false;  ///< Unacknowledged writes, and reads of their values, are ignored.
        std::size_t step = 0;
    };

    void indexWrites(const OperationHistory& history) {
        m_clients.emplace_back();
        for (const Operation& op : history) {
            if (m_sources.try_emplace({op.key, InitialRegisterValue}, Source{true, m_steps.size()}).second)
                add(InitialWriter, op.key, true, InitialRegisterValue);
            if (op.isWrite && op.outcome != OperationOutcome::Failed && op.outcome != OperationOutcome::Withdrawn)
                m_sources[{op.key, op.value}].isAcknowledged = op.outcome == OperationOutcome::Ok;
        }
    }
    void add(std::size_t client, std::uint32_t key, bool isWrite, const std::string& value) {
        Client& of = m_clients[client];
        if (isWrite) of.writes[key].push_back(m_steps.size());
        of.steps.push_back(m_steps.size());
        m_steps.push_back({client, of.steps.size() - 1, key, isWrite, value, 0, {}});
    }

    bool isBefore(std::size_t one, std::size_t other) const {
        return m_steps[one].next[m_steps[other].client] <= m_steps[other].index;
    }
    /// Orders `one` before `other`. Returns true if the constraint is new.
    bool addEdge(std::size_t one, std::size_t other) {
        if (isBefore(one, other)) return false;
        m_steps[one].next[m_steps[other].client] = m_steps[other].index;
        return true;
    }
    /// Performs one pass of the transitive closure. Returns true if anything changed.
    bool propagate() {
        bool changed = false;
        for (std::size_t i = m_steps.size(); i-- > 0;) {
            std::vector<std::size_t>& own = m_steps[i].next;
            for (std::size_t client = 0; client < own.size(); ++client) {
                if (own[client] >= m_clients[client].steps.size()) continue;
                const std::vector<std::size_t>& later = m_steps[m_clients[client].steps[own[client]]].next;
                for (std::size_t k = 0; k < own.size(); ++k) {
                    changed = changed || later[k] < own[k];
                    own[k] = std::min(own[k], later[k]);
                }
            }
        }
        return changed;
    }
    /// Requires that no other write to the register falls between a read and the write that it observed.
    bool addReadConstraints(std::size_t read) {
        const std::size_t sourceWrite = m_steps[read].source;
        bool changed = false;
        for (const Client& client : m_clients) {
            auto* writes = findValue(client.writes, m_steps[read].key);
            if (!writes) continue;
            const std::vector<std::size_t>& all = *writes;
            const auto end = std::ranges::partition_point(all, [&](std::size_t w) { return isBefore(w, read); });
            if (end != all.begin() && *(end - 1) != sourceWrite && isBefore(*(end - 1), read))
                changed = addEdge(*(end - 1), sourceWrite) || changed;
            const auto later =
                std::ranges::partition_point(all, [&](std::size_t w) { return !isBefore(sourceWrite, w); });
            if (later != all.end() && *later != sourceWrite && isBefore(sourceWrite, *later))
                changed = addEdge(read, *later) || changed;
        }
        return changed;
    }

    std::vector<Step> m_steps;
    std::vector<Client> m_clients;
    std::map<std::pair<std::uint32_t, std::string>, Source> m_sources;  ///< Writes, keyed by register and value.
    bool m_hasUnwrittenValue = false;  ///< A read returned a value that was never written.
};

/// Returns true if operation `next` may follow the operations in the bit set `done`. A write may not overwrite a value
/// that a remaining read returns, so a read is enabled as soon as its write is done.
bool mayFollow(const OperationHistory& ops, unsigned done, std::size_t next) {
    const auto isDone = [done](std::size_t i) { return (done >> i & 1) != 0; };
    const auto isWritten = [&](const Operation& read) {
        for (std::size_t i = 0; i < ops.size(); ++i)
            if (isDone(i) && ops[i].isWrite && ops[i].key == read.key && ops[i].value == read.value) return true;
        return read.value == InitialRegisterValue;
    };
    const Operation& op = ops[next];
    for (std::size_t i = 0; i < ops.size(); ++i) {
        if (isDone(i)) continue;
        const bool isSameClient = ops[i].node == op.node && ops[i].isWrite == op.isWrite;
        // Program order constrains only successful operations, because an unacknowledged write may take effect at any
        // time.
        if (i < next && isSameClient && ops[i].outcome == OperationOutcome::Ok && op.outcome == OperationOutcome::Ok)
            return false;
        if (op.isWrite && !ops[i].isWrite && ops[i].key == op.key && isWritten(ops[i])) return false;
    }
    return !isDone(next) && (op.isWrite || isWritten(op));
}

}  // namespace

std::optional<bool> isSequentiallyConsistent(const OperationHistory& history) {
    constexpr std::size_t MaxSearchSize = 12;
    if (history.size() > MaxSearchSize) return std::nullopt;
    OperationHistory ops = history;
    std::erase_if(ops, [](const Operation& op) {
        const bool mayBeDone =
            op.isWrite && (op.outcome == OperationOutcome::Pending || op.outcome == OperationOutcome::Unknown);
        return op.outcome != OperationOutcome::Ok && !mayBeDone;
    });
    std::vector<bool> isReached(1UZ << ops.size());  // Indexed by the set of completed operations.
    isReached[0] = true;
    for (unsigned done = 0; done < isReached.size(); ++done)
        for (std::size_t next = 0; isReached[done] && next < ops.size(); ++next)
            if (mayFollow(ops, done, next)) isReached[done | 1U << next] = true;
    return bool(isReached.back());
}

bool violatesSequentialConsistency(const OperationHistory& history) {
    return PrecedenceGraph(history).hasContradiction();
}

}  // namespace qs::compare
