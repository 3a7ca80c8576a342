#include "app/testing/fault_test/fault_plan.h"

#include <QRegularExpression>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/testing/test_run/value_pattern.h"
#include "engine/base/containers.h"
#include "engine/base/enum_names.h"
#include "engine/base/format.h"
#include "engine/trace/command/keywords.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

using Moment = InjectionPoint::Moment;

/// An instance is idle if nothing happens in its sessions for this long.
constexpr VirtualTime MinIdleTime = VirtualTime::ofMs(300);
/// By then, the client has received its response.
constexpr VirtualTime IdleFaultDelay = VirtualTime::ofMs(100);

/// For each distinct request, the pattern that stands for it.
using RequestClasses = std::map<RequestPattern, RequestPattern>;

bool isTested(const ProgramEvent& event, const FaultTestOptions& options) {
    const RequestPattern& request = event.request;
    const bool isHousekeeping = request.operation == "closeSession" || isSystemPath(request.path);
    if (isHousekeeping && !options.includesHousekeeping) return false;

    const bool isSelectable = std::ranges::contains(SelectableOperations, request.operation);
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

RequestClasses classifyRequests(const Baseline& baseline, const FaultTestOptions& options) {
    constexpr std::size_t MaxNumberedPaths = 3;
    constexpr std::size_t MaxSiblings = 20;
    static const QRegularExpression number(uR"([\d#]+)"_s);
    RequestClasses out;
    for (const ProgramHistory& run : baseline.runs()) {
        for (const ProgramEvent& event : run.events) {
            if (!isTested(event, options) || out.contains(event.request)) continue;
            const ValuePattern role(baseline.roleOf(event.request.path), ValuePattern::Subject::Path);
            out[event.request] = {event.request.operation, role.toGlob()};
        }
    }

    mergeLoops(out, MaxNumberedPaths,
               [](const std::string& path) { return toQString(path).replace(number, u"#"_s).toStdString(); });
    mergeLoops(out, MaxSiblings, [](const std::string& path) { return path.substr(0, path.rfind('/')) + "/*"; });
    return out;
}

struct Candidate {
    std::size_t position = 0;  ///< The index of the request's event.
    InjectionPoint point;
};

/// The requests of one client that match one pattern. Some of them also form a series of their own.
struct SeriesKey {
    enum class Subset { All, WithFiredWatch, BeforeWait, BeforeIdleTime };

    std::string client;
    RequestPattern pattern;
    Subset subset = Subset::All;
    auto operator<=>(const SeriesKey&) const = default;
};
using Series = std::map<SeriesKey, std::vector<Candidate>>;

/// The names of concurrent sessions depend on which one connects first. Returns the patterns that are better counted
/// over all sessions, because only one session sends them, or not always the same ones. The same applies to
/// several instances, whose roles depend on a race.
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
        for (const auto& [run, clients] : byRun) {
            const bool hasSeveralInstances =
                command::instanceOf(*clients.begin()) != command::instanceOf(*clients.rbegin());
            if (clients.size() == 1 || clients != usualClients || hasSeveralInstances) out.insert(pattern);
        }
    }
    return out;
}

/// Tells which reads of a run another session could have raced with.
class ContestedReads {
public:
    ContestedReads(const ProgramHistory& run, const FaultTestOptions& options)
        : m_hasWorkload(options.probes.contains(Probe::Workload)) {
        for (const ProgramEvent& event : run.events) {
            if (!event.write) continue;
            for (const std::string_view path : tree::pathsOf(event.write->body)) {
                m_writers[std::string(path)].insert(event.client);
                if (path != "/") m_childWriters[std::string(tree::parentPath(path))].insert(event.client);
            }
        }
    }

    bool contains(const ProgramEvent& event) const {
        const std::string& operation = event.request.operation;
        const bool readsChildren = operation == "getChildren" || operation == "getAllChildrenNumber";
        const bool readsZnode = operation == "exists" || operation == "getData" || operation == "multiRead";
        if (!readsChildren && !readsZnode) return false;
        if (m_hasWorkload) return true;  // The history does not have its writes.

        const Writers& writers = readsChildren ? m_childWriters : m_writers;
        auto* found = findValue(writers, event.request.path);
        return found && *found != std::set{event.client};
    }

private:
    using Writers = std::map<std::string, std::set<std::string>>;  ///< The clients, by path.

