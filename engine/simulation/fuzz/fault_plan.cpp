#include "engine/simulation/fuzz/fault_plan.h"

#include "engine/base/format.h"
#include "engine/trace/command/command.h"

namespace qs::fuzz {

namespace {

std::string randomNode(const Membership& membership, Rng& rng) {
    const auto nodes = membership.allMembers().nodes();
    return toString(nodes[rng.uniformBelow(nodes.size())]);
}

/// Returns a command that partitions the ensemble into two random groups, or "heal all" if one group is empty.
std::string drawPartition(const Membership& membership, Rng& rng) {
    std::string left;
    std::string right;
    for (const NodeId n : membership.allMembers().nodes()) {
        std::string& side = rng.withProbability(1, 2) ? left : right;
        side += (side.empty() ? "" : ",") + toString(n);
    }
    if (left.empty() || right.empty()) return "heal all";
    return "cut " + left + "<->" + right;
}

std::string randomLink(const Membership& membership, Rng& rng) {
    const std::string a = rng.withProbability(1, 3) ? std::string("leader") : randomNode(membership, rng);
    const std::string b = rng.withProbability(1, 3) ? std::string("all") : randomNode(membership, rng);
    return rng.withProbability(1, 2) ? a + "->" + b : b + "->" + a;
}

/// Returns the command that injects the fault on `target`, with an argument from the fault's fuzzing range.
std::string drawInjection(const FaultType& type, const std::string& target, Rng& rng) {
    using enum FaultParameter::Type;
    std::string out = fmt::format("{} {}", type.syntax.keyword, target);
    if (!type.syntax.word.empty()) out += fmt::format(" {}", type.syntax.word);
    if (type.parameter.type == None) return out;
    const FaultFuzzing& range = type.fuzzing;
    const bool isRare = range.rarity != 0 && rng.withProbability(1, range.rarity);
    out += fmt::format(" {}", rng.uniformBetween(range.min, isRare ? range.rareMax : range.max));
    if (type.parameter.type == PerMille) return out;
    static constexpr const char* Spreads[] = {"", " exp", " pareto"};
    return out + "ms" + (type.parameter.type == Latency ? Spreads[rng.uniformBelow(3)] : "");
}

std::string recoveryEverywhere(const FaultType& type) {
    command::SetFault out = command::recoveryFrom({type.kind});
    out.from = {command::NodeSelector::all()};
    if (type.scope == FaultScope::Link) out.to = out.from;
    return command::format(out);
}

std::string drawHold(const Membership& membership, Rng& rng) {
    static constexpr const char* FromLeader[] = {"PROPOSAL", "COMMIT", "NEWLEADER", "UPTODATE", "LEADERINFO"};
    static constexpr const char* ToLeader[] = {"ACK", "ACKEPOCH", "FOLLOWERINFO", "REQUEST"};
    const std::string node = randomNode(membership, rng);
    const std::uint64_t roll = rng.uniformBelow(4);
    if (roll < 1) return "hold " + randomLink(membership, rng);
    if (roll < 2) return fmt::format("hold {} all->{}", FromLeader[rng.uniformBelow(5)], node);
    if (roll < 3) return fmt::format("hold {} {}->all", ToLeader[rng.uniformBelow(4)], node);
    return "hold NOTIFICATION " + randomLink(membership, rng);
}

std::string drawDelay(const Membership& membership, Rng& rng) {
    const std::string link = rng.withProbability(1, 4) ? std::string("all->all") : randomLink(membership, rng);
    if (rng.withProbability(1, 3)) return "delay " + link + " ok";
    return drawInjection(typeOf(FaultKind::Delay), link, rng);
}

}  // namespace

std::optional<std::string> drawTableFault(const Membership& membership, Rng& rng, std::span<const FaultType> types) {
    for (const FaultType& type : types) {
        if (type.fuzzing.percent == 0 || !rng.withProbability(type.fuzzing.percent, 100)) continue;
        const bool isLink = type.scope == FaultScope::Link;
        if (rng.withProbability(2, 3))
            return drawInjection(type, isLink ? randomLink(membership, rng) : randomNode(membership, rng), rng);
        return recoveryEverywhere(type);
    }
    return std::nullopt;
}

std::vector<std::string> withTableRecoveries(std::vector<std::string> commands) {
    for (const FaultType& type : allFaultTypes())
        if (type.fuzzing.percent != 0) commands.insert(commands.begin(), recoveryEverywhere(type));
    return commands;
}

std::string drawFault(const Membership& membership, Rng& rng) {
    if (auto fault = drawTableFault(membership, rng)) return *fault;
    const std::string a = randomNode(membership, rng);
    const std::string b = randomNode(membership, rng);
    const std::uint64_t roll = rng.uniformBelow(20);
    if (roll < 2) return "kill leader";
    if (roll < 3) return "kill " + a;
    if (roll < 7) return "restart all";
    if (roll < 8) return "restart " + a;
    if (roll < 9) return "cut " + a + "->" + b;
    if (roll < 10) return "cut " + a + "<->" + b;
    if (roll < 12) return "cut leader->all";
    if (roll < 13) return "cut leader<->all";
    if (roll < 14) return "cut " + a + (rng.withProbability(1, 2) ? "<->all" : "->all");
    if (roll < 15) return drawPartition(membership, rng);
    if (roll < 16) return "freeze " + (rng.withProbability(1, 2) ? a : "leader");
    return roll < 17 ? "thaw all" : "heal all";
}

std::string drawDiskFault(const Membership& membership, Rng& rng) {
    const std::string node = rng.withProbability(1, 3) ? std::string("leader") : randomNode(membership, rng);
    const std::string disk = "disk " + node;
    const std::string soon = ' ' + std::to_string(rng.uniformBelow(rng.withProbability(1, 2) ? 12 : 60));
    const std::uint64_t roll = rng.uniformBelow(12);
    if (roll < 2) return disk + " crash" + soon;
    if (roll < 5) return disk + " poweroff" + soon;
    if (roll < 6) return disk + " full";
    if (roll < 7) return disk + " failing";
    if (roll < 8) return disk + fmt::format(" slow {}ms", 2 * rng.uniformBetween(1, 59));
    if (roll < 9) return "disk all ok";
    return disk + (roll < 10 ? " nofiles" : " short");
}

std::string drawMessageFault(const Membership& membership, Rng& rng) {
    const std::uint64_t roll = rng.uniformBelow(12);
    if (roll < 2) return drawHold(membership, rng);
    if (roll < 5) return "release all";
    if (roll == 11) return drawDelay(membership, rng);
    const std::string link = randomLink(membership, rng);
    if (roll < 6) return "deliver " + link;
    if (roll < 7) return "reset " + link;
    if (roll < 8) return fmt::format("reset {} after {}", link, rng.uniformBetween(1, 40));
    if (roll < 9) return "drop NOTIFICATION " + link;
    return drawInjection(typeOf(FaultKind::Clog), link, rng);
}

std::string drawRequestLogMessageFault(const Membership& membership, std::span<const char* const> kinds,
                                       const char* proposal, Zxid lastExecuted, Rng& rng) {
    const std::uint64_t roll = rng.uniformBelow(16);
    if (roll < 3) return "release all";
    if (roll < 4) return drawDelay(membership, rng);
    if (roll < 7)
        return fmt::format("hold {} leader->all zxid={}", proposal, Zxid{lastExecuted.value + 1 + rng.uniformBelow(8)});
    const std::string link = rng.withProbability(1, 3) ? std::string("all->all") : randomLink(membership, rng);
    if (roll < 10) return fmt::format("hold {} {}", kinds[rng.uniformBelow(kinds.size())], link);
    if (roll < 12) return "drop " + link;
    if (roll < 13) return rng.withProbability(1, 2) ? "reset " + link : fmt::format("reset {} after 5", link);
    if (roll < 14) return "duplicate " + link;
    if (roll < 15) return "deliver " + link;
    return drawInjection(typeOf(FaultKind::Clog), link, rng);
}

std::string drawMachineFault(const Membership& membership, Rng& rng) {
    const std::string node = rng.withProbability(1, 3) ? std::string("leader") : randomNode(membership, rng);
    const std::uint64_t roll = rng.uniformBelow(10);
    if (roll < 2) return "poweroff " + node;
    if (roll < 4) return drawInjection(typeOf(FaultKind::Slow), node, rng);
    if (roll < 6) return "slow all ok";
    if (roll < 7) return drawInjection(typeOf(FaultKind::Skew), node, rng);
    if (roll < 8) return drawInjection(typeOf(FaultKind::Drift), node, rng);
    return roll < 9 ? "drift all 1000" : "restart all";
}

std::string drawRequestFault(const std::string& client, Rng& rng) {
    using enum RequestFault;
    // An outage stops the load for longer than a session timeout, so it is the rarest fault.
    static constexpr RequestFault Faults[] = {RequestLost,  RequestLost, RequestLost, ResponseLost,   ResponseLost,
                                              ResponseLost, Disconnect,  Disconnect,  SessionExpired, SessionExpired,
                                              LeaderCrash,  LeaderCrash, Outage};
    // The reads come first, because only they can set the watch that a disconnect needs.
    static constexpr const char* Operations[] = {"getData", "exists",  "getChildren", "addWatch", "create",
                                                 "create",  "setData", "setData",     "multi",    "delete"};
    constexpr std::size_t ReadCount = 4;

    command::Inject out{Faults[rng.uniformBelow(std::size(Faults))], client};
    const bool isImmediate = !needsRequest(out.fault) && rng.withProbability(1, 8);
    if (isImmediate) return command::format(out);

    const std::size_t choices = out.fault == Disconnect ? ReadCount : std::size(Operations);
    out.request = {Operations[rng.uniformBelow(choices)], "/*"};
    out.occurrence = rng.withProbability(1, 4) ? 2 : 1;
    return command::format(out);
}

std::string drawLeaderChange(Rng& rng) {
    static constexpr const char* Commands[] = {"kill leader", "disk all ok", "heal all",    "thaw all",
                                               "restart all", "restart all", "slow all ok", "kill leader"};
    return Commands[rng.uniformBelow(std::size(Commands))];
}

}  // namespace qs::fuzz
