#include "app/workspaces/compare/compare_text.h"

#include <QCoreApplication>
#include <algorithm>
#include <functional>

#include "app/model/store/text.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

class CompareText {
    Q_DECLARE_TR_FUNCTIONS(CompareText)
};

QString millisOf(VirtualTime span) {
    return CompareText::tr("%1 ms").arg((span.us + 500) / 1000);
}

QString secondsOf(VirtualTime span) {
    return CompareText::tr("%1 s").arg(static_cast<double>(span.us) / 1e6, 0, 'f', 1);
}

/// Formats a positive duration in a unit that does not round it to zero.
QString ageOf(VirtualTime span) {
    if (span < VirtualTime::ofMs(1)) return CompareText::tr("less than 1 ms");
    return span < VirtualTime::ofMs(1000) ? millisOf(span) : secondsOf(span);
}

/// The servers that left requests without an answer.
struct Gaps {
    NodeSet silent;   ///< neither a read nor a write was answered
    NodeSet noWrite;  ///< no write was answered; those that are silent, too
    NodeSet noRead;   ///< writes were answered, and no read
    NodeSet some;     ///< at least one request was not answered; those above, too
};

Gaps gapsIn(const compare::Availability& availability) {
    Gaps out;
    for (const auto& [node, all] : availability.byServer) {
        const auto found = availability.writes.find(node);
        const compare::SuccessRate writes = found == availability.writes.end() ? compare::SuccessRate() : found->second;
        const compare::SuccessRate reads{all.due - writes.due, all.succeeded - writes.succeeded};
        const bool noWrite = writes.due > 0 && writes.succeeded == 0;
        const bool noRead = reads.due > 0 && reads.succeeded == 0;
        if (noWrite && noRead) out.silent.insert(node);
        if (noWrite) out.noWrite.insert(node);
        if (noRead && !noWrite) out.noRead.insert(node);
        if (all.succeeded < all.due) out.some.insert(node);
    }
    return out;
}

/// The servers that answered a far smaller part of their requests than the others did; empty: there are none.
NodeSet leftBehind(const compare::Availability& availability) {
    constexpr int Far = 15;  // percent, more than an election costs
    int best = 0;
    for (const auto& [node, all] : availability.byServer)
        best = std::max(best, all.percent());
    NodeSet out;
    for (const auto& [node, all] : availability.byServer)
        if (all.percent() + Far <= best) out.insert(node);
    return out;
}

compare::SuccessRate shareOf(const compare::Availability& availability, const NodeSet& nodes) {
    compare::SuccessRate out;
    for (const auto& [node, all] : availability.byServer) {
        if (!nodes.contains(node)) continue;
        out.due += all.due;
        out.succeeded += all.succeeded;
    }
    return out;
}

MetricRow availabilityRow(const SystemMetrics& metrics) {
    const compare::SuccessRate& lately = metrics.lately.overall;
    const compare::SuccessRate& whole = metrics.whole.overall;
    MetricRow out{CompareText::tr("Availability"), {}, {}, {}, {}};
    out.tip = CompareText::tr(
                  "The percentage of requests in the last two seconds that succeeded before their deadline. Since the "
                  "start, %1 of %2 have succeeded.")
                  .arg(whole.succeeded)
                  .arg(whole.due) +
              u' ' + CompareText::tr("Requests to crashed or frozen nodes are not counted.");
    const NodeSet& stopped = metrics.lately.stopped;
    if (lately.due == 0 && !stopped.empty()) {
        out.value = CompareText::tr("%1%").arg(0);
        out.details = CompareText::tr("no node is running");
        out.gauge = MetricRow::Gauge{0, 100};
        out.isBad = true;
        return out;
    }
    if (lately.due == 0) {
        out.value = CompareText::tr("...", "unknown");
        out.details = CompareText::tr("waiting for responses");
        return out;
    }
    out.gauge = MetricRow::Gauge{lately.percent(), 100};
    out.value = CompareText::tr("%1%").arg(lately.percent());
    out.isBad = lately.succeeded < lately.due;
    const Gaps gaps = gapsIn(metrics.lately);
    const auto at = [&metrics](const NodeSet& nodes, const QString& all, const QString& some) {
        return nodes.size() == std::ssize(metrics.lately.byServer) ? all : some.arg(atNodes(nodes));
    };
    if (gaps.some.empty()) {
        out.details =
            stopped.empty() ? CompareText::tr("all nodes respond") : CompareText::tr("all running nodes respond");
    } else if (gaps.noWrite != gaps.silent) {
        out.details = at(gaps.noWrite, CompareText::tr("no node accepts writes"), CompareText::tr("writes fail on %1"));
    } else if (!gaps.silent.empty()) {
        out.details = at(gaps.silent, CompareText::tr("no node responds"), CompareText::tr("no response from %1"));
    } else if (!gaps.noRead.empty()) {
        out.details = CompareText::tr("reads fail on %1").arg(atNodes(gaps.noRead));
    } else {
        out.details = at(gaps.some, CompareText::tr("some requests fail on all nodes"),
                         CompareText::tr("some requests fail on %1"));
    }
    return out;
}

