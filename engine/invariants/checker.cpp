#include "engine/invariants/checker.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/committed_tree.h"
#include "engine/invariants/durable_logs.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/slot_history.h"

namespace qs::invariants {

std::string txnName(const tree::TxnBody& body) {
    const std::string kind(tree::txnTypeName(body));
    const std::string_view path = tree::pathOf(body);
    return path.empty() ? kind : kind + " " + std::string(path);
}

std::string txnName(trace::TxnRef txn, const trace::Tables& tables) {
    const tree::TxnPtr& known = tables.txn(txn);
    return known ? txnName(known->body) : "txn";
}

SharedGhostState::SharedGhostState(const trace::EnsembleSettings& settings)
    : tree(std::make_shared<CommittedTree>(settings.firstSequenceNumber)),
      logs(std::make_shared<DurableLogs>()),
      slotHistory(std::make_shared<SlotHistory>(settings.membership)) {}

SharedGhostState SharedGhostState::copy() const {
    SharedGhostState out = *this;
    out.tree = std::make_shared<CommittedTree>(*tree);
    out.logs = std::make_shared<DurableLogs>(*logs);
    out.slotHistory = std::make_shared<SlotHistory>(*slotHistory);
    return out;
}

Checker::Checker(std::string_view id, std::string_view name, std::string_view description,
                 const trace::EventTypeSet& eventTypes)
    : m_status{id, name, description}, m_eventTypes(eventTypes) {}

void Checker::recordEvaluation(bool premise) {
    ++m_status.evaluationCount;
    if (premise) ++m_status.exercisedCount;
}

void Checker::reportViolation(const trace::Record& record, Text text) {
    ++m_status.violationCount;
    m_violations.push_back({std::string(m_status.id), record.seq, std::move(text)});
}

void Checker::setUnobservable() {
    m_status.isObservable = false;
    m_eventTypes = {};
}

std::vector<trace::Violation> Checker::takeViolations() {
    return std::exchange(m_violations, {});
}

namespace {

using Checkers = std::vector<std::unique_ptr<Checker>>;

/// Returns `checker`, which is unobservable unless `evidence` is recorded. Inferred events assume that the server is
/// correct, so a checker that depends on them could never fail, or would fail without reason.
std::unique_ptr<Checker> needing(trace::Evidence evidence, std::unique_ptr<Checker> checker) {
    if (evidence != trace::Evidence::Recorded) checker->setUnobservable();
    return checker;
}

void addZabCheckers(const trace::EnsembleSettings& settings, Checkers& out) {
    const Membership& membership = settings.membership;
    const TimeLimits limits = settings.timeLimits.withSlack();
    const auto [state, disk, timers] = settings.coverage;
    out.push_back(makeSingleLeaderPerEpochChecker());
    out.push_back(needing(state, makeIntegrityChecker()));
    out.push_back(makeAgreementChecker());
    out.push_back(makeLocalPrimaryOrderChecker(settings.initialZxidCounter));
    out.push_back(makeGlobalPrimaryOrderChecker());
    out.push_back(makePrimaryIntegrityChecker());
    out.push_back(makeLeaderCompletenessChecker());
    out.push_back(makeCommitConsistencyChecker());
    out.push_back(needing(disk, makeHistoryConsistencyChecker(membership)));
    out.push_back(needing(disk, makeQuorumDurabilityChecker(membership)));
    out.push_back(needing(disk, makeAckImpliesDurableChecker(membership)));
    out.push_back(needing(disk, makeDurableEpochsChecker()));
    out.push_back(needing(disk, makeLogBeforeApplyChecker(membership)));
    out.push_back(needing(disk, makeCommitDurabilityChecker(membership)));
    out.push_back(makeZxidDisciplineChecker(settings.initialZxidCounter));
    out.push_back(needing(disk, makeNoLogGapsChecker()));
    out.push_back(needing(state, makeMemoryMatchesLogChecker()));
    out.push_back(makeServeAfterQuorumChecker(membership));
    out.push_back(needing(timers, makeElectionsChecker(membership, limits)));
    out.push_back(needing(state, makeMessageLegalityChecker(membership)));
    out.push_back(makeFifoChecker());
    out.push_back(needing(timers, makeLivenessChecker(membership, limits)));
}

void addPaxosCheckers(const trace::EnsembleSettings& settings, Checkers& out) {
    out.push_back(makeSingleChosenValueChecker(settings.paxosRules));
    out.push_back(makeValidityChecker(settings.paxosRules));
    out.push_back(makeMonotonicPromisesChecker(settings.paxosRules));
    out.push_back(makePromisesHonoredChecker(settings.paxosRules));
    out.push_back(makeOneValuePerBallotChecker());
    out.push_back(makeProposalSafetyChecker(settings));
    out.push_back(makeAccuratePromisesChecker(settings.paxosRules));
    out.push_back(makeLearnerSafetyChecker(settings.paxosRules));
    out.push_back(makeStateLossChecker(settings.paxosRules));
    out.push_back(makeSoleProposerProgressChecker(settings));
}

void addServiceCheckers(const trace::EnsembleSettings& settings, Checkers& out) {
    const trace::Evidence state = settings.coverage.state;
    out.push_back(makeLinearizableWritesChecker());
    out.push_back(makeSingleSystemImageChecker());
    out.push_back(makeConsistentPrefixReadsChecker(state == trace::Evidence::Recorded));
    out.push_back(needing(state, makeAtomicMultiChecker()));
    out.push_back(makeReliabilityChecker());
    out.push_back(needing(state, makeZnodeVersionsChecker()));
    out.push_back(makeSequentialNamesChecker());
    out.push_back(makeSessionLifetimeChecker());
    out.push_back(needing(state, makeEphemeralCleanupChecker()));
    out.push_back(needing(state, makeWatchesFireOnceChecker()));
    out.push_back(needing(state, makeEventsBeforeResponsesChecker()));
    out.push_back(needing(state, makeEventOrderChecker()));
    out.push_back(needing(state, makeSpuriousEventChecker()));
    out.push_back(needing(state, makeLostEventChecker()));
    out.push_back(needing(state, makeEventPermissionChecker()));
    out.push_back(needing(state, makeAccessControlChecker()));
    out.push_back(needing(settings.coverage.timers, makeActiveSessionsChecker(settings.timeLimits)));
}

}  // namespace

std::vector<std::unique_ptr<Checker>> makeCheckers(const trace::EnsembleSettings& settings,
                                                   const SharedGhostState& shared) {
    Checkers out;
    switch (settings.protocol) {
        case Protocol::Zab:
            addZabCheckers(settings, out);
            break;
        case Protocol::MultiPaxos:
            out = makeMultiPaxosCheckers(settings);
            break;
        case Protocol::Raft:
            out = makeRaftCheckers(settings);
            break;
        case Protocol::Paxos:
            addPaxosCheckers(settings, out);
            return out;  // Paxos has no ZooKeeper clients.
        case Protocol::Eventual:
            addStoreVersionCheckers(settings, out);
            addStoreResponseCheckers(settings, out);
            return out;  // The AP store does not provide ZooKeeper's guarantees.
    }
    addServiceCheckers(settings, out);
    for (const auto& check : out)
        check->setSharedState(shared);
    return out;
}

std::vector<trace::CheckerStatus> initialStatuses(Protocol protocol) {
    trace::EnsembleSettings settings{Membership::ofSize(3, 0)};
    settings.protocol = protocol;
    settings.storeRules.keepsSiblings = true;  // Only then does a store have all of its checkers.
    return CheckerSuite(settings).statuses();
}

std::string_view agreementCheckOf(Protocol protocol) {
    switch (protocol) {
        case Protocol::Zab:
            return "Z-03";
        case Protocol::Paxos:
        case Protocol::MultiPaxos:
            return "P-01";
        case Protocol::Raft:
            return "R-05";
        case Protocol::Eventual:
            return "A-02";
    }
    return {};
}

CheckerSuite::CheckerSuite(const trace::EnsembleSettings& settings)
    : m_coverage(settings.coverage), m_shared(settings), m_comparesHistories(settings.protocol == Protocol::Zab) {
    for (auto& check : makeCheckers(settings, m_shared))
        add(std::move(check));
}

CheckerSuite::CheckerSuite(const CheckerSuite& other)
    : m_coverage(other.m_coverage),
      m_shared(other.m_shared.copy()),
      m_served(other.m_served),
      m_comparesHistories(other.m_comparesHistories),
      m_snapshots(other.m_snapshots),
      m_firstTrees(other.m_firstTrees),
      m_firstTxn(other.m_firstTxn),
      m_uncheckedReason(other.m_uncheckedReason),
      m_suspected(other.m_suspected),
      m_suspicion(other.m_suspicion),
      m_isConfirmed(other.m_isConfirmed),
      m_caveat(other.m_caveat),
      m_outOfModelFault(other.m_outOfModelFault),
      m_outOfModelSeq(other.m_outOfModelSeq) {
    for (const auto& check : other.m_checkers) {
        add(check->clone());
        m_checkers.back()->setSharedState(m_shared);
    }
}

void CheckerSuite::add(std::unique_ptr<Checker> check) {
    for (std::size_t kind = 0; kind < trace::EventTypeSet::EventTypeCount; ++kind)
        if (check->eventTypes().contains(kind)) m_observers[kind].push_back(m_checkers.size());
    m_checkers.push_back(std::move(check));
}

void CheckerSuite::trackOutOfModelFault(const trace::Record& r, const trace::Tables& tables) {
    if (!m_outOfModelFault.empty()) return;
    if (const auto* lost = trace::as<trace::DiskLost>(r)) {
        m_outOfModelFault = makeText<Phrase::FaultAtNode>(tables.translatableText(lost->reason), tables.nameOf(r.node));
    } else if (const auto* notice = trace::as<trace::Notice>(r)) {
        const Text& text = tables.translatableText(notice->text);
        if (text.phrase == Phrase::StartsFromGivenState) m_caveat = text;
    } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
        if (dropped->reason == trace::DropReason::DroppedByCommand && !trace::isLossy(dropped->channel))
            m_outOfModelFault = makeText<Phrase::MessagesLost>();
    } else if (const auto* repeated = trace::as<trace::MessageDuplicated>(r)) {
        if (!trace::isLossy(repeated->channel)) m_outOfModelFault = makeText<Phrase::MessagesDuplicated>();
    }
    m_outOfModelSeq = r.seq;
}

