#include "engine/simulation/scenario/line_reader.h"

#include <algorithm>

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"
#include "engine/base/phrases.h"
#include "engine/base/utf8.h"
#include "engine/trace/command/select.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::scenario {

using command::Token;

namespace {

/// Returns the column that was passed to command::errorAtColumn(), or 1 for any other error.
int columnOf(const Error& e) {
    if (e.location.phrase != Phrase::Column) return 1;
    return parseInteger<int>(e.location.parts.front().english).value_or(1);
}

bool isLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/// Returns an error message if the selection names a node or role that the ensemble can never have, or an empty string
/// otherwise.
std::string missingNode(const simulator::SimulatorConfig& ensemble, const command::NodeSelection& nodes) {
    command::NodeRoles whole{ensemble.membership(), {}, {}, {}};
    const NodeSet& voters = whole.membership.voters;
    whole.leader = voters.nodes().front();
    whole.followers = voters;
    if (traitsOf(ensemble.protocol).hasRoles) whole.paxos = ensemble.paxosSettings.rules;
    command::NodeSelection named = nodes;
    named.excluded.clear();  // Ignore exclusions, because a name that is bound at run time may refer to any node.
    // Sites are also defined at run time.
    std::erase_if(named.set, [](const auto& each) { return each.kind == command::NodeSelector::Kind::Site; });
    if (named.set.empty()) return {};

    const auto found = command::select(whole, named);
    return found ? std::string() : found.error().text.english;
}

}  // namespace

std::optional<std::uint64_t> parseNumber(std::string_view text, std::uint64_t min, std::uint64_t max) {
    const auto n = parseInteger<std::uint64_t>(text);
    return n && *n >= min && *n <= max ? n : std::nullopt;
}

std::vector<std::string_view> splitAt(char separator, std::string_view text) {
    std::vector<std::string_view> out;
    for (std::size_t end = text.find(separator); end != std::string_view::npos; end = text.find(separator)) {
        out.push_back(text.substr(0, end));
        text.remove_prefix(end + 1);
    }
    out.push_back(text);
    return out;
}

bool isParameterChar(char c) {
    return isLetter(c) || (c >= '0' && c <= '9');
}

LineReader::LineReader(std::string_view line, int number, const command::NodeBindings& names,
                       const std::vector<ScenarioParameter>& parameters, const simulator::SimulatorConfig* ensemble,
                       std::size_t expansion)
    : m_number(number),
      m_names(names),
      m_ensemble(ensemble),
      m_endColumn(static_cast<int>(line.size()) + 1),
      m_expansion(expansion) {
    if (const auto bad = findInvalidUtf8(line)) {
        failAt(static_cast<int>(*bad) + 1, "invalid UTF-8");
        return;
    }
    auto tokens = command::tokenize(line, true);
    if (tokens) {
        m_tokens = std::move(tokens).value();
        for (Token& t : m_tokens)
            replaceParameters(t, parameters);
    } else {
        failAt(columnOf(tokens.error()), tokens.error().text.english);
    }
}

/// Replaces each $NAME in the token with the parameter's value. The result remains a single token, and is treated as
/// quoted if it is empty or contains whitespace.
void LineReader::replaceParameters(Token& token, const std::vector<ScenarioParameter>& parameters) {
    const std::string_view text = token.text;
    std::string out;
    std::size_t copied = 0;
    for (std::size_t at = text.find('$'); at != text.npos; at = text.find('$', at + 1)) {
        std::size_t end = at + 1;
        while (end < text.size() && isParameterChar(text[end]))
            ++end;
        const auto known = std::ranges::find(parameters, text.substr(at + 1, end - at - 1), &ScenarioParameter::name);
        if (known == parameters.end()) continue;
        if (!tryAddExpansionBytes(token, known->value.size())) return;
        out.append(text.substr(copied, at - copied)).append(known->value);
        copied = end;
    }
    if (copied == 0) return;
    token.text = std::move(out.append(text.substr(copied)));
    if (token.text.empty() || token.text.find_first_of(" \t") != std::string::npos) token.quoted = true;
}

bool LineReader::tryAddExpansionBytes(const Token& at, std::uint64_t bytes) {
    if (bytes > MaxExpansionBytes - m_expansion) {
        fail(at, fmt::format("param, repeat and branch expand the file by more than the limit of {} MiB",
                             MaxExpansionBytes >> 20U));
        return false;
    }
    m_expansion += bytes;
    return true;
}

