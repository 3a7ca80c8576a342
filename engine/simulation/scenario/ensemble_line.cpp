#include "engine/simulation/scenario/ensemble_line.h"

#include <algorithm>
#include <charconv>

#include "engine/simulation/simulator/lab_bounds.h"

namespace qs::scenario {

using command::Token;

namespace {

namespace bounds = sim::bounds;

template <class T>
std::optional<T> numberOf(std::string_view text) {
    T out{};
    const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), out);
    if (problem != std::errc() || end != text.data() + text.size() || text.empty()) return std::nullopt;
    return out;
}

std::optional<NodeId> nodeOf(std::string_view text) {
    const auto n = numberOf<std::uint8_t>(text);
    if (!n || *n < 1 || *n > NodeId::MaxTraced) return std::nullopt;
    return NodeId{*n};
}

/// Calls `take` with each part of a text such as "a,b,c". Stops and returns false when `take` returns false.
template <class Take>
bool eachPart(std::string_view text, char separator, Take take) {
    for (;;) {
        const auto end = text.find(separator);
        if (!take(text.substr(0, end))) return false;
        if (end == std::string_view::npos) return true;
        text.remove_prefix(end + 1);
    }
}

class EnsembleReader {
public:
    EnsembleReader(LineReader& in, sim::LabConfig& config) : m_in(in), m_config(config) {}

    void readAll() {
        if (m_config.protocol == Protocol::Paxos) return readPaxos();
        if (m_config.protocol == Protocol::Eventual) return readEventual();
        while (!m_in.atEnd() && !m_in.error())
            readOne();
        const std::string problem = m_config.membership().problem().english;
        if (!m_in.error() && !problem.empty()) m_in.failHere("weights and groups do not fit: " + problem);
    }

private:
    void readOne() {
        m_token = m_in.next("a setting");
        auto& c = m_config;
        const bool known =
            number("replicas", c.voters, bounds::Voters) || number("observers", c.observers, bounds::Observers) ||
            number("seed", c.seed, sim::Bounds<std::uint64_t>{0, UINT64_MAX}) ||
            number("initLimit", c.initLimit, bounds::Limit) || number("syncLimit", c.syncLimit, bounds::Limit) ||
            number("snapCount", c.snapCount, bounds::Transactions) ||
            number("window", c.committedWindow, bounds::Transactions) ||
            number("startCounter", c.startCounter, bounds::StartCounter) ||
            number("firstSequence", c.firstSequence, bounds::FirstSequence) || time("latency", c.latency) ||
            time("fsync", c.fsync) || limited("tick", c.tick, bounds::Tick) ||
            limited("finalizeWait", c.finalizeWait, bounds::FinalizeWait) || onOff("readonly", c.readOnly) ||
            variant() || list("weights", "weights=1:2,3:0", parseWeights, c.weights) ||
            list("groups", "groups=1,2|3,4,5", parseGroups, c.groups);
        if (known) return;
        m_in.fail(
            m_token,
            "expected replicas=, observers=, seed=, latency=, fsync=, tick=, initLimit=, syncLimit=, snapCount=, "
            "window=, startCounter=, firstSequence=, finalizeWait=, readonly=, variant=, weights= or groups=, found " +
                command::quote(m_token.text));
    }

