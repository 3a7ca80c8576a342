#include "app/testing/fault_test/explanation.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/testing/fault_test/fault_plan.h"
#include "app/testing/fault_test/foreign_output.h"
#include "engine/base/containers.h"
#include "engine/base/printable.h"
#include "engine/trace/command/keywords.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

using Condition = scenario::ExpectProgram::Condition;

constexpr qsizetype MaxQuoteLength = 100;

QString shown(std::string_view bytes) {
    constexpr qsizetype MaxLength = 120;
    return abbreviated(toQString(toPrintable(bytes)), MaxLength);
}

QString shown(const RequestPattern& request) {
    return shown(request.operation == "closeSession" ? request.operation : request.operation + ' ' + request.path);
}

QString shownData(std::string_view bytes) {
    return u'"' + abbreviated(shown(bytes)) + u'"';
}

QString shownAsData(const std::string& pattern) {
    return u'"' + abbreviated(shownPattern(pattern)) + u'"';
}

class Explainer {
    Q_DECLARE_TR_FUNCTIONS(Explainer)
public:
    Explainer(const Judgment& judgment, const command::Inject& inject, const RunResult& run,
              const FaultTestOptions& options)
        : m_judgment(judgment), m_inject(inject), m_run(run), m_history(run.history), m_options(options) {}

    Explanation explain() const;

private:
    QString title() const;
    QString differingPath() const;
    QString describeFailedProbe(Probe probe) const;
    QString describeFailedCondition() const;
    QString describeFault() const;
    QString describeInstanceFault() const;
    QString describeRole() const;
    QString describeMissedChange() const;
    QStringList describeLeaders() const;
    QStringList describeMissingLeader() const;
    QString describeBlocker() const;
    QString describeFootprint() const;
    QString describeLostWrite() const;
    QStringList describeEffect() const;
    QString describeError() const;
    QString describeWait() const;
    QString lesson() const;
    bool awaitsOrphan() const;
    /// Returns "Instance 2" or "The program", for the start of a sentence.
    QString victim() const;
    /// Returns the ephemeral znode at the path of the watch, or null if there is none.
    const FinalZnode* watchedEphemeral(const ProgramEvent& watch) const;
    std::pair<QString, QString> describe(const ProgramEvent& event) const;
    void listEvents(Explanation& out) const;
    static QStringList rowOf(const DataDifference& difference);
    static QStringList rowOf(const OutputDifference& difference);

    const Judgment& m_judgment;
    const command::Inject& m_inject;
    const RunResult& m_run;
    const ProgramHistory& m_history;
    const FaultTestOptions& m_options;
};

Explanation Explainer::explain() const {
    if (m_judgment.outcome == FaultOutcome::NotReached)
        return {.description =
                    tr("The request or its event did not occur in this run, so the fault was not injected.")};
    if (m_judgment.outcome == FaultOutcome::NotTested)
        return {.description = tr("The run was stopped, because %1.").arg(m_run.message)};

    QStringList sentences =
        QStringList{describeFault(), describeRole(), describeMissedChange(), describeLostWrite()} + describeEffect();
    if (m_judgment.hasReturnedTooLate) {
        sentences << tr("The client reconnected so late that its session expired too.");
        if (!m_options.usesFixture) sentences << tr("A longer --session-timeout prevents that.");
    }
    sentences.removeAll(QString());

    Explanation out{
        .title = title(), .description = joinSentences(sentences), .lanes = m_run.instances.lanes, .lesson = lesson()};
    for (const DataDifference& difference : m_judgment.differences.data)
        out.data << rowOf(difference);
    if (m_judgment.differenceFromTwoRuns) {
        out.data << rowOf(*m_judgment.differenceFromTwoRuns);
        out.data.last()[0] = tr("%1 after two runs").arg(out.data.last()[0]);
    }
    for (const OutputDifference& difference : m_judgment.differences.output)
        out.data << rowOf(difference);
    for (const std::string& path : m_judgment.missingZnodes)
        out.data << QStringList{shownPattern(path), tr("present", "a znode"), tr("no znode")};

    if (m_history.fault) listEvents(out);
    return out;
}

// --- Titles

