#include "engine/base/format.h"
#include "engine/base/enum_names.h"
#include "engine/base/overload.h"
#include "engine/trace/command/command.h"
#include "engine/trace/command/keywords.h"
#include "engine/trace/command/process_label.h"
#include "engine/trace/command/tokens.h"
#include "engine/zookeeper/tree/acl.h"

#include <algorithm>

#include <fmt/ranges.h>

namespace qs::command {

namespace {

std::string text(const NodeSelection& s) {
    std::string out = fmt::format("{}{}", s.firstEligibleOnly ? "any " : "", fmt::join(s.set, ","));
    if (!s.excluded.empty()) out += fmt::format(" not {}", fmt::join(s.excluded, ","));
    return out;
}

template <class L>
std::string linkText(const L& l) {
    return fmt::format("{}{}{}", text(l.from), l.bidirectional ? "<->" : "->", text(l.to));
}

std::string hex(std::string_view bytes) {
    static constexpr char Digits[] = "0123456789abcdef";
    std::string out;
    for (const char c : bytes) {
        out += Digits[static_cast<unsigned char>(c) >> 4];
        out += Digits[static_cast<unsigned char>(c) & 15];
    }
    return out;
}

std::string nameText(const NameClient& c) {
    std::string out = fmt::format("name conn {} {}", c.connection.value, c.name);
    if (c.processId != 0) out += fmt::format(" process {} {}", c.processId, quoteIfNeeded(c.program));
    if (c.processNumber != 0) out += " label " + processLabel(c.processNumber);
    return out;
}

/// Formats a path. A path that ends in a semicolon is quoted, because an unquoted semicolon separates the operations of
/// a multi.
std::string pathText(const std::string& path) {
    return path.ends_with(';') ? quote(path) : quoteIfNeeded(path);
}

/// Formats the path and data of a request or of one operation of a multi.
template <class R>
std::string operands(const R& r) {
    std::string out = ' ' + pathText(r.path);
    const bool creates = r.verb == ClientVerb::Create;
    if (r.verb == ClientVerb::Set || (creates && !r.data.empty())) out += ' ' + quote(r.data);
    return out;
}

std::string partsText(const ClientRequest& r) {
    std::string out;
    for (const MultiOperation& p : r.parts) {
        out += (out.empty() ? " " : "; ") + std::string(verbKeyword(p.verb));
        if (p.ephemeral) out += " -e";
        if (p.sequential) out += " -s";
        out += operands(p);
        if (p.version != -1) out += fmt::format(" {}", p.version);
    }
    return out;
}

std::string operationText(const ClientRequest& r) {
    std::string out(verbKeyword(r.verb));
    if (r.verb == ClientVerb::Close) return out;
    if (r.verb == ClientVerb::Multi) return out + partsText(r);
    if (r.verb == ClientVerb::Auth) return out + (r.isPasswordHashed ? " hashed " : " digest ") + quote(r.data);
    if (r.ephemeral) out += " -e";
    if (r.sequential) out += " -s";
    if (r.container) out += " -c";
    if (r.ttlMs > 0) out += " -t " + formatDuration(VirtualTime::ofMs(r.ttlMs));
    if (r.watch) out += " -w";
    if (r.recursive) out += " -r";
    out += operands(r);
    if (!r.acl.empty()) {
        if (r.verb == ClientVerb::Create && r.data.empty()) out += " \"\"";
        out += ' ' + quoteIfNeeded(r.acl);
    }
    if (r.version != -1) out += fmt::format(" {}", r.version);
    return out;
}

std::string messageText(const MessageSelector& m) {
    std::string out = m.kind ? fmt::format("{} ", *m.kind) : std::string();
    out += linkText(m);
    if (m.zxid) out += " zxid=" + toString(*m.zxid);
    if (!m.path.empty()) out += ' ' + quoteIfNeeded("path=" + m.path);
    if (m.sentSeq != 0) out += fmt::format(" sent={}", m.sentSeq);
    return out;
}

std::string afterText(std::uint32_t after) {
    return after > 0 ? fmt::format(" after {}", after) : std::string();
}

/// Joins the words that are not empty.
std::string joinWords(std::initializer_list<std::string_view> words) {
    std::string out;
    for (const std::string_view word : words)
        if (!word.empty()) out.append(out.empty() ? "" : " ").append(word);
    return out;
}

std::string faultArgumentText(const SetFault& c) {
    using enum FaultParameter::Type;
    const Fault& fault = c.fault;
    const FaultParameter::Type type = fault.type().parameter.type;
    if (type == Nodes) return c.to.set.empty() ? "" : "at " + text(c.to);
    if (!fault.on || type == None || type == Messages) return std::string(fault.type().syntax.clearArgument);
    if (type == PerMille) return std::to_string(fault.amount);
    const std::string time = (fault.amount < 0 ? "-" : "") + formatDuration(VirtualTime{std::abs(fault.amount)});
    return joinWords({time, fault.distribution() == LatencyDistribution::None ? "" : toString(fault.distribution())});
}

std::string faultTargetText(const SetFault& c) {
    const FaultType& type = c.fault.type();
    if (type.scope == FaultScope::Client) return c.fault.text;
    if (type.scope == FaultScope::Node) return text(c.from);
    if (type.parameter.type == FaultParameter::Type::Messages) return messageText(c.messages());
    return linkText(c);
}

std::string faultText(const SetFault& c) {
    const FaultType& type = c.fault.type();
    const std::string target = faultTargetText(c);
    const bool usesClearKeyword = !c.fault.on && !type.syntax.clearKeyword.empty();
    return joinWords({usesClearKeyword ? type.syntax.clearKeyword : type.syntax.keyword, target, type.syntax.word,
                      faultArgumentText(c)});
}

std::string diskText(const DiskFault& d) {
    std::string out = fmt::format("disk {} {}", text(d.nodes), d.kind);
    if (d.hasNumericArgument()) out += fmt::format(" {}", d.numericArgument);
    if (d.zxid) out += " zxid=" + toString(*d.zxid);
    if (d.kind == DiskFault::Kind::Swap) out += ' ' + text(d.swapTarget);
    return out;
}

std::string startText(const StartClient& s) {
    std::string out = fmt::format("client {} at {}", s.name, text(s.nodes));
    if (!s.chroot.empty()) out += " chroot " + quoteIfNeeded(s.chroot);
    if (s.allowReadOnly) out += " readonly";
    if (s.misbehaving) out += " misbehaving";
    if (s.sendTimeout.us != 0) out += " send-timeout " + formatDuration(s.sendTimeout);
    return out;
}

std::string recipeText(const RunRecipe& s) {
    std::string out = fmt::format("recipe {} {}", s.recipe, quoteIfNeeded(s.path));
    if (s.clientCount) out += fmt::format(" clients={}", *s.clientCount);
    if (s.namesPerClient) out += fmt::format(" each={}", *s.namesPerClient);
    if (s.value) out += ' ' + quoteIfNeeded("value=" + *s.value);
    if (s.wakesAllWaiters) out += *s.wakesAllWaiters ? " wake=all" : " wake=next";
    if (s.usesFencing) out += *s.usesFencing ? " fence=on" : " fence=off";
    return out;
}

std::string actionText(const ClientAction& a) {
    const std::string target = a.client.empty() ? " holder" : " client " + a.client;
    switch (a.kind) {
        case ClientAction::Kind::Release:
            return a.client.empty() ? "release lock" : "release" + target;
        case ClientAction::Kind::Kill:
            return "kill" + target;
        case ClientAction::Kind::Freeze:
            return "freeze" + target;
        case ClientAction::Kind::Thaw:
            return "thaw" + target;
        case ClientAction::Kind::Restart:
            return "restart" + target;
    }
    return "?";
}

}  // namespace

std::string_view toString(DiskFault::Kind kind) {
    return enumName(kind,
                    {"sync", "crash", "poweroff", "rot", "garbage", "misdirected", "vanish", "tail", "wipe", "swap"});
}

std::string format(const Command& command) {
    return std::visit(
        overload{
            [](const Kill& c) { return "kill " + text(c.nodes); },
            [](const Stop& c) { return "stop " + text(c.nodes); },
            [](const AddServer& c) { return std::string(c.isObserver ? "add-server observer" : "add-server"); },
            [](const RemoveServer& c) { return "remove-server " + text(c.nodes); },
            [](const Restart& c) { return "restart " + text(c.nodes); },
            [](const SetFault& c) { return faultText(c); },
            [](const HealAll&) { return std::string("heal all"); },
            [](const OpenClientConnection& c) { return fmt::format("conn {} open {}", c.connection.value, c.node); },
            [](const SendClientBytes& c) { return fmt::format("conn {} send {}", c.connection.value, hex(c.bytes)); },
            [](const CloseClientConnection& c) { return fmt::format("conn {} close", c.connection.value); },
            [](const NameClient& c) { return nameText(c); },
            [](const StartClient& c) { return startText(c); },
            [](const ClientRequest& c) { return fmt::format("client {}: {}", c.client, operationText(c)); },
            [](const ReleaseAll&) { return std::string("release all"); },
            [](const Deliver& c) { return "deliver " + messageText(c.messages); },
            [](const Duplicate& c) { return "duplicate " + messageText(c.messages); },
            [](const Drop& c) { return "drop " + messageText(c.messages); },
            [](const Reset& c) { return "reset " + linkText(c) + afterText(c.afterMessages); },
            [](const ResetClient& c) { return "reset client " + c.client + afterText(c.afterBytes); },
            [](const DropResponse& c) { return "drop response client " + c.client; },
            [](const Inject& c) {
                std::string out = fmt::format("inject {} client {}", qs::toString(c.fault), c.client);
                if (!c.request.operation.empty())
                    out += " on " + c.request.operation + ' ' + quoteIfNeeded(c.request.path);
                if (c.occurrence != 1) out += fmt::format(" occurrence={}", c.occurrence);
                if (c.delay != VirtualTime()) out += " after " + formatDuration(c.delay);
                if (c.duration != VirtualTime()) out += " for " + formatDuration(c.duration);
                return out;
            },
            [](const ExpireSession& c) {
                return "expire " + (c.client.empty() ? "session " + qs::toString(c.session) : "client " + c.client);
            },
            [](const PowerOff& c) { return "poweroff " + text(c.nodes); },
            [](const FireTimer& c) { return fmt::format("fire {} {}", c.timer, text(c.nodes)); },
            [](const DiskFault& c) { return diskText(c); },
            [](const Propose& c) {
                // Quote the value "not". Otherwise, the parser would read it as the keyword that excludes nodes from a
                // selection.
                return "propose " + text(c.nodes) + ' ' + (c.value == "not" ? quote(c.value) : quoteIfNeeded(c.value));
            },
            [](const RunRecipe& c) { return recipeText(c); },
            [](const SetSites& c) { return "sites " + formatSites(c.sites); },
            [](const ClientAction& c) { return actionText(c); },
        },
        command);
}

std::vector<std::string> faultUsages(FaultSupport backend) {
    using enum FaultParameter::Type;
    std::vector<std::string> out;
    for (const FaultType& type : allFaultTypes()) {
        if (type.support < backend) continue;

        const FaultParameter::Type parameter = type.parameter.type;
        const std::string_view target = type.scope == FaultScope::Client ? "NAME"
                                        : type.scope == FaultScope::Node ? "NODES"
                                        : parameter == Messages          ? "[KIND] LINK"
                                                                         : "LINK";
        std::string argument = parameter == None || parameter == Messages ? ""
                               : parameter == Nodes                       ? "[at NODES]"
                               : parameter == PerMille                    ? "N"
                                                                          : "TIME";
        if (type.syntax.clearArgument == "ok") argument += "|ok";
        for (const std::string_view keyword : {type.syntax.keyword, type.syntax.clearKeyword})
            if (!keyword.empty()) out.push_back(joinWords({keyword, target, type.syntax.word, argument}));
    }
    return out;
}

std::string formatSites(const Sites& sites) {
    if (sites.empty()) return "none";

    std::string out;
    for (const Site& site : sites.list) {
        const std::string nodes = fmt::format("{}", fmt::join(site.nodes.nodes(), ","));
        out += fmt::format("{}{}={}", out.empty() ? "" : " ", site.name, nodes.empty() ? "none" : nodes);
    }
    for (std::size_t first = 0; first < sites.list.size(); ++first) {
        for (std::size_t second = first + 1; second < sites.list.size(); ++second)
            out += fmt::format(" {}<->{}={}", sites.list[first].name, sites.list[second].name,
                               formatDuration(sites.roundTrip(first, second)));
    }
    return out;
}

std::string_view verbKeyword(ClientVerb verb) {
    for (const auto& [text, known] : ClientVerbKeywords)
        if (known == verb) return text;
    return "?";
}

std::string formatOperation(const ClientRequest& request) {
    return operationText(request);
}

ClientRequest withoutPassword(ClientRequest request) {
    if (request.verb != ClientVerb::Auth || request.isPasswordHashed) return request;
    request.data = tree::digestIdentity(request.data);
    request.isPasswordHashed = true;
    return request;
}

std::string formatRedacted(const Command& command) {
    const auto* request = std::get_if<ClientRequest>(&command);
    return request && request->verb == ClientVerb::Auth ? format(withoutPassword(*request)) : format(command);
}

std::string toString(const NodeSelector& s) {
    if (s.kind == NodeSelector::Kind::Node) return toString(s.node);
    if (s.kind == NodeSelector::Kind::Site) return std::string(SitePrefix) + s.site;
    for (const auto& [letter, kind] : PaxosRolePrefixes)
        if (s.kind == kind && s.node) return letter + toString(s.node);
    for (const auto& [keyword, kind] : RoleKeywords)
        if (s.kind == kind) return std::string(keyword);
    return "?";
}

bool NodeSelection::isGroup() const {
    if (firstEligibleOnly || !excluded.empty()) return true;
    if (std::ranges::contains(set, NodeSelector::Kind::Site, &NodeSelector::kind)) return true;
    if (set.size() != 1) return false;

    using enum NodeSelector::Kind;
    const auto kind = set.front().kind;
    const bool isRole = kind == Proposer || kind == Acceptor || kind == Learner;
    if (isRole) return !set.front().node;
    return kind == All || kind == Followers || kind == Observers || kind == Minority || kind == Majority;
}

}  // namespace qs::command
