#include "app/model/text/caption_paxos_text.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/model/text/caption_fault_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/text/rule_text.h"

namespace qs::model {

namespace {

class PaxosCaptions {
    Q_DECLARE_TR_FUNCTIONS(PaxosCaptions)
public:
    PaxosCaptions(const Caption& caption, const TraceIndex& index)
        : m_c(caption),
          m_index(index),
          m_tables(index.tables()),
          m_paxos(index.shownState().paxos()),
          m_rules(index.settings().paxosRules) {}

    std::optional<CaptionText> format() const {
        switch (m_c.kind) {
            case CaptionKind::PaxosStep:
                return step();
            case CaptionKind::Killed:
                return CaptionText{crashTitle(), crashDetails(), status()};
            case CaptionKind::Restarted:
                return CaptionText{tr("%1 restarted").arg(node()), restartDetails(), status()};
            case CaptionKind::Frozen:
                return CaptionText{tr("%1 is frozen").arg(node()), tr("Its process is paused and does not respond."),
                                   status()};
            case CaptionKind::Thawed:
                return CaptionText{tr("%1 resumed").arg(node()), tr("It continues where it left off."), status()};
            case CaptionKind::LinksCut:
                return CaptionText{tr("%n link(s) cut", nullptr, linkCount()),
                                   tr("Messages on %1 are blocked.").arg(linkText()), status()};
            case CaptionKind::LinksHealed:
                if (!faultyLinks(m_c, m_index.shownState()).empty()) return {};
                return CaptionText{tr("%n link(s) healed", nullptr, linkCount()),
                                   tr("Messages flow again on %1.").arg(linkText()), status()};
            case CaptionKind::MessageLost:
                return CaptionText{tr("%n message(s) dropped", nullptr, m_c.recordCount),
                                   tr("%1 was dropped on %2.").arg(toQString(m_c.messageKind), linkText()),
                                   tr("Paxos tolerates message loss. Unanswered requests are sent again.")};
            case CaptionKind::MessageDuplicated:
                return CaptionText{tr("%n message(s) duplicated", nullptr, m_c.recordCount),
                                   tr("%1 was duplicated on %2.").arg(toQString(m_c.messageKind), linkText()),
                                   tr("Paxos tolerates duplicates. No acceptor is counted twice.")};
            default:
                return {};
        }
    }

private:
    QString node() const { return nodePhrase(m_c.node, m_tables); }
    QString nodes() const { return nodesPhrase(m_c.nodes, m_tables); }
    bool single() const { return m_c.nodes.size() == 1; }
    QString text(trace::TextRef ref) const { return toQString(m_tables.text(ref)); }
    QString status() const { return presenterOf(m_index).statusText(m_index); }

    bool isOff(Rule rule) const { return m_rules.variant.isOff(rule); }
    QString offText(Rule rule) const { return ruleOffText(rule, m_rules.variant); }

    /// Returns `text`, or why the safety guarantee of Paxos does not apply to this run.
    QString guarantee(const QString& text) const {
        const QString lostVotes = tr("An acceptor lost its votes, so safety is not guaranteed.");
        return unlessUnsafe(m_c.paxos.hasLostAcceptorState ? lostVotes : text, m_rules.variant);
    }

    // --- Protocol steps --------------------------------------------------------------------------------------------

    std::optional<CaptionText> step() const {
        const trace::Record& r = m_c.record;
        if (const auto* e = trace::as<trace::ValueSubmitted>(r)) return offered(*e);
        if (const auto* e = trace::as<trace::BallotStarted>(r)) return begun(*e);
        if (const auto* e = trace::as<trace::BallotPromised>(r)) return promised(*e);
        if (const auto* e = trace::as<trace::ValueProposed>(r)) return proposed(*e);
        if (const auto* e = trace::as<trace::BallotAbandoned>(r)) return abandoned(*e);
        if (const auto* e = trace::as<trace::ValueAccepted>(r)) return accepted(*e);
        if (const auto* e = trace::as<trace::ValueChosen>(r)) return chosen(*e);
        if (const auto* e = trace::as<trace::ValueLearned>(r)) return learned(*e);
        if (trace::as<trace::VotesRead>(r)) return unreadable();
        if (const auto* e = trace::as<trace::MessageReceived>(r)) return rejected(*e);
        return {};
    }

    /// Describes a value submitted while a ballot is in progress. Such a value does not start a new ballot.
    CaptionText offered(const trace::ValueSubmitted& e) const {
        const PaxosNodeState& proposer = m_paxos.node(m_c.node);
        const QString value = text(e.value);
        QString why = tr("It will propose %1 unless a promise reports another value.").arg(value);
        if (isOff(Rule::PaxosAdoptValue)) why = offText(Rule::PaxosAdoptValue);
        if (proposer.proposedValue.index != 0)
            why =
                tr("It is proposing %1, so %2 must wait for a later ballot.").arg(text(proposer.proposedValue), value);
        return {tr("%1 received %2").arg(node(), value),
                tr("Ballot %1 is still in progress, so no new ballot starts.").arg(toQString(proposer.ballot)), why};
    }