MetricRow consistencyLine(const SystemMetrics& metrics) {
    const QString tip =
        CompareText::tr("The strongest consistency model that is satisfied by all reads and writes since the start.");
    const auto line = [&tip](int strength, const QString& value, const QString& details) {
        return MetricRow{CompareText::tr("Consistency"), value, details, tip, MetricRow::Gauge{strength, 3}};
    };
    switch (metrics.consistency) {
        case compare::Consistency::Linearizable:
            return line(3, CompareText::tr("linearizable"), CompareText::tr("every read so far was up to date"));
        case compare::Consistency::Sequential:
            return line(2, CompareText::tr("sequential"), CompareText::tr("reads lag but follow a single order"));
        case compare::Consistency::Undecided:
            return line(1, CompareText::tr("per session"), CompareText::tr("monotonic reads; possibly sequential"));
        case compare::Consistency::PerSession:
            return line(1, CompareText::tr("per session"), CompareText::tr("no single order explains all reads"));
        case compare::Consistency::None:
            break;
    }
    return line(0, CompareText::tr("none"), CompareText::tr("a client's reads went back in time"));
}

MetricRow oldReadsLine(const SystemMetrics& metrics) {
    MetricRow out{CompareText::tr("Stale reads"), QString::number(metrics.oldReads.count), {}, {}, {}};
    out.tip = CompareText::tr(
        "The number of reads since the start that returned an old value even though a newer write had been "
        "acknowledged before the read began.");
    out.details = metrics.oldReads.count == 0
                      ? CompareText::tr("no read missed an acknowledged write")
                      : CompareText::tr("since the start; up to %1 stale").arg(ageOf(metrics.oldReads.maxStaleness));
    return out;
}

/// Whether a cut has healed so recently that writes of both sides are still on their way.
bool isExchanging(const ComparisonState& state) {
    constexpr VirtualTime Exchange = VirtualTime::ofMs(500);
    return state.lastCut() && !state.cut() && state.now - state.lastCut()->until < Exchange;
}

MetricRow lostLine(const ComparedSystem& system, const ComparisonState& state) {
    const SystemMetrics& metrics = system.metrics;
    const compare::LostWriteCounts& lost = metrics.lost;
    const std::size_t gone = lost.countExcludingConcurrent();
    MetricRow out{CompareText::tr("Lost writes"), QString::number(gone), {}, {}, {}};
    out.tip = CompareText::tr(
        "Acknowledged writes that no longer exist. A write is lost if it is overwritten by the other side of a "
        "partition, overwritten by a write that was acknowledged before it began, or lost from disk. A write is at "
        "risk if healing the partition now would lose it. Writes overwritten by a concurrent write without a partition "
        "are counted separately, because clients cannot distinguish that from an ordinary overwrite.");
    out.isBad = gone > 0;
    if (isExchanging(state) && system.plan.config.protocol == Protocol::Eventual) {
        out.value = CompareText::tr("...", "unknown");
        out.details = CompareText::tr("the sides are exchanging writes");
    } else if (metrics.atRisk > 0) {
        out.isBad = true;
        out.value = gone == 0
                        ? CompareText::tr("%1 at risk").arg(metrics.atRisk)
                        : CompareText::tr("%1 lost, %2 at risk", "numbers of writes").arg(gone).arg(metrics.atRisk);
        out.details = CompareText::tr("will be lost when the partition heals");
    } else if (const compare::LostWrite* last = exampleIn(system, state)) {
        const QString text = last->replacedBy.empty() ? CompareText::tr("key %1 = %2 on node %3 was lost")
                             : last->toUnacknowledged
                                 ? CompareText::tr("key %1 = %2 on node %3 overwritten by unacked %4")
                                 : CompareText::tr("key %1 = %2 on node %3 overwritten by %4");
        out.details = text.arg(last->write.key).arg(spelt(last->write.value)).arg(last->write.node.value);
        if (!last->replacedBy.empty()) out.details = out.details.arg(spelt(last->replacedBy));
    } else if (metrics.settled > 0 && !metrics.siblings.empty()) {
        QStringList values;
        for (const std::string& value : metrics.siblings)
            values << spelt(value);
        out.details =
            CompareText::tr("clients read siblings %n time(s), e.g. %1", nullptr, static_cast<int>(metrics.settled))
                .arg(values.join(u" | "_s));
    } else if (lost.toOwnSide > 0) {
        out.details = CompareText::tr("overwritten by concurrent writes: %1").arg(lost.toOwnSide);
    } else {
        out.details = CompareText::tr("no acknowledged write was lost");
    }
    return out;
}

