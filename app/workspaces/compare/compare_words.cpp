#include "app/workspaces/compare/compare_words.h"

#include <QCoreApplication>
#include <algorithm>
#include <functional>

#include "app/model/store/text.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

class CompareWords {
    Q_DECLARE_TR_FUNCTIONS(CompareWords)
};

QString millisOf(VirtualTime span) {
    return CompareWords::tr("%1 ms").arg((span.us + 500) / 1000);
}

QString secondsOf(VirtualTime span) {
    return CompareWords::tr("%1 s").arg(static_cast<double>(span.us) / 1e6, 0, 'f', 1);
}

/// Formats a positive duration in a unit that does not round it to zero.
QString ageOf(VirtualTime span) {
    if (span < VirtualTime::ofMs(1)) return CompareWords::tr("less than 1 ms");
    return span < VirtualTime::ofMs(1000) ? millisOf(span) : secondsOf(span);
}

/// The servers that left requests without an answer.
struct Gaps {
    NodeSet silent;   ///< neither a read nor a write was answered
    NodeSet noWrite;  ///< no write was answered; those that are silent, too
    NodeSet noRead;   ///< writes were answered, and no read
    NodeSet some;     ///< at least one request was not answered; those above, too
};

Gaps gapsIn(const compare::Availability& asked) {
    Gaps out;
    for (const auto& [node, all] : asked.byServer) {
        const auto found = asked.writes.find(node);
        const compare::Share writes = found == asked.writes.end() ? compare::Share() : found->second;
        const compare::Share reads{all.due - writes.due, all.answered - writes.answered};
        const bool noWrite = writes.due > 0 && writes.answered == 0;
        const bool noRead = reads.due > 0 && reads.answered == 0;
        if (noWrite && noRead) out.silent.insert(node);
        if (noWrite) out.noWrite.insert(node);
        if (noRead && !noWrite) out.noRead.insert(node);
        if (all.answered < all.due) out.some.insert(node);
    }
    return out;
}

/// The servers that answered a far smaller part of their requests than the others did; empty: there are none.
NodeSet leftBehind(const compare::Availability& asked) {
    constexpr int Far = 15;  // percent, more than an election costs
    int best = 0;
    for (const auto& [node, all] : asked.byServer)
        best = std::max(best, all.percent());
    NodeSet out;
    for (const auto& [node, all] : asked.byServer)
        if (all.percent() + Far <= best) out.insert(node);
    return out;
}

compare::Share shareOf(const compare::Availability& asked, const NodeSet& nodes) {
    compare::Share out;
    for (const auto& [node, all] : asked.byServer) {
        if (!nodes.contains(node)) continue;
        out.due += all.due;
        out.answered += all.answered;
    }
    return out;
}

MeterLine answeredLine(const ComparedMeters& meters) {
    const compare::Share& lately = meters.lately.together;
    const compare::Share& whole = meters.whole.together;
    MeterLine out{CompareWords::tr("Answered"), {}, {}, {}, {}};
    out.tip = CompareWords::tr(
                  "Requests that were done within their deadline, of those of the last two seconds. Since "
                  "the start: %1 of %2.")
                  .arg(whole.answered)
                  .arg(whole.due) +
              u' ' + CompareWords::tr("Requests to crashed or frozen nodes are not counted.");
    const NodeSet& stopped = meters.lately.stopped;
    if (lately.due == 0 && !stopped.empty()) {
        out.value = CompareWords::tr("%1 %").arg(0);
        out.details = CompareWords::tr("no node is running");
        out.gauge = MeterLine::Gauge{0, 100};
        out.isBad = true;
        return out;
    }
    if (lately.due == 0) {
        out.value = CompareWords::tr("...", "not known yet");
        out.details = CompareWords::tr("the next answers are not due yet");
        return out;
    }
    out.gauge = MeterLine::Gauge{lately.percent(), 100};
    out.value = CompareWords::tr("%1 %").arg(lately.percent());
    out.isBad = lately.answered < lately.due;
    const Gaps gaps = gapsIn(meters.lately);
    const auto at = [&meters](const NodeSet& nodes, const QString& all, const QString& some) {
        return nodes.size() == std::ssize(meters.lately.byServer) ? all : some.arg(atNodes(nodes));
    };
    if (gaps.some.empty()) {
        out.details =
            stopped.empty() ? CompareWords::tr("every node answers") : CompareWords::tr("every running node answers");
    } else if (gaps.noWrite != gaps.silent) {
        out.details =
            at(gaps.noWrite, CompareWords::tr("no node takes a write"), CompareWords::tr("no write is answered at %1"));
    } else if (!gaps.silent.empty()) {
        out.details = at(gaps.silent, CompareWords::tr("no node answers"), CompareWords::tr("no answer at %1"));
    } else if (!gaps.noRead.empty()) {
        out.details = CompareWords::tr("no read is answered at %1").arg(atNodes(gaps.noRead));
    } else {
        out.details = at(gaps.some, CompareWords::tr("answers are missing at every node"),
                         CompareWords::tr("answers are missing at %1"));
    }
    return out;
}

