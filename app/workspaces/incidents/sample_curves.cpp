#include "app/workspaces/incidents/sample_curves.h"

#include <map>

#include "app/views/history/charts/axis_scale.h"

namespace qs::workspaces {

using analysis::Sample;

namespace {

/// Collects the highest value in each part of a period.
class Buckets {
public:
    explicit Buckets(const Period& period) : m_period(period) {
        const std::int64_t samples = (period.to - period.from).us / Sample::Interval.us;
        m_widthUs = (samples / SampleCurves::MaxPoints + 1) * Sample::Interval.us;
    }

    void add(VirtualTime end, double value) {
        double& highest = m_values[(end.us - 1) / m_widthUs];
        highest = std::max(highest, value);
    }

    /// A bucket without a value had no activity, and interrupts the curve.
    QList<QList<QPointF>> stretches() const {
        QList<QList<QPointF>> out;
        for (const auto& [number, value] : m_values) {
            if (!m_values.contains(number - 1)) out.emplaceBack();
            out.last().append({middleOf(number), value});
        }
        return out;
    }

    /// Returns the curve of a count that is `initial` at the start, and keeps its value between two samples.
    QList<QPointF> steps(std::span<const Sample> samples, std::uint64_t Sample::*count, double initial) const {
        QList<QPointF> out{{views::inSeconds(m_period.from), initial}};
        double current = initial;
        auto next = samples.begin();
        for (std::int64_t number = m_period.from.us / m_widthUs; number * m_widthUs < m_period.to.us; ++number) {
            std::optional<double> highest;
            for (; next != samples.end() && next->at.us <= (number + 1) * m_widthUs; ++next) {
                current = static_cast<double>((*next).*count);
                highest = std::max(highest.value_or(0), current);
            }
            out.append({middleOf(number), highest.value_or(current)});
        }

        out.append({views::inSeconds(m_period.to), current});
        return out;
    }

private:
    double middleOf(std::int64_t number) const {
        return views::inSeconds(
            std::clamp(VirtualTime{number * m_widthUs + m_widthUs / 2}, m_period.from, m_period.to));
    }

    Period m_period;
    std::int64_t m_widthUs = 0;
    std::map<std::int64_t, double> m_values;
};

double inMs(VirtualTime duration) {
    return static_cast<double>(duration.us) / 1000;
}

QList<SampleCurve> latencyCurves(std::span<const Sample> samples, const Period& period) {
    const std::pair<QString, VirtualTime Sample::*> quantiles[] = {
        {SampleCurves::tr("Median"), &Sample::medianLatency},
        {SampleCurves::tr("99th percentile"), &Sample::p99Latency},
        {SampleCurves::tr("Maximum"), &Sample::maxLatency}};

    QList<SampleCurve> out;
    for (const auto& [name, latency] : quantiles) {
        Buckets buckets(period);
        for (const Sample& sample : samples)
            if (sample.requestCount > 0) buckets.add(sample.at, inMs(sample.*latency));

        const SampleCurve curve{name, static_cast<int>(out.size()), buckets.stretches()};
        if (!curve.stretches.isEmpty()) out << curve;
    }
    return out;
}

QList<SampleCurve> fsyncCurves(std::span<const Sample> samples, const Period& period) {
    std::map<NodeId, Buckets> servers;
    for (const Sample& sample : samples)
        for (const Sample::Fsync& fsync : sample.fsyncs)
            servers.try_emplace(fsync.node, period).first->second.add(sample.at, inMs(fsync.longest));

    QList<SampleCurve> out;
    for (const auto& [server, buckets] : servers)
        out.append({SampleCurves::tr("Server %1").arg(server.value), server.value, buckets.stretches()});
    return out;
}

}  // namespace

SampleCurves::SampleCurves(Metric shown, const HistorySummary& history, const Period& span)
    : metric(shown), period(span) {
    period.to = std::max(period.to, period.from + Sample::Interval);
    const auto first = std::ranges::upper_bound(history.samples, period.from, {}, &Sample::at);
    const auto last = std::ranges::lower_bound(history.samples, period.to + Sample::Interval, {}, &Sample::at);
    const std::span<const Sample> samples(first, last);

    if (metric == Metric::Latency) {
        curves = latencyCurves(samples, period);
    } else if (metric == Metric::Fsync) {
        curves = fsyncCurves(samples, period);
    } else {
        const auto count = metric == Metric::Sessions ? &Sample::sessionCount : &Sample::watchCount;
        double initial = 0;
        if (first != history.samples.begin()) {
            initial = static_cast<double>((*std::prev(first)).*count);
        } else if (history.startTime > VirtualTime{} && !samples.empty()) {
            initial = static_cast<double>(samples.front().*count);
        }
        curves.append({{}, 0, {Buckets(period).steps(samples, count, initial)}});
    }

    for (const ListedIncident& listed : history.incidents)
        for (const analysis::Effect& effect : listed.incident.effects)
            if (effect.symptom.as<analysis::Gap>() && period.overlaps(effect.symptom.start, effect.symptom.end))
                gaps.append({effect.symptom.start, effect.symptom.end});
}

QString SampleCurves::title() const {
    switch (metric) {
        case Metric::Latency:
            return tr("Request latency");
        case Metric::Fsync:
            return tr("fsync time");
        case Metric::Sessions:
            return tr("Sessions");
        case Metric::Watches:
            break;
    }
    return tr("Watches");
}

QString SampleCurves::placeholder() const {
    return metric == Metric::Fsync ? tr("No fsync was recorded in this period.")
                                   : tr("No request was recorded in this period.");
}

}  // namespace qs::workspaces