    const bool m_hasWorkload;
    Writers m_writers;
    Writers m_childWriters;
};

/// Returns the indices of the requests after which their client is idle, and then continues. An instance is idle only
/// if all of its sessions are.
std::set<std::size_t> requestsBeforeIdleTime(const ProgramHistory& run) {
    std::set<std::size_t> out;
    std::map<std::string, std::size_t> latest;
    for (std::size_t i = 0; i < run.events.size(); ++i) {
        const ProgramEvent& event = run.events[i];
        if (event.kind != ProgramEvent::Kind::Request) continue;

        const std::size_t instance = command::instanceOf(event.client);
        const auto [previous, isFirst] =
            latest.try_emplace(instance == 0 ? event.client : command::programName(1, instance), i);
        if (event.time - run.events[previous->second].time >= MinIdleTime) out.insert(previous->second);
        previous->second = i;
    }
    return out;
}

/// A server counts every request that matches a pattern, including those that have a narrower pattern of their own.
Series seriesIn(const ProgramHistory& run, const RequestClasses& classes, const std::set<RequestPattern>& unbound,
                const FaultTestOptions& options) {
    const ContestedReads contested(run, options);
    const std::set<std::size_t> idle = requestsBeforeIdleTime(run);
    std::set<RequestPattern> wildcards;
    for (const auto& [request, pattern] : classes)
        if (literalPrefixOf(pattern.path) != pattern.path) wildcards.insert(pattern);

    std::map<std::pair<std::string, RequestPattern>, std::uint32_t> counts;
    std::map<std::string, Candidate> previous;  // By client.
    Series out;
    for (std::size_t i = 0; i < run.events.size(); ++i) {
        const ProgramEvent& event = run.events[i];
        const auto clientFor = [&](const RequestPattern& pattern) {
            return unbound.contains(pattern) ? command::AnyProgramSession : event.client;
        };
        for (const RequestPattern& pattern : wildcards)
            if (pattern.matches(event.request)) ++counts[{clientFor(pattern), pattern}];

        auto* found = findValue(classes, event.request);
        if (!found) continue;

        const RequestPattern& pattern = *found;
        std::uint32_t& count = counts[{clientFor(pattern), pattern}];
        if (!wildcards.contains(pattern)) ++count;

        InjectionPoint point{.client = clientFor(pattern),
                             .request = pattern,
                             .occurrence = std::max(count, 1U),
                             .instance = command::instanceOf(event.client),
                             .awaitsEvent = event.watch == ProgramEvent::Watch::Fired,
                             .isWrite = event.write != nullptr,
                             .isContested = contested.contains(event)};
        out[{point.client, pattern}].push_back({i, point});
        if (point.awaitsEvent) out[{point.client, pattern, SeriesKey::Subset::WithFiredWatch}].push_back({i, point});

        // What the client has just read may have changed before it sets the watch that it waits for.
        Candidate read = std::exchange(previous[event.client], {i, point});
        read.point.precedesWait = true;
        if (point.awaitsEvent && read.point.isContested)
            out[{read.point.client, read.point.request, SeriesKey::Subset::BeforeWait}].push_back(read);

        point.moment = Moment::AfterRequest;
        if (idle.contains(i)) out[{point.client, pattern, SeriesKey::Subset::BeforeIdleTime}].push_back({i, point});
    }
    return out;
}

