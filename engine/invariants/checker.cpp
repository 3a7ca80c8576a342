#include "engine/invariants/checker.h"

#include <algorithm>

#include "engine/base/phrases.h"
#include "engine/invariants/committed_tree.h"
#include "engine/invariants/durable_logs.h"
#include "engine/invariants/properties.h"

namespace qs::check {

std::string txnName(const tree::TxnBody& body) {
    const std::string kind(tree::kindName(body));
    const std::string_view path = tree::pathOf(body);
    return path.empty() ? kind : kind + " " + std::string(path);
}

std::string txnName(trace::TxnRef txn, const trace::Tables& tables) {
    const tree::TxnPtr& known = tables.txn(txn);
    return known ? txnName(known->body) : "txn";
}

SharedState::SharedState(const trace::EnsembleSettings& setting)
    : tree(makeCommittedTree(setting.firstSequence)), logs(std::make_shared<DurableLogs>()) {}

SharedState SharedState::copy() const {
    SharedState out = *this;
    out.tree = std::make_shared<CommittedTree>(*tree);
    out.logs = std::make_shared<DurableLogs>(*logs);
    return out;
}

Checker::Checker(std::string_view id, std::string_view name, std::string_view description,
                 const trace::EventTypeSet& kinds)
    : m_status{id, name, description}, m_kinds(kinds) {}

void Checker::evaluated(bool premise) {
    ++m_status.evaluated;
    if (premise) ++m_status.premiseTrue;
}

void Checker::violated(const trace::Record& record, Text text) {
    ++m_status.violations;
    m_violations.push_back({std::string(m_status.id), record.seq, std::move(text)});
}

std::vector<trace::Violation> Checker::takeViolations() {
    return std::exchange(m_violations, {});
}

namespace {

using Checkers = std::vector<std::unique_ptr<Checker>>;

void addZabCheckers(const trace::EnsembleSettings& setting, Checkers& out) {
    const Membership& membership = setting.membership;
    const TimeLimits& limits = setting.limits;
    out.push_back(singleLeaderPerEpoch());
    out.push_back(integrity());
    out.push_back(agreement());
    out.push_back(localPrimaryOrder(setting.startCounter));
    out.push_back(globalPrimaryOrder());
    out.push_back(primaryIntegrity());
    out.push_back(leaderCompleteness());
    out.push_back(commitConsistency());
    out.push_back(historyConsistency(membership));
    out.push_back(commitIsQuorumDurable(membership));
    out.push_back(ackImpliesDurable(membership));
    out.push_back(durableEpochs());
    out.push_back(logBeforeApply(membership));
    out.push_back(commitDurability(membership));
    out.push_back(zxidDiscipline(setting.startCounter));
    out.push_back(noLogGaps());
    out.push_back(memoryMatchesLog());
    out.push_back(serveAfterQuorum(membership));
    out.push_back(elections(membership, limits));
    out.push_back(messageLegality(membership));
    out.push_back(fifo());
    out.push_back(liveness(membership, limits));
}

void addPaxosCheckers(const trace::EnsembleSettings& setting, Checkers& out) {
    out.push_back(singleChosenValue(setting.paxos));
    out.push_back(validity(setting.paxos));
    out.push_back(monotonicPromises(setting.paxos));
    out.push_back(promisesHonored(setting.paxos));
    out.push_back(oneValuePerBallot());
    out.push_back(proposalsAreSafe(setting));
    out.push_back(accuratePromises(setting.paxos));
    out.push_back(learnerSafety(setting.paxos));
    out.push_back(lostStateReported(setting.paxos));
    out.push_back(soleProposerProgress(setting));
}

void addStoreCheckers(const trace::EnsembleSettings& setting, Checkers& out) {
    out.push_back(lastWriterWins());
    out.push_back(convergence(setting));
    out.push_back(noResurrection());
    out.push_back(durableWrites());
    out.push_back(latestLocalRead());
    if (setting.store.isAlwaysAvailable()) out.push_back(availability(setting));
    out.push_back(readWriteQuorums(setting));
    out.push_back(noLostUpdates(setting));
}

void addServiceCheckers(const SharedTree& tree, Checkers& out) {
    out.push_back(linearizableWrites(tree));
    out.push_back(singleSystemImage());
    out.push_back(consistentPrefixReads(tree));
    out.push_back(atomicMulti(tree));
    out.push_back(reliability(tree));
    out.push_back(znodeVersions(tree));
    out.push_back(sequentialNames(tree));
    out.push_back(sessionLifetime());
    out.push_back(ephemeralsEndWithSession(tree));
    out.push_back(watchesFireOnce());
    out.push_back(eventsBeforeResponses());
    out.push_back(eventsInOrder());
    out.push_back(noEventWithoutCause());
    out.push_back(noEventLost(tree));
    out.push_back(eventsNeedRead(tree));
    out.push_back(accessControl(tree));
}

}  // namespace

std::vector<std::unique_ptr<Checker>> makeCheckers(const trace::EnsembleSettings& setting, const SharedState& shared) {
    Checkers out;
    switch (setting.protocol) {
        case Protocol::Zab:
            addZabCheckers(setting, out);
            break;
        case Protocol::Paxos:
            addPaxosCheckers(setting, out);
            return out;  // Paxos has no ZooKeeper clients.
        case Protocol::Eventual:
            addStoreCheckers(setting, out);
            return out;  // The AP store does not provide ZooKeeper's guarantees.
    }
    addServiceCheckers(shared.tree, out);
    for (const auto& check : out)
        check->setSharedState(shared);
    return out;
}

std::vector<trace::CheckerStatus> initialStatuses(Protocol protocol) {
    trace::EnsembleSettings setting{Membership::ofSize(3, 0)};
    setting.protocol = protocol;
    return Suite(setting).statuses();
}

Suite::Suite(const trace::EnsembleSettings& setting) : m_shared(setting) {
    for (auto& check : makeCheckers(setting, m_shared))
        add(std::move(check));
}

Suite::Suite(const Suite& other)
    : m_shared(other.m_shared.copy()),
      m_served(other.m_served),
      m_partial(other.m_partial),
      m_outOfModelFault(other.m_outOfModelFault),
      m_outOfModelSeq(other.m_outOfModelSeq) {
    for (const auto& check : other.m_checkers) {
        add(check->clone());
        m_checkers.back()->setSharedState(m_shared);
    }
}

void Suite::add(std::unique_ptr<Checker> check) {
    for (std::size_t kind = 0; kind < trace::EventTypeSet::Count; ++kind)
        if (check->kinds().contains(kind)) m_observers[kind].push_back(m_checkers.size());
    m_checkers.push_back(std::move(check));
}

void Suite::trackOutOfModelFault(const trace::Record& r, const trace::Tables& tables) {
    if (!m_outOfModelFault.empty()) return;
    if (const auto* lost = trace::as<trace::DiskLost>(r)) {
        m_outOfModelFault = makeText<Phrase::FaultAtNode>(tables.translatableText(lost->reason), tables.nameOf(r.node));
    } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
        if (dropped->reason == trace::DropReason::Lost && !trace::isLossy(dropped->channel))
            m_outOfModelFault = makeText<Phrase::MessagesLost>();
    } else if (const auto* repeated = trace::as<trace::MessageDuplicated>(r)) {
        if (!trace::isLossy(repeated->channel)) m_outOfModelFault = makeText<Phrase::MessagesDuplicated>();
    }
    m_outOfModelSeq = r.seq;
}

