#include "app/testing/campaign/fault_plan.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QtEndian>
#include <algorithm>

#include "engine/base/enum_names.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/trace/command/keywords.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

/// For each distinct request, the pattern that stands for it.
using RequestClasses = std::map<RequestPattern, RequestPattern>;

bool isTested(const ProgramEvent& event, const FaultTestOptions& options) {
    const RequestPattern& request = event.request;
    const bool isHousekeeping = request.operation == "closeSession" || isSystemPath(request.path);
    if (isHousekeeping && !options.includesHousekeeping) return false;

    const bool isSelectable = std::ranges::count(SelectableOperations, request.operation) > 0;
    const bool hasValidPath = request.path.starts_with('/') && request.path.size() <= RequestPattern::MaxPathBytes;
    return isSelectable && hasValidPath;
}

/// Treats patterns as one loop if more than `limit` of them have the same widened path.
template <class Widen>
void mergeLoops(RequestClasses& classes, std::size_t limit, Widen widen) {
    std::map<RequestPattern, std::set<std::string>> members;
    for (const auto& [request, pattern] : classes)
        members[{pattern.operation, widen(pattern.path)}].insert(pattern.path);

    for (auto& [request, pattern] : classes) {
        const RequestPattern wide{pattern.operation, widen(pattern.path)};
        if (members.at(wide).size() > limit && wide.matches(request)) pattern = wide;
    }
}

RequestClasses classifyRequests(const std::vector<ProgramHistory>& runs, const Baseline& baseline,
                                const FaultTestOptions& options) {
    constexpr std::size_t MaxNumberedPaths = 3;
    constexpr std::size_t MaxSiblings = 20;
    static const QRegularExpression number(uR"([\d#]+)"_s);
    RequestClasses out;
    for (const ProgramHistory& run : runs)
        for (const ProgramEvent& event : run.events)
            if (isTested(event, options) && !out.contains(event.request))
                out[event.request] = {event.request.operation, baseline.patternOf(event.request.path)};

    mergeLoops(out, MaxNumberedPaths, [](const std::string& path) {
        return QString::fromStdString(path).replace(number, u"#"_s).toStdString();
    });
    mergeLoops(out, MaxSiblings, [](const std::string& path) { return path.substr(0, path.rfind('/')) + "/*"; });
    return out;
}

struct Candidate {
    std::size_t position = 0;  ///< The index of the request's event.
    InjectionPoint point;
};

/// The requests of one client that match one pattern. Those whose watch fires also form a series of their own.
struct SeriesKey {
    std::string client;
    RequestPattern pattern;
    bool hasOnlyFiredWatches = false;
    auto operator<=>(const SeriesKey&) const = default;
};
using Series = std::map<SeriesKey, std::vector<Candidate>>;

/// The names of concurrent sessions depend on which one connects first. Returns the patterns that are better counted
/// over all sessions, because only one session sends them, or not always the same ones.
std::set<RequestPattern> patternsOfAnySession(const std::vector<ProgramHistory>& runs, const RequestClasses& classes) {
    std::map<RequestPattern, std::map<const ProgramHistory*, std::set<std::string>>> senders;
    bool hasSeveralSessions = false;
    for (const ProgramHistory& run : runs) {
        for (const ProgramEvent& event : run.events) {
            hasSeveralSessions = hasSeveralSessions || event.client != command::programName(1);
            if (classes.contains(event.request)) senders[classes.at(event.request)][&run].insert(event.client);
        }
    }
    if (!hasSeveralSessions) return {};

    std::set<RequestPattern> out;
    for (const auto& [pattern, byRun] : senders) {
        const std::set<std::string>& usualClients = byRun.begin()->second;
        for (const auto& [run, clients] : byRun)
            if (clients.size() == 1 || clients != usualClients) out.insert(pattern);
    }
    return out;
}