MetricRow latencyLine(const SystemMetrics& metrics) {
    MetricRow out{CompareText::tr("Latency"), CompareText::tr("...", "unknown"), {}, {}, {}};
    out.tip = CompareText::tr(
        "Time from request to response since the last fault was injected or cleared. The first value is the median "
        "write latency.");
    if (metrics.writes.count == 0) return out;
    out.value = CompareText::tr("%1 per write").arg(millisOf(metrics.writes.median));
    out.details =
        metrics.reads.count == 0
            ? CompareText::tr("p99 %1; no successful reads").arg(millisOf(metrics.writes.p99))
            : CompareText::tr("p99 %1; %2 per read").arg(millisOf(metrics.writes.p99), millisOf(metrics.reads.median));
    return out;
}

/// The part of a sentence that says where the system answered these requests; empty: nobody knows yet.
QString availabilityClause(const ComparedSystem& system, const compare::Availability& availability) {
    const QString name = systemCalled(system.plan);
    if (availability.overall.due == 0)
        return availability.stopped.empty() ? QString() : CompareText::tr("%1 had no running nodes").arg(name);
    const Gaps gaps = gapsIn(availability);
    const auto isAll = [&availability](const NodeSet& nodes) {
        return nodes.size() == std::ssize(availability.byServer);
    };
    if (isAll(gaps.silent)) return CompareText::tr("%1 was unavailable").arg(name);
    if (isAll(gaps.noWrite)) return CompareText::tr("%1 accepted no writes").arg(name);
    if (gaps.noWrite != gaps.silent)
        return CompareText::tr("%1 accepted no writes on %2").arg(name, atNodes(gaps.noWrite));
    if (!gaps.silent.empty()) return CompareText::tr("%1 was unavailable on %2").arg(name, atNodes(gaps.silent));
    if (!gaps.noRead.empty()) return CompareText::tr("%1 served no reads on %2").arg(name, atNodes(gaps.noRead));
    const NodeSet behind = leftBehind(availability);
    if (!behind.empty() && behind != gaps.some) {
        NodeSet others;
        for (const auto& [node, all] : availability.byServer)
            if (!behind.contains(node)) others.insert(node);
        return (availability.stopped.empty()
                    ? CompareText::tr("%1 served %2% of requests on %3 and %4% elsewhere")
                    : CompareText::tr("%1 served %2% of requests on %3 and %4% on the other running nodes"))
            .arg(name)
            .arg(shareOf(availability, behind).percent())
            .arg(atNodes(behind))
            .arg(shareOf(availability, others).percent());
    }
    if (!gaps.some.empty()) return CompareText::tr("%1 failed some requests on %2").arg(name, atNodes(gaps.some));
    if (!availability.stopped.empty()) return CompareText::tr("%1 was available on all running nodes").arg(name);
    return CompareText::tr("%1 was fully available").arg(name);
}

QString writeTime(const ComparedSystem& system) {
    const SystemMetrics& metrics = system.metrics;
    if (metrics.writes.count == 0) return {};
    QString usual =
        CompareText::tr("a write to %1 takes %2").arg(systemCalled(system.plan), millisOf(metrics.writes.median));
    if (metrics.slow.empty()) return usual;
    return CompareText::tr("%1 (%2 on %3)", "median write latency, latency on the slow nodes, those nodes")
        .arg(usual, millisOf(metrics.slowest), atNodes(metrics.slow));
}

QString risk(const ComparedSystem& system) {
    if (system.metrics.atRisk == 0)
        return CompareText::tr("%1 has no acknowledged writes at risk").arg(systemCalled(system.plan));
    return CompareText::tr("%1 has %n acknowledged write(s) at risk", nullptr, static_cast<int>(system.metrics.atRisk))
        .arg(systemCalled(system.plan));
}