/// Returns the patterns that a service sends once it is ready. That includes those that concern an ephemeral znode or
/// set a watch, because it must send them again in each new session.
std::set<RequestPattern> patternsOfRunningService(const std::vector<ProgramHistory>& runs,
                                                  const RequestClasses& classes) {
    std::set<RequestPattern> out;
    for (const ProgramHistory& run : runs) {
        std::set<std::string_view> queues;
        for (const auto& [path, client] : run.ephemerals)
            queues.insert(tree::parentPath(path));

        for (const ProgramEvent& event : run.events) {
            const auto& [operation, path] = event.request;
            const bool createsEphemeral = event.write && !ephemeralsCreatedBy(*event.write).empty();
            const bool readsEphemeral =
                run.ephemerals.contains(path) || (operation == "getChildren" && queues.contains(path));
            const bool recurs = createsEphemeral || readsEphemeral || event.watch != ProgramEvent::Watch::None;
            if (classes.contains(event.request) && (event.time >= run.readyTime || recurs))
                out.insert(classes.at(event.request));
        }
    }
    return out;
}

/// Chooses the first two requests and the last of each series, and returns them in the order of their requests.
std::vector<InjectionPoint> choosePoints(const Series& longest, const Series& shortest) {
    std::map<std::tuple<std::string, RequestPattern, std::uint32_t, Moment>, Candidate> chosen;
    for (const auto& [key, series] : longest) {
        const Candidate& second = series[std::min<std::size_t>(1, series.size() - 1)];
        // A later run is most likely to reach the end of the shortest loop.
        for (const Candidate& each : {series.front(), second, shortest.at(key).back()})
            chosen.try_emplace({each.point.client, each.point.request, each.point.occurrence, each.point.moment}, each);
    }

    std::multimap<std::size_t, InjectionPoint> ordered;
    for (const auto& [key, each] : chosen)
        ordered.emplace(each.position, each.point);
    std::vector<InjectionPoint> out;
    for (const auto& [position, point] : ordered)
        out.push_back(point);
    return out;
}

/// Returns a point for each session that could be misled by a stale read.
std::vector<InjectionPoint> startPoints(const ProgramHistory& run, const FaultTestOptions& options) {
    const ContestedReads contested(run, options);
    std::set<std::string> readers;
    for (const ProgramEvent& event : run.events)
        if (contested.contains(event) && isTested(event, options)) readers.insert(event.client);

    std::vector<InjectionPoint> out;
    out.reserve(readers.size());
    for (const std::string& client : readers)
        out.push_back({client, Moment::Start});
    return out;
}

/// With --is-leader, the roles stand for the first session of each instance.
std::vector<InjectionPoint> readyPoints(const ProgramHistory& run, const FaultTestOptions& options,
                                        const ProgramTraits& traits) {
    const bool hasRoles = options.hasLeader() && traits.hasKnownInstances;
    std::vector<InjectionPoint> out;
    if (hasRoles) {
        out.push_back({command::LeadingInstance, Moment::Ready});
        for (std::size_t rank = 1; rank < options.instanceCount; ++rank)
            out.push_back({command::standbyInstance(rank), Moment::Ready});
    }

    std::set<std::size_t> instances;
    for (const std::string& client : clientsWithOpenSession(run)) {
        const bool isFirstOfInstance = instances.insert(command::instanceOf(client)).second;
        if (!hasRoles || !isFirstOfInstance) out.push_back({client, Moment::Ready});
    }
    return out;
}

bool canDisable(RequestFault fault, const InjectionPoint& point, const ProgramTraits& traits) {
    if (needsSignals(fault) && !traits.acceptsSignals) return false;
    if (killsInstance(fault) && traits.unrepeatableInstances.contains(point.instance)) return false;
    // The old session matters only for its ephemeral znodes.
    if (fault == RequestFault::Restart && (!traits.usesEphemerals || traits.mayGiveUp || point.isSetup)) return false;
    if (point.moment == Moment::AfterRequest) return true;

    // Without a rival, a pause is only another way to lose the session.
    if (fault == RequestFault::Pause) return traits.hasRivals;
    if (point.moment == Moment::Ready) return true;
    return point.isWrite && (killsInstance(fault) || traits.hasRivals);
}

