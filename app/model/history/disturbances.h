// The disturbances of a run as stretches of time: one for every fault of a FaultKind, and one for every time in which a
// replica did not serve clients. Charts show them as bands.
#pragma once

#include "app/model/history/band_list.h"
#include "app/model/state/fault_fold.h"
#include "engine/base/membership.h"
#include "engine/trace/record/record.h"

namespace qs::app {

/// The service that a replica gives to clients. Serving: as leader, follower or observer of an established epoch.
enum class Service : std::uint8_t { Serving, ReadOnly, NotServing, Frozen, Down };

class Disturbances {
public:
    explicit Disturbances(const Membership& membership);

    void fold(const trace::Record& r);

    const BandList<FaultKind>& faults() const { return m_faults; }
    /// The stretches in which a replica was in any state but Serving. A replica is Down before its first start.
    const BandList<Service>& outages() const { return m_outages; }

private:
    struct Life {
        bool alive = false;
        bool frozen = false;
        bool serving = false;
        bool readOnly = false;
        Service service = Service::Down;
    };
    static Service serviceOf(const Life& life);
    void foldFaults(const trace::Record& r);
    void foldLife(const trace::Record& r, Life& life);

    std::map<NodeId, Life> m_lives;
    FaultFold m_changes;
    BandList<FaultKind> m_faults;
    BandList<Service> m_outages;
};

}  // namespace qs::app
