#include "engine/protocols/paxos/candidates.h"

#include <optional>
#include <vector>

namespace qs::paxos {

namespace {

/// A proposal that an acceptor has reported or could report in a promise. The ballot is Ballot{} if it reports none.
struct Report {
    Ballot ballot;
    CandidateValueSet values;
};

class CandidateSearch {
public:
    CandidateSearch(const PaxosRules& rules, const std::map<NodeId, AcceptorHistory>& acceptors,
                    const std::map<Ballot, Value>& proposed)
        : m_rules(rules), m_acceptors(acceptors), m_proposed(proposed) {}

    CandidateValueSet run() {
        std::set<Ballot> begun;
        for (const auto& [ballot, value] : m_proposed)
            begun.insert(ballot);
        for (const auto& [node, history] : m_acceptors)
            begun.insert(history.promisedBallotHistory.begin(), history.promisedBallotHistory.end());
        for (const Ballot ballot : begun)
            m_values.emplace(ballot, valuesOf(ballot));
        CandidateValueSet out = valuesOf(std::nullopt);
        // Future ballots must be considered too. In a correct protocol, they can choose any value that an existing
        // ballot can choose.
        for (const auto& [ballot, values] : m_values) {
            if (out.allowsAnyValue) break;
            if (!canBeChosen(ballot)) continue;
            out.allowsAnyValue = values.allowsAnyValue;
            out.values.insert(values.values.begin(), values.values.end());
        }
        if (out.allowsAnyValue) out.values.clear();
        return out;
    }

private:
    /// Returns true if a quorum has accepted the ballot's proposal or can still accept it.
    bool canBeChosen(Ballot ballot) const {
        NodeSet voters;
        for (const auto& [node, history] : m_acceptors)
            if (history.promisedBallot <= ballot || history.acceptedValues.contains(ballot)) voters.insert(node);
        return m_rules.isQuorum(voters);
    }
    /// Returns the values that can be proposed in `ballot`. nullopt represents a ballot higher than all others.
    CandidateValueSet valuesOf(std::optional<Ballot> ballot) const {
        if (ballot && m_proposed.contains(*ballot)) return {false, {m_proposed.at(*ballot)}};
        std::map<NodeId, std::vector<Report>> reports;  // possible reports of each acceptor, lowest ballot first
        for (const auto& [node, history] : m_acceptors) {
            auto all = reportsOf(history, ballot);
            if (!all.empty()) reports.emplace(node, std::move(all));
        }
        CandidateValueSet out;
        for (const auto& [node, all] : reports) {
            for (const Report& report : all) {
                if (!isHighestOfAQuorum(report.ballot, reports)) continue;
                if (!report.ballot || report.values.allowsAnyValue) return {true, {}};
                out.values.insert(report.values.values.begin(), report.values.values.end());
            }
        }
        return out;
    }

    /// Returns what the acceptor could report in a promise for `ballot`, or an empty list if it has promised a higher
    /// ballot.
    std::vector<Report> reportsOf(const AcceptorHistory& history, std::optional<Ballot> ballot) const {
        const bool hasPromised = ballot && history.promisedBallotHistory.contains(*ballot);
        if (ballot && !hasPromised && *ballot <= history.promisedBallot) return {};
        if (m_rules.variant == ProtocolVariant::IgnoreAccepted) return {{}};
        const auto end = ballot ? history.acceptedValues.lower_bound(*ballot) : history.acceptedValues.end();
        std::vector<Report> out(1);
        if (end != history.acceptedValues.begin()) out[0] = {std::prev(end)->first, {false, {std::prev(end)->second}}};
        if (hasPromised) return out;
        // Before it promises, the acceptor can still accept any ballot at or above its currently promised ballot.
        for (auto it = m_values.lower_bound(history.promisedBallot); it != m_values.end(); ++it)
            if (it->first > out[0].ballot && (!ballot || it->first < *ballot)) out.push_back({it->first, it->second});
        return out;
    }

    /// Returns true if there is a quorum whose members can all report a proposal at or below `ballot`.
    bool isHighestOfAQuorum(Ballot ballot, const std::map<NodeId, std::vector<Report>>& reports) const {
        NodeSet below;
        for (const auto& [node, all] : reports)
            if (all.front().ballot <= ballot) below.insert(node);
        return m_rules.isQuorum(below);
    }

    const PaxosRules& m_rules;
    const std::map<NodeId, AcceptorHistory>& m_acceptors;
    const std::map<Ballot, Value>& m_proposed;
    std::map<Ballot, CandidateValueSet> m_values;  ///< values that can be proposed in each started ballot
};

}  // namespace

CandidateValueSet candidateValues(const PaxosRules& rules, const std::map<NodeId, AcceptorHistory>& acceptors,
                                  const std::map<Ballot, Value>& proposed) {
    return CandidateSearch(rules, acceptors, proposed).run();
}

}  // namespace qs::paxos