MeterLine consistencyLine(const ComparedMeters& meters) {
    const QString tip = CompareWords::tr(
        "The strongest promise about the order of reads and writes that everything the clients "
        "have seen since the start agrees with.");
    const auto line = [&tip](int strength, const QString& value, const QString& details) {
        return MeterLine{CompareWords::tr("Consistency"), value, details, tip, MeterLine::Gauge{strength, 3}};
    };
    switch (meters.consistency) {
        case compare::Consistency::Linearizable:
            return line(3, CompareWords::tr("linearizable"), CompareWords::tr("so far every read was up to date"));
        case compare::Consistency::Sequential:
            return line(2, CompareWords::tr("sequential"),
                        CompareWords::tr("reads lag, but one order explains them all"));
        case compare::Consistency::Undecided:
            return line(1, CompareWords::tr("per session"), CompareWords::tr("monotonic reads; perhaps sequential"));
        case compare::Consistency::PerSession:
            return line(1, CompareWords::tr("per session"), CompareWords::tr("no single order explains all reads"));
        case compare::Consistency::None:
            break;
    }
    return line(0, CompareWords::tr("none"), CompareWords::tr("a client saw a value go back"));
}

MeterLine oldReadsLine(const ComparedMeters& meters) {
    MeterLine out{CompareWords::tr("Old reads"), QString::number(meters.oldReads.count), {}, {}, {}};
    out.tip = CompareWords::tr(
        "Reads since the start that showed a value although a newer write had been confirmed "
        "before the read began.");
    out.details = meters.oldReads.count == 0
                      ? CompareWords::tr("no read missed a confirmed write")
                      : CompareWords::tr("since the start, the oldest by %1").arg(ageOf(meters.oldReads.oldest));
    return out;
}

/// Whether a cut has healed so recently that writes of both sides are still on their way.
bool isExchanging(const ComparedMoment& moment) {
    constexpr VirtualTime Exchange = VirtualTime::ofMs(500);
    return moment.lastCut() && !moment.cut() && moment.now - moment.lastCut()->until < Exchange;
}

MeterLine lostLine(const ComparedSystem& system, const ComparedMoment& moment) {
    const ComparedMeters& meters = system.meters;
    const compare::Lost& lost = meters.lost;
    const std::size_t gone = lost.withoutCrossed();
    MeterLine out{CompareWords::tr("Lost writes"), QString::number(gone), {}, {}, {}};
    out.tip = CompareWords::tr(
        "Acknowledged writes that are gone. A write is lost if it is overwritten from the other side of a partition, "
        "if "
        "it is overwritten by a write that was acknowledged before it began, or if disks lose it. A write is at risk "
        "if "
        "healing the partition now would lose it. Writes that are overwritten by a concurrent write without a "
        "partition "
        "are counted separately, because clients cannot tell that from an ordinary overwrite.");
    out.isBad = gone > 0;
    if (isExchanging(moment) && system.plan.lab.protocol == Protocol::Eventual) {
        out.value = CompareWords::tr("...", "not known yet");
        out.details = CompareWords::tr("the sides exchange their writes");
    } else if (meters.atRisk > 0) {
        out.isBad = true;
        out.value = gone == 0
                        ? CompareWords::tr("%1 at risk").arg(meters.atRisk)
                        : CompareWords::tr("%1 lost, %2 at risk", "numbers of writes").arg(gone).arg(meters.atRisk);
        out.details = CompareWords::tr("gone once the cut heals");
    } else if (const compare::LostWrite* last = exampleIn(system, moment)) {
        const QString words = last->to.empty() ? CompareWords::tr("key %1 = %2 of node %3 is gone")
                              : last->toUnconfirmed
                                  ? CompareWords::tr("key %1 = %2 of node %3 gave way to %4, never confirmed")
                                  : CompareWords::tr("key %1 = %2 of node %3 gave way to %4");
        out.details = words.arg(last->write.key).arg(spelt(last->write.value)).arg(last->write.node.value);
        if (!last->to.empty()) out.details = out.details.arg(spelt(last->to));
    } else if (meters.settled > 0 && !meters.siblings.empty()) {
        QStringList values;
        for (const std::string& value : meters.siblings)
            values << spelt(value);
        out.details =
            CompareWords::tr("%n time(s) clients found several, as %1", nullptr, static_cast<int>(meters.settled))
                .arg(values.join(u" | "_s));
    } else if (lost.toOwnSide > 0) {
        out.details = CompareWords::tr("overwritten by concurrent writes: %1").arg(lost.toOwnSide);
    } else {
        out.details = CompareWords::tr("no confirmed write is gone");
    }
    return out;
}

