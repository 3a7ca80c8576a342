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

Shared::Shared(const trace::Setting& setting)
    : tree(ownTree(setting.firstSequence)), logs(std::make_shared<DurableLogs>()) {}

Shared Shared::copy() const {
    Shared out = *this;
    out.tree = std::make_shared<CommittedTree>(*tree);
    out.logs = std::make_shared<DurableLogs>(*logs);
    return out;
}

Checker::Checker(std::string_view id, std::string_view name, std::string_view description, const trace::Kinds& kinds)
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

using Checks = std::vector<std::unique_ptr<Checker>>;

void addZabChecks(const trace::Setting& setting, Checks& out) {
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
    out.push_back(durablePromises());
    out.push_back(acceptedCoversCommit(membership));
    out.push_back(committedStays(membership));
    out.push_back(zxidDiscipline(setting.startCounter));
    out.push_back(noHole());
    out.push_back(memoryIsDisk());
    out.push_back(serveAfterQuorum(membership));
    out.push_back(elections(membership, limits));
    out.push_back(messageLegality(membership));
    out.push_back(fifo());
    out.push_back(liveness(membership, limits));
}

void addPaxosChecks(const trace::Setting& setting, Checks& out) {
    out.push_back(oneValue(setting.paxos));
    out.push_back(chosenWasProposed(setting.paxos));
    out.push_back(promisesRise(setting.paxos));
    out.push_back(acceptsNothingLower(setting.paxos));
    out.push_back(oneValueABallot());
    out.push_back(proposalsAreSafe(setting));
    out.push_back(promisesTellAll(setting.paxos));
    out.push_back(learnsTheChosen(setting.paxos));
    out.push_back(lostVotesAreTold(setting.paxos));
    out.push_back(aloneItDecides(setting));
}

void addStoreChecks(const trace::Setting& setting, Checks& out) {
    out.push_back(newestWins());
    out.push_back(serversAgreeLater(setting));
    out.push_back(deletedStaysDeleted());
    out.push_back(durableWrites());
    out.push_back(readsTheNewest());
    if (setting.store.isAlone()) out.push_back(availability(setting));
    out.push_back(enoughTakePart(setting));
    out.push_back(unreadStays(setting));
}

void addServiceChecks(const SharedTree& tree, Checks& out) {
    out.push_back(linearizableWrites(tree));
    out.push_back(singleSystemImage());
    out.push_back(readsOfAPrefix(tree));
    out.push_back(atomicMulti(tree));
    out.push_back(reliability(tree));
    out.push_back(countersOfZnodes(tree));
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

std::vector<std::unique_ptr<Checker>> checksFor(const trace::Setting& setting, const Shared& shared) {
    Checks out;
    switch (setting.protocol) {
        case Protocol::Zab:
            addZabChecks(setting, out);
            break;
        case Protocol::Paxos:
            addPaxosChecks(setting, out);
            return out;  // without clients of ZooKeeper
        case Protocol::Eventual:
            addStoreChecks(setting, out);
            return out;  // its clients are not promised what ZooKeeper promises
    }
    addServiceChecks(shared.tree, out);
    for (const auto& check : out)
        check->share(shared);
    return out;
}

std::vector<trace::CheckerStatus> checksOf(Protocol protocol) {
    trace::Setting setting{Membership::ofSize(3, 0)};
    setting.protocol = protocol;
    return Suite(setting).statuses();
}

Suite::Suite(const trace::Setting& setting) : m_shared(setting) {
    for (auto& check : checksFor(setting, m_shared))
        add(std::move(check));
}

Suite::Suite(const Suite& other)
    : m_shared(other.m_shared.copy()),
      m_served(other.m_served),
      m_partial(other.m_partial),
      m_outOfModelFault(other.m_outOfModelFault),
      m_outOfModelSeq(other.m_outOfModelSeq) {
    for (const auto& check : other.m_checks) {
        add(check->clone());
        m_checks.back()->share(m_shared);
    }
}

void Suite::add(std::unique_ptr<Checker> check) {
    for (std::size_t kind = 0; kind < trace::Kinds::Count; ++kind)
        if (check->kinds().contains(kind)) m_wanting[kind].push_back(m_checks.size());
    m_checks.push_back(std::move(check));
}

void Suite::noteFault(const trace::Record& r, const trace::Tables& tables) {
    if (!m_outOfModelFault.empty()) return;
    if (const auto* lost = trace::as<trace::DiskLost>(r)) {
        m_outOfModelFault = say<Phrase::FaultAtNode>(tables.said(lost->reason), tables.nameOf(r.node));
    } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
        if (dropped->reason == trace::DropReason::Lost && !trace::losesMessages(dropped->channel))
            m_outOfModelFault = say<Phrase::MessagesLost>();
    } else if (const auto* repeated = trace::as<trace::MessageRepeated>(r)) {
        if (!trace::losesMessages(repeated->channel)) m_outOfModelFault = say<Phrase::MessagesRepeated>();
    }
    m_outOfModelSeq = r.seq;
}

void Suite::observe(trace::Batch& batch, const trace::Tables& tables) {
    static const trace::Kinds ofServers = OldestServed::kinds();
    for (const trace::TxnEntry& entry : batch.txns)
        m_partial = m_partial || entry.state;
    for (const trace::Record& record : batch.records) {
        if (m_partial) break;
        noteFault(record, tables);
        if (ofServers.contains(record.event.index())) m_served.observe(record);
        for (const std::size_t check : m_wanting[record.event.index()])
            m_checks[check]->observe(record, tables);
    }
    m_shared.tree->forgetBefore(m_served.zxid());
    for (const auto& check : m_checks) {
        for (auto& violation : check->takeViolations()) {
            if (!m_outOfModelFault.empty() && violation.record > m_outOfModelSeq)
                violation.text = say<Phrase::AfterFault>(violation.text, m_outOfModelFault);
            batch.violations.push_back(std::move(violation));
        }
    }
    // The earliest violation comes first. Findings of the same record stay in the order of the checks.
    std::stable_sort(batch.violations.begin(), batch.violations.end(),
                     [](const trace::Violation& a, const trace::Violation& b) { return a.record < b.record; });
    batch.checks = statuses();
}

std::vector<trace::CheckerStatus> Suite::statuses() const {
    std::vector<trace::CheckerStatus> out;
    for (const auto& check : m_checks) {
        out.push_back(check->status());
        if (m_partial) out.back().evaluated = out.back().premiseTrue = 0;
    }
    return out;
}

std::uint64_t Suite::violations() const {
    std::uint64_t out = 0;
    for (const auto& check : m_checks)
        out += check->status().violations;
    return out;
}

}  // namespace qs::check
