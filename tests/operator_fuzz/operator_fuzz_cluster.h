// The five servers of one operator fuzzer run, with their network, their temporary directory and the run's log.
#pragma once

#include "tests/operator_fuzz/file_server.h"
#include "tests/operator_fuzz/operator_fuzz.h"

namespace qs::fuzz {

/// A temporary directory, in memory if possible. The destructor removes it with its contents.
class TemporaryDirectory {
public:
    TemporaryDirectory();
    ~TemporaryDirectory();
    TemporaryDirectory(const TemporaryDirectory&) = delete;
    TemporaryDirectory& operator=(const TemporaryDirectory&) = delete;
    const std::filesystem::path& path() const { return m_path; }

private:
    std::filesystem::path m_path;
};

class OperatorFuzzCluster {
public:
    /// Generates random settings with `rng`, which is also used for all later random choices. All servers are initially
    /// down. Actions are counted in `result`, and are also logged there if `keepLog` is set.
    OperatorFuzzCluster(Rng& rng, FileServer::Observer& observer, OperatorSeedResult& result, bool keepLog);

    Scheduler& scheduler() { return m_scheduler; }
    PeerNetwork& network() { return m_network; }
    std::map<NodeId, FileServer>& servers() { return m_servers; }
    FileServer& server(NodeId id) { return m_servers.at(id); }
    const NodeSet& initialMembers() const { return m_settings.initialVoters; }
    /// Returns the serving leader with the highest epoch, or null if there is none.
    FileServer* leader();
    NodeId randomServer();

    /// Schedules a task after a random delay.
    void scheduleAfterRandomDelay(std::int64_t minMs, std::int64_t maxMs, std::function<void()> task);
    /// Starts a server after a random delay, unless it is running or reserved by then.
    void startAfterRandomDelay(NodeId id, std::int64_t maxMs);
    void startAll(std::int64_t maxMs);
    /// Returns the servers reserved by the current operator action. Random faults do not start or crash these servers.
    NodeSet& reservedServers() { return m_reserved; }
    void isolate(NodeId id);
    void losePower();
    std::string uniquePath(const std::string& prefix) { return "/" + prefix + std::to_string(++m_paths); }
    /// Sends a request to create a new persistent znode.
    void createZnode(NodeId id, const std::string& prefix);

    void log(const std::string& text);
    /// Increments the counter for `event` and logs `text`.
    void recordEvent(OperatorEvent event, const std::string& text);
    /// Removes the temporary directory's path from a message, because the path differs between runs.
    std::string withRelativePaths(std::string text) const;

private:
    Rng& m_rng;
    OperatorSeedResult& m_result;
    const bool m_keepLog;
    const TemporaryDirectory m_folder;
    const FileServer::Settings m_settings;
    Scheduler m_scheduler;
    PeerNetwork m_network;
    std::map<NodeId, FileServer> m_servers;
    NodeSet m_reserved;
    int m_paths = 0;
};

}  // namespace qs::fuzz
