// The versions of znodes that each server of the AP store has on disk, from the records of the disks: the ghost state
// of the checks of the AP store.
#pragma once

#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/tables.h"

namespace qs::check {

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
    /// By time stamp, the newest last. More than one are siblings.
    using Versions = std::vector<Version>;
    struct Server {
        std::map<std::string, Versions, std::less<>> znodes;  ///< by path; none is empty
        std::map<std::string, Version, std::less<>> purged;   ///< deletions that the server has forgotten
        std::uint64_t digest = 0;                             ///< sum of the hashes in `znodes`
        std::uint64_t live = 0;                               ///< the same without deletions
    };

    static Version versionOf(trace::TxnRef txn, const trace::Tables& tables);
    static trace::EventTypeSet kinds() {
        return trace::EventTypeSet::of<trace::VersionStored, trace::TombstonePurged, trace::DiskLost>();
    }
    void observe(const trace::Record& r, const trace::Tables& tables);

    const Server& of(NodeId node) const;
    /// The versions of the znode that the server has on disk; may be empty.
    const Versions& versions(NodeId node, std::string_view path) const;
    /// The newest of them; null: none.
    const Version* find(NodeId node, std::string_view path) const;
    /// The deletion of the znode that the server has forgotten; null: none.
    const Version* purged(NodeId node, std::string_view path) const;

    /// Whether a server has this version of the znode.
    bool isAnywhere(std::string_view path, Zxid version) const;

private:
    static void erase(Server& server, const std::string& path, Zxid version);
    static void insert(Server& server, const std::string& path, const Version& version);

    std::map<NodeId, Server> m_servers;
};

}  // namespace qs::check
