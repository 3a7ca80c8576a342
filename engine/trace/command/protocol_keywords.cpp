#include "engine/trace/command/protocol_keywords.h"

#include <algorithm>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::command {

namespace {

using namespace protocol_sets;

struct Row {
    ProtocolSet protocols;  ///< The protocols that support the keywords.
    KeywordKind kind;
    std::string_view keywords;  ///< A space-separated list of keywords.
};

constexpr Row Table[] = {
    {Zab, KeywordKind::CommandVerb, "add-server remove-server"},
    {Zab | MultiPaxos | Raft, KeywordKind::CommandVerb, "reset recipe lock holder expire response inject"},
    {Zab | MultiPaxos | Raft | Eventual, KeywordKind::CommandVerb, "client conn name skew sites"},
    {Paxos, KeywordKind::CommandVerb, "propose"},
    {Zab | MultiPaxos | Raft, KeywordKind::NodeRoleSelector, "observers"},
    {Zab | MultiPaxos | Raft | Eventual, KeywordKind::NodeRoleSelector, "leader follower followers"},
    {Paxos, KeywordKind::NodeRoleSelector, "proposers acceptors learners"},
    {Zab | MultiPaxos | Raft | Eventual, KeywordKind::MessageFilter, "path zxid"},
    {Zab, KeywordKind::Event, "logged acked"},
    {Zab | MultiPaxos | Raft, KeywordKind::Event, "proposed durable committed applied looking established"},
    {Zab | MultiPaxos | Raft | Eventual, KeywordKind::Event, "serving snapshot"},
    {Paxos, KeywordKind::Event, "accepted chosen learned"},
    {Paxos | MultiPaxos, KeywordKind::Event, "promised"},
    {Zab, KeywordKind::Expectation, "epoch sync voters"},
    {Zab | MultiPaxos | Raft, KeywordKind::Expectation, "leader committed fired stale holders"},
    {Zab | MultiPaxos | Raft | Eventual, KeywordKind::Expectation,
     "response responses present absent converged tolerates"},
    {Paxos, KeywordKind::Expectation, "chosen learned"},
    {Paxos | MultiPaxos, KeywordKind::Expectation, "ballots"},
    {Zab | MultiPaxos | Raft, KeywordKind::Role, "looking leading observing"},
    {Zab | MultiPaxos | Raft | Eventual, KeywordKind::Role, "following"},
};

/// Returns the protocols that support the keyword, or an empty set if all do.
ProtocolSet supportingProtocols(KeywordKind kind, std::string_view keyword) {
    if (kind == KeywordKind::Message) {
        const std::optional<MessageKind> message = parseMessageKind(keyword);
        return message ? typeOf(*message).protocols : ProtocolSet();
    }
    if (kind == KeywordKind::Timer) {
        const std::optional<TimerKind> timer = parseTimerKind(keyword);
        return timer ? typeOf(*timer).protocols : ProtocolSet();
    }

    for (const Row& row : Table) {
        if (row.kind != kind) continue;
        for (std::string_view rest = row.keywords; !rest.empty();) {
            const auto end = std::min(rest.find(' '), rest.size());
            if (rest.substr(0, end) == keyword) return row.protocols;
            rest.remove_prefix(std::min(end + 1, rest.size()));
        }
    }
    return {};
}

Text protocolName(Protocol protocol) {
    const ProtocolTraits& traits = traitsOf(protocol);
    return traits.isLeaderless() ? makeText<Phrase::ApStoreName>() : Text(traits.name);
}

Text namesOf(ProtocolSet protocols) {
    std::vector<Protocol> listed = protocolsWith(nullptr);
    std::erase_if(listed, [protocols](Protocol each) { return !protocols.contains(each); });

    Text out;
    for (const Protocol each : listed) {
        const Text name = protocolName(each);
        if (each == listed.front()) {
            out = name;
        } else if (each == listed.back()) {
            out = makeText<Phrase::Conjunction>(out, name);
        } else {
            out = makeText<Phrase::Enumeration>(out, name);
        }
    }
    return out;
}

/// Returns an error if `protocol` does not support the keyword. `canonical` is the keyword as it appears in the keyword
/// table, such as "acceptors" for "A2".
std::optional<UnsupportedKeyword> checkKeyword(Protocol protocol, KeywordKind kind, std::string_view canonical,
                                               const std::string& keyword) {
    if (supportsKeyword(protocol, kind, canonical)) return std::nullopt;
    return UnsupportedKeyword{
        keyword, makeText<Phrase::UnsupportedByProtocol>(keyword, namesOf(supportingProtocols(kind, canonical)),
                                                         protocolName(protocol))};
}

/// Finds the first keyword in a command that the protocol does not support.
class KeywordScanner {
public:
    explicit KeywordScanner(Protocol protocol) : m_protocol(protocol) {}