void LineReader::failAt(int column, std::string text) {
    // Error messages are truncated because they can quote a huge token.
    constexpr std::size_t MaxMessageBytes = 1000;
    if (text.size() > MaxMessageBytes) text.replace(MaxMessageBytes, text.npos, "...");
    if (!m_error) m_error = Error{fmt::format("{}:{}", m_number, column), std::move(text)};
}

void LineReader::fail(const Token& at, const std::string& text) {
    failAt(at.column, text);
}

void LineReader::failExpected(const Token& found, std::string_view what) {
    fail(found, fmt::format("expected {}, found {}", what, command::quote(found.text)));
}

void LineReader::failInvalidValue(const Token& found, std::string_view key, std::string_view what) {
    fail(found, fmt::format("{} must be {}, found {}", key, what, command::quote(found.text.substr(key.size() + 1))));
}

void LineReader::failAtNextToken(const std::string& text) {
    if (atEnd()) return failAt(m_endColumn, text + ", found the end of the line");
    fail(m_tokens[m_at], text + ", found " + command::quote(m_tokens[m_at].text));
}

void LineReader::expectEnd() {
    if (!atEnd()) failAtNextToken("expected the end of the line");
}

Token LineReader::nextToken(const std::string& expected) {
    if (!atEnd()) return m_tokens[m_at++];
    failAtNextToken("expected " + expected);
    return peekToken();
}

Token LineReader::peekToken() const {
    return atEnd() ? Token{"", m_endColumn, false} : m_tokens[m_at];
}

bool LineReader::consume(std::string_view word) {
    if (atEnd() || m_tokens[m_at].quoted || m_tokens[m_at].text != word) return false;
    ++m_at;
    return true;
}

std::optional<Token> LineReader::extractKeyValueToken(std::string_view key) {
    if (atEnd()) return std::nullopt;
    const auto rest = m_tokens.begin() + static_cast<std::ptrdiff_t>(m_at);
    const auto found = std::find_if(rest, m_tokens.end(), [&](const Token& t) { return hasKey(t, key); });
    if (found == m_tokens.end()) return std::nullopt;
    Token out = std::move(*found);
    m_tokens.erase(found);
    return out;
}

VirtualTime LineReader::readDuration() {
    const Token t = nextToken("a duration such as 500ms or 3s");
    const auto d = parseDuration(t.text);
    if (!d) failExpected(t, "a duration such as 500ms or 3s, at most 1000 days");
    return d.value_or(VirtualTime{});
}

std::uint64_t LineReader::readNumber(const std::string& expected, std::uint64_t low, std::uint64_t high) {
    const Token t = nextToken(expected);
    const auto n = parseNumber(t.text, low, high);
    if (!n) failExpected(t, fmt::format("{} from {} to {}", expected, low, high));
    return n.value_or(low);
}

void LineReader::expectSupported(command::KeywordKind kind, const Token& word) {
    if (!m_ensemble) return;
    const auto foreign =
        command::findUnsupportedKeyword(m_ensemble->protocol, kind, word.text.substr(0, word.text.find('=')));
    if (foreign) fail(word, foreign->error.english);
}

/// If `foreign` is set, reports an error at the first token from index `from` onward that contains the unsupported
/// keyword.
void LineReader::expectSupported(const std::optional<command::UnsupportedKeyword>& foreign, std::size_t from) {
    if (!foreign) return;
    const auto begin = m_tokens.begin() + static_cast<std::ptrdiff_t>(from);
    const auto at = std::find_if(begin, m_tokens.end(),
                                 [&](const Token& t) { return !t.quoted && t.text.contains(foreign->keyword); });
    fail(at == m_tokens.end() ? *begin : *at, foreign->error.english);
}

std::string LineReader::readNodes() {
    const Token first = peekToken();
    const std::size_t from = m_at;
    std::string selector;
    const auto more = [&](const std::string& expected) {
        selector += (selector.empty() ? "" : " ") + command::quoteIfNeeded(nextToken(expected).text);
    };
    const bool any = consume("any");
    if (any) selector = "any";
    const auto isSet = [&](const Token& t) { return command::parseNodeSelection(t.text, m_names).ok(); };
    if (!any || (!atEnd() && !peekToken().quoted && peekToken().text != "not" && isSet(peekToken()))) more("a node");
    if (consume("not")) {
        selector += " not";
        more("the nodes to exclude");
    }
    if (error()) return selector;
    const auto parsed = command::parseNodeSelection(selector, m_names);
    if (!parsed) {
        failExpected(first, "nodes (1 to 63, leader, followers, all, any or a bound name)");
    } else if (m_ensemble) {
        expectSupported(command::findUnsupportedKeyword(m_ensemble->protocol, *parsed), from);
        if (const std::string problem = m_allowsAnyNode ? "" : missingNode(*m_ensemble, *parsed); !problem.empty())
            fail(first, problem);
    }
    return selector;
}

