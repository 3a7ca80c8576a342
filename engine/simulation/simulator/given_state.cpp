#include "engine/simulation/simulator/given_state.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"
#include "engine/base/phrases.h"
#include "engine/simulation/simulator/process.h"

namespace qs::simulator {

namespace {

constexpr std::size_t MaxGivenEntries = 1000;
/// Leaves room for the terms, epochs and rounds of the run.
constexpr std::uint32_t MaxGivenNumber = 1'000'000;
/// The word for no vote or no ballot.
constexpr std::string_view Nothing = "none";

/// Whether an entry is given as its term, because its position is implied. Otherwise, it is given as its zxid.
bool logsTerms(Protocol protocol) {
    return traitsOf(protocol).hasRequestLog;
}

std::optional<std::uint32_t> parseGivenNumber(std::string_view text, std::uint32_t max = MaxGivenNumber) {
    const auto out = parseInteger<std::uint32_t>(text);
    return out && *out <= max ? out : std::nullopt;
}

/// Returns the texts before and after the first separator. The second one is unset if there is no separator.
std::pair<std::string_view, std::optional<std::string_view>> splitOnce(std::string_view text, char separator) {
    const std::size_t at = text.find(separator);
    if (at == std::string_view::npos) return {text, std::nullopt};
    return {text.substr(0, at), text.substr(at + 1)};
}

/// Appends a term, or a repeated term such as "3x10". Returns false if the text is neither.
bool appendTerms(std::vector<Zxid>& log, std::string_view text) {
    const auto [termText, countText] = splitOnce(text, 'x');
    const Epoch term{parseGivenNumber(termText).value_or(0)};
    const std::uint32_t count = parseGivenNumber(countText.value_or("1")).value_or(0);
    for (std::uint32_t i = 0; i < count && log.size() <= MaxGivenEntries; ++i)
        log.push_back(Zxid::of(term, static_cast<std::uint32_t>(log.size() + 1)));
    return term.value > 0 && count > 0;
}

/// Appends a zxid, or a range of zxids such as "1:3-5". Returns false if the text is neither.
bool appendZxids(std::vector<Zxid>& log, std::string_view text) {
    const auto [epochText, counters] = splitOnce(text, ':');
    const std::uint32_t epoch = parseGivenNumber(epochText).value_or(0);
    if (epoch == 0 || !counters) return false;

    const auto [firstText, lastText] = splitOnce(*counters, '-');
    const auto first = parseGivenNumber(firstText, UINT32_MAX - 1);
    const auto last = parseGivenNumber(lastText.value_or(firstText), UINT32_MAX - 1);
    if (!first || last < first) return false;

    for (std::uint32_t counter = *first; counter <= *last && log.size() <= MaxGivenEntries; ++counter)
        log.push_back(Zxid::of(Epoch{epoch}, counter));
    return true;
}

/// A ballot without a proposer belongs to the first one.
std::optional<Ballot> parseBallot(std::string_view text, NodeSet proposers) {
    if (text == Nothing) return Ballot();

    const auto [roundText, proposerText] = splitOnce(text, '.');
    const std::uint32_t round = parseGivenNumber(roundText).value_or(0);
    for (const NodeId proposer : proposers.nodes())
        if (round > 0 && (!proposerText || *proposerText == toString(proposer))) return Ballot::of(round, proposer);
    return std::nullopt;
}

std::uint32_t lastEpochOf(const GivenDisk& disk) {
    return disk.log.empty() ? 0 : disk.log.back().epoch().value;
}

/// A proposal that an acceptor has accepted, or that a proposer has sent.
struct GivenProposal {
    NodeId node;
    std::string field;  ///< The field that has the value.
    Ballot ballot;
    std::string value;
};

/// Reads the fields, fills in the defaults, and keeps the first problem.
class Resolver {
public:
    explicit Resolver(const SimulatorConfig& config) : m_config(config), m_membership(config.membership()) {}

