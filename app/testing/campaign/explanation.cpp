#include "app/testing/campaign/explanation.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>
#include <algorithm>

#include "app/common/plain_text.h"
#include "engine/base/printable.h"
#include "engine/trace/command/keywords.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

QString shown(std::string_view bytes) {
    constexpr qsizetype MaxLength = 120;
    return abbreviated(QString::fromStdString(toPrintable(bytes)), MaxLength);
}

QString shown(const RequestPattern& request) {
    return shown(request.operation == "closeSession" ? request.operation : request.operation + ' ' + request.path);
}

QString shownData(std::string_view bytes) {
    return u'"' + abbreviated(shown(bytes)) + u'"';
}

/// Returns the line of a stack trace or a log that most likely names the error, or an empty string.
QString errorLineOf(const QString& output) {
    constexpr qsizetype MaxLength = 240;
    static const QRegularExpression error(uR"(^(?=\S).*(?:[Ee]xception|[Ee]rror|panic|ConnectionLoss))"_s);
    const QStringList errors = output.split(u'\n').filter(error);
    return abbreviated(errors.value(errors.size() - 1).simplified(), MaxLength);
}

class Explainer {
    Q_DECLARE_TR_FUNCTIONS(Explainer)
public:
    /// Requires: the run has reached its fault.
    Explainer(const Judgment& judgment, const command::Inject& inject, const RunResult& run,
              const FaultTestOptions& options)
        : m_judgment(judgment), m_inject(inject), m_run(run), m_history(run.history), m_options(options) {}

    Explanation explain() const;

private:
    QString describeFault() const;
    QStringList describeEffect() const;
    QString describeWait() const;
    QString lesson() const;
    /// Returns the last request whose watch has not fired, if the program is waiting for that watch. Otherwise, null.
    const ProgramEvent* awaitedWatch() const;
    /// Returns the ephemeral znode at the path of the watch, or null if there is none.
    const FinalZnode* watchedEphemeral(const ProgramEvent& watch) const;
    const ProgramEvent* lastRequest() const;
    bool isStillSending() const;
    bool hasReconnected() const;
    std::pair<QString, QString> describe(const ProgramEvent& event) const;
    void listEvents(Explanation& out) const;
    static QStringList rowOf(const DataDifference& difference);

    const Judgment& m_judgment;
    const command::Inject& m_inject;
    const RunResult& m_run;
    const ProgramHistory& m_history;
    const FaultTestOptions& m_options;
};

Explanation Explainer::explain() const {
    QStringList sentences = QStringList{describeFault()} + describeEffect();
    if (m_judgment.hasReturnedTooLate) {
        sentences << tr("The client reconnected so late that its session expired too.");
        if (!m_options.usesFixture) sentences << tr("A longer --session-timeout prevents that.");
    }
    sentences.removeAll(QString());

    Explanation out{.description = joinSentences(sentences), .lesson = lesson()};
    std::ranges::transform(m_judgment.differences, std::back_inserter(out.data), rowOf);
    listEvents(out);
    return out;
}

QString Explainer::describeFault() const {
    const bool hasRequest = m_history.faultedRequest.has_value();
    const QString request = hasRequest ? shown(m_inject.request) : QString();
    const QString committed =
        m_history.committedFaultedRequest() ? u' ' + tr("The write had been committed.") : QString();
    switch (m_inject.fault) {
        case RequestFault::RequestLost:
            return tr("The connection broke before the server processed %1.").arg(request);
        case RequestFault::ResponseLost:
            return tr("The response to %1 was lost.").arg(request) + committed;
        case RequestFault::Disconnect:
            return hasRequest ? tr("The connection broke just before the event for the watch of %1.").arg(request)
                              : tr("The connection broke while the service was ready.");
        case RequestFault::SessionExpired:
            return hasRequest ? tr("The session expired before the response to %1.").arg(request) + committed
                              : tr("The session expired while the service was ready.");
        case RequestFault::LeaderCrash:
            return hasRequest ? tr("The leader crashed before the response to %1.").arg(request) + committed
                              : tr("The leader crashed while the service was ready.");
        case RequestFault::Outage:
            break;
    }
    return hasRequest ? tr("At %1, all servers went down for longer than the session timeout.").arg(request)
                      : tr("While the service was ready, all servers went down for longer than the session timeout.");
}