/// A server counts every request that matches a pattern, including those that have a narrower pattern of their own.
Series seriesIn(const ProgramHistory& run, const RequestClasses& classes, const std::set<RequestPattern>& unbound) {
    std::set<RequestPattern> wildcards;
    for (const auto& [request, pattern] : classes)
        if (literalPrefixOf(pattern.path) != pattern.path) wildcards.insert(pattern);

    std::map<std::pair<std::string, RequestPattern>, std::uint32_t> counts;
    Series out;
    for (std::size_t i = 0; i < run.events.size(); ++i) {
        const ProgramEvent& event = run.events[i];
        const auto clientFor = [&](const RequestPattern& pattern) {
            return unbound.contains(pattern) ? command::AnyProgramSession : event.client;
        };
        for (const RequestPattern& pattern : wildcards)
            if (pattern.matches(event.request)) ++counts[{clientFor(pattern), pattern}];

        const auto found = classes.find(event.request);
        if (found == classes.end()) continue;
        const RequestPattern& pattern = found->second;
        std::uint32_t& count = counts[{clientFor(pattern), pattern}];
        if (!wildcards.contains(pattern)) ++count;

        const InjectionPoint point{.client = clientFor(pattern),
                                   .request = pattern,
                                   .occurrence = std::max(count, 1U),
                                   .awaitsEvent = event.watch == ProgramEvent::Watch::Fired,
                                   .isWrite = event.write != nullptr};
        out[{.client = point.client, .pattern = pattern}].push_back({i, point});
        if (point.awaitsEvent)
            out[{.client = point.client, .pattern = pattern, .hasOnlyFiredWatches = true}].push_back({i, point});
    }
    return out;
}

/// Chooses the first two requests and the last of each series, and returns them in the order of their requests.
std::vector<InjectionPoint> choosePoints(const Series& longest, const Series& shortest) {
    std::map<std::tuple<std::string, RequestPattern, std::uint32_t>, Candidate> chosen;
    for (const auto& [key, series] : longest) {
        const Candidate& second = series[std::min<std::size_t>(1, series.size() - 1)];
        // A later run is most likely to reach the end of the shortest loop.
        for (const Candidate& each : {series.front(), second, shortest.at(key).back()})
            chosen[{each.point.client, each.point.request, each.point.occurrence}] = each;
    }

    std::multimap<std::size_t, InjectionPoint> ordered;
    for (const auto& [key, each] : chosen)
        ordered.emplace(each.position, each.point);
    std::vector<InjectionPoint> out;
    for (const auto& [position, point] : ordered)
        out.push_back(point);
    return out;
}

std::set<std::string> clientsWithOpenSession(const ProgramHistory& run) {
    std::set<std::string> out;
    for (const ProgramEvent& event : run.events) {
        if (event.kind == ProgramEvent::Kind::NewSession) out.insert(event.client);
        if (event.request.operation == "closeSession") out.erase(event.client);
    }
    return out;
}

bool appliesTo(RequestFault fault, const InjectionPoint& point) {
    if (point.request.operation.empty()) return !needsRequest(fault);
    if (point.request.operation == "closeSession") return lostMessageOf(fault) == LostMessage::Request;
    return fault != RequestFault::Disconnect || point.awaitsEvent;
}

/// Each shard makes its own plan, so a run's shard must not depend on its position, its thread or a loop's length.
unsigned shardOf(RequestFault fault, const RequestPattern& request, unsigned shardCount) {
    const std::string identity = command::format(command::Inject{.fault = fault, .client = {}, .request = request});
    const QByteArray hash = QCryptographicHash::hash(QByteArray::fromStdString(identity), QCryptographicHash::Sha256);
    return qFromBigEndian<quint32>(hash.constData()) % shardCount + 1;
}

Exclusion exclusionOf(const command::Inject& inject, const FaultTestOptions& options) {
    const RequestPattern request = inject.request.operation.empty() ? RequestPattern{"ready", {}} : inject.request;
    const auto selects = [&request](const std::string& pattern) {
        return matchesGlob(request.operation, pattern) || matchesGlob(request.path, pattern) ||
               matchesGlob(request.operation + ' ' + request.path, pattern);
    };

    if (!options.only.empty() && std::ranges::none_of(options.only, selects)) return Exclusion::Only;
    if (!options.faults.empty() && !options.faults.contains(inject.fault)) return Exclusion::Faults;
    if (shardOf(inject.fault, request, options.shardCount) != options.shard) return Exclusion::Shard;
    return Exclusion::None;
}

/// Returns a lower number for the points that --max-runs keeps longer. Repetitions are left out first, and then reads.
int rankOf(const InjectionPoint& point) {
    const bool isPlainRead = !point.isWrite && !point.awaitsEvent && !point.request.operation.empty();
    return (point.occurrence > 1 ? 2 : 0) + (isPlainRead ? 1 : 0);
}

}  // namespace

std::string_view toString(Exclusion exclusion) {
    return enumName(exclusion, {"none", "faults", "max-runs", "only", "shard"});
}