    void readPaxos() {
        auto& c = m_config;
        int proposers = 0;
        int acceptors = 0;
        int learners = -1;
        int replicas = 0;
        while (!m_in.atEnd() && !m_in.error()) {
            m_token = m_in.next("a setting");
            const bool known =
                number("proposers", proposers, bounds::Roles) || number("acceptors", acceptors, bounds::Roles) ||
                number("learners", learners, bounds::Learners) || number("replicas", replicas, bounds::Voters) ||
                number("seed", c.seed, sim::Bounds<std::uint64_t>{0, UINT64_MAX}) || time("latency", c.latency) ||
                time("fsync", c.fsync) || limited("retry", c.paxos.retry, bounds::Period) ||
                word("backoff", "none, fixed or random", parseBackoff, c.paxos.backoff) ||
                word("variant", "none, notes, forgetful or half", parseVariant, c.variant);
            if (!known)
                m_in.fail(m_token,
                          "expected proposers=, acceptors=, learners=, replicas=, backoff=, retry=, variant=, seed=, "
                          "latency= or fsync=, found " +
                              command::quote(m_token.text));
        }
        if (!hasVariant(Protocol::Paxos, c.variant))
            return m_in.failHere("paxos has no variant " + std::string(toString(c.variant)));
        if (replicas > 0 && (proposers > 0 || acceptors > 0 || learners >= 0))
            return m_in.failHere("replicas= puts every role on each node, so it stands without the single roles");
        const int usual = c.variant == ProtocolVariant::Half ? 4 : 3;
        c.paxos.rules = replicas > 0
                            ? PaxosRules::together(replicas)
                            : PaxosRules::apart(proposers > 0 ? proposers : 2, acceptors > 0 ? acceptors : usual,
                                                learners >= 0 ? learners : 1);
        c.paxos.rules.variant = c.variant;
        if (c.variant == ProtocolVariant::Half && c.paxos.rules.acceptors.size() % 2 != 0)
            m_in.failHere("variant=half needs an even number of acceptors");
    }

    void readEventual() {
        auto& c = m_config;
        while (!m_in.atEnd() && !m_in.error()) {
            m_token = m_in.next("a setting");
            const bool known = number("replicas", c.voters, bounds::Voters) ||
                               number("r", c.eventual.rules.reads, bounds::Voters) ||
                               number("w", c.eventual.rules.writes, bounds::Voters) ||
                               number("seed", c.seed, sim::Bounds<std::uint64_t>{0, UINT64_MAX}) ||
                               number("snapCount", c.snapCount, bounds::Transactions) || time("latency", c.latency) ||
                               time("fsync", c.fsync) || limited("entropy", c.eventual.entropy, bounds::Period) ||
                               limited("grace", c.eventual.grace, bounds::Grace) ||
                               onOff("handoff", c.eventual.handoff) || conflicts();
            if (!known)
                m_in.fail(
                    m_token,
                    "expected replicas=, r=, w=, conflicts=, entropy=, grace=, handoff=, seed=, latency=, fsync= or "
                    "snapCount=, found " +
                        command::quote(m_token.text));
        }
        if (!m_in.error() && std::max(c.eventual.rules.reads, c.eventual.rules.writes) > c.voters)
            m_in.failHere("r and w are at most the number of replicas");
    }

    std::string value(std::string_view key) const { return m_token.text.substr(key.size() + 1); }