QStringList Explainer::describeEffect() const {
    const QString verdict = tr("Result: %1.").arg(m_run.message);
    switch (m_run.ending) {
        case RunResult::Ending::Failed: {
            const QString line = errorLineOf(m_run.output);
            if (line.isEmpty()) return {verdict};
            return {verdict, tr("It printed: %1").arg(line)};
        }
        case RunResult::Ending::TimedOut:
        case RunResult::Ending::TooLarge: {
            const VirtualTime waited = m_history.endTime - m_history.events[*m_history.fault].time;
            return {tr("The program was still running %1 s later.").arg(waited.ms() / 1000), describeWait()};
        }
        case RunResult::Ending::CheckFailed:
            return {verdict};
        case RunResult::Ending::AuditFailed:
        case RunResult::Ending::Succeeded:
            break;
    }

    if (m_judgment.outcome == FaultOutcome::Passed) {
        if (m_options.isService()) return {tr("The service recovered.")};
        return {tr("The program exited with code 0 and left the same data.")};
    }
    if (m_options.isService()) return {verdict};
    return {tr("The program exited with code 0, but its data differs.")};
}

// --- Hangs

template <class Predicate>
const ProgramEvent* findLast(const ProgramHistory& history, Predicate accepts) {
    const auto found = std::find_if(history.events.rbegin(), history.events.rend(), accepts);
    return found == history.events.rend() ? nullptr : &*found;
}

const ProgramEvent* Explainer::lastRequest() const {
    return findLast(m_history, [](const ProgramEvent& each) { return each.kind == ProgramEvent::Kind::Request; });
}

bool Explainer::isStillSending() const {
    constexpr VirtualTime Recent = VirtualTime::ofMs(2000);
    const ProgramEvent* last = lastRequest();
    return last && last->time + Recent > m_history.endTime;
}

bool Explainer::hasReconnected() const {
    return std::ranges::any_of(m_history.eventsAfterFault(), [](const ProgramEvent& each) {
        return each.kind == ProgramEvent::Kind::NewSession || each.kind == ProgramEvent::Kind::Reconnected;
    });
}

const ProgramEvent* Explainer::awaitedWatch() const {
    if (isStillSending() || !hasReconnected()) return nullptr;
    return findLast(m_history, [](const ProgramEvent& each) {
        return each.watch == ProgramEvent::Watch::Waiting && !isSystemPath(each.request.path);
    });
}

const FinalZnode* Explainer::watchedEphemeral(const ProgramEvent& watch) const {
    const auto znode = m_history.data.find(watch.request.path);
    if (znode == m_history.data.end() || znode->second.owner.empty()) return nullptr;
    return &znode->second;
}

QString Explainer::describeWait() const {
    const ProgramEvent* last = lastRequest();
    if (isStillSending()) return tr("It was still sending requests. The last one was %1.").arg(shown(last->request));
    if (!hasReconnected()) return tr("It neither resumed its session nor opened a new one.");

    const ProgramEvent* watch = awaitedWatch();
    if (!watch) return last ? tr("It had no watch. Its last request was %1.").arg(shown(last->request)) : QString();

    const QString out = tr("Session \"%1\" had set a watch with %2, and never received an event for it.")
                            .arg(shown(watch->client), shown(watch->request));
    const FinalZnode* znode = watchedEphemeral(*watch);
    if (!znode) return out;
    if (znode->owner == watch->client) return out + u' ' + tr("That znode is its own.");
    return out + u' ' + tr("That znode belongs to session \"%1\".").arg(shown(znode->owner));
}

QString Explainer::lesson() const {
    if (m_judgment.symptom == Symptom::WriteAppliedTwice) return u"counter_adds_two"_s;

    const ProgramEvent* request = m_history.committedFaultedRequest();
    if (!request || request->request.operation != "create") return {};
    const ProgramEvent* watch = m_judgment.symptom == Symptom::Hang ? awaitedWatch() : nullptr;
    const bool awaitsOrphan =
        watch && watchedEphemeral(*watch) && tree::affectsPath(request->write->body, watch->request.path);
    return awaitsOrphan || m_judgment.symptom == Symptom::OrphanedEphemeral ? u"orphaned_lock"_s : QString();
}

