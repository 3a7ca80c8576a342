#include "app/testing/campaign/judgment.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>
#include <algorithm>
#include <span>

#include "app/common/plain_text.h"
#include "engine/base/enum_names.h"
#include "engine/base/printable.h"
#include "engine/trace/command/keywords.h"

namespace qs::app {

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

constexpr QLatin1StringView OrphanLesson("orphaned_lock");

class Judge {
    Q_DECLARE_TR_FUNCTIONS(Judge)
public:
    /// Requires: the run has reached its fault.
    Judge(const command::Inject& inject, const ProgramHistory& history)
        : m_inject(inject),
          m_history(history),
          m_request(history.faultedRequest ? &history.events[*history.faultedRequest] : nullptr),
          m_later(std::span(history.events).subspan(*history.fault + 1)) {}

    QString describeFault() const;
    /// Also sets the lesson of `judgment` if the program waits for a znode that a faulted create has left behind.
    QString describeWait(Judgment& judgment) const;
    /// Returns an empty string unless the recording proves a known pattern.
    QString errorTitle() const;
    /// Sets the title and the lesson if the differences have a known cause.
    void nameCause(Judgment& out, const std::vector<ProgramHistory>& faultFreeRuns) const;
    void listEvents(Judgment& out) const;
    static QStringList rowOf(const DataDifference& difference);

private:
    std::pair<QString, QString> describe(const ProgramEvent& event) const;
    bool hasCommitted() const { return m_request && m_request->write; }
    bool hasCreated() const { return hasCommitted() && m_request->request.operation == "create"; }