QString Explainer::title() const {
    using enum Symptom;
    const auto retryTitle = [this](const QString& text) {
        QString out = text.arg(shown(m_inject.request.path));
        if (m_run.ending == RunResult::Ending::Failed) return out;
        return tr("%1, and the service did not recover").arg(out);
    };

    switch (m_judgment.symptom) {
        case FailedBeforeFault:
            return tr("The program failed without a fault");
        case LostConnection:
            return tr("The program gives up when it loses its connection");
        case ProgramFailed:
            if (m_run.errorLine().isEmpty()) return tr("The program failed");
            return tr("The program failed: %1").arg(abbreviated(m_run.errorLine(), MaxQuoteLength));
        case WorkloadFailed:
            return tr("The workload failed: %1").arg(describeFailedProbe(Probe::Workload));
        case Hang:
            return tr("The program hangs");
        case DifferentData:
            if (m_judgment.differences.data.front().expected.acl)
                return tr("The program left a different ACL on %1").arg(differingPath());
            return tr("The program left different data in %1").arg(differingPath());
        case DifferentOutput:
            return tr("The program printed a different result");
        case PartialUpdate:
            return tr("A crash left a partial update in %1").arg(differingPath());
        case TwoLeaders:
            return tr("Two instances led at the same time");
        case NoLeader:
            return tr("No instance took over");
        case NoRejoin:
            return tr("An instance never joined the election again");
        case InvariantFailed:
            return tr("The invariant failed: %1").arg(describeFailedProbe(Probe::Invariant));
        case NotRecovered:
            return tr("The service did not recover: %1").arg(describeFailedCondition());
        case CheckFailed:
            return tr("The check failed: %1").arg(describeFailedProbe(Probe::Check));
        case RetryGotNodeExists:
            return retryTitle(tr("A retry got NodeExists for the program's own znode %1"));
        case RetryGotBadVersion:
            return retryTitle(tr("A retry got BadVersion after the program's own write to %1"));
        case RetryGotNoNode:
            return retryTitle(tr("A retry got NoNode after the program's own delete of %1"));
        case OrphanedEphemeral:
            if (!m_options.isService()) return tr("An ephemeral znode was orphaned");
            return tr("The service has a duplicate ephemeral znode in %1").arg(differingPath());
        case MissingEphemeral:
            if (!m_options.isService()) return tr("The ephemeral znode %1 is missing").arg(differingPath());
            return tr("The service never created its ephemeral znode in %1 again").arg(differingPath());
        case LeakedSession:
            return tr("The service leaked a session");
        case LostWatch:
            if (m_run.failedCondition(Condition::Watchers)->watchType == tree::WatcherType::ChildWatches)
                return tr("The service lost its watch on the children of %1").arg(differingPath());
            return tr("The service lost its watch on %1").arg(differingPath());
        case WriteAppliedTwice:
            return tr("A retry applied the write twice");
        case None:
            break;
    }
    return {};
}

/// Returns the first znode that differs. For the ephemeral znodes of a service, returns their parent.
QString Explainer::differingPath() const {
    if (const auto* step = m_run.failedCondition(Condition::Ephemerals)) return shown(tree::parentPath(step->path));
    if (const auto* step = m_run.failedCondition(Condition::Watchers)) return shown(step->path);
    return shownPattern(m_judgment.differences.data.front().expected.path);
}

/// Returns the probe's last message, or else its command.
QString Explainer::describeFailedProbe(Probe probe) const {
    const QString message = m_run.messageOf(probe);
    return abbreviated(message.isEmpty() ? m_options.probes.at(probe).simplified() : message, MaxQuoteLength);
}

QString Explainer::describeFailedCondition() const {
    if (const auto* znode = m_run.failedZnodeStep())
        return (znode->minCount > 1 ? tr("one of %1 is missing") : tr("%1 is missing")).arg(shown(znode->path));

    const std::optional<Probe> probe = m_run.failedProbeStep();
    if (!probe) return tr("it has not reconnected, or it has crashed");
    if (!m_judgment.missingZnodes.empty())
        return tr("%1 is missing").arg(shownPattern(m_judgment.missingZnodes.front()));
    return tr("\"%1\" does not succeed").arg(abbreviated(m_options.probes.at(*probe).simplified(), MaxQuoteLength));
}

// --- Descriptions