MeterLine latencyLine(const ComparedMeters& meters) {
    MeterLine out{CompareWords::tr("Latency"), CompareWords::tr("...", "not known yet"), {}, {}, {}};
    out.tip = CompareWords::tr(
        "Time from a request to its answer, since the last fault or healing. Half of the writes took no longer than "
        "the "
        "first figure.");
    if (meters.writes.count == 0) return out;
    out.value = CompareWords::tr("%1 a write").arg(millisOf(meters.writes.median));
    out.details = meters.reads.count == 0
                      ? CompareWords::tr("p99 %1; no read was answered").arg(millisOf(meters.writes.most99))
                      : CompareWords::tr("99 of 100 within %1; a read takes %2")
                            .arg(millisOf(meters.writes.most99), millisOf(meters.reads.median));
    return out;
}

/// The part of a sentence that says where the system answered these requests; empty: nobody knows yet.
QString whereItAnswers(const ComparedSystem& system, const compare::Availability& asked) {
    const QString name = systemCalled(system.plan);
    if (asked.together.due == 0)
        return asked.stopped.empty() ? QString() : CompareWords::tr("%1 had no running node").arg(name);
    const Gaps gaps = gapsIn(asked);
    const auto isAll = [&asked](const NodeSet& nodes) { return nodes.size() == std::ssize(asked.byServer); };
    if (isAll(gaps.silent)) return CompareWords::tr("%1 answered nobody").arg(name);
    if (isAll(gaps.noWrite)) return CompareWords::tr("%1 took no write").arg(name);
    if (gaps.noWrite != gaps.silent) return CompareWords::tr("%1 took no write at %2").arg(name, atNodes(gaps.noWrite));
    if (!gaps.silent.empty()) return CompareWords::tr("%1 answered nobody at %2").arg(name, atNodes(gaps.silent));
    if (!gaps.noRead.empty()) return CompareWords::tr("%1 answered no read at %2").arg(name, atNodes(gaps.noRead));
    const NodeSet behind = leftBehind(asked);
    if (!behind.empty() && behind != gaps.some) {
        NodeSet others;
        for (const auto& [node, all] : asked.byServer)
            if (!behind.contains(node)) others.insert(node);
        return (asked.stopped.empty()
                    ? CompareWords::tr("%1 answered %2 % of the requests at %3, and %4 % elsewhere")
                    : CompareWords::tr("%1 answered %2 % of the requests at %3, and %4 % at the other running nodes"))
            .arg(name)
            .arg(shareOf(asked, behind).percent())
            .arg(atNodes(behind))
            .arg(shareOf(asked, others).percent());
    }
    if (!gaps.some.empty())
        return CompareWords::tr("%1 left requests at %2 without an answer").arg(name, atNodes(gaps.some));
    if (!asked.stopped.empty()) return CompareWords::tr("%1 answered at every running node").arg(name);
    return CompareWords::tr("%1 answered everywhere").arg(name);
}

QString writeTime(const ComparedSystem& system) {
    const ComparedMeters& meters = system.meters;
    if (meters.writes.count == 0) return {};
    QString usual =
        CompareWords::tr("a write to %1 takes %2").arg(systemCalled(system.plan), millisOf(meters.writes.median));
    if (meters.slow.empty()) return usual;
    return CompareWords::tr("%1, and %2 at %3", "a write takes so long, and longer at these nodes")
        .arg(usual, millisOf(meters.slowest), atNodes(meters.slow));
}

