#include "engine/simulation/scenario/ensemble_line.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "engine/base/format.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/simulation/simulator/given_fields.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::scenario {

using command::Token;

namespace {

namespace bounds = simulator::bounds;

std::optional<NodeId> nodeOf(std::string_view text) {
    const auto n = parseNumber(text, 1, NodeId::MaxTraceableId);
    return n ? std::optional(NodeId{static_cast<std::uint8_t>(*n)}) : std::nullopt;
}

class EnsembleReader {
public:
    EnsembleReader(LineReader& in, simulator::SimulatorConfig& config) : m_in(in), m_config(config) {}

    void readAll() {
        const ProtocolTraits& traits = traitsOf(m_config.protocol);
        if (traits.hasRoles) return readPaxos();
        if (traits.isLeaderless()) return readEventual();
        if (traits.hasRequestLog) return readRequestLog();
        readZab();
    }

private:
    /// Reads the next token, and handles the settings that all protocols share. Returns false at the end of the line.
    bool nextSetting() {
        while (!m_in.atEnd()) {
            m_token = m_in.nextToken("a setting");
            const bool known = number("seed", m_config.seed, simulator::Bounds<std::uint64_t>{0, UINT64_MAX}) ||
                               time("latency", m_config.latency) || time("fsync", m_config.fsyncTime);
            if (!known) return true;
        }
        return false;
    }

    /// Handles the settings that the protocols with a leader share.
    bool replicaSetting() {
        auto& c = m_config;
        return number("replicas", c.voterCount, bounds::VoterCountRange) ||
               number("observers", c.observerCount, bounds::ObserverCountRange) ||
               number("initLimit", c.initLimit, bounds::LimitTicksRange) ||
               number("syncLimit", c.syncLimit, bounds::LimitTicksRange) ||
               number("snapCount", c.snapCount, bounds::TxnCountRange) ||
               number("commitLogCount", c.commitLogCount, bounds::TxnCountRange) ||
               number("firstSequence", c.initialSequenceNumber, bounds::InitialSequenceNumberRange) ||
               number("bandwidth", c.bandwidth, bounds::BandwidthRange) ||
               number("slice", c.sliceBudget, bounds::SliceBudgetRange) ||
               boundedDuration("tick", c.tickTime, bounds::TickTimeRange) ||
               list("weights", "weights=1:2,3:0", parseWeights, c.weights) ||
               list("groups", "groups=1,2|3,4,5", parseGroups, c.groups) ||
               flag("production", "on", "off", c.isProduction) || variantSetting();
    }

    void checkMembership() {
        const std::string problem = m_config.membership().validate().english;
        if (!problem.empty()) m_in.failAtNextToken("invalid weights or groups: " + problem);
    }

    void readZab() {
        auto& c = m_config;
        while (nextSetting()) {
            const bool known = replicaSetting() ||
                               number("startCounter", c.zxidCounterAtEpochStart, bounds::InitialZxidCounterRange) ||
                               boundedDuration("finalizeWait", c.finalizeWait, bounds::FinalizeWaitRange) ||
                               flag("readonly", "on", "off", c.isReadOnlyModeEnabled) ||
                               flag("reconfigEnabled", "true", "false", c.isReconfigEnabled);
            if (known) continue;
            m_in.failExpected(m_token,
                              "replicas=, observers=, seed=, latency=, fsync=, tick=, initLimit=, syncLimit=, "
                              "snapCount=, commitLogCount=, startCounter=, firstSequence=, finalizeWait=, readonly=, "
                              "bandwidth=, slice=, production=, reconfigEnabled=, without=, weights= or groups=");
        }
        checkMembership();
    }

    void readRequestLog() {
        while (nextSetting()) {
            if (replicaSetting()) continue;
            m_in.failExpected(m_token,
                              "replicas=, observers=, seed=, latency=, fsync=, tick=, initLimit=, syncLimit=, "
                              "snapCount=, commitLogCount=, firstSequence=, bandwidth=, slice=, production=, without=, "
                              "weights= or groups=");
        }
        checkMembership();
    }