    void verb(const Command& command) {
        const std::string_view keyword = std::visit(
            overload{
                [](const Propose&) { return "propose"; }, [](const Reset&) { return "reset"; },
                [](const ExpireSession&) { return "expire"; }, [](const AddServer&) { return "add-server"; },
                [](const RemoveServer&) { return "remove-server"; }, [](const RunRecipe&) { return "recipe"; },
                [](const DropResponse&) { return "response"; }, [](const Inject&) { return "inject"; },
                [](const ClientAction& c) {
                    return c.kind == ClientAction::Kind::Release ? "lock" : c.client.empty() ? "holder" : "client";
                },
                [](const StartClient&) { return "client"; }, [](const ClientRequest&) { return "client"; },
                [](const ResetClient&) { return "client"; }, [](const NameClient&) { return "name"; },
                [](const OpenClientConnection&) { return "conn"; }, [](const SendClientBytes&) { return "conn"; },
                [](const CloseClientConnection&) { return "conn"; }, [](const SetSites&) { return "sites"; },
                [](const auto&) { return ""; },  // The remaining commands apply to every protocol.
            },
            command);
        check(KeywordKind::CommandVerb, keyword, keyword);
    }
    void fault(const SetFault& command) {
        const FaultType& type = command.fault.type();
        const std::string_view keyword = type.scope == FaultScope::Client ? "client" : type.syntax.keyword;
        check(KeywordKind::CommandVerb, keyword, keyword);
        if (type.parameter.type == FaultParameter::Type::Messages) messages(command.messages());
    }
    void nodes(const NodeSelection& selection) {
        for (const auto* set : {&selection.set, &selection.excluded})
            for (const NodeSelector& each : *set)
                check(KeywordKind::NodeRoleSelector, toString(NodeSelector{each.kind, {}}), toString(each));
    }
    void messages(const MessageSelector& selected) {
        if (selected.kind) check(KeywordKind::Message, toString(*selected.kind), toString(*selected.kind));
        if (selected.zxid) check(KeywordKind::MessageFilter, "zxid", "zxid");
        if (!selected.path.empty()) check(KeywordKind::MessageFilter, "path", "path");
        nodes(selected.from);
        nodes(selected.to);
    }
    void timer(TimerKind timer) { check(KeywordKind::Timer, toString(timer), toString(timer)); }
    const std::optional<UnsupportedKeyword>& found() const { return m_found; }

private:
    void check(KeywordKind kind, std::string_view canonical, std::string_view keyword) {
        if (!m_found) m_found = checkKeyword(m_protocol, kind, canonical, std::string(keyword));
    }

    Protocol m_protocol;
    std::optional<UnsupportedKeyword> m_found;
};

}  // namespace

bool supportsKeyword(Protocol protocol, KeywordKind kind, std::string_view keyword) {
    const ProtocolSet owners = supportingProtocols(kind, keyword);
    return owners.empty() || owners.contains(protocol);
}

std::optional<UnsupportedKeyword> findUnsupportedKeyword(Protocol protocol, KeywordKind kind,
                                                         const std::string& keyword) {
    return checkKeyword(protocol, kind, keyword, keyword);
}

std::optional<UnsupportedKeyword> findUnsupportedKeyword(Protocol protocol, const Command& command) {
    KeywordScanner scanner(protocol);
    scanner.verb(command);
    if (const auto* fault = std::get_if<SetFault>(&command)) scanner.fault(*fault);
    std::visit(
        [&](const auto& c) {
            if constexpr (requires { c.messages.from; }) scanner.messages(c.messages);
            if constexpr (requires { c.timer; }) scanner.timer(c.timer);
            if constexpr (requires { c.nodes.set; }) scanner.nodes(c.nodes);
            if constexpr (requires { c.from.set; }) {
                scanner.nodes(c.from);
                scanner.nodes(c.to);
            }
        },
        command);
    return scanner.found();
}

std::optional<UnsupportedKeyword> findUnsupportedKeyword(Protocol protocol, const NodeSelection& nodes) {
    KeywordScanner scanner(protocol);
    scanner.nodes(nodes);
    return scanner.found();
}

}  // namespace qs::command