// --- Tables

QStringList Explainer::rowOf(const DataDifference& difference) {
    const ZnodeCount& expected = difference.expected;
    const QString path = shown(expected.path);
    if (expected.data && difference.hasUnexpectedData)
        return {path, shownData(*expected.data), shownData(difference.example.data)};

    const auto amount = [&](std::size_t count) {
        const QString znodes = count == 0 ? tr("no znode") : tr("%n znode(s)", nullptr, static_cast<int>(count));
        return expected.data ? tr("%1 with %2", "znodes and their data").arg(znodes, shownData(*expected.data))
                             : znodes;
    };
    return {path, amount(expected.count), amount(difference.count)};
}

std::pair<QString, QString> Explainer::describe(const ProgramEvent& event) const {
    switch (event.kind) {
        case ProgramEvent::Kind::Fault:
            return {faultTitle(m_inject.fault), {}};
        case ProgramEvent::Kind::NewSession:
            return {tr("Connected"), tr("new session")};
        case ProgramEvent::Kind::Reconnected:
            return {tr("Reconnected"), tr("same session")};
        case ProgramEvent::Kind::WatchEvent:
            return {tr("Event for %1").arg(shown(event.request.path)), {}};
        case ProgramEvent::Kind::Request:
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
    constexpr std::size_t Before = 3;
    constexpr std::size_t After = 6;
    const std::size_t fault = *m_history.fault;
    const std::size_t first = fault - std::min(fault, Before);
    const std::size_t last = std::min(fault + After, m_history.events.size() - 1);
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
    return std::array{Explainer::tr("Different"), Explainer::tr("Hang"),        Explainer::tr("Error"),
                      Explainer::tr("Passed"),    Explainer::tr("Not reached"), Explainer::tr("Not run")}
        .at(static_cast<std::size_t>(outcome));
}

QString symptomTitle(Symptom symptom) {
    switch (symptom) {
        case Symptom::ProgramFailed:
            return Explainer::tr("The program failed");
        case Symptom::Hang:
            return Explainer::tr("The program hangs");
        case Symptom::DifferentData:
            return Explainer::tr("The program left different data");
        case Symptom::NotRecovered:
            return Explainer::tr("The service did not recover");
        case Symptom::CheckFailed:
            return Explainer::tr("The check failed");
        case Symptom::RetryGotNodeExists:
            return Explainer::tr("A retry got NodeExists for the program's own znode");
        case Symptom::RetryGotBadVersion:
            return Explainer::tr("A retry got BadVersion after the program's own write");
        case Symptom::RetryGotNoNode:
            return Explainer::tr("A retry got NoNode after the program's own delete");
        case Symptom::OrphanedEphemeral:
            return Explainer::tr("An ephemeral znode was orphaned");
        case Symptom::MissingEphemeral:
            return Explainer::tr("An ephemeral znode is missing");
        case Symptom::WriteAppliedTwice:
            return Explainer::tr("A retry applied the write twice");
        case Symptom::None:
            break;
    }
    return {};
}

QString faultTitle(RequestFault fault) {
    return std::array{
        Explainer::tr("Request lost"),    Explainer::tr("Response lost"),  Explainer::tr("Disconnect while waiting"),
        Explainer::tr("Session expired"), Explainer::tr("Leader crashes"), Explainer::tr("Long outage")}
        .at(static_cast<std::size_t>(fault));
}

QString requestTitle(const command::Inject& inject) {
    const QString request =
        inject.request.operation.empty() ? Explainer::tr("ready", "a service") : shown(inject.request);
    QStringList details;
    if (inject.client != command::programName(1) && inject.client != command::AnyProgramSession)
        details << shown(inject.client);
    if (inject.occurrence > 1) details << Explainer::tr("occurrence %1").arg(inject.occurrence);
    return details.isEmpty() ? request : u"%1 (%2)"_s.arg(request, details.join(u", "));
}

Explanation explain(const Judgment& judgment, const command::Inject& inject, const RunResult& run,
                    const FaultTestOptions& options) {
    if (run.history.fault) return Explainer(judgment, inject, run, options).explain();
    return {Explainer::tr("The request or its event did not occur in this run, so the fault was not injected.")};
}

}  // namespace qs::testing