    void readPaxos() {
        auto& c = m_config;
        int proposers = 0;
        int acceptors = 0;
        int learners = -1;
        int replicas = 0;
        while (nextSetting()) {
            const bool known = number("proposers", proposers, bounds::PaxosRoleCountRange) ||
                               number("acceptors", acceptors, bounds::PaxosRoleCountRange) ||
                               number("learners", learners, bounds::LearnerCountRange) ||
                               number("replicas", replicas, bounds::VoterCountRange) ||
                               boundedDuration("retry", c.paxosSettings.retryInterval, bounds::IntervalRange) ||
                               word("backoff", "none, fixed or random", parseBackoff, c.paxosSettings.backoff) ||
                               variantSetting();
            if (known) continue;
            m_in.failExpected(m_token,
                              "proposers=, acceptors=, learners=, replicas=, backoff=, retry=, without=, seed=, "
                              "latency= or fsync=");
        }
        if (replicas > 0 && (proposers > 0 || acceptors > 0 || learners >= 0))
            return m_in.failAtNextToken(
                "replicas= gives each node every role and cannot be combined with proposers=, acceptors= or learners=");
        const int defaultAcceptors = c.variant.isOff(Rule::PaxosMajority) ? 4 : 3;
        c.paxosSettings.rules = replicas > 0
                                    ? PaxosRules::withCombinedRoles(replicas)
                                    : PaxosRules::withSeparateRoles(proposers > 0 ? proposers : 2,
                                                                    acceptors > 0 ? acceptors : defaultAcceptors,
                                                                    learners >= 0 ? learners : 1);
        c.paxosSettings.rules.variant = c.variant;
        if (c.variant.isOff(Rule::PaxosMajority) && c.paxosSettings.rules.acceptors.size() % 2 != 0)
            m_in.failAtNextToken("without=majority needs an even number of acceptors");
    }

    void readEventual() {
        auto& c = m_config;
        StoreRules& rules = c.eventualSettings.rules;
        bool keepsNewest = !rules.keepsSiblings;
        while (nextSetting()) {
            const bool known =
                number("replicas", c.voterCount, bounds::VoterCountRange) ||
                number("r", rules.readQuorum, bounds::VoterCountRange) ||
                number("w", rules.writeQuorum, bounds::VoterCountRange) ||
                number("snapCount", c.snapCount, bounds::TxnCountRange) ||
                boundedDuration("antiEntropy", c.eventualSettings.antiEntropyInterval, bounds::IntervalRange) ||
                boundedDuration("grace", c.eventualSettings.tombstoneGracePeriod, bounds::TombstoneGracePeriodRange) ||
                flag("handoff", "on", "off", c.eventualSettings.hintedHandoff) ||
                flag("conflicts", "newest", "siblings", keepsNewest);
            if (known) continue;
            m_in.failExpected(
                m_token,
                "replicas=, r=, w=, conflicts=, antiEntropy=, grace=, handoff=, seed=, latency=, fsync= or snapCount=");
        }
        rules.keepsSiblings = !keepsNewest;
        if (std::max(rules.readQuorum, rules.writeQuorum) > c.voterCount)
            m_in.failAtNextToken("r and w cannot exceed the number of replicas");
    }

    std::string value(std::string_view key) const { return m_token.text.substr(key.size() + 1); }

    template <class T, class B>
    bool number(std::string_view key, T& out, const simulator::Bounds<B>& range) {
        if (!LineReader::hasKey(m_token, key)) return false;
        const auto min = static_cast<std::uint64_t>(range.min);
        out = static_cast<T>(m_in.parseNumberValue(m_token, key, min, static_cast<std::uint64_t>(range.max)));
        return true;
    }
    bool time(std::string_view key, VirtualTime& out) {
        if (!LineReader::hasKey(m_token, key)) return false;
        out = m_in.parseDurationValue(m_token, key);
        return true;
    }
    bool boundedDuration(std::string_view key, VirtualTime& out, const simulator::Bounds<VirtualTime>& range) {
        if (!LineReader::hasKey(m_token, key)) return false;
        const auto found = parseDuration(value(key));
        if (!found || !range.contains(*found))
            m_in.failInvalidValue(m_token, key,
                                  "a duration from " + formatDuration(range.min) + " to " + formatDuration(range.max));
        out = found.value_or(range.min);
        return true;
    }
    bool variantSetting() {
        if (LineReader::hasKey(m_token, "basic") && !hasBasicVariant(m_config.protocol)) return false;
        return readVariantOption(m_in, m_token, m_config.protocol, m_config.variant);
    }

    bool flag(std::string_view key, std::string_view yes, std::string_view no, bool& out) {
        if (!LineReader::hasKey(m_token, key)) return false;
        out = value(key) == yes;
        if (!out && value(key) != no) m_in.failInvalidValue(m_token, key, fmt::format("{} or {}", yes, no));
        return true;
    }
    template <class T>
    bool word(std::string_view key, std::string_view choices, std::optional<T> (*read)(std::string_view), T& out) {
        if (!LineReader::hasKey(m_token, key)) return false;
        const auto found = read(value(key));
        out = found.value_or(out);
        if (!found) m_in.failInvalidValue(m_token, key, choices);
        return true;
    }
    template <class T>
    bool list(std::string_view key, std::string_view example, std::optional<T> (*read)(std::string_view), T& out) {
        if (!LineReader::hasKey(m_token, key)) return false;
        const auto found = read(value(key));
        out = found.value_or(T{});
        if (!found) m_in.failExpected(m_token, fmt::format("a value such as {}", example));
        return true;
    }

