#include "app/model/text/caption_paxos_text.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/model/text/caption_fault_text.h"
#include "app/model/text/caption_formatter.h"
#include "app/model/text/paxos_text.h"
#include "engine/base/containers.h"

namespace qs::model {

namespace {

class PaxosCaptions : CaptionFormatter {
    Q_DECLARE_TR_FUNCTIONS(PaxosCaptions)
public:
    using CaptionFormatter::CaptionFormatter;

    std::optional<CaptionText> format() const {
        if (const auto* step = m_caption.as<caption::PaxosStep>()) return std::visit(*this, *step);
        return faultText();
    }

    /// Describes a value submitted while a ballot is in progress. Such a value does not start a new ballot.
    CaptionText operator()(const caption::ValueSubmitted&) const {
        const PaxosNodeState& proposer = m_paxos.node(m_node);
        const QString value = text(event<trace::ValueSubmitted>().value);

        QString why = tr("It will propose %1 unless a promise reports another value.").arg(value);
        if (isOff(Rule::PaxosAdoptValue)) why = ruleOffText(Rule::PaxosAdoptValue);
        if (proposer.proposedValue.index != 0)
            why =
                tr("It is proposing %1, so %2 must wait for a later ballot.").arg(text(proposer.proposedValue), value);

        return {tr("%1 received %2").arg(nodeName(), value),
                tr("Ballot %1 is still in progress, so no new ballot starts.").arg(toQString(proposer.ballot)), why};
    }

    CaptionText operator()(const caption::BallotStarted&) const {
        return {tr("%1 prepares ballot %2").arg(nodeName(), toQString(event<trace::BallotStarted>().ballot)),
                tr("It asks the acceptors to reject lower ballots and report any accepted value."), status()};
    }

    CaptionText operator()(const caption::BallotPromised& promise) const {
        const Ballot ballot = event<trace::BallotPromised>().ballot;
        const QString proposer = nodePhrase(ballot.proposer(), m_tables);
        const BallotState* state = findBallot(ballot);

        QString why;
        if (state && state->value.index != 0) {
            why = status();  // The proposer no longer waits for promises.
        } else if (const QString obstacle = obstacleText(ballot); !obstacle.isEmpty()) {
            why = obstacle;
        } else if (promise.acceptorsNeeded == 0) {
            why = tr("A quorum has promised. %1 can propose once the promises arrive.").arg(proposer);
        } else {
            why = tr("%1 needs %n more promise(s) to propose a value.", nullptr, promise.acceptorsNeeded).arg(proposer);
        }

        const QString title = isSingleNode() ? tr("%1 promises ballot %2") : tr("%1 promise ballot %2");
        return {title.arg(nodeNames(), toQString(ballot)), promiseDetails(promise.vote, proposer), why};
    }

    CaptionText operator()(const caption::ValueProposed& proposal) const {
        const auto& e = event<trace::ValueProposed>();
        const QString value = text(e.value);
        if (!e.reporter && isHalfQuorum(e.ballot))
            return {tr("%1 proposes %2").arg(nodeName(), value), ruleOffText(Rule::PaxosMajority),
                    tr("The other half has not responded and may have accepted another value.")};
        if (!e.reporter)
            return {tr("%1 proposes %2").arg(nodeName(), value), reasonForOwnValue(),
                    tr("It asks the acceptors to accept %1 in ballot %2.").arg(value, toQString(e.ballot))};

        const QString byOneAcceptor = hasCompetingValue(e)
                                          ? tr("%1 accepted the value in ballot %2, the highest reported.")
                                          : tr("%1's promise reported accepting the value in ballot %2.");
        const QString what = proposal.isReportedByQuorum
                                 ? tr("A quorum reported accepting the value in ballot %1.").arg(toQString(e.from))
                                 : byOneAcceptor.arg(nodePhrase(e.reporter, m_tables), toQString(e.from));

        const bool knowsOfChoice = proposal.isReportedByQuorum || proposal.hasLearnedChosenValue;
        if (proposal.requestedValue.index == 0 || proposal.requestedValue == e.value)
            return {tr("%1 proposes %2 again").arg(nodeName(), value), what,
                    knowsOfChoice ? tr("%1 knows that a value is already chosen.").arg(nodeName())
                                  : tr("The value may already be chosen, so later ballots must keep it.")};

        const QString why = knowsOfChoice
                                ? tr("%1 must adopt the value from the highest reported ballot, not %2. It also "
                                     "knows that a value is already chosen.")
                                : tr("That value may already be chosen, so %1 drops its own value, %2.");
        return {tr("%1 must propose %2").arg(nodeName(), value), what,
                why.arg(nodeName(), text(proposal.requestedValue))};
    }