    std::variant<GivenDisks, GivenProblem> resolve() &&;

private:
    void readField(NodeId node, const std::string& field, std::string_view text);
    void readLog(NodeId node, std::string_view text);
    void checkOrder(NodeId node);
    void checkLogsMatch();
    void resolveTerms();
    void resolveVotes();
    void checkQuorumOf(NodeId holder);
    void resolveBallots();
    void resolvePromises(Ballot highest);
    void checkProposal(const GivenProposal& proposal, const std::vector<GivenProposal>& all);

    bool hasTerms() const { return logsTerms(m_config.protocol); }
    const char* termField() const { return hasTerms() ? "term" : "acceptedEpoch"; }
    bool isGiven(NodeId node, const std::string& field) const {
        return m_config.given.contains(node) && m_config.given.at(node).contains(field);
    }
    /// Returns the highest term or epoch that has had a leader, as far as this disk shows.
    static std::uint32_t provenTermOf(const GivenDisk& disk) { return std::max(lastEpochOf(disk), disk.currentEpoch); }
    template <class Predicate>
    NodeSet nodesWhere(Predicate holds) const {
        NodeSet out;
        for (const auto& [node, disk] : m_disks)
            if (holds(disk)) out.insert(node);
        return out;
    }
    bool hasPromises(Ballot ballot) const {
        return m_config.paxosSettings.rules.isQuorum(
            nodesWhere([ballot](const GivenDisk& each) { return each.promised >= ballot; }));
    }
    void fail(NodeId node, const std::string& field, const Text& text) {
        if (!m_problem) m_problem = {node, field, makeText<Phrase::GivenAtNode>(m_config.nameOf(node), text)};
    }