    LineReader& m_in;
    simulator::SimulatorConfig& m_config;
    Token m_token;
};

}  // namespace

std::optional<VoterWeights> parseWeights(std::string_view text) {
    VoterWeights out;
    for (const std::string_view part : splitAt(',', text)) {
        const auto colon = part.find(':');
        if (colon == std::string_view::npos) return std::nullopt;

        const auto node = nodeOf(part.substr(0, colon));
        const auto weight = parseNumber(part.substr(colon + 1), 0, bounds::MaxVoterWeight);
        if (!node || !weight || out.contains(*node)) return std::nullopt;
        out.emplace(*node, static_cast<std::uint32_t>(*weight));
    }
    return out;
}

std::string formatWeights(const VoterWeights& weights) {
    std::string out;
    for (const auto& [node, weight] : weights)
        out += fmt::format("{}{}:{}", out.empty() ? "" : ",", node, weight);
    return out;
}

std::optional<VoterGroups> parseGroups(std::string_view text) {
    VoterGroups out;
    for (const std::string_view group : splitAt('|', text)) {
        out.emplace_back();
        for (const std::string_view part : splitAt(',', group)) {
            const auto node = nodeOf(part);
            if (!node) return std::nullopt;
            out.back().insert(*node);
        }
    }
    return out;
}

std::string formatGroups(const VoterGroups& groups) {
    std::string out;
    for (const NodeSet group : groups)
        out += fmt::format("{}{}", out.empty() ? "" : "|", fmt::join(group.nodes(), ","));
    return out;
}

bool readVariantOption(LineReader& in, const Token& token, Protocol protocol, ProtocolVariant& variant) {
    const std::string value = token.text.substr(token.text.find('=') + 1);
    if (LineReader::hasKey(token, "basic")) {
        if (value != "on" && value != "fast" && value != "off") in.failInvalidValue(token, "basic", "on, fast or off");
        variant.setBasic(value != "off", value == "fast");
        return true;
    }
    if (!LineReader::hasKey(token, "without")) return false;

    if (value == "none") return true;  // A parameter needs a value for the complete protocol.

    for (const std::string_view name : splitAt(',', value)) {
        const std::optional<Rule> rule = parseRule(protocol, name);
        if (!rule) {
            in.failInvalidValue(token, "without",
                                fmt::format("rules among {}", fmt::join(optionalRules(protocol), ", ")));
            break;
        }
        variant.setOff(*rule);
    }
    return true;
}

void readEnsemble(LineReader& in, simulator::SimulatorConfig& config) {
    const Token word = in.nextToken(protocolKeywords());
    const std::optional<Protocol> protocol = parseProtocol(word.text);
    if (!protocol) in.failExpected(word, protocolKeywords());
    config.protocol = protocol.value_or(DefaultProtocol);
    EnsembleReader(in, config).readAll();
}

Result<simulator::SimulatorConfig> parseEnsembleLine(std::string_view line) {
    const command::NodeBindings noNames;
    const std::vector<ScenarioParameter> noParameters;
    LineReader in(line, 1, noNames, noParameters);
    simulator::SimulatorConfig out;
    if (!in.consume("ensemble")) in.failAtNextToken("expected ensemble");
    readEnsemble(in, out);
    if (in.error()) return *in.error();
    return out;
}