QString Explainer::describeFault() const {
    using enum RequestFault;
    if (!m_history.fault) return tr("The fault had not been injected yet.");

    const bool hasRequest = m_history.faultedRequest.has_value();
    const QString request = hasRequest ? shown(m_inject.request) : QString();
    const QString committed =
        m_history.committedFaultedRequest() ? u' ' + tr("The write had been committed.") : QString();

    switch (m_inject.fault) {
        case RequestLost:
            return tr("The connection broke before the server processed %1.").arg(request);
        case ResponseLost:
            return tr("The response to %1 was lost.").arg(request) + committed;
        case Disconnect:
            return hasRequest ? tr("The connection broke just before the event for the watch of %1.").arg(request)
                              : tr("The connection broke while the service was ready.");
        case SessionExpired:
            return hasRequest ? tr("The session expired before the response to %1.").arg(request) + committed
                              : tr("The session expired while the service was ready.");
        case LeaderCrash:
            return hasRequest ? tr("ZooKeeper's leader crashed before the response to %1.").arg(request) + committed
                              : tr("ZooKeeper's leader crashed while the service was ready.");
        case SlowResponse:
            return tr("The response to %1 was delayed, while the other sessions went on.").arg(request);
        case StaleRead:
            return tr("Session \"%1\" used a follower that was one second behind the other servers.")
                .arg(shown(m_inject.client));
        case Crash:
        case Restart:
        case Isolate:
        case Pause:
            return describeInstanceFault();
        case Outage:
            break;
    }
    return hasRequest ? tr("At %1, all servers went down for longer than the session timeout.").arg(request)
                      : tr("While the service was ready, all servers went down for longer than the session timeout.");
}

QString Explainer::victim() const {
    const std::size_t instance = m_history.faultedInstance();
    return instance == 0 ? tr("The program") : tr("Instance %1").arg(instance);
}

QString Explainer::describeInstanceFault() const {
    QString moment = tr("between requests");
    if (m_inject.client == command::LeadingInstance) moment = tr("while it led");
    if (m_history.faultedRequest) moment = tr("before the response to %1").arg(shown(m_inject.request));
    if (m_inject.delay != VirtualTime()) moment = tr("while it was idle after %1").arg(shown(m_inject.request));

    QStringList out;
    if (killsInstance(m_inject.fault)) {
        out << tr("%1 was killed %2.").arg(victim(), moment);
    } else if (m_inject.fault == RequestFault::Isolate) {
        out << tr("%1 was cut off from all servers %2, for longer than its session timeout.").arg(victim(), moment);
    } else {
        out << tr("%1 was paused %2, for longer than its session timeout.").arg(victim(), moment);
    }
    if (m_history.committedFaultedRequest()) out << tr("The write had been committed.");
    if (m_inject.fault == RequestFault::Restart)
        out << tr("It was restarted at once, while its old session still existed.");
    return joinSentences(out);
}

QString Explainer::describeRole() const {
    const bool hitsSession =
        m_inject.fault == RequestFault::Disconnect || m_inject.fault == RequestFault::SessionExpired;
    if (!hitsSession || !m_history.fault) return {};

    const std::size_t instance = m_history.faultedInstance();
    if (instance == 0) return {};
    if (m_inject.client == command::LeadingInstance)
        return tr("The session was that of the program's leader, instance %1.").arg(instance);
    return tr("The session was that of instance %1.").arg(instance);
}

/// Names the first write that a late response may have hidden.
QString Explainer::describeMissedChange() const {
    if (m_inject.fault != RequestFault::SlowResponse || !m_history.faultedRequest) return {};
    if (!m_history.hasRace()) return tr("Before the reader continued, no other session changed what it had read.");

    const RacingWrite& write = *m_history.racingWrite;
    if (write.client.empty())
        return tr("Before the reader continued, another program sent %1.").arg(shown(write.change));
    return tr("Before the reader continued, session \"%1\" sent %2.").arg(shown(write.client), shown(write.change));
}

QStringList Explainer::describeLeaders() const {
    const std::size_t first = m_run.instances.leaders.at(0);
    const std::size_t second = m_run.instances.leaders.at(1);
    const Lanes& lanes = m_run.instances.lanes;
    const bool bothLead =
        lanes.spanAtEnd(first, LaneSpan::Row::Leadership) && lanes.spanAtEnd(second, LaneSpan::Row::Leadership);
    const QString text = bothLead ? tr("Instances %1 and %2 both led for %3, and still did when the run was stopped.")
                                  : tr("Instances %1 and %2 both led for about %3.");
    QStringList out{text.arg(first).arg(second).arg(durationText(lanes.longestOverlap(first, second)))};
    if (!m_history.fault) return out;

    const bool isUnnoticeable = needsSignals(m_inject.fault) || m_inject.fault == RequestFault::SessionExpired;
    if (isUnnoticeable) out << tr("The time to step down had passed.");
    if (killsInstance(m_inject.fault))
        out << tr("If the --is-leader command reads a file, the program must reset that file when it starts.");
    return out;
}