    const SimulatorConfig& m_config;
    const Membership m_membership;
    GivenDisks m_disks;
    std::optional<GivenProblem> m_problem;
};

std::variant<GivenDisks, GivenProblem> Resolver::resolve() && {
    for (const NodeId node : m_membership.allMembers().nodes())
        m_disks[node] = {};
    for (const auto& [node, fields] : m_config.given)
        for (const auto& [field, text] : fields)
            readField(node, field, text);

    if (traitsOf(m_config.protocol).hasRoles) {
        resolveBallots();
    } else {
        checkLogsMatch();
        resolveTerms();
    }

    if (m_problem) return *m_problem;
    return std::move(m_disks);
}

// --- Fields

void Resolver::readField(NodeId node, const std::string& field, std::string_view text) {
    GivenDisk& disk = m_disks.at(node);
    if (field == "log") return readLog(node, text);

    if (field == "down") {
        disk.isDown = text == "on";
        if (!disk.isDown && text != "off") fail(node, field, makeText<Phrase::GivenBadDown>(std::string(text)));
    } else if (field == "value" || field == "sent") {
        (field == "value" ? disk.value : disk.sent) = text;
        if (text.size() > MaxValueBytes) fail(node, field, makeText<Phrase::GivenValueTooLong>(MaxValueBytes));
    } else if (field == "promised" || field == "accepted") {
        const auto ballot = parseBallot(text, m_config.paxosSettings.rules.proposers);
        (field == "promised" ? disk.promised : disk.accepted) = ballot.value_or(Ballot());
        if (!ballot) fail(node, field, makeText<Phrase::GivenBadBallot>(field, std::string(text)));
    } else if (field == "vote") {
        for (const NodeId voter : m_membership.voters.nodes())
            if (text == toString(voter)) disk.vote = voter;
        if (!disk.vote && text != Nothing) fail(node, field, makeText<Phrase::GivenBadVote>(std::string(text)));
    } else {
        const auto number = parseGivenNumber(text);
        if (field == "round") disk.round = number.value_or(0);
        if (field == "currentEpoch") disk.currentEpoch = number.value_or(0);
        if (field == termField()) disk.term = number.value_or(0);
        if (!number) fail(node, field, makeText<Phrase::GivenBadNumber>(field, MaxGivenNumber, std::string(text)));
    }
}

/// Questions about ZooKeeper give only the last zxid, and often without its epoch. It stands for its epoch up to there.
std::string expandLastZxid(std::string_view text, std::uint32_t firstCounter) {
    const auto [epoch, counter] = splitOnce(text, ':');
    if (!parseGivenNumber(counter.value_or(epoch)) || !parseGivenNumber(epoch)) return std::string(text);
    if (counter.value_or(epoch) == "0") return counter && epoch != "0" ? std::string(text) : std::string();
    return fmt::format("{}:{}-{}", counter ? epoch : "1", firstCounter, counter.value_or(epoch));
}

/// Commas and spaces separate the entries.
void Resolver::readLog(NodeId node, std::string_view text) {
    const std::string entries =
        hasTerms() ? std::string(text) : expandLastZxid(text, m_config.zxidCounterAtEpochStart + 1);
    text = entries;

    std::vector<Zxid>& log = m_disks.at(node).log;
    while (!text.empty()) {
        const std::string entry(text.substr(0, text.find_first_of(", ")));
        text.remove_prefix(std::min(entry.size() + 1, text.size()));
        if (entry.empty()) continue;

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

// --- Raft and ZAB

void Resolver::checkOrder(NodeId node) {
    const std::vector<Zxid>& log = m_disks.at(node).log;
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
        if (log[i] <= previous) fail(node, "log", makeText<Phrase::GivenZxidDecreases>(i + 1, log[i], previous));
        if (log[i] != expected) fail(node, "log", makeText<Phrase::GivenZxidGap>(i + 1, log[i], expected));
    }
}

/// One leader has created all entries of a term, so they follow the same entry in every log. By induction, that is Log
/// Matching.
void Resolver::checkLogsMatch() {
    struct Start {
        NodeId node;
        std::size_t index = 0;
        Zxid predecessor;
    };
    std::map<Epoch, Start> starts;
    for (const auto& [node, disk] : m_disks) {
        for (std::size_t i = 0; i < disk.log.size(); ++i) {
            const Zxid predecessor = i == 0 ? Zxid() : disk.log[i - 1];
            const Epoch epoch = disk.log[i].epoch();
            if (epoch == predecessor.epoch()) continue;

            const Start& first = starts.try_emplace(epoch, Start{node, i + 1, predecessor}).first->second;
            if (first.predecessor == predecessor) continue;

            fail(node, "log",
                 hasTerms()
                     ? makeText<Phrase::GivenLogsDiffer>(epoch.value, i + 1, first.node, first.index)
                     : makeText<Phrase::GivenHistoriesDiffer>(disk.log[i], predecessor, first.node, first.predecessor));
        }
    }
}

void Resolver::resolveTerms() {
    for (auto& [node, disk] : m_disks)
        if (!hasTerms() && !isGiven(node, "currentEpoch")) disk.currentEpoch = lastEpochOf(disk);

    // Of the nodes that show the highest term, the one with the longest log was probably its leader.
    const auto rankOf = [](const auto& each) { return std::pair(provenTermOf(each.second), each.second.log.size()); };
    const NodeId holder = std::ranges::max_element(m_disks, {}, rankOf)->first;
    const std::uint32_t highest = provenTermOf(m_disks.at(holder));
    for (auto& [node, disk] : m_disks) {
        if (!isGiven(node, termField())) disk.term = highest;
        if (disk.term < provenTermOf(disk)) {
            fail(node, termField(),
                 hasTerms() ? makeText<Phrase::GivenTermBehindLog>(disk.log.size(), provenTermOf(disk), disk.term)
                            : makeText<Phrase::GivenEpochBehind>(provenTermOf(disk), disk.term));
        }
    }

    if (hasTerms()) resolveVotes();
    if (highest > 0) checkQuorumOf(holder);
}

/// Unless its vote is given, a node has voted for the leader of its term, if the logs show that there was one.
void Resolver::resolveVotes() {
    for (const auto& [node, disk] : m_disks) {
        if (disk.vote && !isGiven(disk.vote, "term"))
            m_disks.at(disk.vote).term = std::max(m_disks.at(disk.vote).term, disk.term);
    }

    for (auto& [node, disk] : m_disks) {
        if (disk.vote && disk.term == 0) fail(node, "vote", makeText<Phrase::GivenVoteWithoutTerm>());
        if (disk.vote && m_disks.at(disk.vote).term < disk.term)
            fail(node, "vote", makeText<Phrase::GivenCandidateBehind>(disk.vote, disk.term));
        if (isGiven(node, "vote") || disk.term == 0) continue;

        std::pair<std::size_t, bool> best;
        for (const auto& [other, theirs] : m_disks) {
            const bool namesLeader = isGiven(other, "vote") && theirs.term == disk.term && theirs.vote;
            const std::pair rank(theirs.log.size(), namesLeader);
            if (lastEpochOf(theirs) != disk.term || rank <= best) continue;
            best = rank;
            disk.vote = namesLeader ? theirs.vote : other;
        }
    }
}

/// Without that quorum, the holder's term or epoch could get a second leader.
void Resolver::checkQuorumOf(NodeId holder) {
    const std::uint32_t term = provenTermOf(m_disks.at(holder));
    for (const NodeId leader : m_membership.voters.nodes()) {
        const auto mayHaveElected = [&](const GivenDisk& each) {
            return each.term > term || (each.term == term && (!hasTerms() || each.vote == leader));
        };
        if (m_membership.isQuorum(nodesWhere(mayHaveElected))) return;
    }
    fail(holder, "log",
         hasTerms() ? makeText<Phrase::GivenTermWithoutQuorum>(m_disks.at(holder).log.size(), term)
                    : makeText<Phrase::GivenEpochWithoutQuorum>(term));
}

// --- Paxos

void Resolver::resolveBallots() {
    // A proposer must never use a ballot twice.
    for (const auto& [node, disk] : m_disks) {
        for (const Ballot ballot : {disk.promised, disk.accepted}) {
            if (!ballot) continue;
            GivenDisk& proposer = m_disks.at(ballot.proposer());
            if (!proposer.sent.empty() && isGiven(ballot.proposer(), "round") && proposer.round < ballot.round())
                fail(ballot.proposer(), "round", makeText<Phrase::GivenLaterBallot>(ballot));
            proposer.round = std::max(proposer.round, ballot.round());
        }
    }

    std::vector<GivenProposal> proposals;
    for (const auto& [node, disk] : m_disks) {
        if (!disk.accepted != disk.value.empty())
            fail(node, disk.accepted ? "value" : "accepted", makeText<Phrase::GivenHalfProposal>());
        if (!disk.sent.empty() && disk.round == 0) fail(node, "sent", makeText<Phrase::GivenSentWithoutRound>());

        if (disk.accepted) proposals.push_back({node, "value", disk.accepted, disk.value});
        if (!disk.sent.empty()) proposals.push_back({node, "sent", Ballot::of(disk.round, node), disk.sent});
    }
    if (proposals.empty() || m_problem) return;

    resolvePromises(std::ranges::max(proposals, {}, &GivenProposal::ballot).ballot);
    for (const GivenProposal& each : proposals)
        checkProposal(each, proposals);
}

/// Unless its promise is given, an acceptor has seen the highest proposal only if that proposal needs it for a quorum.
void Resolver::resolvePromises(Ballot highest) {
    std::vector<NodeId> open;
    for (const NodeId node : m_membership.voters.nodes()) {
        GivenDisk& disk = m_disks.at(node);
        if (!isGiven(node, "promised")) {
            disk.promised = disk.accepted;
            open.push_back(node);
        } else if (disk.promised < disk.accepted) {
            const std::string promised = formatGivenField(disk, "promised", m_config.protocol);
            fail(node, "promised", makeText<Phrase::GivenPromiseBelowVote>(promised, disk.accepted));
        }
    }

    std::ranges::stable_sort(open, {}, [this](NodeId node) { return m_disks.at(node).accepted; });
    for (const NodeId node : open)
        if (!hasPromises(highest)) m_disks.at(node).promised = highest;
}

void Resolver::checkProposal(const GivenProposal& proposal, const std::vector<GivenProposal>& all) {
    const auto& [node, field, ballot, value] = proposal;
    if (!hasPromises(ballot)) fail(node, field, makeText<Phrase::GivenBallotWithoutQuorum>(ballot));

    for (const GivenProposal& other : all) {
        if (other.value == value) continue;
        if (other.ballot == ballot)
            fail(node, field, makeText<Phrase::GivenTwoValues>(ballot, m_config.nameOf(other.node)));

        // If the earlier ballot can still succeed, each quorum that has promised this one has reported its value.
        const NodeSet voters = nodesWhere(
            [&other](const GivenDisk& each) { return each.accepted == other.ballot || each.promised <= other.ballot; });
        if (other.ballot < ballot && m_config.paxosSettings.rules.isQuorum(voters))
            fail(node, field, makeText<Phrase::GivenIgnoresChosen>(ballot, other.value, other.ballot));
    }
}

}  // namespace

std::vector<std::string> givenFieldsOf(const SimulatorConfig& config, NodeId node) {
    const ProtocolTraits& traits = traitsOf(config.protocol);
    if (traits.hasZooKeeperFormats) return {"log", "currentEpoch", "acceptedEpoch", "down"};
    if (config.variant.isBasic()) return {"log", "term", "vote", "down"};
    if (!traits.hasRoles) return {};

    std::vector<std::string> out;
    if (config.paxosSettings.rules.acceptors.contains(node)) out = {"promised", "accepted", "value", "down"};
    if (config.paxosSettings.rules.proposers.contains(node)) out.insert(out.end(), {"round", "sent"});
    return out;
}

std::variant<GivenDisks, GivenProblem> resolveGivenState(const SimulatorConfig& config) {
    return Resolver(config).resolve();
}

std::string formatGivenField(const GivenDisk& disk, std::string_view field, Protocol protocol) {
    const auto orNothing = [](auto value) { return value ? toString(value) : std::string(Nothing); };
    if (field == "vote") return orNothing(disk.vote);
    if (field == "promised") return orNothing(disk.promised);
    if (field == "accepted") return orNothing(disk.accepted);
    if (field == "value") return disk.value;
    if (field == "sent") return disk.sent;
    if (field == "down") return disk.isDown ? "on" : "off";
    if (field == "round") return std::to_string(disk.round);
    if (field == "currentEpoch") return std::to_string(disk.currentEpoch);
    if (field != "log") return std::to_string(disk.term);

    std::vector<std::string> entries;
    entries.reserve(disk.log.size());
    for (const Zxid each : disk.log)
        entries.push_back(logsTerms(protocol) ? toString(each.epoch()) : toString(each));
    return fmt::format("{}", fmt::join(entries, ","));
}

ElectionOutlook outlookOf(const GivenDisks& disks, const SimulatorConfig& config) {
    const Membership membership = config.membership();
    ElectionOutlook out;
    for (const NodeId candidate : membership.voters.nodes()) {
        if (disks.at(candidate).isDown) continue;

        NodeSet& supporters = out.supporters[candidate];
        for (const NodeId voter : membership.voters.nodes())
            if (!disks.at(voter).isDown && wouldVoteFor(voter, candidate, disks, config.protocol))
                supporters.insert(voter);
        if (!membership.isQuorum(supporters) || membership.weightOf(candidate) == 0) continue;

        const std::vector<Zxid>& log = disks.at(candidate).log;
        if (out.possibleLeaders.empty()) out.commonLog = log;
        out.commonLog.erase(std::ranges::mismatch(out.commonLog, log).in1, out.commonLog.end());
        out.possibleLeaders.insert(candidate);
    }
    return out;
}

}  // namespace qs::simulator
