// A source of states that a run has really reached.
#pragma once

#include <algorithm>

#include "engine/base/rng.h"
#include "engine/invariants/checker.h"
#include "engine/invariants/durable_logs.h"
#include "engine/simulation/simulator/given_fields.h"
#include "engine/trace/record/raft_disk.h"
#include "tests/support/simulated_ensemble.h"

namespace qs::test {

/// An ensemble whose trace is checked, and tells what is on the disks.
class CheckedEnsemble : public SimulatedEnsemble {
public:
    explicit CheckedEnsemble(const simulator::SimulatorConfig& config)
        : SimulatedEnsemble(config, 0s), m_config(config), m_suite(simulator.ensembleSettings()) {}

    void injectRandomFaults(Rng& rng, std::int64_t count) {
        std::vector<std::string> patterns{"kill N",      "kill leader", "poweroff N",       "restart N", "restart all",
                                          "restart all", "cut N<->all", "cut leader<->all", "heal all",  "heal all"};
        if (m_config.protocol == Protocol::Raft) patterns.insert(patterns.end(), 2, "fire election N");
        if (m_config.protocol == Protocol::Paxos) {
            patterns.insert(patterns.end(), {"propose P1 vN", "propose P2 wN", "drop N->all", "cut P1<->N"});
        } else {
            patterns.insert(patterns.end(), {"client a: set /x N", "client b: create -s /n", "client c: set /x N",
                                             "client a: get /x", "client b: create /x", "client c: create -s /m"});
            executeEach({"client a at all", "client b at 2", "client c at 1,3"});
        }

        const auto nodeCount = static_cast<std::uint64_t>(simulator.membership().allMembers().size());
        for (std::int64_t i = 0; i < count; ++i) {
            std::string line = patterns[rng.uniformBelow(patterns.size())];
            std::ranges::replace(line, 'N', static_cast<char>('1' + rng.uniformBelow(nodeCount)));
            if (const auto command = command::parse(line)) (void)tryExecute(*command);
            const bool isLong = i % 4 == 0 && m_config.protocol != Protocol::Paxos;
            pass(rng.uniformBetween(0, isLong ? 2000 : 15) * 1ms);
        }
    }

    /// Returns the configuration that starts from the disks as they are now, with every field given.
    simulator::SimulatorConfig givenConfig() const {
        simulator::SimulatorConfig out = m_config;
        for (const NodeId node : out.membership().allMembers().nodes())
            for (const std::string& field : simulator::givenFieldsOf(out, node))
                if (const std::string text = simulator::formatGivenField(diskOf(node), field, out.protocol);
                    !text.empty())
                    out.given[node][field] = text;
        return out;
    }

    simulator::GivenDisk diskOf(NodeId node) const {
        if (m_config.protocol == Protocol::Paxos)
            return m_paxos.contains(node) ? m_paxos.at(node) : simulator::GivenDisk();

        simulator::GivenDisk out;
        if (m_config.protocol == Protocol::Zab) {
            const invariants::DurableLogs::Log& log = m_zab.logOf(node);
            for (std::size_t i = 0; i < log.txns.size(); ++i)
                out.log.push_back(simulator.tables().txn(log.txns[i])->zxid);
            out.term = log.acceptedEpoch.value;
            out.currentEpoch = log.currentEpoch.value;
            return out;
        }

        const trace::RaftDisk& disk = m_raft.at(node);
        for (std::uint32_t index = 1; index <= disk.log.lastIndex(); ++index)
            out.log.push_back(Zxid::of(Epoch{disk.log.termAt(index)}, index));
        out.term = disk.vote.term;
        out.vote = disk.vote.voteFor;
        return out;
    }

    std::string violations;

private:
    void flush() override {
        trace::Batch batch = simulator.takeBatch();
        m_suite.observe(batch, simulator.tables());
        for (const trace::Violation& each : batch.violations)
            violations += each.text.english + '\n';

        for (const trace::Record& record : batch.records) {
            m_raft[record.node].apply(record);
            m_zab.observe(record, simulator.tables());
            simulator::GivenDisk& acceptor = m_paxos[record.node];
            if (const auto* promise = trace::as<trace::BallotPromised>(record)) acceptor.promised = promise->ballot;
            if (const auto* vote = trace::as<trace::ValueAccepted>(record)) {
                acceptor.promised = std::max(acceptor.promised, vote->ballot);
                acceptor.accepted = vote->ballot;
                acceptor.value = simulator.tables().text(vote->value);
            }
        }
    }

    simulator::SimulatorConfig m_config;
    invariants::CheckerSuite m_suite;
    std::map<NodeId, trace::RaftDisk> m_raft;
    invariants::DurableLogs m_zab;
    std::map<NodeId, simulator::GivenDisk> m_paxos;
};

/// Omits each field that has a default with the given chance.
inline void hideOptionalFields(simulator::SimulatorConfig& config, Rng& rng, std::uint64_t percent) {
    for (auto& [node, fields] : config.given)
        for (const char* field : {"term", "vote", "currentEpoch", "acceptedEpoch", "promised", "round"})
            if (rng.uniformBelow(100) < percent) fields.erase(field);
}

}  // namespace qs::test