void Suite::observe(trace::Batch& batch, const trace::Tables& tables) {
    static const trace::EventTypeSet servingKinds = OldestServed::kinds();
    for (const trace::TxnEntry& entry : batch.txns)
        m_partial = m_partial || entry.state;
    for (const trace::Record& record : batch.records) {
        if (m_partial) break;
        trackOutOfModelFault(record, tables);
        if (servingKinds.contains(record.event.index())) m_served.observe(record);
        for (const std::size_t check : m_observers[record.event.index()])
            m_checkers[check]->observe(record, tables);
    }
    m_shared.tree->pruneBefore(m_served.zxid());
    for (const auto& check : m_checkers) {
        for (auto& violation : check->takeViolations()) {
            if (!m_outOfModelFault.empty() && violation.record > m_outOfModelSeq)
                violation.text = makeText<Phrase::AfterFault>(violation.text, m_outOfModelFault);
            batch.violations.push_back(std::move(violation));
        }
    }
    // Sort by record. Violations of the same record stay in checker order.
    std::stable_sort(batch.violations.begin(), batch.violations.end(),
                     [](const trace::Violation& a, const trace::Violation& b) { return a.record < b.record; });
    batch.checkers = statuses();
}

std::vector<trace::CheckerStatus> Suite::statuses() const {
    std::vector<trace::CheckerStatus> out;
    for (const auto& check : m_checkers) {
        out.push_back(check->status());
        if (m_partial) out.back().evaluated = out.back().premiseTrue = 0;
    }
    return out;
}

std::uint64_t Suite::violations() const {
    std::uint64_t out = 0;
    for (const auto& check : m_checkers)
        out += check->status().violations;
    return out;
}

}  // namespace qs::check