bool CheckerSuite::joinsUnrelatedHistories(const trace::Record& record, const trace::Tables& tables) {
    if (const auto* reset = trace::as<trace::TreeReset>(record))
        m_firstTrees.try_emplace(record.node, tables.zxid(reset->txn));
    if (const auto* applied = trace::as<trace::Applied>(record)) {
        auto* first = findValue(m_firstTrees, record.node);
        return first && *first != Zxid{} && applied->zxid <= *first;
    }
    if (m_snapshots.empty()) return false;
    if (const auto* logged = trace::as<trace::TxnLogged>(record)) return m_snapshots.contains(logged->zxid);
    if (const auto* durable = trace::as<trace::Persisted>(record))
        return durable->what == trace::PersistedKind::Txn && m_snapshots.contains(durable->zxid);
    trace::TxnRef first;
    if (const auto* established = trace::as<trace::EpochEstablished>(record)) first = established->txn;
    if (const auto* serving = trace::as<trace::ServingStarted>(record)) first = serving->txn;
    if (!first) return false;
    while (const trace::TxnRef previous = tables.previous(first))
        first = previous;
    if (!m_firstTxn) m_firstTxn = first;
    return first != m_firstTxn;
}

/// A violation at an inferred event may only show that the inference is wrong. It is withheld, and its checker rests,
/// until a recorded event such as a response to a client violates an invariant too.
void CheckerSuite::observeWith(std::size_t index, const trace::Record& record, const trace::Tables& tables) {
    Checker& check = *m_checkers[index];
    if (m_coverage.isComplete() || m_isConfirmed) return check.observe(record, tables);
    if (m_suspected.contains(index)) return;

    check.observe(record, tables);
    if (check.status().violationCount == 0) return;

    m_isConfirmed = m_coverage.evidenceFor(record.event) == trace::Evidence::Recorded;
    if (m_isConfirmed) {
        m_suspicion = {};
        return;
    }

    const std::vector<trace::Violation>& withheld = m_suspected[index] = check.takeViolations();
    if (m_suspicion.empty()) m_suspicion = makeText<Phrase::NotConfirmed>(check.status().id, withheld.front().text);
}

