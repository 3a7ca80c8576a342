#include "engine/simulation/simulator/given_fields.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <ranges>

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"
#include "engine/base/phrases.h"
#include "engine/simulation/simulator/process.h"

namespace qs::simulator {

namespace {

constexpr std::size_t MaxGivenEntries = 1000;
/// Leaves room for the terms, epochs and rounds of the run.
constexpr std::uint32_t MaxGivenNumber = 1'000'000;
/// The words for no vote or no ballot. The first one is written.
constexpr std::array<std::string_view, 5> WordsForNothing{"none", "null", "nil", "-", "无"};

/// Whether an entry is given as its term, because its position is implied. Otherwise, it is given as its zxid.
bool logsTerms(Protocol protocol) {
    return traitsOf(protocol).hasRequestLog;
}

// --- Typed text

/// Input methods produce full-width forms, and text copied from a sheet has typographic ones. Removes the first
/// character, or the first byte of an unknown one, and returns its ASCII form.
char takeAsAscii(std::string_view& text) {
    constexpr std::array<std::pair<std::string_view, char>, 8> Lookalikes{
        {{"\u3000", ' '}, {"\u00A0", ' '}, {"、", ','}, {"。", '.'}, {"×", 'x'}, {"–", '-'}, {"—", '-'}, {"−", '-'}}};
    for (const auto& [lookalike, ascii] : Lookalikes) {
        if (!text.starts_with(lookalike)) continue;
        text.remove_prefix(lookalike.size());
        return ascii;
    }

    // U+FF01 to U+FF5E are the full-width forms of ASCII. Their UTF-8 sequences have three bytes.
    constexpr std::string_view FirstFullWidth = "\uFF01";
    constexpr std::string_view LastFullWidth = "\uFF5E";
    const std::string_view sequence = text.substr(0, FirstFullWidth.size());
    if (sequence.size() == FirstFullWidth.size() && sequence >= FirstFullWidth && sequence <= LastFullWidth) {
        text.remove_prefix(sequence.size());
        return static_cast<char>(' ' + (sequence[1] == FirstFullWidth[1] ? 0 : 0x40) + (sequence[2] & 0x3F));
    }

    const char out = text.front();
    text.remove_prefix(1);
    return out;
}

/// Returns the text in lower case, with one space between its words. Lists may have any usual brackets and separators,
/// and the parts of "2 : 1 - 5" or "3 x 10" form one word.
std::string normalizeTyped(std::string_view text) {
    constexpr std::string_view Spaces = " \t\r\n";
    constexpr std::string_view Separators = ",;|[](){}";
    constexpr std::string_view Joiners = ":-x.";

    std::string out;
    bool isAfterSpace = false;
    bool isAfterSeparator = false;
    while (!text.empty()) {
        char next = takeAsAscii(text);
        if (next >= 'A' && next <= 'Z') next = static_cast<char>(next - 'A' + 'a');
        if (next == '*') next = 'x';
        if (next == '~') next = '-';

        if (Spaces.contains(next)) {
            isAfterSpace = true;
        } else if (Separators.contains(next)) {
            isAfterSeparator = true;
        } else {
            const bool isJoined = out.empty() || Joiners.contains(out.back()) || Joiners.contains(next);
            if ((isAfterSeparator && !out.empty()) || (isAfterSpace && !isJoined)) out += ' ';
            out += next;
            isAfterSpace = isAfterSeparator = false;
        }
    }
    return out;
}

/// Returns the texts before and after the first separator. The second one is unset if there is no separator.
std::pair<std::string_view, std::optional<std::string_view>> splitOnce(std::string_view text, char separator) {
    const std::size_t at = text.find(separator);
    if (at == std::string_view::npos) return {text, std::nullopt};
    return {text.substr(0, at), text.substr(at + 1)};
}

std::optional<std::uint32_t> parseGivenNumber(std::string_view text) {
    const auto out =
        text.starts_with("0x") ? parseInteger<std::uint32_t>(text.substr(2), 16) : parseInteger<std::uint32_t>(text);
    return out && *out <= MaxGivenNumber ? out : std::nullopt;
}

/// Parses "2:8" or "0x200000008". A counter alone belongs to `impliedEpoch`, if there is one.
std::optional<Zxid> parseGivenZxid(std::string_view text, std::optional<Epoch> impliedEpoch = {}) {
    const std::optional<std::uint32_t> counter = parseInteger<std::uint32_t>(text);
    const std::optional<Zxid> out = counter ? Zxid::of(Epoch{}, *counter) : parseZxid(text);
    if (!out || out->epoch().value > MaxGivenNumber || out->counter() == UINT32_MAX) return std::nullopt;
    if (out->epoch().value > 0) return out;

    if (!impliedEpoch || (text.contains(':') && out->counter() > 0)) return std::nullopt;
    return Zxid::of(*impliedEpoch, out->counter());
}

/// Parses "2", or a name such as "s2" or "node 2". Returns no node unless it is one of `nodes`.
NodeId parseGivenNode(std::string_view text, const NodeSet& nodes) {
    for (const NodeId node : nodes.nodes())
        for (const char* prefix : {"", "s", "n", "p", "node ", "server ", "节点", "节点 "})
            if (text == prefix + toString(node)) return node;
    return {};
}

/// A ballot without a proposer belongs to the first one.
std::optional<Ballot> parseBallot(std::string_view text, const NodeSet& proposers) {
    if (std::ranges::contains(WordsForNothing, text)) return Ballot();

    const auto [roundText, proposerText] = splitOnce(text, '.');
    const std::uint32_t round = parseGivenNumber(roundText).value_or(0);
    if (round == 0 || proposers.empty()) return std::nullopt;

    const NodeId proposer = proposerText ? parseGivenNode(*proposerText, proposers) : proposers.nodes().front();
    return proposer ? std::optional(Ballot::of(round, proposer)) : std::nullopt;
}

// --- Logs

/// Appends a term, or a repeated term such as "3x10". Returns false if the text is neither.
bool appendTerms(std::vector<Zxid>& log, std::string_view text) {
    const auto [termText, countText] = splitOnce(text, 'x');
    const Epoch term{parseGivenNumber(termText).value_or(0)};
    const std::uint32_t count = parseGivenNumber(countText.value_or("1")).value_or(0);
    for (std::uint32_t i = 0; i < count && log.size() <= MaxGivenEntries; ++i)
        log.push_back(Zxid::of(term, static_cast<std::uint32_t>(log.size() + 1)));
    return term.value > 0 && count > 0;
}

/// Appends a zxid, or a range of zxids such as "1:3-5" or "1:3-1:5". Returns false if the text is neither.
bool appendZxids(std::vector<Zxid>& log, std::string_view text) {
    const auto [firstText, lastText] = splitOnce(text, '-');
    const std::optional<Zxid> first = parseGivenZxid(firstText);
    if (!first) return false;

    const std::optional<Zxid> last = lastText ? parseGivenZxid(*lastText, first->epoch()) : first;
    if (!last || last->epoch() != first->epoch() || *last < *first) return false;

    for (Zxid each = *first; each <= *last && log.size() <= MaxGivenEntries; ++each.value)
        log.push_back(each);
    return true;
}

std::string formatLog(const std::vector<Zxid>& log, Protocol protocol) {
    std::vector<std::string> parts;
    for (std::size_t i = 0, first = 0; i < log.size(); ++i) {
        if (logsTerms(protocol)) {
            parts.push_back(toString(log[i].epoch()));
        } else if (i + 1 == log.size() || log[i + 1].epoch() != log[i].epoch()) {
            // One zxid alone would be read as the end of a longer log.
            const bool isRange = i > first || log.size() == 1;
            parts.push_back(toString(log[first]) + (isRange ? fmt::format("-{}", log[i].counter()) : ""));
            first = i + 1;
        }
    }
    return fmt::format("{}", fmt::join(parts, ","));
}

/// Reads the fields, and keeps the first problem.
class GivenFieldReader {
public:
    explicit GivenFieldReader(const SimulatorConfig& config) : m_config(config), m_membership(config.membership()) {}