bool appliesTo(RequestFault fault, const InjectionPoint& point, const ProgramTraits& traits) {
    using enum RequestFault;
    if (point.moment == Moment::Start || fault == StaleRead) return point.moment == Moment::Start && fault == StaleRead;
    if (point.precedesWait) return fault == SlowResponse;
    if (point.request.operation == "closeSession")
        return point.moment == Moment::Request && lostMessageOf(fault) == LostMessage::Request;
    if (disablesInstance(fault)) return canDisable(fault, point, traits);

    if (point.moment == Moment::AfterRequest) return false;
    const bool hitsAllClients = fault == LeaderCrash || fault == Outage;
    if (hitsAllClients && command::standbyRankOf(point.client) != 0) return false;
    if (point.moment == Moment::Ready) return !needsRequest(fault);
    if (fault == SlowResponse) return point.isContested;
    return fault != Disconnect || point.awaitsEvent;
}

/// Each shard makes its own plan, perhaps on another machine. A run's shard therefore depends neither on its position
/// nor on the words of its path, which can be the name of a user or a host.
unsigned shardOf(RequestFault fault, const RequestPattern& request, unsigned shardCount) {
    // These factors are primes above the numbers of faults and operations, which spreads the runs over any count.
    constexpr std::size_t PerOperation = 13;
    constexpr std::size_t PerLevel = 19 * PerOperation;
    const auto operation = std::ranges::find(SelectableOperations, request.operation) - SelectableOperations.begin();
    const std::size_t key = static_cast<std::size_t>(fault) + PerOperation * static_cast<std::size_t>(operation) +
                            PerLevel * tree::pathDepth(request.path.empty() ? "/" : request.path);
    return static_cast<unsigned>(key % shardCount) + 1;
}

Exclusion exclusionOf(const command::Inject& inject, const FaultTestOptions& options) {
    const std::string moment(momentOf(inject));
    const RequestPattern request = moment.empty() ? inject.request : RequestPattern{moment, {}};
    const auto selects = [&request](const std::string& pattern) {
        return matchesGlob(request.operation, pattern) || matchesGlob(request.path, pattern) ||
               matchesGlob(request.operation + ' ' + request.path, pattern);
    };

    if (!options.only.empty() && std::ranges::none_of(options.only, selects)) return Exclusion::Only;
    if (!options.selects(inject.fault)) return Exclusion::Faults;
    if (shardOf(inject.fault, request, options.shardCount) != options.shard) return Exclusion::Shard;
    return Exclusion::None;
}

/// From the most valuable to the least.
enum class Value { FirstOfFault, Idle, LostResponseToWrite, Write, Read, RepeatedWrite, RepeatedRead };

Value valueOf(RequestFault fault, const InjectionPoint& point) {
    if (point.moment != Moment::Request) return Value::Idle;

    const bool isPlainRead = !point.isWrite && !point.awaitsEvent;
    if (point.isWrite && point.occurrence == 1 && fault == RequestFault::ResponseLost)
        return Value::LostResponseToWrite;
    if (point.occurrence > 1) return isPlainRead ? Value::RepeatedRead : Value::RepeatedWrite;
    return isPlainRead ? Value::Read : Value::Write;
}

/// Returns the selected runs, the most valuable one first.
std::vector<PlannedRun*> sortByValue(std::vector<PlannedRun>& runs, const std::vector<InjectionPoint>& points) {
    // These find the most bugs, and an outage costs the most time.
    using enum RequestFault;
    constexpr std::array FaultOrder{ResponseLost, SessionExpired, RequestLost,  Disconnect, Crash,       Restart,
                                    Isolate,      Pause,          SlowResponse, StaleRead,  LeaderCrash, Outage};
    struct Entry {
        Value value;
        std::ptrdiff_t faultRank;
        PlannedRun* run;
    };
    const auto keyOf = [](const Entry& each) { return std::tuple(each.run->isSetup, each.value, each.faultRank); };

    std::vector<Entry> entries;
    for (PlannedRun& run : runs) {
        const RequestFault fault = run.inject.fault;
        const std::ptrdiff_t faultRank = std::ranges::find(FaultOrder, fault) - FaultOrder.begin();
        if (run.isSelected()) entries.push_back({valueOf(fault, points[run.point]), faultRank, &run});
    }
    std::ranges::stable_sort(entries, {}, keyOf);

    std::set<std::ptrdiff_t> faults;
    for (Entry& entry : entries)
        if (faults.insert(entry.faultRank).second) entry.value = Value::FirstOfFault;
    std::ranges::stable_sort(entries, {}, keyOf);

    std::vector<PlannedRun*> out;
    std::ranges::transform(entries, std::back_inserter(out), &Entry::run);
    return out;
}

}  // namespace

