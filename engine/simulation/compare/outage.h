// Measures a deployment in the simulator while one of its sites fails or is cut off. Each site with servers has one
// client, which uses one server of that site. All clients write and read the same znodes. The outage lasts until the
// remaining servers have had ample time to recover, and the requests at its end decide who can write and read.
#pragma once

#include <array>
#include <functional>
#include <optional>

#include "engine/simulation/compare/deployment.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/trace/record/batch.h"

namespace qs::compare {

struct Outage {
    enum class Kind : std::uint8_t {
        None,
        Failure,    ///< The site's servers lose power.
        Isolation,  ///< The site's links to the other sites are cut.
    };
    Kind kind = Kind::None;
    std::size_t site = 0;
    bool operator==(const Outage&) const = default;
};

/// The rows of a comparison: no outage, each failure, and each isolation.
inline constexpr std::array<Outage, 7> AllOutages{{{Outage::Kind::None},
                                                   {Outage::Kind::Failure, 0},
                                                   {Outage::Kind::Failure, 1},
                                                   {Outage::Kind::Failure, 2},
                                                   {Outage::Kind::Isolation, 0},
                                                   {Outage::Kind::Isolation, 1},
                                                   {Outage::Kind::Isolation, 2}}};

/// Returns false if the outage is that of a site without servers. There is then nothing to measure.
bool appliesTo(const Deployment& deployment, const Outage& outage);

/// What the client of one site has experienced at the end of an outage.
struct SiteService {
    /// The median latency of the successful writes, or nullopt if more than half of the writes have failed.
    std::optional<VirtualTime> writeLatency;
    std::optional<VirtualTime> readLatency;  ///< The same for reads, which may be stale.
};

struct OutageResult {
    Outage outage;
    std::array<SiteService, Sites::MaxCount> sites = {};  ///< A site without servers has no latencies.
    /// The acknowledged writes that were lost, once the outage has ended and the servers have converged.
    std::size_t lostWriteCount = 0;
    std::optional<std::size_t> leaderSite = {};  ///< Where the leader was when the outage began, if there was one.
    std::optional<trace::Violation> violation = {};
    VirtualTime startTime = {};   ///< When the outage began.
    scenario::Scenario run = {};  ///< Reproduces the whole run.
};

/// The results of one deployment, in the order of AllOutages. They leave out the outages that do not apply.
struct DeploymentResult {
    Deployment deployment;
    std::vector<OutageResult> outages = {};

    /// Returns the result of the outage, or null if it does not apply or has not been measured.
    const OutageResult* find(const Outage& outage) const;
    /// Returns the highest number of writes that one outage has lost.
    std::size_t lostWriteCount() const;
    bool hasViolation() const;
};

/// Runs one outage. Calls `isCanceled` at least once per simulated second, and returns nullopt as soon as it returns
/// true. Requires: the deployment has no problem(), and the outage applies to it.
std::optional<OutageResult> measure(const Deployment& deployment, const Outage& outage,
                                    const std::function<bool()>& isCanceled);
/// Runs all outages that apply.
DeploymentResult measure(const Deployment& deployment);

}  // namespace qs::compare
