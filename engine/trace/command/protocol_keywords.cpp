#include "engine/trace/command/protocol_keywords.h"

#include <algorithm>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::command {

namespace {

/// Returns the protocol's bit in the keyword table.
constexpr unsigned bitOf(Protocol protocol) {
    return 1U << static_cast<unsigned>(protocol);
}

constexpr unsigned Zab = bitOf(Protocol::Zab);
constexpr unsigned Paxos = bitOf(Protocol::Paxos);
constexpr unsigned Store = bitOf(Protocol::Eventual);
constexpr unsigned Multi = bitOf(Protocol::MultiPaxos);
constexpr unsigned Raft = bitOf(Protocol::Raft);

struct Row {
    unsigned protocols;  ///< A bit mask of the protocols that support the keywords.
    KeywordKind kind;
    std::string_view keywords;  ///< A space-separated list of keywords.
};

constexpr Row Table[] = {
    {Zab, KeywordKind::CommandVerb, "add-server remove-server"},
    {Zab | Multi | Raft, KeywordKind::CommandVerb, "reset recipe lock holder expire response inject"},
    {Zab | Multi | Raft | Store, KeywordKind::CommandVerb, "client conn name skew"},
    {Paxos, KeywordKind::CommandVerb, "propose"},
    {Zab | Multi | Raft, KeywordKind::NodeRoleSelector, "observers"},
    {Zab | Multi | Raft | Store, KeywordKind::NodeRoleSelector, "leader follower followers"},
    {Paxos, KeywordKind::NodeRoleSelector, "proposers acceptors learners"},
    {Zab, KeywordKind::Message,
     "NOTIFICATION FOLLOWERINFO OBSERVERINFO LEADERINFO ACKEPOCH DIFF TRUNC SNAP SNAPDATA NEWLEADER ACK UPTODATE "
     "PROPOSAL COMMIT INFORM REQUEST PING REVALIDATE SYNC END"},
    {Paxos | Multi, KeywordKind::Message, "PREPARE PROMISE REJECT ACCEPT ACCEPTED CHOSEN ASK"},
    {Multi | Raft, KeywordKind::Message, "PREVOTE FORWARD HEARTBEAT"},
    {Multi, KeywordKind::Message, "ENTRIES SNAPSHOT"},
    {Raft, KeywordKind::Message, "PREVOTED REQUESTVOTE VOTED DENIED APPENDENTRIES APPENDED REJECTED INSTALLSNAPSHOT"},
    {Store, KeywordKind::Message, "WRITE KEPT READ DIGEST LIST"},
    {Zab, KeywordKind::Timer, "notification finalizeWait initLimit leaderTick syncLimit redial readOnlyWait"},
    {Zab | Multi | Raft, KeywordKind::Timer, "sessionTick containers"},
    {Paxos, KeywordKind::Timer, "ask"},
    {Paxos | Multi, KeywordKind::Timer, "backoff"},
    {Multi | Raft, KeywordKind::Timer, "heartbeat election"},
    {Paxos | Store, KeywordKind::Timer, "repeat"},
    {Store, KeywordKind::Timer, "compare"},
    {Zab | Multi | Raft | Store, KeywordKind::MessageFilter, "path zxid"},
    {Zab, KeywordKind::Event, "logged acked"},
    {Zab | Multi | Raft, KeywordKind::Event, "proposed durable committed applied looking established"},
    {Zab | Multi | Raft | Store, KeywordKind::Event, "serving snapshot"},
    {Paxos, KeywordKind::Event, "accepted chosen learned"},
    {Paxos | Multi, KeywordKind::Event, "promised"},
    {Zab, KeywordKind::Expectation, "epoch sync voters"},
    {Zab | Multi | Raft, KeywordKind::Expectation, "leader committed fired"},
    {Zab | Multi | Raft | Store, KeywordKind::Expectation, "response responses present absent converged"},
    {Paxos, KeywordKind::Expectation, "chosen learned"},
    {Paxos | Multi, KeywordKind::Expectation, "ballots"},
    {Zab | Multi | Raft, KeywordKind::Role, "looking leading observing"},
    {Zab | Multi | Raft | Store, KeywordKind::Role, "following"},
};

/// Returns the bit mask of protocols that support the keyword, or 0 if all do.
unsigned supportingProtocols(KeywordKind kind, std::string_view keyword) {
    for (const Row& row : Table) {
        if (row.kind != kind) continue;
        for (std::string_view rest = row.keywords; !rest.empty();) {
            const auto end = std::min(rest.find(' '), rest.size());
            if (rest.substr(0, end) == keyword) return row.protocols;
            rest.remove_prefix(std::min(end + 1, rest.size()));
        }
    }
    return 0;
}

Text namesOf(unsigned protocols) {
    Text out;
    const std::pair<unsigned, Text> names[] = {{Zab, "ZAB"},
                                               {Paxos, "Paxos"},
                                               {Multi, "Multi-Paxos"},
                                               {Raft, "Raft"},
                                               {Store, makeText<Phrase::ApStoreName>()}};
    for (const auto& [bit, name] : names) {
        if ((protocols & bit) == 0) continue;
        const bool isLast = protocols == bit;
        protocols &= ~bit;
        out = out.empty() ? name
              : isLast    ? makeText<Phrase::Conjunction>(out, name)
                          : makeText<Phrase::Enumeration>(out, name);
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
                                                         namesOf(bitOf(protocol)))};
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
                [](const CloseClientConnection&) { return "conn"; },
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
    const unsigned owners = supportingProtocols(kind, keyword);
    return owners == 0 || (owners & bitOf(protocol)) != 0;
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