std::string_view toString(Exclusion exclusion) {
    return enumName(exclusion, {"none", "faults", "max-runs", "max-time", "only", "shard"});
}

std::string PlannedRun::kind() const {
    return fmt::format("{} {} {}", qs::toString(inject.fault), inject.request.operation, isSetup);
}

std::string_view momentOf(const command::Inject& inject) {
    if (!inject.request.operation.empty()) return {};
    if (inject.fault == RequestFault::StaleRead) return "start";
    if (inject.client == command::LeadingInstance) return "leader";
    return command::isRoleName(inject.client) ? "standby" : "ready";
}

bool isMoment(std::string_view word) {
    return word == "start" || word == "ready" || word == "leader" || word == "standby";
}

std::set<std::string> clientsWithOpenSession(const ProgramHistory& run) {
    std::set<std::string> out;
    for (const ProgramEvent& event : run.events) {
        if (event.kind == ProgramEvent::Kind::NewSession) out.insert(event.client);
        if (event.request.operation == "closeSession") out.erase(event.client);
    }
    return out;
}

std::vector<InjectionPoint> findInjectionPoints(const Baseline& baseline, const FaultTestOptions& options,
                                                const ProgramTraits& traits) {
    const std::vector<ProgramHistory>& runs = baseline.runs();
    const RequestClasses classes = classifyRequests(baseline, options);
    const std::set<RequestPattern> unbound = patternsOfAnySession(runs, classes);

    Series longest;
    Series shortest;
    std::map<SeriesKey, std::size_t> runCounts;
    for (const ProgramHistory& run : runs) {
        for (const auto& [key, series] : seriesIn(run, classes, unbound, options)) {
            if (series.size() > longest[key].size()) longest[key] = series;
            if (shortest[key].empty() || series.size() < shortest[key].size()) shortest[key] = series;
            ++runCounts[key];
        }
    }

    // A busy machine also causes idle times, but not the same ones in every run. A service is idle when it is ready.
    std::erase_if(longest, [&](const auto& each) {
        if (each.first.subset != SeriesKey::Subset::BeforeIdleTime) return false;
        return options.isService() || !traits.hasRivals || runCounts.at(each.first) < runs.size();
    });

    std::vector<InjectionPoint> out = startPoints(runs.front(), options);
    const std::set<RequestPattern> running = patternsOfRunningService(runs, classes);
    for (InjectionPoint point : choosePoints(longest, shortest)) {
        point.isSetup = !running.contains(point.request);
        out.push_back(point);
    }
    if (options.isService()) std::ranges::move(readyPoints(runs.front(), options, traits), std::back_inserter(out));
    return out;
}

std::vector<PlannedRun> planRuns(const std::vector<InjectionPoint>& points, const FaultTestOptions& options,
                                 const ProgramTraits& traits) {
    std::vector<PlannedRun> out;
    for (std::size_t i = 0; i < points.size(); ++i) {
        const InjectionPoint& point = points[i];
        for (const RequestFault fault : AllRequestFaults) {
            if (!appliesTo(fault, point, traits)) continue;

            command::Inject inject{fault, point.client, point.request, point.occurrence};
            if (point.moment == Moment::AfterRequest) inject.delay = IdleFaultDelay;
            out.push_back(
                {.point = i, .inject = inject, .exclusion = exclusionOf(inject, options), .isSetup = point.isSetup});
        }
    }

    for (std::size_t priority = 0; PlannedRun * run : sortByValue(out, points)) {
        if (priority >= options.maxRuns) run->exclusion = Exclusion::MaxRuns;
        run->priority = priority++;
    }
    return out;
}

}  // namespace qs::testing