QStringList Explainer::describeMissingLeader() const {
    QStringList out;
    QStringList idle;
    for (const Lane& lane : m_run.instances.lanes.lanes) {
        if (const LaneSpan* away = m_run.instances.lanes.spanAtEnd(lane.instance, LaneSpan::Row::Fault)) {
            const bool isHandover =
                m_judgment.symptom == Symptom::NoRejoin || lane.instance != m_history.faultedInstance();
            if (!isHandover) continue;

            const QString text = away->kind == LaneSpan::Kind::Killed
                                     ? tr("Later, instance %1 was killed, so that another one had to take over.")
                                     : tr("Later, instance %1 was cut off, so that another one had to take over.");
            out << text.arg(lane.instance);
            continue;
        }

        const auto isOwn = [&lane](const std::string& client) { return command::instanceOf(client) == lane.instance; };
        const auto hasOwnWatch = [&](const auto& each) { return std::ranges::any_of(each.second, isOwn); };
        const bool hasZnode =
            std::ranges::any_of(m_history.ephemerals, [&](const auto& each) { return isOwn(each.second); });
        if (!hasZnode && std::ranges::none_of(m_history.watchers, hasOwnWatch))
            idle << tr("Instance %1 had no ephemeral znode and no watch.").arg(lane.instance);
    }
    return out << tr("Result: %1.").arg(m_run.message) << idle << describeBlocker();
}

/// Names the ephemeral znode that the program has last tried to create, or else the first one in a queue.
QString Explainer::describeBlocker() const {
    const std::map<std::string, std::string>& ephemerals = m_history.ephemerals;
    for (const ProgramEvent& event : m_history.eventsAfterFault()) {
        const auto znode = ephemerals.find(event.request.path);
        if (event.response == tree::ErrorCode::NodeExists && znode != ephemerals.end())
            return tr("The znode %1 still belonged to session \"%2\".").arg(shown(znode->first), shown(znode->second));
    }

    const auto placeOf = [](const auto& znode) { return sequenceSuffixOf(znode.first).value_or(INT64_MAX); };
    const auto first = std::ranges::min_element(ephemerals, {}, placeOf);
    if (first == ephemerals.end() || !sequenceSuffixOf(first->first)) return {};

    const auto isFollower = [&](const auto& each) {
        return each.first != first->first && each.second == first->second &&
               tree::parentPath(each.first) == tree::parentPath(first->first);
    };
    QString out = tr("The first znode in the queue was %1, which belonged to session \"%2\".")
                      .arg(shown(first->first), shown(first->second));
    if (std::ranges::none_of(ephemerals, isFollower)) return out;
    return joinSentences({out, tr("That session had a second znode in the same queue.")});
}

/// Returns an empty string unless the service lacks a watch, or has another number of ephemeral znodes.
QString Explainer::describeFootprint() const {
    if (const auto* step = m_run.failedCondition(Condition::Watchers)) {
        const auto count =
            static_cast<int>(valueOr(m_history.watchers, WatchTarget{step->path, step->watchType}).size());
        return tr("At the time limit, %n session(s) had that watch on %1, and %2 without faults. If the service reads "
                  "it again "
                  "when it is next used, add a workload, or ignore that path.",
                  nullptr, count)
            .arg(shown(step->path), QString::number(step->count));
    }

    const auto* step = m_run.failedCondition(Condition::Ephemerals);
    if (!step) return {};

    QStringList znodes;
    for (const std::string& path : m_history.ephemeralsMatching(step->path))
        znodes << tr("%1 of session \"%2\"").arg(shown(path), shown(m_history.ephemerals.at(path)));
    const std::uint64_t usual =
        std::cmp_less(znodes.size(), step->count) ? step->count : step->maxCount.value_or(step->count);
    const QString out = tr("At the time limit, the service had %n ephemeral znode(s) there, and %1 without faults.",
                           nullptr, static_cast<int>(znodes.size()))
                            .arg(usual);
    return znodes.isEmpty() ? out : joinSentences({out, tr("It had %1.").arg(joinedForNote(znodes))});
}