void CheckerSuite::observe(trace::Batch& batch, const trace::Tables& tables) {
    static const trace::EventTypeSet servingKinds = OldestServedZxid::eventTypes();
    for (const trace::TxnEntry& entry : batch.txns)
        if (entry.treeAfterTxn && m_comparesHistories) m_snapshots.insert(entry.txn->zxid);
    for (const trace::Record& record : batch.records) {
        if (isTracePartial()) break;
        if (trace::as<trace::TraceGap>(record)) {
            m_uncheckedReason = makeText<Phrase::NotCheckedAfterGap>();
            break;
        }
        if (m_comparesHistories && joinsUnrelatedHistories(record, tables)) {
            m_uncheckedReason = makeText<Phrase::NotCheckedOlderHistory>();
            break;
        }

        trackOutOfModelFault(record, tables);
        if (servingKinds.contains(record.event.index())) m_served.observe(record);
        for (const std::size_t check : m_observers[record.event.index()])
            observeWith(check, record, tables);
        if (!m_isConfirmed || m_suspected.empty()) continue;

        for (const auto& [index, violations] : std::exchange(m_suspected, {}))
            for (const trace::Violation& each : violations)
                batch.violations.push_back({each.checkerId, record.seq, each.text});
    }
    m_shared.tree->pruneBefore(m_served.zxid());
    for (const auto& check : m_checkers) {
        for (auto& violation : check->takeViolations()) {
            if (!m_outOfModelFault.empty() && violation.recordSeq > m_outOfModelSeq)
                violation.text = makeText<Phrase::AfterFault>(violation.text, m_outOfModelFault);
            if (!m_caveat.empty()) violation.text = makeText<Phrase::AfterFault>(violation.text, m_caveat);
            batch.violations.push_back(std::move(violation));
        }
    }
    // Sort by record. Violations of the same record stay in checker order.
    std::stable_sort(batch.violations.begin(), batch.violations.end(),
                     [](const trace::Violation& a, const trace::Violation& b) { return a.recordSeq < b.recordSeq; });
    batch.checkerStatuses = statuses();
}

std::vector<trace::CheckerStatus> CheckerSuite::statuses() const {
    std::vector<trace::CheckerStatus> out;
    out.reserve(m_checkers.size());
    for (const auto& check : m_checkers) {
        const bool isSuspected = m_suspected.contains(out.size());
        out.push_back(check->status());
        if (isSuspected) out.back().violationCount = 0;
        if (!isTracePartial() && !isSuspected) continue;
        out.back().evaluationCount = out.back().exercisedCount = 0;
        out.back().isObservable = out.back().violationCount > 0;
    }
    return out;
}

std::uint64_t CheckerSuite::violationCount() const {
    std::uint64_t out = 0;
    for (std::size_t i = 0; i < m_checkers.size(); ++i)
        if (!m_suspected.contains(i)) out += m_checkers[i]->status().violationCount;
    return out;
}

}  // namespace qs::invariants