    CaptionText begun(const trace::BallotStarted& e) const {
        return {tr("%1 prepares ballot %2").arg(node(), toQString(e.ballot)),
                tr("It asks the acceptors to reject lower ballots and report any accepted value."), status()};
    }

    CaptionText promised(const trace::BallotPromised& e) const {
        const QString title = single() ? tr("%1 promises ballot %2") : tr("%1 promise ballot %2");
        const QString proposer = nodePhrase(e.ballot.proposer(), m_tables);
        const auto ballot = m_paxos.ballots().find(e.ballot);
        const bool isProposed = ballot != m_paxos.ballots().end() && ballot->second.value.index != 0;
        const int needed = m_c.paxos.acceptorsNeeded;
        QString why;
        if (isProposed) {
            why = status();
        } else if (needed == 0) {
            why = tr("A quorum has promised. %1 can propose once the promises arrive.").arg(proposer);
        } else {
            why = tr("%1 needs %n more promise(s) to propose a value.", nullptr, needed).arg(proposer);
        }
        return {title.arg(nodes(), toQString(e.ballot)), promiseDetails(proposer), why};
    }

    QString promiseDetails(const QString& proposer) const {
        if (m_c.paxos.isAcceptedValueUnreadable)
            return tr("A promise does not count if the acceptor cannot read its last vote.");
        if (m_c.paxos.value.index == 0 && isOff(Rule::PaxosKeepPromise))
            return single() ? tr("It has no accepted value to report.") : tr("They have no accepted value to report.");
        if (m_c.paxos.value.index == 0)
            return single() ? tr("It will reject lower ballots and has no accepted value to report.")
                            : tr("They will reject lower ballots and have no accepted value to report.");
        if (isOff(Rule::PaxosReportVote))
            return tr("Rule %1 is off, so %2 does not learn about %3.")
                .arg(numberOf(Rule::PaxosReportVote, m_rules.variant))
                .arg(proposer, text(m_c.paxos.value));
        return (single() ? tr("It reports to %1 that it accepted %2 in ballot %3.")
                         : tr("They report to %1 that they accepted %2 in ballot %3."))
            .arg(proposer, text(m_c.paxos.value), toQString(m_c.paxos.acceptedBallot));
    }

    CaptionText proposed(const trace::ValueProposed& e) const {
        const QString value = text(e.value);
        if (!e.reporter && isHalfQuorum(e.ballot))
            return {tr("%1 proposes %2").arg(node(), value), offText(Rule::PaxosMajority),
                    tr("The other half has not responded and may have accepted another value.")};
        if (!e.reporter)
            return {tr("%1 proposes %2").arg(node(), value), reasonForOwnValue(),
                    tr("It asks the acceptors to accept %1 in ballot %2.").arg(value, toQString(e.ballot))};

        const QString byOneAcceptor = hasCompetingValue(e)
                                          ? tr("%1 accepted the value in ballot %2, the highest reported.")
                                          : tr("%1's promise reported accepting the value in ballot %2.");
        const QString what = m_c.paxos.isReportedByQuorum
                                 ? tr("A quorum reported accepting the value in ballot %1.").arg(toQString(e.from))
                                 : byOneAcceptor.arg(nodePhrase(e.reporter, m_tables), toQString(e.from));
        const bool knows = m_c.paxos.isReportedByQuorum || m_c.paxos.hasLearnedChosenValue;
        if (m_c.paxos.value.index == 0 || m_c.paxos.value == e.value)
            return {tr("%1 proposes %2 again").arg(node(), value), what,
                    knows ? tr("%1 knows that a value is already chosen.").arg(node())
                          : tr("The value may already be chosen, so later ballots must keep it.")};
        const QString why = knows ? tr("%1 must adopt the value from the highest reported ballot, not %2. It also "
                                       "knows that a value is already chosen.")
                                  : tr("That value may already be chosen, so %1 drops its own value, %2.");
        return {tr("%1 must propose %2").arg(node(), value), what, why.arg(node(), text(m_c.paxos.value))};
    }

    QString reasonForOwnValue() const {
        if (isOff(Rule::PaxosAdoptValue)) return offText(Rule::PaxosAdoptValue);
        if (isOff(Rule::PaxosReportVote)) return tr("The promises contain no value, so it proposes its own.");
        return tr("No promise reported a value, so it can use its own.");
    }

