#include "app/testing/test_run/lanes.h"

#include <QJsonArray>
#include <QJsonObject>
#include <algorithm>
#include <array>

#include "app/common/strings/to_qstring.h"
#include "engine/base/enum_names.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype Columns = 56;

QChar symbolOf(LaneSpan::Kind kind) {
    return u"=-x~~~#"[static_cast<std::size_t>(kind)];
}

QJsonValue msOf(VirtualTime time) {
    return static_cast<qint64>(time.ms());
}

VirtualTime timeOf(const QJsonValue& ms) {
    return VirtualTime::ofMs(ms.toInteger());
}

qsizetype columnOf(VirtualTime time, const Lanes& lanes) {
    const std::int64_t length = std::max<std::int64_t>((lanes.end - lanes.start).us, 1);
    return std::clamp<qsizetype>((time - lanes.start).us * Columns / length, 0, Columns - 1);
}

/// Returns an empty string for an empty row of faults or leadership. The labels follow the bars, because their widths
/// depend on the language.
QString drawRow(const Lane& lane, LaneSpan::Row row, const Lanes& lanes) {
    QString bar(Columns, u' ');
    QStringList labels;
    for (const LaneSpan& span : lane.spans) {
        if (span.row() != row || span.to < lanes.start) continue;

        labels << Lanes::titleOf(span.kind);
        for (qsizetype i = columnOf(span.from, lanes); i <= columnOf(span.to, lanes); ++i)
            if (bar[i] != symbolOf(LaneSpan::Kind::Expired)) bar[i] = symbolOf(span.kind);
    }
    if (row == LaneSpan::Row::Session) return u"|%1|  %2"_s.arg(bar, Lanes::titleOf(lane));

    labels.removeDuplicates();
    return labels.isEmpty() ? QString() : u"|%1|    %2"_s.arg(bar, labels.join(u", "));
}

}  // namespace

LaneSpan::Row LaneSpan::row() const {
    if (kind == Kind::Leading) return Row::Leadership;
    return kind < Kind::Killed ? Row::Session : Row::Fault;
}

std::string_view toString(LaneSpan::Kind kind) {
    return enumName(kind, {"connected", "disconnected", "expired", "killed", "paused", "isolated", "leading"});
}

bool Lanes::hasLeader() const {
    return std::ranges::any_of(lanes, [](const Lane& lane) {
        return std::ranges::contains(lane.spans, LaneSpan::Kind::Leading, &LaneSpan::kind);
    });
}

const LaneSpan* Lanes::spanAtEnd(std::size_t instance, LaneSpan::Row row) const {
    const auto lane = std::ranges::find(lanes, instance, &Lane::instance);
    if (lane == lanes.end()) return nullptr;

    const auto lasts = [&](const LaneSpan& each) { return each.row() == row && each.to >= end; };
    const auto span = std::ranges::find_if(lane->spans, lasts);
    return span == lane->spans.end() ? nullptr : &*span;
}

VirtualTime Lanes::longestOverlap(std::size_t first, std::size_t second) const {
    const auto termsOf = [this](std::size_t instance) {
        std::vector<LaneSpan> out;
        const auto lane = std::ranges::find(lanes, instance, &Lane::instance);
        if (lane == lanes.end()) return out;

        for (LaneSpan term : lane->spans) {
            if (term.kind != LaneSpan::Kind::Leading) continue;
            for (const LaneSpan& pause : lane->spans)
                if (pause.kind == LaneSpan::Kind::Paused && pause.to <= term.to)
                    term.from = std::max(term.from, pause.to);
            out.push_back(term);
        }
        return out;
    };

    VirtualTime out;
    for (const LaneSpan& one : termsOf(first))
        for (const LaneSpan& other : termsOf(second))
            out = std::max(out, std::min(one.to, other.to) - std::max(one.from, other.from));
    return out;
}

void Lanes::focusOnFault() {
    constexpr std::int64_t AfterPerBefore = 6;
    if (faultTime) start = std::max(start, *faultTime - VirtualTime{(end - *faultTime).us / AfterPerBefore});
}

QString Lanes::titleOf(const Lane& lane) {
    return lane.instance == 0 ? tr("program") : tr("instance %1").arg(lane.instance);
}

QString Lanes::titleOf(LaneSpan::Kind kind) {
    return std::array{tr("connected"), tr("disconnected"), tr("session expired"), tr("killed"), tr("paused"),
                      tr("isolated"),  tr("leads")}
        .at(static_cast<std::size_t>(kind));
}

QString Lanes::toText() const {
    using enum LaneSpan::Kind;
    QStringList lines;
    for (const Lane& lane : lanes) {
        for (const LaneSpan::Row row : {LaneSpan::Row::Session, LaneSpan::Row::Fault, LaneSpan::Row::Leadership})
            lines << drawRow(lane, row, *this);
    }
    lines.removeAll(QString());

    QStringList legend;
    for (const LaneSpan::Kind kind : {Connected, Disconnected, Expired})
        legend << symbolOf(kind) + u' ' + titleOf(kind);

    QString axis(Columns, u'.');
    const auto mark = [&](const std::optional<VirtualTime>& time, QChar symbol, const QString& title) {
        if (!time) return;
        axis[columnOf(*time, *this)] = symbol;
        legend << symbol + u' ' + title;
    };
    mark(faultTime, u'^', tr("fault"));
    mark(violationTime, u'!', tr("violation"));

    const QString length = tr("%1 in total").arg(toQString(describeDuration(end - start)));
    return (lines << u" %1   %2"_s.arg(axis, length) << u' ' + legend.join(u"   ")).join(u'\n');
}

QJsonValue Lanes::toJson() const {
    if (isEmpty()) return {};

    QJsonArray instances;
    for (const Lane& lane : lanes) {
        QJsonArray spans;
        for (const LaneSpan& span : lane.spans) {
            spans << QJsonObject{
                {u"kind"_s, toQString(span.kind)}, {u"fromMs"_s, msOf(span.from)}, {u"toMs"_s, msOf(span.to)}};
        }
        instances << QJsonObject{{u"instance"_s, static_cast<int>(lane.instance)}, {u"spans"_s, spans}};
    }

    QJsonObject out{{u"startMs"_s, msOf(start)}, {u"endMs"_s, msOf(end)}, {u"instances"_s, instances}};
    if (faultTime) out.insert(u"faultMs", msOf(*faultTime));
    if (violationTime) out.insert(u"violationMs", msOf(*violationTime));
    return out;
}

Lanes Lanes::fromJson(const QJsonValue& value) {
    Lanes out{.start = timeOf(value[u"startMs"]), .end = timeOf(value[u"endMs"])};
    if (value[u"faultMs"].isDouble()) out.faultTime = timeOf(value[u"faultMs"]);
    if (value[u"violationMs"].isDouble()) out.violationTime = timeOf(value[u"violationMs"]);

    const QJsonArray instances = value[u"instances"].toArray();
    for (const auto& instance : instances) {
        Lane& lane = out.lanes.emplace_back(Lane{static_cast<std::size_t>(instance[u"instance"].toInt())});
        const QJsonArray spans = instance[u"spans"].toArray();
        for (const auto& span : spans) {
            if (const auto kind = parseEnum<LaneSpan::Kind>(span[u"kind"].toString().toStdString()))
                lane.spans.push_back({*kind, timeOf(span[u"fromMs"]), timeOf(span[u"toMs"])});
        }
    }
    return out;
}

}  // namespace qs::testing