std::vector<InjectionPoint> findInjectionPoints(const std::vector<ProgramHistory>& runs, const Baseline& baseline,
                                                const FaultTestOptions& options) {
    const RequestClasses classes = classifyRequests(runs, baseline, options);
    const std::set<RequestPattern> unbound = patternsOfAnySession(runs, classes);
    Series longest;
    Series shortest;
    for (const ProgramHistory& run : runs) {
        for (const auto& [key, series] : seriesIn(run, classes, unbound)) {
            if (series.size() > longest[key].size()) longest[key] = series;
            if (shortest[key].empty() || series.size() < shortest[key].size()) shortest[key] = series;
        }
    }

    std::vector<InjectionPoint> out = choosePoints(longest, shortest);
    if (options.isService()) {
        for (const std::string& client : clientsWithOpenSession(runs.front()))
            out.push_back({client});
    }
    return out;
}

std::vector<PlannedRun> planRuns(const std::vector<InjectionPoint>& points, const FaultTestOptions& options) {
    std::vector<PlannedRun> out;
    std::multimap<int, std::size_t> selectedByRank;
    for (std::size_t i = 0; i < points.size(); ++i) {
        const InjectionPoint& point = points[i];
        for (const RequestFault fault : AllRequestFaults) {
            if (!appliesTo(fault, point)) continue;
            const command::Inject inject{fault, point.client, point.request, point.occurrence};
            out.push_back({.point = i, .inject = inject, .exclusion = exclusionOf(inject, options)});
            if (out.back().isSelected()) selectedByRank.emplace(rankOf(point), out.size() - 1);
        }
    }

    std::size_t count = 0;
    for (const auto& [rank, index] : selectedByRank)
        if (++count > options.maxRuns) out[index].exclusion = Exclusion::MaxRuns;
    return out;
}

VirtualTime timeLimitFor(RequestFault fault, VirtualTime slowest, const FaultTestOptions& options) {
    constexpr std::int64_t Slowdown = 3;
    constexpr std::int64_t RetryMs = 6000;
    // A program may have to wait for its old session to expire. During an outage, its backoff also grows.
    const std::int64_t timeouts = fault == RequestFault::Outage ? 6 : 1;
    const std::int64_t ms = Slowdown * slowest.ms() + RetryMs + timeouts * options.sessionTimeout.ms();
    const VirtualTime wholeSeconds = VirtualTime::ofMs((ms / 1000 + 1) * 1000);
    return options.timeout.value_or(wholeSeconds);
}

std::string scenarioSteps(const command::Inject* inject, VirtualTime limit, const FaultTestOptions& options,
                          const std::vector<DataDifference>& differences) {
    using scenario::ExpectProgram;
    using enum ExpectProgram::Condition;
    constexpr VirtualTime SettleTime = VirtualTime::ofMs(1000);
    std::string out;
    const auto add = [&out](const scenario::StepAction& step) { out += scenario::format(step) + '\n'; };
    const auto wait = [&out](VirtualTime time) { out += "wait " + formatDuration(time) + '\n'; };
    const auto expectSuccess = [&] {
        if (!options.isService()) add(ExpectProgram{Exit, limit});
        if (!options.readyCommand.isEmpty()) add(ExpectProgram{Ready, limit});
        for (const std::string& path : options.requiredZnodes)
            add(scenario::ExpectZnode{
                .mustExist = true, .path = path, .data = {}, .nodeSelector = "leader", .timeout = limit});
        if (!options.checkCommand.isEmpty()) add(ExpectProgram{Check, limit});
    };

    // Without a request to trigger it, a fault hits the service once that is working.
    if (!inject || inject->request.operation.empty()) {
        if (options.isService()) add(scenario::WaitForClient{command::programName(1), limit});
        expectSuccess();
        if (options.isService()) wait(SettleTime);
    }
    if (!inject) return out;

    out += command::format(*inject) + '\n';
    add(ExpectProgram{Injected, limit});
    const bool isOutage = inject->fault == RequestFault::Outage;
    if (isOutage || inject->fault == RequestFault::LeaderCrash) out += "expect leader within 300s\n";

    // A service looks healthy until it has noticed the fault, and while the znodes of its old session still exist.
    if (options.isService()) wait(isOutage ? options.sessionTimeout + SettleTime : SettleTime);
    expectSuccess();
    for (const DataDifference& each : differences)
        add(ExpectProgram{
            .condition = Final, .path = each.expected.path, .data = each.expected.data, .count = each.expected.count});
    return out;
}

}  // namespace qs::testing
