#include "engine/simulation/compare/deployment.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <numeric>
#include <span>

#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/simulation/scenario/line_reader.h"

namespace qs::compare {

namespace {

using command::Token;
using scenario::LineReader;
using scenario::splitAt;

std::optional<Deployment::Counts> parseCounts(std::string_view text) {
    const std::vector<std::string_view> parts = splitAt('+', text);
    if (parts.size() > Sites::MaxCount) return std::nullopt;

    Deployment::Counts out{};
    for (std::size_t site = 0; site < parts.size(); ++site) {
        const auto count = scenario::parseNumber(parts[site], 0, NodeId::MaxTraceableId);
        if (!count) return std::nullopt;
        out[site] = static_cast<int>(*count);
    }
    return out;
}

std::string formatCounts(const Deployment::Counts& counts) {
    std::span<const int> shown = counts;
    while (shown.size() > 1 && shown.back() == 0)
        shown = shown.first(shown.size() - 1);
    return fmt::format("{}", fmt::join(shown, "+"));
}

/// Parses one to three times into the beginning of `out`. Returns false if the text is invalid.
bool parseRoundTrips(std::string_view text, Sites::RoundTrips& out) {
    const std::vector<std::string_view> parts = splitAt(',', text);
    if (parts.size() > out.size()) return false;

    for (std::size_t pair = 0; pair < parts.size(); ++pair) {
        const std::optional<VirtualTime> time = parseDuration(parts[pair]);
        if (!time || *time > Sites::MaxRoundTrip) return false;
        out[pair] = *time;
    }
    return true;
}

std::size_t firstSiteWithVoters(const Deployment& deployment) {
    for (std::size_t site = 0; site < Sites::MaxCount; ++site)
        if (deployment.voters[site] > 0) return site;
    return 0;
}

/// Joins the tokens of a sum that is written with spaces, as the window shows it: "2 + 2 + 1".
std::vector<Token> joinSums(const std::vector<Token>& tokens) {
    std::vector<Token> out;
    for (const Token& token : tokens) {
        const bool continuesSum = !out.empty() && (out.back().text.ends_with('+') || token.text.starts_with('+'));
        if (continuesSum)
            out.back().text += token.text;
        else
            out.push_back(token);
    }
    return out;
}

Error unexpected(const Token& token, const std::string& expected) {
    return command::errorAtColumn(token.column, makeText<Phrase::ExpectedFound>(expected, command::quote(token.text)));
}

Result<void> applySetting(const Token& token, Deployment& out) {
    const std::string value = token.text.substr(token.text.find('=') + 1);

    if (LineReader::hasKey(token, "observers")) {
        const auto counts = parseCounts(value);
        if (!counts) return unexpected(token, "the observers in up to three sites, such as observers=0+1+1");
        out.observers = *counts;
    } else if (LineReader::hasKey(token, "leader")) {
        const auto* const name = std::ranges::find(DefaultSiteNames, value);
        if (name == DefaultSiteNames.end()) return unexpected(token, "leader=East, leader=West or leader=North");
        out.leaderSite = static_cast<std::size_t>(name - DefaultSiteNames.begin());
    } else if (LineReader::hasKey(token, "readonly")) {
        if (value != "on" && value != "off") return unexpected(token, "readonly=on or readonly=off");
        out.isReadOnlyModeEnabled = value == "on";
    } else if (LineReader::hasKey(token, "round-trips")) {
        if (!parseRoundTrips(value, out.roundTrips))
            return unexpected(token, fmt::format("up to three times of at most {}, such as round-trips=60ms,20ms,50ms",
                                                 formatDuration(Sites::MaxRoundTrip)));
    } else {
        return unexpected(token, "observers=, leader=, readonly= or round-trips=");
    }
    return {};
}

}  // namespace

Text Deployment::problem() const {
    const ProtocolTraits& traits = traitsOf(protocol);
    if (voterCount() == 0) return makeText<Phrase::DeploymentNeedsVoter>();
    if (voterCount() + observerCount() > MaxServers) return makeText<Phrase::DeploymentTooLarge>(MaxServers);
    if (isReadOnlyModeEnabled && !traits.hasReadOnlyMode) return makeText<Phrase::NoReadOnlyMode>();
    if (traits.isLeaderless() && observerCount() > 0) return makeText<Phrase::StoreHasNoObservers>();
    if (traits.hasLeader && voters.at(leaderSite) == 0)
        return makeText<Phrase::LeaderSiteNeedsVoter>(siteLabel(DefaultSiteNames.at(leaderSite)));
    return {};
}

int Deployment::voterCount() const {
    return std::accumulate(voters.begin(), voters.end(), 0);
}

int Deployment::observerCount() const {
    return std::accumulate(observers.begin(), observers.end(), 0);
}

VirtualTime Deployment::longestRoundTrip() const {
    VirtualTime out;
    for (std::size_t first = 0; first < Sites::MaxCount; ++first) {
        for (std::size_t second = first + 1; second < Sites::MaxCount; ++second)
            if (hasServers(first) && hasServers(second)) out = std::max(out, roundTrips[Sites::pairOf(first, second)]);
    }
    return out;
}

simulator::SimulatorConfig Deployment::config() const {
    simulator::SimulatorConfig out;
    out.protocol = protocol;
    out.voterCount = voterCount();
    out.observerCount = observerCount();
    out.latency = LocalLatency;
    out.isReadOnlyModeEnabled = isReadOnlyModeEnabled;
    return out;
}

Sites Deployment::sites() const {
    Sites out{.roundTrips = roundTrips};
    for (const std::string_view name : DefaultSiteNames)
        out.list.push_back({std::string(name), {}});

    std::uint16_t lastNumber = 0;
    const auto addNodes = [&](std::size_t site, int count) {
        for (int i = 0; i < count; ++i)
            out.list[site].nodes.insert(NodeId{++lastNumber});
    };
    for (std::size_t site = 0; site < Sites::MaxCount; ++site)
        if (site != leaderSite) addNodes(site, voters[site]);
    addNodes(leaderSite, voters.at(leaderSite));
    for (std::size_t site = 0; site < Sites::MaxCount; ++site)
        addNodes(site, observers[site]);
    return out;
}

NodeId Deployment::leader() const {
    return NodeId{static_cast<std::uint16_t>(voterCount())};
}

Result<Deployment> parseDeployment(std::string_view text) {
    const auto tokens = command::tokenize(text);
    QS_TRY(tokens);

    Deployment out;
    const std::vector<Token> words = joinSums(*tokens);
    std::span<const Token> rest = words;
    const std::optional<Protocol> protocol = rest.empty() ? std::nullopt : parseProtocol(rest.front().text);
    const bool hasProtocol = protocol && traitsOf(*protocol).hasZnodes;
    if (hasProtocol) {
        out.protocol = *protocol;
        rest = rest.subspan(1);
    }

    std::string expected = "the voters in up to three sites, such as 2+2+1";
    if (!hasProtocol) expected += ", or the protocol " + protocolKeywords(&ProtocolTraits::hasZnodes);
    if (rest.empty())
        return command::errorAtColumn(static_cast<int>(text.size()) + 1, makeText<Phrase::ExpectedFoundEnd>(expected));
    const auto voters = parseCounts(rest.front().text);
    if (!voters) return unexpected(rest.front(), expected);
    out.voters = *voters;
    out.leaderSite = firstSiteWithVoters(out);

    for (const Token& token : rest.subspan(1))
        QS_TRY(applySetting(token, out));
    if (Text problem = out.problem(); !problem.empty()) return Error{{}, std::move(problem)};
    return out;
}

Result<std::vector<Deployment>> parseDeployments(const std::vector<std::string>& texts) {
    if (texts.size() > 2) return Error{{}, "a comparison can have at most two deployments"};

    std::vector<Deployment> out;
    for (const std::string& text : texts) {
        const Result<Deployment> parsed = parseDeployment(text);
        if (!parsed) return Error{"deployment " + command::quote(text), parsed.error().toText()};
        out.push_back(*parsed);
    }
    return out;
}

std::string format(const Deployment& deployment) {
    std::string out = fmt::format("{} {}", deployment.protocol, formatCounts(deployment.voters));
    if (deployment.observerCount() > 0) out += " observers=" + formatCounts(deployment.observers);
    if (deployment.leaderSite != firstSiteWithVoters(deployment))
        out += fmt::format(" leader={}", DefaultSiteNames.at(deployment.leaderSite));
    if (deployment.isReadOnlyModeEnabled) out += " readonly=on";

    const Sites::RoundTrips& times = deployment.roundTrips;
    if (times != Deployment().roundTrips)
        out += fmt::format(" round-trips={},{},{}", formatDuration(times[0]), formatDuration(times[1]),
                           formatDuration(times[2]));
    return out;
}

}  // namespace qs::compare
