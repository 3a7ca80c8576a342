#include <fmt/ranges.h>

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/enum_names.h"
#include "engine/base/parse_integer.h"
#include "engine/trace/command/keywords.h"
#include "engine/trace/command/parser.h"
#include "engine/trace/command/process_label.h"

namespace qs::command {

namespace {

/// Lists the first keywords of the table's commands. If `keyword` is set, lists the words that its commands have.
std::string faultWords(std::string_view keyword) {
    std::vector<std::string_view> words;
    for (const FaultType& type : allFaultTypes()) {
        for (const std::string_view each : {type.syntax.keyword, type.syntax.clearKeyword}) {
            if (each.empty() || (!keyword.empty() && each != keyword)) continue;
            const std::string_view word = keyword.empty() ? each.substr(0, each.find(' ')) : type.syntax.word;
            if (!std::ranges::contains(words, word)) words.push_back(word);
        }
    }
    return fmt::format("{}", fmt::join(words, ", "));
}

}  // namespace

bool Parser::consume(std::string_view word) {
    if (!nextIs(word)) return false;
    ++m_position;
    return true;
}

void Parser::failAt(int column, Text text) {
    if (m_failed) return;
    m_failed = true;
    m_error = errorAtColumn(column, std::move(text));
}

Result<Command> Parser::parseCommand() {
    const Token verb = keyword(Phrase::ExpectCommand);
    return finish(dispatch(verb));
}

Result<NodeSelection> Parser::parseNodes() {
    return finish(nodes());
}

Command Parser::dispatch(const Token& verb) {
    if (m_failed) return HealAll{};
    const std::string_view word = verb.text;
    if (const auto act = clientAction(verb.text)) return *act;
    if (word == "kill") return Kill{nodes()};
    if (word == "stop") return Stop{nodes()};
    if (word == "add-server") return AddServer{consume("observer") || consume("--observer")};
    if (word == "remove-server") return RemoveServer{nodes()};
    if (word == "restart") return Restart{nodes()};
    if (word == "poweroff") return command::PowerOff{nodes()};
    if (word == "heal" && consume("all")) return HealAll{};
    if (word == "release" && consume("all")) return ReleaseAll{};
    if (const auto set = fault(word)) return *set;
    if (word == "deliver" || word == "drop" || word == "duplicate") return messageAction(word);
    if (word == "reset") return reset();
    if (word == "expire") return expire();
    if (word == "inject") return inject();
    if (word == "conn") return connection();
    if (word == "disk") return disk();
    if (word == "fire") return fire();
    if (word == "propose") return propose();
    if (word == "client") return client();
    if (word == "name") return nameClient();
    if (word == "recipe") return recipe();
    if (word == "sites") return sites();
    fail(verb, makeText<Phrase::ExpectKnownCommand>(faultWords({})));
    return HealAll{};
}

NodeSelection Parser::nodes() {
    NodeSelection out;
    out.firstEligibleOnly = consume("any");
    if (out.firstEligibleOnly && (atEnd() || nextIs("not"))) {
        out.set = {NodeSelector::all()};
    } else {
        const Token t = next(Phrase::ExpectNodeOrRole);
        out.set = set(t.text, t);
    }
    out.excluded = excludedNodes();
    return out;
}

std::vector<NodeSelector> Parser::excludedNodes() {
    if (!consume("not")) return {};

    const Token t = next(Phrase::ExpectExcludedNodes);
    return set(t.text, t);
}

std::vector<NodeSelector> Parser::set(std::string_view list, const Token& token) {
    std::vector<NodeSelector> out;
    while (!m_failed) {
        const auto comma = list.find(',');
        out.push_back(selector(list.substr(0, comma), token));
        if (comma == std::string_view::npos) break;

        // A selector is much larger than its text, and the tables of a trace keep it.
        if (out.size() > NodeId::Max) fail(token, Phrase::ExpectShorterNodeList);
        list.remove_prefix(comma + 1);
    }
    return out;
}

NodeSelector Parser::selector(std::string_view word, const Token& token) {
    if (word == "*") return NodeSelector::all();
    if (word.starts_with(SitePrefix)) return NodeSelector::ofSite(siteName(word.substr(SitePrefix.size()), token));
    for (const auto& [text, kind] : RoleKeywords) {
        if (word == text) return {kind, {}};
    }
    auto* bound = findValue(m_bindings, word);
    if (bound) return NodeSelector::of(*bound);
    const auto role = std::ranges::find(PaxosRolePrefixes, word.empty() ? '?' : word.front(),
                                        &std::pair<char, NodeSelector::Kind>::first);
    const bool hasRole = role != PaxosRolePrefixes.end();
    std::uint32_t id = 0;
    if (!number(word.substr(hasRole ? 1 : 0), id) || id < 1 || id > NodeId::MaxTraceableId)
        fail(token, Phrase::ExpectKnownNode);
    return {hasRole ? role->second : NodeSelector::Kind::Node, NodeId{static_cast<std::uint8_t>(id)}};
}

Command Parser::disk() {
    DiskFault out;
    out.nodes = nodes();
    const Text expected = makeText<Phrase::ExpectDiskFault>(faultWords("disk"));
    const Token what = keyword(expected);
    const auto known = parseEnum<DiskFault::Kind>(what.text);
    if (!known) {
        fail(what, expected);
        return out;
    }
    out.kind = *known;
    if (out.kind == DiskFault::Kind::BitRot && !atEnd()) out.zxid = zxidOption(next("zxid="));
    if (out.kind == DiskFault::Kind::Swap) out.swapTarget = nodes();
    if (!out.hasNumericArgument()) return out;
    const Token n = next(Phrase::ExpectNumber);
    constexpr std::uint32_t MaxOperations = 1'000'000;
    if (!number(n.text, out.numericArgument) || out.numericArgument > MaxOperations)
        fail(n, makeText<Phrase::ExpectNumberInRange>(0, MaxOperations));
    return out;
}

Command Parser::fire() {
    FireTimer out;
    const Token timer = keyword(Phrase::ExpectTimerName);
    const auto kind = parseTimerKind(timer.text);
    if (!kind) fail(timer, Phrase::ExpectTimerName);
    out.timer = kind.value_or(out.timer);
    out.nodes = nodes();
    return out;
}

Command Parser::propose() {
    Propose out{nodes(), {}};
    const Token value = next(Phrase::ExpectValue);
    if (value.text.empty() || value.text.size() > MaxValueBytes) fail(value, Phrase::ExpectValue);
    out.value = value.text;
    return out;
}

ConnectionId Parser::connectionId() {
    const Token t = next(Phrase::ExpectConnectionNumber);
    std::uint32_t id = 0;
    if (!number(t.text, id) || id == 0) fail(t, Phrase::ExpectConnectionNumber);
    return ConnectionId{id};
}

Command Parser::connection() {
    const ConnectionId id = connectionId();
    const Token what = keyword(Phrase::ExpectConnectionAction);
    if (what.text == "open") {
        const Token node = next(Phrase::ExpectNode);
        const NodeSelector s = selector(node.text, node);
        if (s.kind != NodeSelector::Kind::Node) fail(node, Phrase::ExpectNodeNumber);
        return OpenClientConnection{id, s.node};
    }
    if (what.text == "send") return SendClientBytes{id, hexBytes(next(Phrase::ExpectHexBytes))};
    if (what.text != "close") fail(what, Phrase::ExpectConnectionAction);
    return CloseClientConnection{id};
}

Command Parser::nameClient() {
    const Token word = keyword("conn");
    if (word.text != "conn") fail(word, "conn");
    const ConnectionId id = connectionId();
    NameClient out{id, clientName()};
    if (!consume("process")) return out;

    const Token process = next(Phrase::ExpectNumber);
    constexpr std::int64_t MaxProcessId = INT32_MAX;
    if (!number(process.text, out.processId) || out.processId < 1 || out.processId > MaxProcessId)
        fail(process, makeText<Phrase::ExpectNumberInRange>(1, MaxProcessId));
    out.program = next("PROGRAM").text;
    if (!consume("label")) return out;

    const Token label = next("LABEL");
    out.processNumber = processNumberOf(label.text);
    if (out.processNumber == 0) fail(label, "LABEL");
    return out;
}

std::string Parser::hexBytes(const Token& token) {
    std::string out;
    out.reserve(token.text.size() / 2);
    for (std::size_t i = 0; i + 1 < token.text.size(); i += 2) {
        const auto byte = parseInteger<std::uint8_t>(std::string_view(token.text).substr(i, 2), 16);
        if (!byte) break;
        out += static_cast<char>(*byte);
    }
    if (out.empty() || out.size() * 2 != token.text.size()) fail(token, Phrase::ExpectHexBytes);
    return out;
}

Result<Command> parse(std::string_view text, const NodeBindings& bindings) {
    auto tokens = tokenize(text);
    QS_TRY(tokens);
    return Parser(std::move(tokens).value(), static_cast<int>(text.size()) + 1, bindings).parseCommand();
}

bool isRoleKeyword(std::string_view word) {
    return std::any_of(RoleKeywords.begin(), RoleKeywords.end(), [&](const auto& w) { return w.first == word; });
}

Result<NodeSelection> parseNodeSelection(std::string_view text, const NodeBindings& bindings) {
    auto tokens = tokenize(text);
    QS_TRY(tokens);
    return Parser(std::move(tokens).value(), static_cast<int>(text.size()) + 1, bindings).parseNodes();
}

}  // namespace qs::command