    const command::Inject& m_inject;
    const ProgramHistory& m_history;
    const ProgramEvent* const m_request;  ///< The request that has triggered the fault, or null.
    const std::span<const ProgramEvent> m_later;
};

QString Judge::describeFault() const {
    const QString request = m_request ? shown(m_inject.request) : QString();
    const QString committed = hasCommitted() ? u' ' + tr("The write had been committed.") : QString();
    switch (m_inject.fault) {
        case RequestFault::RequestLost:
            return tr("The connection broke before the server processed %1.").arg(request);
        case RequestFault::ResponseLost:
            return tr("The response to %1 was lost.").arg(request) + committed;
        case RequestFault::Disconnect:
            return m_request ? tr("The connection broke just before the event for the watch of %1.").arg(request)
                             : tr("The connection broke while the service was ready.");
        case RequestFault::SessionExpired:
            return m_request ? tr("The session expired before the response to %1.").arg(request) + committed
                             : tr("The session expired while the service was ready.");
        case RequestFault::LeaderCrash:
            return m_request ? tr("The leader crashed before the response to %1.").arg(request) + committed
                             : tr("The leader crashed while the service was ready.");
        case RequestFault::Outage:
            break;
    }
    return m_request ? tr("At %1, all servers went down for longer than the session timeout.").arg(request)
                     : tr("While the service was ready, all servers went down for longer than the session timeout.");
}

QString Judge::describeWait(Judgment& judgment) const {
    constexpr VirtualTime Recent = VirtualTime::ofMs(2000);
    const auto findLast = [this](const auto& accepts) -> const ProgramEvent* {
        const auto found = std::find_if(m_history.events.rbegin(), m_history.events.rend(), accepts);
        return found == m_history.events.rend() ? nullptr : &*found;
    };
    const ProgramEvent* last =
        findLast([](const ProgramEvent& each) { return each.kind == ProgramEvent::Kind::Request; });
    if (last && last->time + Recent > m_history.endTime)
        return tr("It was still sending requests. The last one was %1.").arg(shown(last->request));
    const auto isConnection = [](const ProgramEvent& each) {
        return each.kind == ProgramEvent::Kind::NewSession || each.kind == ProgramEvent::Kind::Reconnected;
    };
    if (std::ranges::none_of(m_later, isConnection)) return tr("It neither resumed its session nor opened a new one.");
    const ProgramEvent* watch = findLast([](const ProgramEvent& each) {
        return each.watch == ProgramEvent::Watch::Waiting && !isSystemPath(each.request.path);
    });
    if (!watch) return last ? tr("It had no watch. Its last request was %1.").arg(shown(last->request)) : QString();
    const QString out = tr("Session \"%1\" had set a watch with %2, and never received an event for it.")
                            .arg(shown(watch->client), shown(watch->request));
    const auto znode = m_history.data.find(watch->request.path);
    if (znode == m_history.data.end() || znode->second.owner.empty()) return out;
    if (hasCreated() && tree::affectsPath(m_request->write->body, znode->first)) judgment.lesson = OrphanLesson;
    if (znode->second.owner == watch->client) return out + u' ' + tr("That znode is its own.");
    return out + u' ' + tr("That znode belongs to session \"%1\".").arg(shown(znode->second.owner));
}

QString Judge::errorTitle() const {
    const auto retry = std::ranges::find_if(m_later, [this](const ProgramEvent& each) {
        return hasCommitted() && each.response && each.client == m_request->client &&
               each.request == m_request->request;
    });
    const tree::ErrorCode code = retry == m_later.end() ? tree::ErrorCode::Ok : *retry->response;
    // A program that carries on after that response has handled it.
    const bool isLast =
        code != tree::ErrorCode::Ok && std::none_of(retry + 1, m_later.end(), [&](const ProgramEvent& each) {
            return each.client == retry->client && each.write;
        });
    const auto isRecreation = [&](const ProgramEvent& each) { return each.write && each.request == retry->request; };
    if (isLast && code == tree::ErrorCode::NodeExists && std::none_of(m_later.begin(), retry, isRecreation))
        return tr("A retry got NodeExists for the program's own znode");
    if (isLast && code == tree::ErrorCode::BadVersion)
        return tr("A retry got BadVersion after the program's own write");
    if (isLast && code == tree::ErrorCode::NoNode && m_request->request.operation == "delete")
        return tr("A retry got NoNode after the program's own delete");
    return {};
}

void Judge::nameCause(Judgment& out, const std::vector<ProgramHistory>& faultFreeRuns) const {
    const std::vector<DataDifference>& differences = out.differences;
    const auto isEphemeral = [](const DataDifference& each) {
        return !each.expected.data && !each.example.owner.empty();
    };
    const auto isExtra = [](const DataDifference& each) { return each.count > each.expected.count; };
    if (std::ranges::all_of(differences, isEphemeral)) {
        const bool isOrphaned = std::ranges::any_of(differences, isExtra);
        out.title = isOrphaned ? tr("An ephemeral znode was orphaned") : tr("An ephemeral znode is missing");
        if (isOrphaned && hasCreated()) out.lesson = OrphanLesson;
        return;
    }
    const auto countWrites = [this](const ProgramHistory& run) {
        return std::ranges::count_if(run.events, [this](const ProgramEvent& each) {
            return each.write && m_inject.request.matches(each.request);
        });
    };
    const auto hasOneWriteLess = [&](const ProgramHistory& run) {
        return countWrites(run) + 1 == countWrites(m_history);
    };
    const auto isFromRequest = [this](const DataDifference& each) {
        return std::ranges::any_of(tree::pathsOf(m_request->write->body),
                                   [&](std::string_view path) { return matchesPathGlob(path, each.expected.path); });
    };
    if (hasCommitted() && m_request->request.operation != "delete" &&
        std::ranges::all_of(faultFreeRuns, hasOneWriteLess) && std::ranges::any_of(differences, isFromRequest)) {
        out.title = tr("A retry applied the write twice");
        out.lesson = u"counter_adds_two"_s;
    }
}

QStringList Judge::rowOf(const DataDifference& difference) {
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

std::pair<QString, QString> Judge::describe(const ProgramEvent& event) const {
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
    const auto* set = event.write ? std::get_if<tree::SetDataTxn>(&event.write->body) : nullptr;
    QStringList results;
    if (event.write) results << tr("committed as %1").arg(shown(toString(event.write->zxid)));
    if (!event.response) results << tr("no response");
    if (results.isEmpty()) results << shown(tree::toString(*event.response));
    if (event.watch != ProgramEvent::Watch::None) results << tr("watch set");
    static const QRegularExpression longId(uR"(([\da-f]{4})[\da-f-]{24,})"_s);
    return {
        shown(event.request).replace(longId, u"\\1…"_s) + (set && set->data ? u' ' + shownData(*set->data) : QString()),
        results.join(u", ")};
}

void Judge::listEvents(Judgment& out) const {
    constexpr std::size_t Before = 3;
    constexpr std::size_t After = 6;
    const std::size_t fault = *m_history.fault;
    std::set<std::size_t> indices{m_history.faultedRequest.value_or(fault)};
    for (std::size_t i = fault - std::min(fault, Before); i <= fault + std::min(After, m_later.size()); ++i)
        indices.insert(i);
    for (const std::size_t i : indices) {
        const ProgramEvent& event = m_history.events[i];
        const auto [what, result] = describe(event);
        if (i == fault) out.faultRow = out.events.size();
        out.events.append(
            {QDateTime::fromMSecsSinceEpoch(m_history.startUnixMs + event.time.ms()).toString(u"HH:mm:ss.zzz"),
             shown(event.client), what, result});
    }
}

}  // namespace

std::string_view toString(FaultOutcome outcome) {
    return enumName(outcome, {"different", "hang", "error", "passed", "not-reached", "not-run"});
}

QString outcomeTitle(FaultOutcome outcome) {
    return std::array{Judge::tr("Different"), Judge::tr("Hang"),        Judge::tr("Error"),
                      Judge::tr("Passed"),    Judge::tr("Not reached"), Judge::tr("Not run")}
        .at(static_cast<std::size_t>(outcome));
}

QString faultTitle(RequestFault fault) {
    return std::array{Judge::tr("Request lost"),    Judge::tr("Response lost"),  Judge::tr("Disconnect while waiting"),
                      Judge::tr("Session expired"), Judge::tr("Leader crashes"), Judge::tr("Long outage")}
        .at(static_cast<std::size_t>(fault));
}

QString requestTitle(const command::Inject& inject) {
    const QString request = inject.request.operation.empty() ? Judge::tr("ready", "a service") : shown(inject.request);
    QStringList details;
    if (inject.client != command::programName(1) && inject.client != command::AnyProgramSession)
        details << shown(inject.client);
    if (inject.occurrence > 1) details << Judge::tr("occurrence %1").arg(inject.occurrence);
    return details.isEmpty() ? request : u"%1 (%2)"_s.arg(request, details.join(u", "));
}

Judgment judge(const command::Inject& inject, const RunResult& run, const std::vector<ProgramHistory>& faultFreeRuns,
               const Baseline& baseline, bool isService) {
    using enum RunResult::Ending;
    constexpr std::size_t MaxDifferences = 10;
    if (!run.history.fault)
        return {FaultOutcome::NotReached,
                {},
                Judge::tr("The request or its event did not occur in this run, so the fault was not injected.")};
    const Judge judge(inject, run.history);
    Judgment out;
    const auto conclude = [&](FaultOutcome outcome, const QString& title, const QStringList& sentences) {
        out.outcome = outcome;
        out.hasKnownCause = !out.title.isEmpty();
        if (!out.hasKnownCause) out.title = title;
        out.description = joinSentences(QStringList{judge.describeFault()} + sentences).trimmed();
        if (isFailure(outcome) && run.history.hasReturnedTooLate) {
            out.description += u' ' + Judge::tr(
                                          "The client reconnected so late that its session expired too. A longer "
                                          "--session-timeout prevents that.");
            // After an outage, that depends on the random backoff of the client, so it would be a finding at random.
            if (inject.fault == RequestFault::Outage) out = {FaultOutcome::NotReached, {}, out.description};
        }
        judge.listEvents(out);
        return out;
    };
    const QString verdict = Judge::tr("Result: %1.").arg(run.message);
    if (run.ending == Failed) {
        out.title = judge.errorTitle();
        const QString line = errorLineOf(run.output);
        return conclude(FaultOutcome::Error, Judge::tr("The program failed"),
                        {verdict, line.isEmpty() ? line : Judge::tr("It printed: %1").arg(line)});
    }
    if (run.ending == TimedOut || run.ending == TooLarge) {
        const VirtualTime waited = run.history.endTime - run.history.events[*run.history.fault].time;
        return conclude(
            FaultOutcome::Hang, Judge::tr("The program hangs"),
            {Judge::tr("The program was still running %1 s later.").arg(waited.ms() / 1000), judge.describeWait(out)});
    }
    if (!isService) out.differences = baseline.compare(run.history.data);
    if (!out.differences.empty()) judge.nameCause(out, faultFreeRuns);
    const QString title = !out.differences.empty() ? Judge::tr("The program left different data")
                          : isService              ? Judge::tr("The service did not recover")
                                                   : Judge::tr("The check failed");
    out.differences.resize(std::min(out.differences.size(), MaxDifferences));
    std::ranges::transform(out.differences, std::back_inserter(out.data), Judge::rowOf);
    // A check such as "the PID file exists" still holds after a crash. The run's audit notices that the session is
    // gone.
    const bool hasVanished = inject.request.operation.empty() && !run.message.isEmpty();
    if (run.ending == CheckFailed || hasVanished) return conclude(FaultOutcome::Different, title, {verdict});
    if (!out.differences.empty())
        return conclude(FaultOutcome::Different, title,
                        {Judge::tr("The program exited with code 0, but its data differs.")});
    return conclude(FaultOutcome::Passed, {},
                    {isService ? Judge::tr("The service recovered.")
                               : Judge::tr("The program exited with code 0 and left the same data.")});
}

}  // namespace qs::app
