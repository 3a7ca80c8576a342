#include "engine/simulation/simulator/given_histories.h"

#include <algorithm>
#include <set>

#include "engine/base/phrases.h"

namespace qs::simulator {

namespace {

/// Returns what the logs that are given in full show.
std::variant<GivenHistory, GivenProblem> historyOfWholeLogs(const GivenFields& fields, const SimulatorConfig& config) {
    GivenHistory out;
    std::map<Epoch, NodeId> firstHolders;
    for (const auto& [node, disk] : fields.disks) {
        if (fields.withOnlyLastZxid.contains(node)) continue;

        for (std::size_t i = 0; i < disk.log.size(); ++i) {
            const Zxid predecessor = i == 0 ? Zxid() : disk.log[i - 1];
            const Epoch epoch = disk.log[i].epoch();
            if (epoch == predecessor.epoch()) continue;

            const NodeId other = firstHolders.try_emplace(epoch, node).first->second;
            const Zxid theirs = out.predecessors.try_emplace(epoch, predecessor).first->second;
            if (theirs == predecessor) continue;

            return problemAt(config, node, "log",
                             traitsOf(config.protocol).hasRequestLog
                                 ? makeText<Phrase::GivenLogsDiffer>(epoch.value, i + 1, other, theirs.counter() + 1)
                                 : makeText<Phrase::GivenHistoriesDiffer>(disk.log[i], predecessor, other, theirs));
        }
    }
    return out;
}

/// Returns what `epoch` may follow, the latest first. Requires: `history` has all earlier epochs.
std::vector<Zxid> possiblePredecessors(Epoch epoch, const GivenHistory& history, const std::set<Zxid>& voterEnds) {
    // An epoch begins with a committed history, which every later one contains.
    const auto later = history.predecessors.upper_bound(epoch);
    if (later != history.predecessors.end()) return {history.lastBefore(epoch, later->second)};
    if (history.predecessors.empty()) return {Zxid()};

    std::vector<Zxid> out{history.predecessors.at(history.lastEpoch())};
    for (const Zxid end : voterEnds)
        if (end.epoch() == history.lastEpoch()) out.push_back(end);
    std::ranges::reverse(out);
    return out;
}

}  // namespace

Zxid GivenHistory::lastBefore(Epoch epoch, Zxid last) const {
    while (last.epoch() >= epoch)
        last = predecessors.at(last.epoch());
    return last;
}

Zxid GivenHistory::lastCommon(Zxid a, Zxid b) const {
    while (a.epoch() != b.epoch()) {
        Zxid& later = a > b ? a : b;
        later = predecessors.at(later.epoch());
    }
    return std::min(a, b);
}

std::vector<Zxid> GivenHistory::logUpTo(Zxid last, std::uint32_t counterAtEpochStart) const {
    std::vector<Zxid> out;
    while (last != Zxid()) {
        out.push_back(last);
        const bool isFirstOfEpoch = last.counter() == counterAtEpochStart + 1;
        last = isFirstOfEpoch ? predecessors.at(last.epoch()) : Zxid{last.value - 1};
    }
    std::ranges::reverse(out);
    return out;
}

std::variant<std::vector<GivenHistory>, GivenProblem> historiesOf(const GivenFields& fields,
                                                                  const SimulatorConfig& config) {
    const auto known = historyOfWholeLogs(fields, config);
    if (const auto* problem = std::get_if<GivenProblem>(&known)) return *problem;

    const NodeSet voters = config.membership().voters;
    std::set<Zxid> voterEnds;
    std::set<Epoch> openEpochs;
    for (const auto& [node, disk] : fields.disks) {
        if (voters.contains(node)) voterEnds.insert(disk.lastZxid());
        if (fields.withOnlyLastZxid.contains(node)) openEpochs.insert(disk.lastZxid().epoch());
    }

    std::vector<GivenHistory> out{std::get<GivenHistory>(known)};
    for (const Epoch epoch : openEpochs) {
        if (out.front().predecessors.contains(epoch)) continue;

        std::vector<GivenHistory> extended;
        for (const GivenHistory& history : out)
            for (const Zxid predecessor : possiblePredecessors(epoch, history, voterEnds))
                extended.emplace_back(history).predecessors[epoch] = predecessor;
        out = std::move(extended);
    }
    return out;
}

}  // namespace qs::simulator