std::string formatEnsembleLine(const simulator::SimulatorConfig& c) {
    static const simulator::SimulatorConfig defaults;
    const std::string shared =
        fmt::format("seed={} latency={} fsync={}", c.seed, formatDuration(c.latency), formatDuration(c.fsyncTime));
    std::string out = fmt::format("ensemble {} ", c.protocol);
    if (traitsOf(c.protocol).hasRoles) {
        const PaxosRules& rules = c.paxosSettings.rules;
        out += rules.proposers == rules.acceptors
                   ? fmt::format("replicas={}", rules.acceptors.size())
                   : fmt::format("proposers={} acceptors={} learners={}", rules.proposers.size(),
                                 rules.acceptors.size(), rules.learners.size());
        out += fmt::format(" {} retry={} backoff={}", shared, formatDuration(c.paxosSettings.retryInterval),
                           c.paxosSettings.backoff);
        return out + formatOptions(rules.variant);
    }
    if (traitsOf(c.protocol).isLeaderless()) {
        const StoreRules& rules = c.eventualSettings.rules;
        out += fmt::format("replicas={} {} antiEntropy={}", c.voterCount, shared,
                           formatDuration(c.eventualSettings.antiEntropyInterval));
        if (c.eventualSettings.tombstoneGracePeriod.us > 0)
            out += " grace=" + formatDuration(c.eventualSettings.tombstoneGracePeriod);
        if (!c.eventualSettings.hintedHandoff) out += " handoff=off";
        if (rules.keepsSiblings) out += " conflicts=siblings";
        if (!rules.isAlwaysAvailable()) out += fmt::format(" r={} w={}", rules.readQuorum, rules.writeQuorum);
        if (c.snapCount != defaults.snapCount) out += fmt::format(" snapCount={}", c.snapCount);
        return out;
    }
    out += fmt::format("replicas={} observers={} {} tick={} initLimit={} syncLimit={} snapCount={}", c.voterCount,
                       c.observerCount, shared, formatDuration(c.tickTime), c.initLimit, c.syncLimit, c.snapCount);
    if (c.commitLogCount != defaults.commitLogCount) out += fmt::format(" commitLogCount={}", c.commitLogCount);
    if (c.zxidCounterAtEpochStart != defaults.zxidCounterAtEpochStart)
        out += fmt::format(" startCounter={}", c.zxidCounterAtEpochStart);
    if (c.initialSequenceNumber != defaults.initialSequenceNumber)
        out += fmt::format(" firstSequence={}", c.initialSequenceNumber);
    if (c.finalizeWait != defaults.finalizeWait) out += " finalizeWait=" + formatDuration(c.finalizeWait);
    if (c.isReadOnlyModeEnabled) out += " readonly=on";
    if (c.bandwidth != defaults.bandwidth) out += fmt::format(" bandwidth={}", c.bandwidth);
    if (c.sliceBudget != defaults.sliceBudget) out += fmt::format(" slice={}", c.sliceBudget);
    if (c.isProduction) out += " production=on";
    if (!c.isReconfigEnabled) out += " reconfigEnabled=false";
    out += formatOptions(c.variant);
    if (!c.weights.empty()) out += " weights=" + formatWeights(c.weights);
    if (!c.groups.empty()) out += " groups=" + formatGroups(c.groups);
    return out;
}

std::string formatEnsemble(const simulator::SimulatorConfig& config) {
    std::string out = formatEnsembleLine(config) + '\n';
    for (const auto& [node, fields] : config.given) {
        out += "given " + config.nameOf(node);
        for (const auto& [field, text] : fields)
            out += ' ' + command::quoteIfNeeded(fmt::format("{}={}", field, text));
        out += '\n';
    }
    if (config.given.empty()) return out;

    // Without this line, the omitted fields would get the defaults of release 1.0.0.
    const auto read = simulator::readGivenFields(config);
    const auto* fields = std::get_if<simulator::GivenFields>(&read);
    if (fields && simulator::hasOmissions(*fields, config)) out += "given infer\n";
    return out;
}

simulator::SimulatorConfig withProtocol(simulator::SimulatorConfig config, RivalProtocol rival) {
    if (rival.protocol != config.protocol || rival.variant.isBasic() != config.variant.isBasic()) config.given.clear();
    config.protocol = rival.protocol;
    config.variant = rival.variant;
    if (traitsOf(rival.protocol).hasRoles) config.paxosSettings.rules.variant = rival.variant;
    if (!traitsOf(rival.protocol).hasReadOnlyMode) config.isReadOnlyModeEnabled = false;
    return config;
}

bool isRivalOf(const simulator::SimulatorConfig& config, RivalProtocol rival) {
    const bool isOther = rival != RivalProtocol{config.protocol, config.variant};
    if (!isOther || traitsOf(rival.protocol).hasRoles != traitsOf(config.protocol).hasRoles) return false;

    const simulator::SimulatorConfig other = withProtocol(config, rival);
    if (other.given != config.given) return false;

    const auto parsed = parseEnsembleLine(formatEnsembleLine(other));
    return parsed && parsed->membership() == config.membership();
}

std::vector<RivalProtocol> rivalsOf(const simulator::SimulatorConfig& config) {
    std::vector<RivalProtocol> candidates;
    for (const Protocol protocol : AllProtocols)
        candidates.push_back({protocol});

    for (const Protocol protocol : AllProtocols) {
        if (hasBasicVariant(protocol)) candidates.push_back({protocol, ProtocolVariant::basic()});

        // The ensemble's own protocol is offered with each single rule switched.
        const bool isOwn = protocol == config.protocol;
        for (const Rule rule : optionalRules(protocol)) {
            ProtocolVariant variant = isOwn ? config.variant : ProtocolVariant();
            if (typeOf(rule).isExtension) variant.setBasic(false);
            variant.setOff(rule, !variant.isOff(rule));
            if (isOwn || !variant.isUnsafe()) candidates.push_back({protocol, variant});
        }
    }

    std::vector<RivalProtocol> out;
    for (const RivalProtocol& each : candidates)
        if (!std::ranges::contains(out, each) && isRivalOf(config, each)) out.push_back(each);
    return out;
}

}  // namespace qs::scenario