QString risk(const ComparedSystem& system) {
    if (system.meters.atRisk == 0)
        return CompareWords::tr("%1 has no confirmed write at risk").arg(systemCalled(system.plan));
    return CompareWords::tr("%1 has %n confirmed write(s) at risk", nullptr, static_cast<int>(system.meters.atRisk))
        .arg(systemCalled(system.plan));
}

QString totalLoss(const ComparedSystem& system) {
    const int count = static_cast<int>(system.meters.lost.withoutCrossed());
    return CompareWords::tr("%1 has lost %n confirmed write(s)", nullptr, count).arg(systemCalled(system.plan));
}

QString loss(const ComparedSystem& system) {
    const compare::Lost& lost = system.meters.lost;
    const int count = static_cast<int>(lost.withoutCrossed());
    if (count == 0) return CompareWords::tr("%1 has lost no confirmed write").arg(systemCalled(system.plan));
    if (lost.toOtherSide == lost.withoutCrossed())
        return CompareWords::tr("%1 has lost %n confirmed write(s) to the other side", nullptr, count)
            .arg(systemCalled(system.plan));
    QString all = totalLoss(system);
    if (lost.toOtherSide == 0) return all;
    return CompareWords::tr("%1, %2 of them to the other side of a cut").arg(all).arg(lost.toOtherSide);
}

/// Like loss(), but separates the last partition, which the CAP conclusion describes, from the rest of the run.
QString lossAfterHealing(const ComparedSystem& system) {
    const std::size_t last = system.meters.cuts.back().lost;
    if (last == system.meters.lost.withoutCrossed()) return loss(system);
    return last == 0 ? CompareWords::tr("%1 in total, none due to the last partition").arg(totalLoss(system))
                     : CompareWords::tr("%1 in total, %2 due to the last partition").arg(totalLoss(system)).arg(last);
}

/// Whether nothing is wrong but that links are longer.
bool isOnlyFar(const ComparedMoment& moment) {
    return !moment.faults.isEmpty() && std::ranges::all_of(moment.faults, [](const ActiveFault& fault) {
        return std::holds_alternative<command::Delay>(fault.remedy);
    });
}

/// Words on all systems. `part`: those on one of them; if they are empty, so are all.
QString joined(const ComparedMoment& moment, QString (*part)(const ComparedSystem&)) {
    QStringList out;
    for (const ComparedSystem& system : moment.systems) {
        out << part(system);
        if (out.back().isEmpty()) return {};
    }
    return out.join(CompareWords::tr("; ", "between the parts of a sentence"));
}

QString together(const ComparedMoment& moment, QString (*part)(const ComparedSystem&)) {
    return asSentence(joined(moment, part));
}

/// The writes that were lost, also without a cut; while none is, the time that a write takes.
QString price(const ComparedMoment& moment) {
    const bool isPaid = std::ranges::any_of(
        moment.systems, [](const ComparedSystem& system) { return system.meters.lost.withoutCrossed() > 0; });
    return together(moment, isPaid ? loss : writeTime);
}

/// A sentence on what the systems answered, and the time of which that is true.
QString answersLately(const ComparedMoment& moment) {
    const bool isWhole = std::ranges::all_of(moment.systems, [](const ComparedSystem& system) {
        const compare::Share& lately = system.meters.lately.together;
        return lately.due > 0 && lately.answered == lately.due && lately.excluded == 0;
    });
    const auto answersNow = [](const ComparedSystem& system) { return whereItAnswers(system, system.meters.lately); };
    const QString answers = isWhole ? CompareWords::tr("both systems answered everywhere") : joined(moment, answersNow);
    if (answers.isEmpty()) return CompareWords::tr("The next answers are not due yet.");
    const bool isOld = moment.isPast() || moment.isOver;
    const bool isSinceChange = moment.systems.front().meters.isSinceChange;
    const QString when = isOld                     ? CompareWords::tr("shortly before that, %1")
                         : !isSinceChange          ? CompareWords::tr("in the last two seconds, %1")
                         : moment.faults.isEmpty() ? CompareWords::tr("since the healing, %1")
                                                   : CompareWords::tr("since then, %1");
    return asSentence(when.arg(answers));
}