QString Explainer::describeLostWrite() const {
    const bool wasRequestLost = lostMessageOf(m_inject.fault) == LostMessage::Request;
    const bool hasDamage = m_judgment.outcome == FaultOutcome::Different || m_judgment.outcome == FaultOutcome::Hang;
    if (!wasRequestLost || !hasDamage || !m_history.hasDroppedFaultedRequest()) return {};
    return tr("The program never sent that request again.");
}

QStringList Explainer::describeEffect() const {
    using enum RunResult::Ending;
    if (m_judgment.symptom == Symptom::TwoLeaders) return describeLeaders();
    if (m_judgment.symptom == Symptom::NoLeader || m_judgment.symptom == Symptom::NoRejoin)
        return describeMissingLeader() << describeError();
    if (const QString footprint = describeFootprint(); !footprint.isEmpty()) return {footprint, describeError()};
    if (m_judgment.symptom == Symptom::InvariantFailed) {
        const QString message = m_run.messageOf(Probe::Invariant);
        if (title().contains(message)) return {tr("The --invariant command then failed.")};
        return {tr("The --invariant command then failed: %1").arg(message)};
    }

    if (m_judgment.symptom == Symptom::PartialUpdate)
        return {tr(
            "After a restart, the program exited with code 0, but its data matches neither one complete run nor two.")};

    if (m_judgment.symptom == Symptom::Hang) {
        const VirtualTime waited = m_history.endTime - m_history.events[*m_history.fault].time;
        return {tr("The program was still running %1 later.").arg(durationText(waited, SmallestUnit::Second)),
                describeWait(), describeError()};
    }

    if (m_judgment.hasSkippedSequenceNumber)
        return {
            tr("The program exited with code 0. Its result differs only in sequence numbers, which may have gaps.")};
    if (m_judgment.outcome == FaultOutcome::Passed) {
        if (m_options.isService()) return {tr("The service recovered.")};
        if (killsInstance(m_inject.fault))
            return {tr("After a restart, the program exited with code 0 and left no partial update.")};
        return {tr("The program exited with code 0 and had the same result.")};
    }

    QStringList out;
    if (!m_judgment.differences.data.empty()) {
        out << tr("The program exited with code 0, but its data differs.");
    } else if (!m_judgment.differences.output.empty()) {
        out << tr("The program exited with code 0, but its output differs.");
    }

    const bool hasVerdict = m_run.ending == Failed || m_run.ending == ConditionFailed || m_run.ending == TimedOut;
    if (hasVerdict || m_options.isService()) out << tr("Result: %1.").arg(m_run.message);

    const bool isNotReady = m_run.ending == ConditionFailed && m_run.failedProbeStep() == Probe::Ready;
    if (isNotReady && !m_run.messageOf(Probe::Ready).isEmpty())
        out << tr("That command printed \"%1\".").arg(m_run.messageOf(Probe::Ready));

    const bool precedesCheck = m_run.ending == Failed || m_run.ending == NotInjected;
    if (precedesCheck && m_run.hasCheckFailed()) out << tr("The check failed afterward.");
    return out << describeError();
}

/// Quotes what the title has left out.
QString Explainer::describeError() const {
    if (m_run.ending != RunResult::Ending::Failed) {
        // A service that keeps running also logs harmless errors, for example while it shuts down.
        const bool isStuck = m_options.isService() || m_judgment.symptom == Symptom::Hang;
        const QString line = errorLineOf(m_run.output());
        if (!isStuck || line.isEmpty()) return {};
        return tr("The last error in its output was: %1").arg(line);
    }

    QString line = m_run.errorLine();
    if (line.isEmpty()) line = lastMessageOf(m_run.standardError);
    if (line.isEmpty() || title().contains(line)) return {};
    return tr("The program printed: %1").arg(line);
}

const FinalZnode* Explainer::watchedEphemeral(const ProgramEvent& watch) const {
    auto* znode = findValue(m_history.data, watch.request.path);
    if (!znode || znode->owner.empty()) return nullptr;
    return znode;
}