    CaptionText operator()(const caption::BallotAbandoned& abandoned) const {
        constexpr int LivelockThreshold = 3;
        QString why;
        if (!abandoned.willRetry) {
            why = tr("%1 has nothing left to propose, so it does not retry.").arg(nodeName());
        } else if (abandoned.failedBallotCount >= LivelockThreshold) {
            why =
                tr("%n ballot(s) in a row failed because the proposers preempt each other. This "
                   "livelock is safe, but can last forever.",
                   nullptr, abandoned.failedBallotCount);
        } else {
            why = tr("%1 retries with a higher ballot.").arg(nodeName());
        }

        const auto& e = event<trace::BallotAbandoned>();
        return {tr("Ballot %1 is rejected").arg(toQString(e.ballot)),
                tr("%1 has promised a higher ballot, %2.").arg(nodePhrase(e.by, m_tables), toQString(e.promised)), why};
    }

    CaptionText operator()(const caption::ValueAccepted& accepted) const {
        const auto& e = event<trace::ValueAccepted>();
        const QString title = isSingleNode() ? tr("%1 accepts %2") : tr("%1 accept %2");
        const QString keptPromise = isSingleNode() ? tr("It has not promised a ballot higher than %1.")
                                                   : tr("They have not promised a ballot higher than %1.");
        return {
            title.arg(nodeNames(), text(e.value)),
            isOff(Rule::PaxosKeepPromise) ? ruleOffText(Rule::PaxosKeepPromise) : keptPromise.arg(toQString(e.ballot)),
            acceptProgress(e, accepted.acceptorsNeeded)};
    }

    CaptionText operator()(const caption::ValueRejected&) const {
        const trace::Record& sent = m_index.records().at(event<trace::MessageReceived>().sent);
        const trace::SentBallot& late = *std::get<trace::MessageSent>(sent.event).ballot();
        const QString value = text(late.value);

        // Check whether the higher promises are on disk yet. An acceptor rejects lower ballots while it is still
        // persisting its promise, but PaxosState shows the promise only afterward.
        const bool isWritten = std::ranges::all_of(
            m_caption.nodes.nodes(), [&](NodeId each) { return m_paxos.node(each).promisedBallot > late.ballot; });
        if (!isSingleNode())
            return {tr("%1 reject %2").arg(nodeNames(), value),
                    isWritten ? tr("They have promised a higher ballot.")
                              : tr("They are already persisting a promise for a higher ballot."),
                    status()};

        return {tr("%1 rejects %2").arg(nodeName(), value),
                tr("It promised ballot %1, but %2 was sent in ballot %3.")
                    .arg(toQString(m_paxos.node(m_node).minAcceptableBallot()), value, toQString(late.ballot)),
                status()};
    }

    CaptionText operator()(const caption::ValueChosen& chosen) const {
        const auto& e = event<trace::ValueChosen>();
        const NodeSet quorum{e.acceptors};
        const QString value = text(e.value);
        const QString what = tr("%1 accepted %2 in ballot %3, forming a quorum (%4 of %5).")
                                 .arg(nodesPhrase(quorum, m_tables), value, toQString(e.ballot),
                                      QString::number(quorum.size()), QString::number(m_rules.acceptors.size()));

        const auto unlessVotesAreLost = [&](const QString& claim) {
            return guarantee(
                chosen.hasLostAcceptorState ? tr("An acceptor lost its votes, so safety is not guaranteed.") : claim);
        };
        if (chosen.previouslyChosenValue.index != 0)
            return {tr("A second value is chosen"), what,
                    tr("%1 was already chosen, so this violates agreement.").arg(text(chosen.previouslyChosenValue)) +
                        u' ' + unlessVotesAreLost({})};

        const QString why = chosen.rival
                                ? tr("%1 wants %2, but every quorum includes %3, which will report the chosen value.")
                                      .arg(nodePhrase(chosen.rival, m_tables), text(chosen.rivalValue),
                                           nodeAlternativesPhrase(quorum, m_tables))
                                : tr("Every quorum includes %1, so every later ballot will find %2.")
                                      .arg(nodeAlternativesPhrase(quorum, m_tables), value);
        return {tr("Chosen"), what, unlessVotesAreLost(why)};
    }

    CaptionText operator()(const caption::ValueLearned&) const {
        const auto& e = event<trace::ValueLearned>();
        const auto* cause = trace::as<trace::MessageReceived>(m_index.records().at(m_record.cause));

        QString what;
        if (!cause) {
            what = tr("It was chosen in ballot %1.").arg(toQString(e.ballot));
        } else if (cause->kind == MessageKind::Accepted) {
            what = tr("A quorum reported accepting the value in ballot %1.").arg(toQString(e.ballot));
        } else {
            what = tr("%1 announced it.").arg(nodePhrase(cause->from, m_tables));
        }

        const QString title = isSingleNode() ? tr("%1 learns that %2 is chosen") : tr("%1 learn that %2 is chosen");
        return {title.arg(nodeNames(), text(e.value)), what, status()};
    }

