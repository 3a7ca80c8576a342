#include "engine/simulation/simulator/legacy_given_state.h"

#include <algorithm>

#include "engine/simulation/simulator/given_fields.h"

namespace qs::simulator {

namespace {

/// A node has voted for the node with the longest log that ends in its term, or for the one that this node names.
void addLegacyVotes(GivenFields& fields) {
    GivenDisks& disks = fields.disks;
    for (const auto& [node, disk] : disks) {
        if (disk.vote && !fields.withTerm.contains(disk.vote))
            disks.at(disk.vote).term = std::max(disks.at(disk.vote).term, disk.term);
    }

    for (auto& [node, disk] : disks) {
        if (fields.withVote.contains(node) || disk.term == 0) continue;

        std::pair<std::size_t, bool> best;
        for (const auto& [other, theirs] : disks) {
            const bool namesLeader = fields.withVote.contains(other) && theirs.term == disk.term && theirs.vote;
            const std::pair rank(theirs.log.size(), namesLeader);
            if (theirs.lastZxid().epoch().value != disk.term || rank <= best) continue;
            best = rank;
            disk.vote = namesLeader ? theirs.vote : other;
        }
    }
}

}  // namespace

GivenState withLegacyDefaults(const SimulatorConfig& config) {
    auto read = readGivenFields(config);
    auto* fields = std::get_if<GivenFields>(&read);
    if (!fields || !hasOmissions(*fields, config)) return config.given;

    std::uint32_t highest = 0;
    for (auto& [node, disk] : fields->disks) {
        const std::uint32_t logged = disk.lastZxid().epoch().value;
        if (!fields->withCurrentEpoch.contains(node)) disk.currentEpoch = logged;
        highest = std::max({highest, logged, disk.currentEpoch});
    }
    for (auto& [node, disk] : fields->disks)
        if (!fields->withTerm.contains(node)) disk.term = highest;
    if (traitsOf(config.protocol).hasRequestLog) addLegacyVotes(*fields);

    GivenState out = config.given;
    for (const auto& [node, disk] : fields->disks) {
        // Nothing preceded the epoch of a last zxid.
        if (fields->withOnlyLastZxid.contains(node)) out[node]["log"] = formatGivenField(disk, "log", config.protocol);
        for (const std::string& field : givenFieldsOf(config, node))
            if (field != "log" && field != "down")
                out[node].try_emplace(field, formatGivenField(disk, field, config.protocol));
    }
    return out;
}

}  // namespace qs::simulator
