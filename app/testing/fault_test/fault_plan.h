// Chooses the runs of a fault test.
// Source: the method is that of Rainmaker (NSDI 2023), Sieve (OSDI 2022) and Filibuster (SoCC 2021).
#pragma once

#include "app/testing/fault_test/baseline.h"
#include "app/testing/fault_test/fault_test_options.h"
#include "engine/trace/command/command.h"

namespace qs::testing {

/// A moment at which faults are injected. A request is not identified by a position in a global order, because threads
/// reorder requests.
struct InjectionPoint {
    enum class Moment : std::uint8_t {
        Request,
        AfterRequest,  ///< The program is idle after this request, for example because it holds a lock.
        Start,         ///< The session is about to be opened.
        Ready,         ///< The service is working and idle.
    };

    std::string client;
    Moment moment = Moment::Request;
    RequestPattern request = {};  ///< Has no operation for Start and Ready.
    std::uint32_t occurrence = 1;
    std::size_t instance = 0;  ///< The instance that has sent the request in a run without faults.
    bool awaitsEvent = false;  ///< The request sets a watch that fires.
    bool isWrite = false;
    bool isContested = false;  ///< The request reads what another session may change.
    bool isSetup = false;      ///< A service sends the request only before it is first ready.
    /// The request is a point only because it is a contested read that a watch follows, which then fires.
    bool precedesWait = false;
};

/// What decides which faults apply to a program, besides its requests.
struct ProgramTraits {
    /// Another instance can take over from one that is disabled. In a pytest process, each session stands for one.
    bool hasRivals = false;
    bool usesEphemerals = false;
    /// The program exits, and has no leader to observe. It may rightly do nothing while its predecessor's znode exists.
    bool mayGiveUp = false;
    bool hasKnownInstances = true;  ///< It is known which instance each session belongs to.
    bool acceptsSignals = true;     ///< The run has started the processes of all sessions.
    /// The instances of a program that exits, but fails when it runs a second time.
    std::set<std::size_t> unrepeatableInstances = {};
};

/// The option that leaves a run out.
enum class Exclusion : std::uint8_t { None, Faults, MaxRuns, MaxTime, Only, Shard };
/// Returns the name of the option without dashes in front, such as "max-runs".
std::string_view toString(Exclusion exclusion);

struct PlannedRun {
    std::size_t point = 0;  ///< An index into the points.
    command::Inject inject;
    Exclusion exclusion = Exclusion::None;
    std::size_t priority = 0;  ///< The position in the order in which the runs are made, the most valuable one first.
    bool followsWorkload = false;  ///< The idle service has a session only after its workload.
    bool racesWorkload = false;    ///< The second workload runs while the fault holds a response.
    bool isSetup = false;          ///< See InjectionPoint.

    bool isSelected() const { return exclusion == Exclusion::None; }
    /// Returns what the runs have in common that probably take as long as this one, and end in the same way.
    std::string kind() const;
    bool resembles(const PlannedRun& other) const { return point == other.point || kind() == other.kind(); }
};

/// Returns the word for the moment of a fault that no request triggers: "start", "ready", "leader" or "standby".
/// Returns an empty string for any other fault.
std::string_view momentOf(const command::Inject& inject);
bool isMoment(std::string_view word);
/// Returns the clients whose session the run has not closed.
std::set<std::string> clientsWithOpenSession(const ProgramHistory& run);

/// Returns the points in the order of their requests. Of a loop, they are the first two requests and the last.
std::vector<InjectionPoint> findInjectionPoints(const Baseline& baseline, const FaultTestOptions& options,
                                                const ProgramTraits& traits);
/// Pairs each point with the faults that apply to it.
std::vector<PlannedRun> planRuns(const std::vector<InjectionPoint>& points, const FaultTestOptions& options,
                                 const ProgramTraits& traits);

}  // namespace qs::testing