QString totalLoss(const ComparedSystem& system) {
    const int count = static_cast<int>(system.metrics.lost.countExcludingConcurrent());
    return CompareText::tr("%1 lost %n acknowledged write(s)", nullptr, count).arg(systemCalled(system.plan));
}

QString loss(const ComparedSystem& system) {
    const compare::LostWriteCounts& lost = system.metrics.lost;
    const int count = static_cast<int>(lost.countExcludingConcurrent());
    if (count == 0) return CompareText::tr("%1 lost no acknowledged writes").arg(systemCalled(system.plan));
    if (lost.toOtherSide == lost.countExcludingConcurrent())
        return CompareText::tr("%1 lost %n acknowledged write(s) to the partition", nullptr, count)
            .arg(systemCalled(system.plan));
    QString all = totalLoss(system);
    if (lost.toOtherSide == 0) return all;
    return CompareText::tr("%1, %2 of them due to a partition").arg(all).arg(lost.toOtherSide);
}

/// Like loss(), but separates the last partition, which the CAP conclusion describes, from the rest of the run.
QString lossAfterHealing(const ComparedSystem& system) {
    const std::size_t last = system.metrics.cuts.back().lost;
    if (last == system.metrics.lost.countExcludingConcurrent()) return loss(system);
    return last == 0 ? CompareText::tr("%1 in total, none due to the last partition").arg(totalLoss(system))
                     : CompareText::tr("%1 in total, %2 due to the last partition").arg(totalLoss(system)).arg(last);
}

/// Whether nothing is wrong but that links are longer.
bool isOnlyFar(const ComparisonState& state) {
    return !state.faults.isEmpty() && std::ranges::all_of(state.faults, [](const ActiveFault& fault) {
        return std::holds_alternative<command::Delay>(fault.remedy);
    });
}

/// Words on all systems. `part`: those on one of them; if they are empty, so are all.
QString joined(const ComparisonState& state, QString (*part)(const ComparedSystem&)) {
    QStringList out;
    for (const ComparedSystem& system : state.systems) {
        out << part(system);
        if (out.back().isEmpty()) return {};
    }
    return out.join(CompareText::tr("; ", "clause separator"));
}

QString together(const ComparisonState& state, QString (*part)(const ComparedSystem&)) {
    return asSentence(joined(state, part));
}

/// The writes that were lost, also without a cut; while none is, the time that a write takes.
QString price(const ComparisonState& state) {
    const bool isPaid = std::ranges::any_of(
        state.systems, [](const ComparedSystem& system) { return system.metrics.lost.countExcludingConcurrent() > 0; });
    return together(state, isPaid ? loss : writeTime);
}

/// A sentence on what the systems answered, and the time of which that is true.
QString recentAvailabilitySentence(const ComparisonState& state) {
    const bool isWhole = std::ranges::all_of(state.systems, [](const ComparedSystem& system) {
        const compare::SuccessRate& lately = system.metrics.lately.overall;
        return lately.due > 0 && lately.succeeded == lately.due && lately.excluded == 0;
    });
    const auto recentClause = [](const ComparedSystem& system) {
        return availabilityClause(system, system.metrics.lately);
    };
    const QString clauses =
        isWhole ? CompareText::tr("both systems were fully available") : joined(state, recentClause);
    if (clauses.isEmpty()) return CompareText::tr("Waiting for responses.");
    const bool isOld = state.isPast() || state.isOver;
    const bool isSinceChange = state.systems.front().metrics.isSinceChange;
    const QString when = isOld                    ? CompareText::tr("just before that, %1")
                         : !isSinceChange         ? CompareText::tr("in the last two seconds, %1")
                         : state.faults.isEmpty() ? CompareText::tr("since recovery, %1")
                                                  : CompareText::tr("since then, %1");
    return asSentence(when.arg(clauses));
}

/// One of the writes that were lost; empty: none was.
QString exampleOfLoss(const ComparisonState& state) {
    for (const ComparedSystem& system : state.systems)
        if (const compare::LostWrite* last = exampleIn(system, state))
            return asSentence(CompareText::tr("for example, %1", "a lost write").arg(lostWriteText(*last))) + u' ' +
                   CompareText::tr("Click Why? to jump there.");
    return {};
}

}  // namespace