    std::variant<GivenFields, GivenProblem> read() &&;

private:
    void readField(NodeId node, const std::string& field, const std::string& typed);
    void readNumber(NodeId node, const std::string& field, const std::string& text);
    void readLog(NodeId node, const std::string& text);
    std::string expandLastZxid(NodeId node, const std::string& text);
    void checkOrder(NodeId node);

    bool hasTerms() const { return logsTerms(m_config.protocol); }
    void fail(NodeId node, const std::string& field, const Text& text) {
        if (!m_problem) m_problem = problemAt(m_config, node, field, text);
    }

    const SimulatorConfig& m_config;
    const Membership m_membership;
    GivenFields m_out;
    std::optional<GivenProblem> m_problem;
};

std::variant<GivenFields, GivenProblem> GivenFieldReader::read() && {
    for (const NodeId node : m_membership.allMembers().nodes())
        m_out.disks[node] = {};
    for (const auto& [node, fields] : m_config.given)
        for (const auto& [field, text] : fields)
            readField(node, field, text);

    if (m_problem) return *m_problem;
    return std::move(m_out);
}

void GivenFieldReader::readField(NodeId node, const std::string& field, const std::string& typed) {
    GivenDisk& disk = m_out.disks.at(node);
    if (field == "value" || field == "sent") {
        (field == "value" ? disk.value : disk.sent) = typed;
        if (typed.size() > MaxValueBytes) fail(node, field, makeText<Phrase::GivenValueTooLong>(MaxValueBytes));
        return;
    }

    const std::string text = normalizeTyped(typed);
    if (field == "log") {
        readLog(node, text);
    } else if (field == "down") {
        disk.isDown = text == "on";
        if (!disk.isDown && text != "off") fail(node, field, makeText<Phrase::GivenBadDown>(typed));
    } else if (field == "promised" || field == "accepted") {
        const auto ballot = parseBallot(text, m_config.paxosSettings.rules.proposers);
        (field == "promised" ? disk.promised : disk.accepted) = ballot.value_or(Ballot());
        if (field == "promised") m_out.withPromise.insert(node);
        if (!ballot) fail(node, field, makeText<Phrase::GivenBadBallot>(field, typed));
    } else if (field == "vote") {
        disk.vote = parseGivenNode(text, m_membership.voters);
        m_out.withVote.insert(node);
        const bool isValid = disk.vote || std::ranges::contains(WordsForNothing, std::string_view(text));
        if (!isValid) fail(node, field, makeText<Phrase::GivenBadVote>(typed));
    } else {
        readNumber(node, field, text);
    }
}

void GivenFieldReader::readNumber(NodeId node, const std::string& field, const std::string& text) {
    const std::optional<std::uint32_t> number = parseGivenNumber(text);
    if (!number) return fail(node, field, makeText<Phrase::GivenBadNumber>(field, MaxGivenNumber, text));

    GivenDisk& disk = m_out.disks.at(node);
    if (field == "round") {
        disk.round = *number;
        m_out.withRound.insert(node);
    } else if (field == "currentEpoch") {
        disk.currentEpoch = *number;
        m_out.withCurrentEpoch.insert(node);
    } else {
        disk.term = *number;
        m_out.withTerm.insert(node);
    }
}

void GivenFieldReader::readLog(NodeId node, const std::string& text) {
    if (std::ranges::contains(WordsForNothing, std::string_view(text))) return;

    std::vector<Zxid>& log = m_out.disks.at(node).log;
    const std::string entries = hasTerms() ? text : expandLastZxid(node, text);
    for (const auto word : std::views::split(entries, ' ')) {
        const std::string entry(word.begin(), word.end());
        const std::size_t index = log.size() + 1;
        const bool isValid = hasTerms() ? appendTerms(log, entry) : appendZxids(log, entry);
        if (!isValid) {
            return fail(node, "log",
                        hasTerms() ? makeText<Phrase::GivenBadTerm>(index, entry)
                                   : makeText<Phrase::GivenBadZxid>(index, entry));
        }
        if (log.size() > MaxGivenEntries) return fail(node, "log", makeText<Phrase::GivenLogTooLong>(MaxGivenEntries));
    }
    checkOrder(node);
}

/// Questions about ZooKeeper give only the last zxid, and often without its epoch. It stands for its epoch up to there.
std::string GivenFieldReader::expandLastZxid(NodeId node, const std::string& text) {
    if (text == "0" || parseZxid(text) == Zxid()) return {};

    const std::optional<Zxid> last = parseGivenZxid(text, Epoch{1});
    const std::uint32_t firstCounter = m_config.zxidCounterAtEpochStart + 1;
    if (!last || last->counter() < firstCounter) return text;

    if (last->epoch().value > 1) m_out.withOnlyLastZxid.insert(node);
    return fmt::format("{}:{}-{}", last->epoch().value, firstCounter, last->counter());
}

void GivenFieldReader::checkOrder(NodeId node) {
    const std::vector<Zxid>& log = m_out.disks.at(node).log;
    for (std::size_t i = 0; i < log.size(); ++i) {
        const Zxid previous = i == 0 ? Zxid() : log[i - 1];
        const bool goesBack = log[i].epoch() < previous.epoch();
        if (hasTerms()) {
            if (goesBack) fail(node, "log", makeText<Phrase::GivenTermDecreases>(i + 1, i));
            continue;
        }

        const std::uint32_t counter =
            log[i].epoch() == previous.epoch() ? previous.counter() : m_config.zxidCounterAtEpochStart;
        const Zxid expected = Zxid::of(log[i].epoch(), counter + 1);
        if (log[i].counter() == 0) fail(node, "log", makeText<Phrase::GivenZxidWithoutCounter>(i + 1, log[i]));
        if (log[i] <= previous) fail(node, "log", makeText<Phrase::GivenZxidDecreases>(i + 1, log[i], previous));
        if (log[i] != expected) fail(node, "log", makeText<Phrase::GivenZxidGap>(i + 1, log[i], expected));
    }
}

}  // namespace

std::variant<GivenFields, GivenProblem> readGivenFields(const SimulatorConfig& config) {
    return GivenFieldReader(config).read();
}

bool hasOmissions(const GivenFields& fields, const SimulatorConfig& config) {
    const NodeSet& withOther = logsTerms(config.protocol) ? fields.withVote : fields.withCurrentEpoch;
    const NodeSet complete = fields.withTerm.intersect(withOther).without(fields.withOnlyLastZxid);
    return traitsOf(config.protocol).hasLeader && complete != config.membership().allMembers();
}

std::string formatGivenField(const GivenDisk& disk, std::string_view field, Protocol protocol) {
    const auto orNothing = [](auto value) { return value ? toString(value) : std::string(WordsForNothing.front()); };
    if (field == "log") return formatLog(disk.log, protocol);
    if (field == "vote") return orNothing(disk.vote);
    if (field == "promised") return orNothing(disk.promised);
    if (field == "accepted") return orNothing(disk.accepted);
    if (field == "value") return disk.value;
    if (field == "sent") return disk.sent;
    if (field == "down") return disk.isDown ? "on" : "off";
    if (field == "round") return std::to_string(disk.round);
    if (field == "currentEpoch") return std::to_string(disk.currentEpoch);
    return std::to_string(disk.term);
}

GivenProblem problemAt(const SimulatorConfig& config, NodeId node, const std::string& field, const Text& text) {
    return {.node = node, .field = field, .text = makeText<Phrase::GivenAtNode>(config.nameOf(node), text)};
}

}  // namespace qs::simulator