    CaptionText operator()(const caption::VoteUnreadable&) const {
        return {tr("%1 cannot read its accepted value").arg(nodeName()),
                tr("Its promises do not count until it accepts a value."),
                tr("The unreadable value may be chosen, so the acceptor must not report \"no value\".")};
    }

private:
    QString nodeName() const { return nodePhrase(m_node, m_tables); }
    QString nodeNames() const { return nodesPhrase(m_caption.nodes, m_tables); }
    QString text(trace::TextRef ref) const { return toQString(m_tables.text(ref)); }

    // --- Protocol steps --------------------------------------------------------------------------------------------

    /// Returns null if the ballot is unknown at the cursor.
    const BallotState* findBallot(Ballot ballot) const { return findValue(m_paxos.ballots(), ballot); }

    QString promiseDetails(const caption::BallotPromised::Vote& vote, const QString& proposer) const {
        if (vote.isUnreadable) return tr("A promise does not count if the acceptor cannot read its last vote.");
        if (vote.value.index == 0 && isOff(Rule::PaxosKeepPromise))
            return isSingleNode() ? tr("It has no accepted value to report.")
                                  : tr("They have no accepted value to report.");
        if (vote.value.index == 0)
            return isSingleNode() ? tr("It will reject lower ballots and has no accepted value to report.")
                                  : tr("They will reject lower ballots and have no accepted value to report.");

        if (isOff(Rule::PaxosReportVote))
            return tr("The rule \"%1\" is off, so %2 does not learn about %3.")
                .arg(ruleTitle(Rule::PaxosReportVote), proposer, text(vote.value));
        return (isSingleNode() ? tr("It reports to %1 that it accepted %2 in ballot %3.")
                               : tr("They report to %1 that they accepted %2 in ballot %3."))
            .arg(proposer, text(vote.value), toQString(vote.ballot));
    }

    QString reasonForOwnValue() const {
        if (isOff(Rule::PaxosAdoptValue)) return ruleOffText(Rule::PaxosAdoptValue);
        if (isOff(Rule::PaxosReportVote)) return tr("The promises contain no value, so it proposes its own.");
        return tr("No promise reported a value, so it can use its own.");
    }

    /// Returns whether exactly half of the acceptors promised the ballot and that counts as a quorum.
    bool isHalfQuorum(const Ballot& ballot) const {
        const BallotState* state = findBallot(ballot);
        return isOff(Rule::PaxosMajority) && state && 2 * state->promisedBy.size() == m_rules.acceptors.size();
    }

    /// Returns whether an acceptor that promised the ballot has accepted a value other than the proposed one.
    bool hasCompetingValue(const trace::ValueProposed& e) const {
        const BallotState* state = findBallot(e.ballot);
        return state && std::ranges::any_of(state->promisedBy.nodes(), [&](NodeId node) {
                   const trace::TextRef accepted = m_paxos.node(node).acceptedValue;
                   return accepted.index != 0 && accepted != e.value;
               });
    }

    /// Explains why the ballot cannot get a quorum. Returns an empty string if it can.
    QString obstacleText(Ballot ballot) const {
        switch (obstacleOf(ballot, m_state)) {
            case BallotObstacle::Preempted:
                return tr("Ballot %1 cannot choose a value. Too many acceptors have promised a higher ballot.")
                    .arg(toQString(ballot));
            case BallotObstacle::Abandoned:
                return tr("%1 no longer runs this ballot.").arg(nodePhrase(ballot.proposer(), m_tables));
            case BallotObstacle::UnreadableVotes:
                return tr("Too few acceptors can read their votes to form a quorum.");
            case BallotObstacle::None:
                break;
        }
        return {};
    }

    QString acceptProgress(const trace::ValueAccepted& e, int acceptorsNeeded) const {
        if (acceptorsNeeded == 0) return status();
        if (std::ranges::contains(m_paxos.chosenValues(), e.value, &ChosenValue::value))
            return tr("The value is already chosen. This ballot only repeats it.");
        if (const QString obstacle = obstacleText(e.ballot); !obstacle.isEmpty()) return obstacle;
        return tr("The value is chosen once %n more acceptor(s) accept this ballot.", nullptr, acceptorsNeeded);
    }

    // --- Faults ----------------------------------------------------------------------------------------------------