/// One of the writes that were lost; empty: none was.
QString exampleOfLoss(const ComparedMoment& moment) {
    for (const ComparedSystem& system : moment.systems)
        if (const compare::LostWrite* last = exampleIn(system, moment))
            return asSentence(CompareWords::tr("for example, %1", "a lost write").arg(lostWords(*last))) + u' ' +
                   CompareWords::tr("Why? leads to that moment.");
    return {};
}

}  // namespace

QString atNodes(const NodeSet& nodes) {
    return nodes.size() == 1 ? CompareWords::tr("node %1").arg(spoken(nodes))
                             : CompareWords::tr("nodes %1").arg(spoken(nodes));
}

const compare::LostWrite* exampleIn(const ComparedSystem& system, const ComparedMoment& moment) {
    VirtualTime since;
    for (const ComparedFault& span : moment.story)
        if (span.from <= moment.now) since = span.from;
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

QString lostWords(const compare::LostWrite& lost) {
    const QString what =
        lost.to.empty()      ? CompareWords::tr("key %1 = %2, confirmed at node %3, is gone")
        : lost.toUnconfirmed ? CompareWords::tr("key %1 = %2, confirmed at node %3, gave way to %4, which was not")
        : lost.toEarlier
            ? CompareWords::tr("key %1 = %2, acknowledged at node %3, was overwritten by the earlier write %4")
            : CompareWords::tr("key %1 = %2, confirmed at node %3, gave way to %4");
    const QString words = what.arg(lost.write.key).arg(spelt(lost.write.value)).arg(lost.write.node.value);
    return lost.to.empty() ? words : words.arg(spelt(lost.to));
}

QString sizesOf(const compare::Cut& cut) {
    std::vector<int> sizes;
    for (const NodeSet& side : cut.sides)
        sizes.push_back(side.size());
    std::ranges::sort(sizes, std::greater());
    QStringList out;
    for (const int size : sizes)
        out << QString::number(size);
    return out.join(QStringLiteral(" | "));
}

std::vector<MeterLine> meterLinesOf(const ComparedSystem& system, const ComparedMoment& moment) {
    const ComparedMeters& meters = system.meters;
    std::vector<MeterLine> out{answeredLine(meters), consistencyLine(meters), oldReadsLine(meters),
                               lostLine(system, moment), latencyLine(meters)};
    if (meters.writes.count + meters.reads.count + meters.whole.together.due > 0) return out;
    for (MeterLine& line : out)  // nobody has been answered yet, so there is nothing to judge
        line = {line.name, CompareWords::tr("...", "not known yet"), {}, line.tip, {}};
    return out;
}

QString briefAnswerWords(const AnswerSpan& span, int servers) {
    const int answering = servers - span.silent.size() - span.stopped.size();
    if (!span.silent.empty() || span.readsOnly.empty())
        return answering == servers ? QString()
                                    : CompareWords::tr("%1 of %2", "servers that answer").arg(answering).arg(servers);
    if (span.readsOnly.size() == answering) return CompareWords::tr("reads only");
    return CompareWords::tr("%1 of %2 write", "servers that take writes")
        .arg(answering - span.readsOnly.size())
        .arg(servers);
}

QString answerWords(const AnswerSpan& span, int servers) {
    const int answering = servers - span.silent.size() - span.stopped.size();
    if (span.stopped.size() == servers) return CompareWords::tr("no node is running");
    if (answering == 0) return CompareWords::tr("no node answers");
    if (!span.silent.empty()) return CompareWords::tr("%1 of %2 nodes answer").arg(answering).arg(servers);
    if (!span.readsOnly.empty()) return CompareWords::tr("reads only at %1").arg(atNodes(span.readsOnly));
    return span.stopped.empty() ? CompareWords::tr("all nodes answer") : CompareWords::tr("every running node answers");
}

QString verdictOf(const ComparedSystem& system) {
    QStringList out{
        asSentence(whereItAnswers(system, system.meters.whole)),
        asSentence(CompareWords::tr("its consistency is %1: %2", "the consistency, why no other")
                       .arg(consistencyLine(system.meters).value, consistencyLine(system.meters).details)),
        system.meters.lost.withoutCrossed() == 0 && system.meters.atRisk > 0 ? QString() : asSentence(loss(system)),
        system.meters.atRisk > 0 ? asSentence(risk(system)) : QString(), asSentence(writeTime(system))};
    out.removeAll(QString());
    return out.join(u' ').replace(u"。 "_s, u"。"_s);
}

QString faultWords(const ComparedMoment& moment) {
    if (moment.faults.isEmpty()) return {};
    if (const compare::Cut* cut = moment.cut())
        return CompareWords::tr("Cut %1", "sizes of the sides").arg(sizesOf(*cut));
    if (isOnlyFar(moment)) {
        const std::map<NodeId, VirtualTime>& all = moment.distance().toQuorum;
        VirtualTime farthest;
        for (const auto& [node, distance] : all)
            farthest = std::max(farthest, distance);
        NodeSet far;
        for (const auto& [node, distance] : all)
            if (distance == farthest) far.insert(node);
        return far.size() == std::ssize(all)
                   ? CompareWords::tr("%1 to a quorum and back", "a time").arg(millisOf(farthest))
                   : CompareWords::tr("Far away: %1", "the nodes").arg(atNodes(far));
    }
    const ActiveFault& first = moment.faults.first();
    if (moment.faults.size() == 1) return first.brief.isEmpty() ? first.words : first.brief;
    return CompareWords::tr("%n fault(s)", nullptr, static_cast<int>(moment.faults.size()));
}

QString breachWords(const ComparedSystem& system) {
    if (system.breach.empty()) return {};
    const QString words =
        system.meters.consistency == compare::Consistency::None
            ? CompareWords::tr("%1 lets a client go back: it had seen a newer value before", "within a sentence")
        : compare::oldReadsIn(system.breach).count > 0
            ? CompareWords::tr("%1 is not linearizable: the last line shows a value that had been replaced before")
            : CompareWords::tr("%1 is not linearizable: no order of these lines agrees with their times");
    const QString name = systemName(system.plan);
    const bool isZab = system.plan.lab.protocol == Protocol::Zab;
    return words.arg(isZab ? CompareWords::tr("%1 (CP for writes only)").arg(name) : name);
}

QString operationWords(const compare::Operation& op) {
    const auto second = [](VirtualTime moment) {
        return QString::number(static_cast<double>(moment.us) / 1e6, 'f', 3);
    };
    const QString value = op.value.empty() ? CompareWords::tr("nothing") : spelt(op.value);
    const QString what =
        op.isWrite ? CompareWords::tr("node %1 writes key %2 = %3") : CompareWords::tr("node %1 reads key %2 = %3");
    const QString words = what.arg(op.node.value).arg(op.key).arg(value);
    if (op.outcome != compare::Outcome::Ok) return CompareWords::tr("from %1 s: %2").arg(second(op.asked), words);
    return CompareWords::tr("%1 to %2 s: %3").arg(second(op.asked), second(op.ended), words);
}

Sentence sentenceOf(const ComparedMoment& moment, bool hasBegun, const QString& event) {
    if (!hasBegun)
        return {CompareWords::tr("Ready."),
                CompareWords::tr("The same clients will ask both systems, and the same cut will hit both."),
                CompareWords::tr("Press Start. Each node then gets %1 requests a second, from a reader and a writer "
                                 "that know no other node.")
                    .arg(moment.plan.load.rate)};
    const QString what = answersLately(moment);
    if (moment.isPast())
        return {CompareWords::tr("This was at %1.", "a time").arg(secondsOf(moment.now)),
                event.isEmpty() ? what : asSentence(event), CompareWords::tr("Time waits until you return.")};
    if (moment.isOver)
        return {CompareWords::tr("The comparison is over."), what, CompareWords::tr("Start again begins a new one.")};
    const QString fault = asSentence(faultWords(moment));
    if (moment.cut()) return {fault, what, together(moment, risk)};
    if (isOnlyFar(moment)) {
        const QString cost = price(moment);
        const QString time = together(moment, writeTime);
        return {fault, time, cost == time ? what : cost};
    }
    if (!fault.isEmpty()) return {fault, what, price(moment)};
    if (!moment.nextCommand().isNever())
        return {CompareWords::tr("No fault for the moment."), what,
                CompareWords::tr("The next one comes at %1. Heal prevents it.", "a time")
                    .arg(secondsOf(moment.nextCommand()))};
    if (isExchanging(moment))
        return {CompareWords::tr("Healed."), CompareWords::tr("The sides exchange their writes."), what};
    if (moment.lastCut()) {
        const QString example = exampleOfLoss(moment);
        return {CompareWords::tr("Healed."), together(moment, lossAfterHealing), example.isEmpty() ? what : example};
    }
    return {CompareWords::tr("No fault."), what, price(moment)};
}

}  // namespace qs::app