QString atNodes(const NodeSet& nodes) {
    return nodes.size() == 1 ? CompareText::tr("node %1").arg(spoken(nodes))
                             : CompareText::tr("nodes %1").arg(spoken(nodes));
}

const compare::LostWrite* exampleIn(const ComparedSystem& system, const ComparisonState& state) {
    VirtualTime since;
    for (const ComparedFault& span : state.story)
        if (span.from <= state.now) since = span.from;
    const compare::LostWrite* out = nullptr;
    int best = 0;
    for (const compare::LostWrite& lost : system.lost) {
        const int fits =
            (lost.at >= since ? 4 : 0) + (lost.toOtherSide ? 2 : 0) + (lost.write.key == ShownRegister ? 1 : 0);
        if (out && fits < best) continue;
        out = &lost;
        best = fits;
    }
    return out;
}

QString lostWriteText(const compare::LostWrite& lost) {
    const QString what =
        lost.replacedBy.empty() ? CompareText::tr("key %1 = %2, acknowledged by node %3, was lost")
        : lost.toUnacknowledged
            ? CompareText::tr("key %1 = %2, acknowledged by node %3, was overwritten by the unacknowledged write %4")
        : lost.toEarlier
            ? CompareText::tr("key %1 = %2, acknowledged by node %3, was overwritten by the earlier write %4")
            : CompareText::tr("key %1 = %2, acknowledged by node %3, was overwritten by %4");
    const QString text = what.arg(lost.write.key).arg(spelt(lost.write.value)).arg(lost.write.node.value);
    return lost.replacedBy.empty() ? text : text.arg(spelt(lost.replacedBy));
}

QString sizesOf(const compare::Partition& cut) {
    std::vector<int> sizes;
    for (const NodeSet& side : cut.sides)
        sizes.push_back(side.size());
    std::ranges::sort(sizes, std::greater());
    QStringList out;
    for (const int size : sizes)
        out << QString::number(size);
    return out.join(QStringLiteral(" | "));
}

std::vector<MetricRow> metricRowsOf(const ComparedSystem& system, const ComparisonState& state) {
    const SystemMetrics& metrics = system.metrics;
    std::vector<MetricRow> out{availabilityRow(metrics), consistencyLine(metrics), oldReadsLine(metrics),
                               lostLine(system, state), latencyLine(metrics)};
    if (metrics.writes.count + metrics.reads.count + metrics.whole.overall.due > 0) return out;
    for (MetricRow& line : out)  // nobody has been answered yet, so there is nothing to judge
        line = {line.name, CompareText::tr("...", "unknown"), {}, line.tip, {}};
    return out;
}

QString shortAvailabilityText(const AvailabilitySpan& span, int servers) {
    const int answering = servers - span.silent.size() - span.stopped.size();
    if (!span.silent.empty() || span.readsOnly.empty())
        return answering == servers
                   ? QString()
                   : CompareText::tr("%1 of %2", "number of available servers").arg(answering).arg(servers);
    if (span.readsOnly.size() == answering) return CompareText::tr("read-only");
    return CompareText::tr("%1/%2 writable", "number of servers that accept writes")
        .arg(answering - span.readsOnly.size())
        .arg(servers);
}

QString availabilityText(const AvailabilitySpan& span, int servers) {
    const int answering = servers - span.silent.size() - span.stopped.size();
    if (span.stopped.size() == servers) return CompareText::tr("no node is running");
    if (answering == 0) return CompareText::tr("no node responds");
    if (!span.silent.empty()) return CompareText::tr("%1 of %2 nodes available").arg(answering).arg(servers);
    if (!span.readsOnly.empty()) return CompareText::tr("%1 read-only").arg(atNodes(span.readsOnly));
    return span.stopped.empty() ? CompareText::tr("all nodes respond") : CompareText::tr("all running nodes respond");
}

QString verdictOf(const ComparedSystem& system) {
    QStringList out{
        asSentence(availabilityClause(system, system.metrics.whole)),
        asSentence(CompareText::tr("observed consistency: %1 (%2)", "consistency model, explanation")
                       .arg(consistencyLine(system.metrics).value, consistencyLine(system.metrics).details)),
        system.metrics.lost.countExcludingConcurrent() == 0 && system.metrics.atRisk > 0 ? QString()
                                                                                         : asSentence(loss(system)),
        system.metrics.atRisk > 0 ? asSentence(risk(system)) : QString(), asSentence(writeTime(system))};
    out.removeAll(QString());
    return out.join(u' ').replace(u"。 "_s, u"。"_s);
}