MessageKind LineReader::readMessageKind() {
    const Token t = nextToken("a message type such as PROPOSAL");
    const auto kind = parseMessageKind(t.text);
    if (!kind || *kind == MessageKind::End) failExpected(t, "a message type such as PROPOSAL");
    expectSupported(command::KeywordKind::Message, t);
    return kind.value_or(MessageKind::Proposal);
}

std::string LineReader::readName() {
    const Token t = nextToken("a name");
    const bool good = command::isValidClientName(t.text) && !t.text.contains('.') && isLetter(t.text.front()) &&
                      t.text != "any" && t.text != "not" && !command::isRoleKeyword(t.text);
    if (!good) failExpected(t, "a name such as A");
    return t.text;
}

std::string LineReader::readClientName() {
    const Token t = nextToken("a client name");
    if (!command::isValidClientName(t.text))
        failExpected(t, "a client name containing only letters, digits, periods, _ and -");
    return t.text;
}

std::string LineReader::readExpectedResult() {
    constexpr const char* Expected = "ok, ConnectionLoss, refused or an error name such as NoNode";
    const Token t = nextToken(Expected);
    if (t.text != "ConnectionLoss" && t.text != "refused" && !tree::parseErrorCode(t.text)) failExpected(t, Expected);
    return t.text;
}

RunCommand LineReader::readCommand() {
    std::string text;
    std::vector<int> starts;  // The column in `text` at which each word of the command starts.
    const std::size_t first = m_at;
    for (; !atEnd(); ++m_at) {
        const Token& t = m_tokens[m_at];
        if (!text.empty()) text += ' ';
        starts.push_back(static_cast<int>(text.size()) + 1);
        text += t.quoted ? command::quote(t.text) : t.text;
    }
    if (starts.empty()) {
        failAtNextToken("expected a command");
        return {text};
    }
    const auto parsed = command::parse(text, m_names);
    if (!parsed) {
        const int column = columnOf(parsed.error());
        std::size_t word = starts.size() - 1;
        while (word > 0 && starts[word] > column)
            --word;
        const bool beyond = column > static_cast<int>(text.size());
        failAt(beyond ? m_endColumn : m_tokens[first + word].column, parsed.error().text.english);
    } else if (m_ensemble) {
        expectSupported(command::findUnsupportedKeyword(m_ensemble->protocol, *parsed), first);
        m_hasAddedServer = std::holds_alternative<command::AddServer>(*parsed);
    }

    const auto* open = parsed ? std::get_if<command::OpenClientConnection>(&*parsed) : nullptr;
    return {.text = text, .openedConnection = open ? open->connection : ConnectionId{}};
}

bool LineReader::hasKey(const Token& t, std::string_view key) {
    return t.text.size() > key.size() && t.text.starts_with(key) && t.text[key.size()] == '=';
}

std::string LineReader::readValue(std::string_view key) {
    const std::string expected = std::string(key) + (key == "path" ? "=/..." : "=...");
    const Token t = nextToken(expected);
    if (!hasKey(t, key)) {
        failExpected(t, expected);
        return {};
    }
    std::string value = t.text.substr(key.size() + 1);
    if (key == "path" && !value.starts_with('/')) failExpected(t, expected);
    if (!t.quoted && value.contains('"')) {
        fail(t, "quote the whole setting, as in \"" + std::string(key) + "=a b\"");
    }
    return value;
}

std::uint64_t LineReader::parseNumberValue(const Token& t, std::string_view key, std::uint64_t low,
                                           std::uint64_t high) {
    const auto n = parseNumber(t.text.substr(key.size() + 1), low, high);
    if (!n) failInvalidValue(t, key, fmt::format("a number from {} to {}", low, high));
    return n.value_or(low);
}

VirtualTime LineReader::parseDurationValue(const Token& t, std::string_view key) {
    const auto d = parseDuration(t.text.substr(key.size() + 1));
    if (d && d->us > 0) return *d;
    failInvalidValue(t, key, "a duration such as 10ms");
    return VirtualTime{1};
}

}  // namespace qs::scenario