QString Explainer::describeWait() const {
    const auto [kind, request] = waitOf(m_history);
    if (kind == Wait::Kind::NotReconnected) return tr("It neither resumed its session nor opened a new one.");
    if (!request) return {};

    QString out = tr("Session \"%1\" had set a watch with %2, and never received an event for it.")
                      .arg(shown(request->client), shown(request->request));
    if (kind == Wait::Kind::StillSending)
        out = tr("It was still sending requests. The last one was %1.").arg(shown(request->request));
    if (kind == Wait::Kind::Unknown) out = tr("It had no watch. Its last request was %1.").arg(shown(request->request));

    const FinalZnode* znode = kind == Wait::Kind::ForWatch ? watchedEphemeral(*request) : nullptr;
    if (!znode) return (out + u' ' + describeBlocker()).trimmed();
    if (znode->owner == request->client) return out + u' ' + tr("That znode is its own.");
    return out + u' ' + tr("That znode belongs to session \"%1\".").arg(shown(znode->owner));
}

bool Explainer::awaitsOrphan() const {
    const ProgramEvent* request = m_history.committedFaultedRequest();
    if (!request || request->request.operation != "create") return false;
    if (m_judgment.symptom == Symptom::OrphanedEphemeral) return true;

    const auto [kind, watch] = waitOf(m_history);
    if (m_judgment.symptom != Symptom::Hang || kind != Wait::Kind::ForWatch) return false;
    return watchedEphemeral(*watch) && tree::affectsPath(request->write->body, watch->request.path);
}

/// Unless the symptom shows the cause, the lesson explains what the fault does to a client.
QString Explainer::lesson() const {
    if (m_judgment.symptom == Symptom::TwoLeaders) return u"lock_held_twice"_s;
    if (!isFailure(m_judgment.outcome) || !m_history.fault) return {};
    if (m_judgment.symptom == Symptom::WriteAppliedTwice) return u"counter_adds_two"_s;
    if (m_judgment.symptom == Symptom::NoLeader || m_judgment.symptom == Symptom::NoRejoin)
        return u"leader_election_recipe"_s;
    if (m_judgment.symptom == Symptom::LostWatch) return u"watch_fires_once"_s;
    if (awaitsOrphan()) return u"orphaned_lock"_s;

    using enum RequestFault;
    const bool isUnsafe = m_judgment.outcome == FaultOutcome::Unsafe;
    switch (m_inject.fault) {
        case RequestLost:
        case ResponseLost:
        case LeaderCrash:
            return u"connection_loss"_s;
        case Disconnect:
        case SlowResponse:
            return u"watch_fires_once"_s;
        case StaleRead:
            return u"stale_read"_s;
        case Crash:
            return m_history.faultedRequest ? u"multi_all_or_nothing"_s : u"sessions_and_ephemerals"_s;
        case Restart:
        case SessionExpired:
        case Outage:
        case Isolate:
        case Pause:
            break;
    }
    return isUnsafe ? u"lock_held_twice"_s : u"sessions_and_ephemerals"_s;
}

// --- Tables

QStringList Explainer::rowOf(const DataDifference& difference) {
    const ZnodeCount& expected = difference.expected;
    const QString path = shownPattern(expected.path);
    if (expected.acl) return {tr("ACL of %1").arg(path), shown(*expected.acl), shown(difference.example.acl)};
    if (expected.minVersion > 0) return {path, tr("updated", "a znode"), tr("not updated", "a znode")};
    if (expected.data && expected.count > 0 && difference.hasUnexpectedData)
        return {path, shownAsData(*expected.data), shownData(difference.example.data)};

    const auto amount = [&](std::size_t count) {
        const QString znodes = count == 0 ? tr("no znode") : tr("%n znode(s)", nullptr, static_cast<int>(count));
        return expected.data ? tr("%1 with %2", "znodes and their data").arg(znodes, shownAsData(*expected.data))
                             : znodes;
    };
    return {path, amount(expected.count), amount(difference.count)};
}

QStringList Explainer::rowOf(const OutputDifference& difference) {
    const QString line = shownAsData(difference.expected.pattern);
    if (!difference.replacement.empty()) return {tr("Output"), line, shownData(difference.replacement)};

    const auto amount = [](std::size_t count) {
        return count == 0 ? tr("never") : tr("%n time(s)", nullptr, static_cast<int>(count));
    };
    return {tr("Line %1").arg(line), amount(difference.expected.count), amount(difference.count)};
}