    /// Returns whether exactly half of the acceptors promised the ballot and that counts as a quorum.
    bool isHalfQuorum(const Ballot& ballot) const {
        const auto found = m_paxos.ballots().find(ballot);
        return isOff(Rule::PaxosMajority) && found != m_paxos.ballots().end() &&
               2 * found->second.promisedBy.size() == m_rules.acceptors.size();
    }

    /// Returns whether an acceptor that promised the ballot has accepted a value other than the proposed one.
    bool hasCompetingValue(const trace::ValueProposed& e) const {
        const auto ballot = m_paxos.ballots().find(e.ballot);
        if (ballot == m_paxos.ballots().end()) return false;
        const std::vector<NodeId> promised = ballot->second.promisedBy.nodes();
        return std::ranges::any_of(promised, [&](NodeId node) {
            const trace::TextRef accepted = m_paxos.node(node).acceptedValue;
            return accepted.index != 0 && accepted != e.value;
        });
    }

    CaptionText abandoned(const trace::BallotAbandoned& e) const {
        constexpr int LivelockThreshold = 3;
        const bool retries = m_c.paxos.value.index != 0 && !m_c.paxos.hasLearnedChosenValue;
        QString why;
        if (!retries) {
            why = tr("%1 has nothing left to propose, so it does not retry.").arg(node());
        } else if (m_c.paxos.abandonedBallotCount >= LivelockThreshold) {
            why =
                tr("%n ballot(s) in a row failed because the proposers preempt each other. This "
                   "livelock is safe, but can last forever.",
                   nullptr, m_c.paxos.abandonedBallotCount);
        } else {
            why = tr("%1 retries with a higher ballot.").arg(node());
        }
        return {tr("Ballot %1 is rejected").arg(toQString(e.ballot)),
                tr("%1 has promised a higher ballot, %2.").arg(nodePhrase(e.by, m_tables), toQString(e.promised)), why};
    }

    CaptionText accepted(const trace::ValueAccepted& e) const {
        const QString title = single() ? tr("%1 accepts %2") : tr("%1 accept %2");
        if (isOff(Rule::PaxosKeepPromise))
            return {title.arg(nodes(), text(e.value)), offText(Rule::PaxosKeepPromise), acceptProgress(e.value)};
        return {title.arg(nodes(), text(e.value)),
                single() ? tr("It has not promised a ballot higher than %1.").arg(toQString(e.ballot))
                         : tr("They have not promised a ballot higher than %1.").arg(toQString(e.ballot)),
                acceptProgress(e.value)};
    }

    QString acceptProgress(trace::TextRef value) const {
        if (m_c.paxos.acceptorsNeeded == 0) return status();
        if (std::ranges::find(m_paxos.chosenValues(), value, &ChosenValue::value) != m_paxos.chosenValues().end())
            return tr("The value is already chosen. This ballot only repeats it.");
        return tr("The value is chosen once %n more acceptor(s) accept this ballot.", nullptr,
                  m_c.paxos.acceptorsNeeded);
    }

    CaptionText rejected(const trace::MessageReceived& e) const {
        const trace::SentBallot& late = *std::get<trace::MessageSent>(m_index.records().at(e.sent).event).ballot();
        const QString value = text(late.value);
        // Check whether the higher promises are on disk yet. An acceptor rejects lower ballots while it is still
        // persisting its promise, but PaxosState shows the promise only afterward.
        const bool isWritten = std::ranges::all_of(
            m_c.nodes.nodes(), [&](NodeId each) { return m_paxos.node(each).promisedBallot > late.ballot; });
        if (!single())
            return {tr("%1 reject %2").arg(nodes(), value),
                    isWritten ? tr("They have promised a higher ballot.")
                              : tr("They are already persisting a promise for a higher ballot."),
                    status()};
        return {tr("%1 rejects %2").arg(node(), value),
                tr("It promised ballot %1, but %2 was sent in ballot %3.")
                    .arg(toQString(m_paxos.node(m_c.node).minAcceptableBallot()), value, toQString(late.ballot)),
                status()};
    }

    CaptionText chosen(const trace::ValueChosen& e) const {
        const NodeSet by{e.acceptors};
        const QString value = text(e.value);
        const QString what = tr("%1 accepted %2 in ballot %3, forming a quorum (%4 of %5).")
                                 .arg(nodesPhrase(by, m_tables), value, toQString(e.ballot), QString::number(by.size()),
                                      QString::number(m_rules.acceptors.size()));
        if (m_c.paxos.previouslyChosenValue.index != 0)
            return {
                tr("A second value is chosen"), what,
                tr("%1 was already chosen, so this violates agreement.").arg(text(m_c.paxos.previouslyChosenValue)) +
                    u' ' + guarantee({})};
        const QString why = m_c.otherNode
                                ? tr("%1 wants %2, but every quorum includes %3, which will report the chosen value.")
                                      .arg(nodePhrase(m_c.otherNode, m_tables), text(m_c.paxos.value),
                                           nodeAlternativesPhrase(by, m_tables))
                                : tr("Every quorum includes %1, so every later ballot will find %2.")
                                      .arg(nodeAlternativesPhrase(by, m_tables), value);
        return {tr("Chosen"), what, guarantee(why)};
    }

