#include "engine/simulation/compare/anomaly.h"

#include <algorithm>
#include <map>

#include "engine/simulation/compare/linearizable.h"
#include "engine/simulation/compare/metrics.h"
#include "engine/simulation/compare/workload.h"

namespace qs::compare {

namespace {

VirtualTime endOf(const Operation& op) {
    return op.outcome == OperationOutcome::Ok ? op.completedAt : VirtualTime::never();
}

/// Returns one register's history as of `time`. Operations that completed later are marked as pending.
OperationHistory historyAsOf(VirtualTime time, const OperationHistory& history) {
    OperationHistory out;
    for (const Operation& op : history) {
        if (op.invokedAt > time) break;
        out.push_back(op);
        if (op.completedAt > time) out.back().outcome = OperationOutcome::Pending;
    }
    return out;
}

/// Returns the earliest time at which the history is no longer linearizable. The full history must not be linearizable.
VirtualTime firstAnomalyTime(const OperationHistory& history) {
    std::vector<VirtualTime> responses;
    for (const Operation& op : history)
        if (op.outcome == OperationOutcome::Ok) responses.push_back(op.completedAt);
    std::ranges::sort(responses);
    return *std::ranges::partition_point(
        responses, [&](VirtualTime time) { return !findContradiction(historyAsOf(time, history)); });
}

/// Returns the operations that prove that the register held `value` both after `first` and before `last`. Uses one
/// operation if possible, otherwise two.
OperationHistory witnesses(const OperationHistory& history, const std::string& value, VirtualTime first,
                           VirtualTime last) {
    const Operation* earliest = nullptr;
    const Operation* latest = nullptr;
    for (const Operation& op : history) {
        if (op.value != value || (!op.isWrite && op.outcome != OperationOutcome::Ok)) continue;
        if (op.invokedAt > first && endOf(op) < last) return {op};
        if (!earliest || endOf(op) < endOf(*earliest)) earliest = &op;
        if (!latest || op.invokedAt > latest->invokedAt) latest = &op;
    }
    if (!earliest) return {};
    return earliest == latest ? OperationHistory{*earliest} : OperationHistory{*earliest, *latest};
}

OperationHistory findRegisterAnomaly(const OperationHistory& history) {
    const OperationHistory known = historyAsOf(firstAnomalyTime(history), history);
    const auto [one, other] = *findContradiction(known);
    // Compute the earliest completion and the latest invocation among the operations on value `one`. An operation on
    // value `other` between those two times is a conflict.
    VirtualTime firstEnd = one == InitialRegisterValue ? VirtualTime{-1} : VirtualTime::never();
    VirtualTime lastBegin{-1};
    const Operation* first = nullptr;
    const Operation* last = nullptr;
    for (const Operation& op : known) {
        if (op.value != one || (!op.isWrite && op.outcome != OperationOutcome::Ok)) continue;
        if (endOf(op) < firstEnd) {
            firstEnd = endOf(op);
            first = &op;
        }
        if (op.invokedAt > lastBegin) {
            lastBegin = op.invokedAt;
            last = &op;
        }
    }
    OperationHistory out;
    const auto insert = [&out](const Operation& op) {
        out.insert(std::ranges::upper_bound(out, op.invokedAt, {}, &Operation::invokedAt), op);
    };
    if (first) insert(*first);
    if (last && last != first) insert(*last);
    if (one != other) std::ranges::for_each(witnesses(known, other, firstEnd, lastBegin), insert);
    return out;
}

/// Returns the first stale read, preceded by the first operation that observed its value and by the write that replaced
/// that value. Returns an empty history if no read is stale.
OperationHistory firstStaleRead(const OperationHistory& history) {
    const std::vector<VirtualTime> ages = readStaleness(history);
    const auto age = std::ranges::find_if(ages, [](VirtualTime each) { return each > VirtualTime{}; });
    if (age == ages.end()) return {};
    const Operation& read = history[static_cast<std::size_t>(age - ages.begin())];
    const VirtualTime replacedAt = read.invokedAt - *age;
    const Operation* shown = nullptr;
    const Operation* missed = nullptr;
    for (const Operation& op : history) {
        if (op.key != read.key || op.outcome != OperationOutcome::Ok) continue;
        const bool hasValue = op.value == read.value || std::ranges::contains(op.siblings, read.value);
        if (hasValue && (!shown || op.completedAt < shown->completedAt)) shown = &op;
        // If several writes match, keep the one that was invoked last.
        if (op.isWrite && op.completedAt == replacedAt) missed = &op;
    }
    // No operation wrote the initial value, so report only the missed write and the stale read.
    if (read.value.empty() || read.value == InitialRegisterValue) return {*missed, read};
    return {*shown, *missed, read};
}

}  // namespace

OperationHistory findLinearizabilityAnomaly(const OperationHistory& history) {
    if (OperationHistory old = firstStaleRead(history); !old.empty()) return old;
    std::map<std::uint32_t, OperationHistory> registers;
    for (const Operation& op : history)
        registers[op.key].push_back(op);
    OperationHistory out;
    for (const auto& [key, operations] : registers) {
        if (!findContradiction(operations)) continue;
        OperationHistory found = findRegisterAnomaly(operations);
        if (out.empty() || found.back().invokedAt < out.back().invokedAt) out = std::move(found);
    }
    return out;
}

OperationHistory findMonotonicityAnomaly(const OperationHistory& history, const WriteLineage& lineage) {
    struct Seen {
        ClientVersionTracker version;
        const Operation* by = nullptr;
    };
    std::map<std::tuple<NodeId, bool, std::uint32_t>, Seen> newest;  // Keyed by client and register.
    for (const Operation& op : history) {
        if (op.outcome != OperationOutcome::Ok) continue;
        Seen& seen = newest[{op.node, op.isWrite, op.key}];
        if (seen.version.observeAndCheckRegression(lineage.find(registerPath(op.key), op.value), op.value))
            return {*seen.by, op};
        seen.by = &op;
    }
    return {};
}

}  // namespace qs::compare