    template <class T, class B>
    bool number(std::string_view key, T& out, const sim::Bounds<B>& may) {
        if (!LineReader::hasKey(m_token, key)) return false;
        const auto least = static_cast<std::uint64_t>(may.least);
        out = static_cast<T>(m_in.numberIn(m_token, key, least, static_cast<std::uint64_t>(may.most)));
        return true;
    }
    bool time(std::string_view key, VirtualTime& out) {
        if (!LineReader::hasKey(m_token, key)) return false;
        out = m_in.durationIn(m_token, key);
        return true;
    }
    bool limited(std::string_view key, VirtualTime& out, const sim::Bounds<VirtualTime>& may) {
        if (!LineReader::hasKey(m_token, key)) return false;
        const auto found = parseDuration(value(key));
        if (!found || !may.contain(*found)) {
            m_in.fail(m_token, std::string(key) + " takes a duration from " + formatDuration(may.least) + " to " +
                                   formatDuration(may.most) + ", found " + command::quote(value(key)));
        }
        out = found.value_or(may.least);
        return true;
    }
    bool variant() {
        if (!LineReader::hasKey(m_token, "variant")) return false;
        const auto found = parseVariant(value("variant"));
        if (!found || !hasVariant(m_config.protocol, *found))
            m_in.fail(m_token, "variant takes none or early-ack, found " + command::quote(value("variant")));
        m_config.variant = found.value_or(ProtocolVariant::None);
        return true;
    }
    bool onOff(std::string_view key, bool& out) {
        if (!LineReader::hasKey(m_token, key)) return false;
        out = value(key) == "on";
        if (!out && value(key) != "off")
            m_in.fail(m_token, std::string(key) + " takes on or off, found " + command::quote(value(key)));
        return true;
    }
    bool conflicts() {
        if (!LineReader::hasKey(m_token, "conflicts")) return false;
        m_config.eventual.rules.keepsSiblings = value("conflicts") == "siblings";
        if (!m_config.eventual.rules.keepsSiblings && value("conflicts") != "newest")
            m_in.fail(m_token, "conflicts takes newest or siblings, found " + command::quote(value("conflicts")));
        return true;
    }
    template <class T>
    bool word(std::string_view key, std::string_view choices, std::optional<T> (*read)(std::string_view), T& out) {
        if (!LineReader::hasKey(m_token, key)) return false;
        const auto found = read(value(key));
        out = found.value_or(out);
        if (!found)
            m_in.fail(m_token,
                      std::string(key) + " takes " + std::string(choices) + ", found " + command::quote(value(key)));
        return true;
    }
    template <class T>
    bool list(std::string_view key, std::string_view example, std::optional<T> (*read)(std::string_view), T& out) {
        if (!LineReader::hasKey(m_token, key)) return false;
        const auto found = read(value(key));
        out = found.value_or(T{});
        if (!found)
            m_in.fail(m_token,
                      "expected something like " + std::string(example) + ", found " + command::quote(m_token.text));
        return true;
    }

    LineReader& m_in;
    sim::LabConfig& m_config;
    Token m_token;
};

}  // namespace

std::optional<Weights> parseWeights(std::string_view text) {
    Weights out;
    const bool good = eachPart(text, ',', [&](std::string_view part) {
        const auto colon = part.find(':');
        if (colon == std::string_view::npos) return false;
        const auto node = nodeOf(part.substr(0, colon));
        const auto weight = numberOf<std::uint32_t>(part.substr(colon + 1));
        return node && weight && *weight <= bounds::MostWeight && out.emplace(*node, *weight).second;
    });
    return good ? std::optional(out) : std::nullopt;
}

std::string formatWeights(const Weights& weights) {
    std::string out;
    for (const auto& [node, weight] : weights)
        out += (out.empty() ? "" : ",") + toString(node) + ":" + std::to_string(weight);
    return out;
}

std::optional<Groups> parseGroups(std::string_view text) {
    Groups out;
    const bool good = eachPart(text, '|', [&](std::string_view group) {
        out.emplace_back();
        return eachPart(group, ',', [&](std::string_view part) {
            const auto node = nodeOf(part);
            if (node) out.back().insert(*node);
            return node.has_value();
        });
    });
    return good ? std::optional(out) : std::nullopt;
}

std::string formatGroups(const Groups& groups) {
    std::string out;
    for (const NodeSet group : groups) {
        std::string members;
        for (const NodeId n : group.nodes())
            members += (members.empty() ? "" : ",") + toString(n);
        out += (out.empty() ? "" : "|") + members;
    }
    return out;
}

void readEnsemble(LineReader& in, sim::LabConfig& config) {
    const Token word = in.next("zab, paxos or eventual");
    const std::optional<Protocol> protocol = parseProtocol(word.text);
    if (!protocol) in.fail(word, "expected zab, paxos or eventual, found " + command::quote(word.text));
    config.protocol = protocol.value_or(Protocol::Zab);
    EnsembleReader(in, config).readAll();
}