std::pair<QString, QString> Explainer::describe(const ProgramEvent& event) const {
    using enum ProgramEvent::Kind;
    switch (event.kind) {
        case Fault:
            return {faultTitle(m_inject.fault), {}};
        case NewSession:
            return {tr("Connected"), tr("new session")};
        case Reconnected:
            return {tr("Reconnected"), tr("same session")};
        case WatchEvent:
            return {tr("Event for %1").arg(shown(event.request.path)), {}};
        case Request:
            break;
    }

    QStringList results;
    if (event.write) results << tr("committed as %1").arg(shown(toString(event.write->zxid)));
    if (!event.response) results << tr("no response");
    if (results.isEmpty()) results << shown(tree::toString(*event.response));
    if (event.watch != ProgramEvent::Watch::None) results << tr("watch set");

    static const QRegularExpression longId(uR"(([\da-f]{4})[\da-f-]{24,})"_s);
    QString request = shown(event.request).replace(longId, u"\\1…"_s);
    const auto* set = event.write ? std::get_if<tree::SetDataTxn>(&event.write->body) : nullptr;
    if (set && set->data) request += u' ' + shownData(*set->data);
    return {request, results.join(u", ")};
}

void Explainer::listEvents(Explanation& out) const {
    constexpr std::size_t EventsBeforeFault = 3;
    constexpr std::size_t EventsAfterFault = 6;
    const std::size_t fault = *m_history.fault;
    const std::size_t first = fault - std::min(fault, EventsBeforeFault);
    const std::size_t last = std::min(fault + EventsAfterFault, m_history.events.size() - 1);

    std::set<std::size_t> indices{m_history.faultedRequest.value_or(fault)};
    for (std::size_t i = first; i <= last; ++i)
        indices.insert(i);

    for (const std::size_t i : indices) {
        const ProgramEvent& event = m_history.events[i];
        const QDateTime time = QDateTime::fromMSecsSinceEpoch(m_history.startUnixMs + event.time.ms());
        const auto [what, result] = describe(event);
        if (i == fault) out.faultRow = out.events.size();
        out.events.append({time.toString(u"HH:mm:ss.zzz"), shown(event.client), what, result});
    }
}

}  // namespace

QString outcomeTitle(FaultOutcome outcome) {
    return std::array{Explainer::tr("Unsafe"),     Explainer::tr("Different"), Explainer::tr("Hang"),
                      Explainer::tr("Error"),      Explainer::tr("Passed"),    Explainer::tr("Not reached"),
                      Explainer::tr("Not tested"), Explainer::tr("Not run")}
        .at(static_cast<std::size_t>(outcome));
}

QString shownPattern(const std::string& pattern) {
    static const QRegularExpression escape(uR"(\\(.))"_s, QRegularExpression::DotMatchesEverythingOption);
    return shown(QString::fromLatin1(pattern).replace(escape, u"\\1"_s).toLatin1().toStdString());
}

QString joinedForNote(const QStringList& items) {
    constexpr qsizetype MaxItems = 5;
    return items.mid(0, MaxItems).join(u"; ") + (items.size() > MaxItems ? u"; …"_s : QString());
}

QString faultTitle(RequestFault fault) {
    return std::array{Explainer::tr("Request lost"),
                      Explainer::tr("Response lost"),
                      Explainer::tr("Disconnect while waiting"),
                      Explainer::tr("Session expired"),
                      Explainer::tr("Server failover"),
                      Explainer::tr("Long outage"),
                      Explainer::tr("Instance crashes"),
                      Explainer::tr("Instance isolated"),
                      Explainer::tr("Instance paused"),
                      Explainer::tr("Slow response"),
                      Explainer::tr("Stale read"),
                      Explainer::tr("Instant restart")}
        .at(static_cast<std::size_t>(fault));
}

QString requestTitle(const command::Inject& inject) {
    // The moments are keywords of --only.
    const std::string_view moment = momentOf(inject);
    const QString request = moment.empty() ? shown(inject.request) : shown(moment);

    QStringList details;
    if (inject.client != command::programName(1) && command::isProgramName(inject.client))
        details << shown(inject.client);
    if (const std::size_t rank = command::standbyRankOf(inject.client); rank > 1) details << QString::number(rank);
    if (inject.delay != VirtualTime()) details << Explainer::tr("idle afterward");
    if (inject.occurrence > 1) details << Explainer::tr("occurrence %1").arg(inject.occurrence);
    return details.isEmpty() ? request : u"%1 (%2)"_s.arg(request, details.join(u", "));
}

Explanation explain(const Judgment& judgment, const command::Inject& inject, const RunResult& run,
                    const FaultTestOptions& options) {
    return Explainer(judgment, inject, run, options).explain();
}

}  // namespace qs::testing