QString faultText(const ComparisonState& state) {
    if (state.faults.isEmpty()) return {};
    if (const compare::Partition* cut = state.cut())
        return CompareText::tr("Partition %1", "sizes of the sides").arg(sizesOf(*cut));
    if (isOnlyFar(state)) {
        const std::map<NodeId, VirtualTime>& all = state.distance().toQuorum;
        VirtualTime farthest;
        for (const auto& [node, distance] : all)
            farthest = std::max(farthest, distance);
        NodeSet far;
        for (const auto& [node, distance] : all)
            if (distance == farthest) far.insert(node);
        return far.size() == std::ssize(all) ? CompareText::tr("%1 quorum round trip", "a time").arg(millisOf(farthest))
                                             : CompareText::tr("Distant: %1", "the nodes").arg(atNodes(far));
    }
    const ActiveFault& first = state.faults.first();
    if (state.faults.size() == 1) return first.brief.isEmpty() ? first.label : first.brief;
    return CompareText::tr("%n fault(s)", nullptr, static_cast<int>(state.faults.size()));
}

QString anomalyText(const ComparedSystem& system) {
    if (system.breach.empty()) return {};
    const QString text =
        system.metrics.consistency == compare::Consistency::None
            ? CompareText::tr("%1 violated monotonic reads: a client had already seen a newer value",
                              "within a sentence")
        : compare::countStaleReads(system.breach).count > 0
            ? CompareText::tr(
                  "%1 is not linearizable: the last read returned a value that had already been overwritten")
            : CompareText::tr("%1 is not linearizable: no order of these operations is consistent with real time");
    const QString name = systemName(system.plan);
    const bool isZab = system.plan.config.protocol == Protocol::Zab;
    return text.arg(isZab ? CompareText::tr("%1 (CP for writes only)").arg(name) : name);
}

QString operationText(const compare::Operation& op) {
    const auto second = [](VirtualTime time) { return QString::number(static_cast<double>(time.us) / 1e6, 'f', 3); };
    const QString value = op.value.empty() ? CompareText::tr("(no value)") : spelt(op.value);
    const QString what =
        op.isWrite ? CompareText::tr("node %1 writes key %2 = %3") : CompareText::tr("node %1 reads key %2 = %3");
    const QString text = what.arg(op.node.value).arg(op.key).arg(value);
    if (op.outcome != compare::Outcome::Ok) return CompareText::tr("from %1 s: %2").arg(second(op.invokedAt), text);
    return CompareText::tr("%1 to %2 s: %3").arg(second(op.invokedAt), second(op.completedAt), text);
}

Sentence sentenceOf(const ComparisonState& state, bool hasBegun, const QString& event) {
    if (!hasBegun)
        return {CompareText::tr("Ready."), CompareText::tr("Both systems get the same workload and the same faults."),
                CompareText::tr(
                    "Click Start. Each node then receives %1 requests per second from its own reader and writer.")
                    .arg(state.plan.load.rate)};
    const QString what = recentAvailabilitySentence(state);
    if (state.isPast())
        return {CompareText::tr("Viewing history at %1.", "a time").arg(secondsOf(state.now)),
                event.isEmpty() ? what : asSentence(event), CompareText::tr("Paused until you click Go to live.")};
    if (state.isOver)
        return {CompareText::tr("Comparison finished."), what, CompareText::tr("Click Start over to run a new one.")};
    const QString fault = asSentence(faultText(state));
    if (state.cut()) return {fault, what, together(state, risk)};
    if (isOnlyFar(state)) {
        const QString cost = price(state);
        const QString time = together(state, writeTime);
        return {fault, time, cost == time ? what : cost};
    }
    if (!fault.isEmpty()) return {fault, what, price(state)};
    if (!state.nextCommand().isNever())
        return {CompareText::tr("No faults for now."), what,
                CompareText::tr("The next fault is at %1. Click Heal to cancel it.", "a time")
                    .arg(secondsOf(state.nextCommand()))};
    if (isExchanging(state))
        return {CompareText::tr("Healed."), CompareText::tr("The sides are exchanging writes."), what};
    if (state.lastCut()) {
        const QString example = exampleOfLoss(state);
        return {CompareText::tr("Healed."), together(state, lossAfterHealing), example.isEmpty() ? what : example};
    }
    return {CompareText::tr("No faults."), what, price(state)};
}

}  // namespace qs::app