Result<sim::LabConfig> parseEnsembleLine(std::string_view line) {
    const command::Bindings noNames;
    const std::vector<Parameter> noParameters;
    LineReader in(line, 1, noNames, noParameters);
    sim::LabConfig out;
    if (!in.take("ensemble")) in.failHere("expected ensemble");
    readEnsemble(in, out);
    if (in.error()) return *in.error();
    return out;
}

namespace {

std::string paxosLine(const sim::LabConfig& c) {
    const PaxosRules& rules = c.paxos.rules;
    const bool together = rules.proposers == rules.acceptors;
    std::string out = "ensemble paxos";
    if (together) {
        out += " replicas=" + std::to_string(rules.acceptors.size());
    } else {
        out += " proposers=" + std::to_string(rules.proposers.size()) +
               " acceptors=" + std::to_string(rules.acceptors.size()) +
               " learners=" + std::to_string(rules.learners.size());
    }
    out += " seed=" + std::to_string(c.seed) + " latency=" + formatDuration(c.latency) +
           " fsync=" + formatDuration(c.fsync) + " retry=" + formatDuration(c.paxos.retry) +
           " backoff=" + std::string(toString(c.paxos.backoff));
    if (rules.variant != ProtocolVariant::None) out += " variant=" + std::string(toString(rules.variant));
    return out;
}

std::string eventualLine(const sim::LabConfig& c) {
    static const sim::LabConfig usual;
    std::string out = "ensemble eventual replicas=" + std::to_string(c.voters) + " seed=" + std::to_string(c.seed) +
                      " latency=" + formatDuration(c.latency) + " fsync=" + formatDuration(c.fsync) +
                      " entropy=" + formatDuration(c.eventual.entropy);
    if (c.eventual.grace.us > 0) out += " grace=" + formatDuration(c.eventual.grace);
    if (!c.eventual.handoff) out += " handoff=off";
    if (c.eventual.rules.keepsSiblings) out += " conflicts=siblings";
    if (!c.eventual.rules.isAlone())
        out += " r=" + std::to_string(c.eventual.rules.reads) + " w=" + std::to_string(c.eventual.rules.writes);
    if (c.snapCount != usual.snapCount) out += " snapCount=" + std::to_string(c.snapCount);
    return out;
}

}  // namespace

std::string ensembleLine(const sim::LabConfig& c) {
    if (c.protocol == Protocol::Paxos) return paxosLine(c);
    if (c.protocol == Protocol::Eventual) return eventualLine(c);
    static const sim::LabConfig usual;
    std::string out = "ensemble " + std::string(toString(c.protocol)) + " replicas=" + std::to_string(c.voters) +
                      " observers=" + std::to_string(c.observers) + " seed=" + std::to_string(c.seed) +
                      " latency=" + formatDuration(c.latency) + " fsync=" + formatDuration(c.fsync) +
                      " tick=" + formatDuration(c.tick) + " initLimit=" + std::to_string(c.initLimit) +
                      " syncLimit=" + std::to_string(c.syncLimit) + " snapCount=" + std::to_string(c.snapCount);
    if (c.committedWindow != usual.committedWindow) out += " window=" + std::to_string(c.committedWindow);
    if (c.startCounter != usual.startCounter) out += " startCounter=" + std::to_string(c.startCounter);
    if (c.firstSequence != usual.firstSequence) out += " firstSequence=" + std::to_string(c.firstSequence);
    if (c.finalizeWait != usual.finalizeWait) out += " finalizeWait=" + formatDuration(c.finalizeWait);
    if (c.readOnly) out += " readonly=on";
    if (c.variant != usual.variant) out += " variant=" + std::string(toString(c.variant));
    if (!c.weights.empty()) out += " weights=" + formatWeights(c.weights);
    if (!c.groups.empty()) out += " groups=" + formatGroups(c.groups);
    return out;
}

}  // namespace qs::scenario
