// Ghost state for the AP store checkers: the znode versions on each server's disk, built from the disk records.
#pragma once

#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"

namespace qs::invariants {

class DurableVersions {
public:
    struct Version {
        trace::TxnRef txn;
        std::int64_t timeMs = 0;
        Zxid zxid;
        std::uint64_t hash = 0;
        bool isDeletion = false;

        bool isBefore(const Version& other) const { return rank() < other.rank(); }

    private:
        std::tuple<std::int64_t, std::uint32_t, std::uint32_t> rank() const {
            return {timeMs, zxid.counter(), zxid.epoch().value};
        }
    };
    /// Sorted by timestamp, newest last. Multiple entries are siblings.
    using Versions = std::vector<Version>;
    struct DurableServerState {
        std::map<std::string, Versions, std::less<>> znodes;           ///< by path; no entry is empty
        std::map<std::string, Version, std::less<>> purgedTombstones;  ///< tombstones that the server has purged
        std::uint64_t digest = 0;                                      ///< sum of the hashes in `znodes`
        std::uint64_t liveDigest = 0;  ///< sum of the hashes in `znodes`, excluding tombstones
    };

    static Version versionOf(trace::TxnRef txn, const trace::Tables& tables);
    static trace::EventTypeSet eventTypes() {
        return trace::EventTypeSet::of<trace::VersionStored, trace::TombstonePurged, trace::DiskLost>();
    }
    void observe(const trace::Record& r, const trace::Tables& tables);

    const DurableServerState& serverState(NodeId node) const;
    /// Returns the znode's versions on the server's disk, which may be none.
    const Versions& versions(NodeId node, std::string_view path) const;
    /// Returns the newest version, or null if there is none.
    const Version* newestVersion(NodeId node, std::string_view path) const;
    /// Returns the znode's tombstone that the server has purged, or null if there is none.
    const Version* purgedTombstone(NodeId node, std::string_view path) const;

    /// Returns true if any server has this version of the znode.
    bool isOnAnyServer(std::string_view path, Zxid version) const;

private:
    static void erase(DurableServerState& server, const std::string& path, Zxid version);
    static void insert(DurableServerState& server, const std::string& path, const Version& version);

    std::map<NodeId, DurableServerState> m_servers;
};

}  // namespace qs::invariants