    /// Returns nullopt if the text that all protocols share applies.
    std::optional<CaptionText> faultText() const {
        if (m_caption.is<caption::Killed>()) return {{crashTitle(), crashDetails(), status()}};
        if (m_caption.is<caption::Restarted>())
            return {{tr("%1 restarted").arg(nodeName()), restartDetails(), status()}};
        if (m_caption.is<caption::Frozen>())
            return {{tr("%1 is frozen").arg(nodeName()), tr("Its process is paused and does not respond."), status()}};
        if (m_caption.is<caption::Thawed>())
            return {{tr("%1 resumed").arg(nodeName()), tr("It continues where it left off."), status()}};

        if (const auto* cut = m_caption.as<caption::LinksCut>())
            return {{tr("%n link(s) cut", nullptr, countLinks(cut->links)),
                     tr("Messages on %1 are blocked.").arg(linkListText(cut->links, m_tables)), status()}};

        const auto* healed = m_caption.as<caption::LinksHealed>();
        if (healed && faultyLinks(healed->links, m_state).empty())
            return {{tr("%n link(s) healed", nullptr, countLinks(healed->links)),
                     tr("Messages flow again on %1.").arg(linkListText(healed->links, m_tables)), status()}};

        if (const auto* messages = m_caption.as<caption::MessageFault>()) return messageFaultText(*messages);
        return std::nullopt;
    }

    CaptionText messageFaultText(const caption::MessageFault& messages) const {
        const QString kind = toQString(messages.messageKind);
        const QString links = linkListText(messages.links, m_tables);
        if (messages.isDuplicate)
            return {tr("%n message(s) duplicated", nullptr, m_caption.recordCount),
                    tr("%1 was duplicated on %2.").arg(kind, links),
                    tr("Paxos tolerates duplicates. No acceptor is counted twice.")};
        return {tr("%n message(s) dropped", nullptr, m_caption.recordCount),
                tr("%1 was dropped on %2.").arg(kind, links),
                tr("Paxos tolerates message loss. Unanswered requests are sent again.")};
    }

    QString crashTitle() const {
        const trace::ExitKind how = event<trace::NodeKilled>().how;
        if (how == trace::ExitKind::PowerFailure) return tr("%1 lost power").arg(nodeName());
        if (how == trace::ExitKind::Shutdown) return tr("%1 was shut down").arg(nodeName());
        return tr("%1 crashed").arg(nodeName());
    }

    QString crashDetails() const {
        if (m_rules.acceptors.contains(m_node)) {
            if (m_state.faults().has(FaultKind::DiskLying, m_node))
                return tr("Its disk ignores fsync, so a power failure can lose promises and votes.");
            return isOff(Rule::PaxosDurablePromise) ? ruleOffText(Rule::PaxosDurablePromise)
                                                    : tr("Its promises and accepted values are on disk.");
        }
        if (!m_rules.proposers.contains(m_node)) return tr("It loses the learned value, but can learn it again.");

        const bool hasMessagesInFlight = std::ranges::any_of(
            m_index.inFlightMessages(), [this](const auto& each) { return each.second.from == m_node; });
        return hasMessagesInFlight ? tr("Its messages are still in flight.") : tr("It does not start another ballot.");
    }

    QString restartDetails() const {
        if (m_rules.acceptors.contains(m_node)) {
            const Ballot forgotten = forgottenPromise();
            return forgotten ? tr("It forgot its promise for ballot %1, so it may accept a lower ballot.")
                                   .arg(toQString(forgotten))
                             : tr("It restores its promises and votes from disk.");
        }
        if (!m_rules.proposers.contains(m_node)) return tr("It asks the acceptors what they have accepted.");
        return m_paxos.node(m_node).hasLostDisk ? tr("Its disk lost data, so it may unsafely reuse a ballot.")
                                                : tr("It has lost its value, but never reuses a ballot.");
    }

    /// Returns the highest ballot that the acceptor promised and then forgot, if any. Without its rule, a promise
    /// reaches the disk only when the acceptor also accepts a value.
    Ballot forgottenPromise() const {
        if (!isOff(Rule::PaxosDurablePromise)) return {};

        const auto& ballots = m_paxos.ballots();
        const auto last = std::find_if(ballots.rbegin(), ballots.rend(), [this](const auto& each) {
            return each.second.promisedBy.contains(m_node) || each.second.acceptedBy.contains(m_node);
        });
        const bool isPersisted = last == ballots.rend() || last->second.acceptedBy.contains(m_node);
        return isPersisted ? Ballot{} : last->first;
    }

    const PaxosState& m_paxos = m_state.paxos();
    const PaxosRules& m_rules = m_index.settings().paxosRules;
};

}  // namespace

std::optional<CaptionText> paxosCaptionText(const Caption& caption, const TraceIndex& index) {
    std::optional<CaptionText> text = PaxosCaptions(caption, index).format();
    if (!text) return {};

    // Capitalize the first letter, because the text may start with "node 2".
    for (QString* each : {&text->title, &text->summary, &text->explanation})
        if (!each->isEmpty()) each->front() = each->front().toUpper();
    return text;
}

}  // namespace qs::model