    CaptionText learned(const trace::ValueLearned& e) const {
        const auto* cause = trace::as<trace::MessageReceived>(m_index.records().at(m_c.record.cause));
        const QString title = single() ? tr("%1 learns that %2 is chosen") : tr("%1 learn that %2 is chosen");
        QString what;
        if (!cause) {
            what = tr("It was chosen in ballot %1.").arg(toQString(e.ballot));
        } else if (cause->kind == MessageKind::Accepted) {
            what = tr("A quorum reported accepting the value in ballot %1.").arg(toQString(e.ballot));
        } else {
            what = tr("%1 announced it.").arg(nodePhrase(cause->from, m_tables));
        }
        return {title.arg(nodes(), text(e.value)), what, status()};
    }

    CaptionText unreadable() const {
        return {tr("%1 cannot read its accepted value").arg(node()),
                tr("Its promises do not count until it accepts a value."),
                tr("The unreadable value may be chosen, so the acceptor must not report \"no value\".")};
    }

    // --- Faults ----------------------------------------------------------------------------------------------------

    QString crashTitle() const {
        const trace::ExitKind how = m_c.event<trace::NodeKilled>().how;
        if (how == trace::ExitKind::PowerFailure) return tr("%1 lost power").arg(node());
        if (how == trace::ExitKind::Shutdown) return tr("%1 was shut down").arg(node());
        return tr("%1 crashed").arg(node());
    }

    QString crashDetails() const {
        if (m_rules.acceptors.contains(m_c.node)) {
            if (m_index.shownState().faults().has(FaultKind::DiskLying, m_c.node))
                return tr("Its disk ignores fsync, so a power failure can lose promises and votes.");
            return isOff(Rule::PaxosDurablePromise) ? offText(Rule::PaxosDurablePromise)
                                                    : tr("Its promises and accepted values are on disk.");
        }
        if (!m_rules.proposers.contains(m_c.node)) return tr("It loses the learned value, but can learn it again.");
        const bool hasMessagesInFlight = std::ranges::any_of(
            m_index.inFlightMessages(), [this](const auto& each) { return each.second.from == m_c.node; });
        return hasMessagesInFlight ? tr("Its messages are still in flight.") : tr("It does not start another ballot.");
    }

    QString restartDetails() const {
        if (m_rules.acceptors.contains(m_c.node)) {
            const Ballot forgotten = forgottenPromise();
            return forgotten ? tr("It forgot its promise for ballot %1, so it may accept a lower ballot.")
                                   .arg(toQString(forgotten))
                             : tr("It restores its promises and votes from disk.");
        }
        if (!m_rules.proposers.contains(m_c.node)) return tr("It asks the acceptors what they have accepted.");
        return m_paxos.node(m_c.node).hasLostDisk ? tr("Its disk lost data, so it may unsafely reuse a ballot.")
                                                  : tr("It has lost its value, but never reuses a ballot.");
    }

    /// Returns the highest ballot that the acceptor promised and then forgot, if any. Without its rule, a promise
    /// reaches the disk only when the acceptor also accepts a value.
    Ballot forgottenPromise() const {
        if (!isOff(Rule::PaxosDurablePromise)) return {};
        const auto& ballots = m_paxos.ballots();
        const auto last = std::find_if(ballots.rbegin(), ballots.rend(), [this](const auto& each) {
            return each.second.promisedBy.contains(m_c.node) || each.second.acceptedBy.contains(m_c.node);
        });
        const bool isPersisted = last == ballots.rend() || last->second.acceptedBy.contains(m_c.node);
        return isPersisted ? Ballot{} : last->first;
    }

    int linkCount() const { return countLinks(m_c.links); }
    QString linkText() const { return linkListText(m_c.links, m_tables); }

    const Caption& m_c;
    const TraceIndex& m_index;
    const trace::Tables& m_tables;
    const PaxosState& m_paxos;  ///< The state at the cursor.
    const PaxosRules& m_rules;
};

}  // namespace

std::optional<CaptionText> paxosCaptionText(const Caption& caption, const TraceIndex& index) {
    std::optional<CaptionText> text = PaxosCaptions(caption, index).format();
    if (!text) return {};
    for (QString* each : {&text->title, &text->summary, &text->explanation})
        // Capitalize the first letter, because the text may start with "node 2".
        if (!each->isEmpty()) each->front() = each->front().toUpper();
    return text;
}

}  // namespace qs::model
