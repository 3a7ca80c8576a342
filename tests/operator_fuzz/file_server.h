// A server that runs in virtual time on real files. It reads and writes zoo.cfg and its data directory through the same
// functions as a server process (engine/server/files). The network, the clock and its client are simulated.
//
// A crash or a power failure can occur between any two file operations on the log and the snapshots. A crash keeps
// everything that was written. A power failure loses any part of what the process had not synced.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>

#include "engine/server/replica/replica.h"
#include "engine/server/storage/store.h"
#include "engine/zookeeper/config/zoo_config.h"
#include "tests/operator_fuzz/peer_network.h"

namespace qs::fuzz {

/// Returns the bytes of a file, or an empty string if it cannot be read.
std::string readBytes(const std::filesystem::path& file);

class FileServer {
public:
    /// Member joins the ensemble normally. WholeLog also joins the ensemble, but reads the whole log into memory.
    /// Standalone runs without an ensemble.
    enum class Mode : std::uint8_t { Member, WholeLog, Standalone };
    struct Settings {
        NodeSet initialVoters;  ///< A server that is not an initial voter adds itself to its own zoo.cfg.
        /// The size of the in-memory commit log, and the number of log entries read at startup.
        std::size_t commitLogCount = 0;
        std::size_t snapCount = 0;
    };
    class Observer {
    public:
        virtual ~Observer() = default;
        virtual void onEvent(const FileServer& server, const trace::EmittedEvent& emitted) = 0;
        /// The server's client received a successful reply to the creation of `path`.
        virtual void onAcknowledged(const FileServer& server, const std::string& path, Zxid zxid) = 0;
        virtual void onStartFailed(const FileServer& server, const std::string& error) = 0;
        /// Called when the process exits, either to restart with its full log or because it could not save its
        /// configuration.
        virtual void onExited(const FileServer& server, bool restarts) = 0;
        virtual void onConfiguration(const FileServer& server, const zab::Ensemble& ensemble) = 0;
        /// The server saved its configuration in the data directory, because zoo.cfg is read-only.
        virtual void onConfigSavedInDataDir(const FileServer& server) = 0;
        virtual void onUnsyncedDataLost(const FileServer& server) = 0;
    };

    /// Returns a server's entry in the server list.
    static config::ServerLine serverLineFor(NodeId id, bool observer);

    /// Creates `folder` and writes the configuration files into it. The server is initially down.
    FileServer(NodeId id, std::filesystem::path folder, const Settings& settings, Scheduler& scheduler,
               PeerNetwork& network, Observer& observer);
    ~FileServer();  // NOLINT(bugprone-exception-escape)

    NodeId id() const { return m_id; }
    const std::filesystem::path& folder() const { return m_folder; }
    std::filesystem::path dataDirectory() const { return m_folder / "data" / "version-2"; }
    std::uint32_t startCount() const { return m_starts; }
    bool isRunning() const { return m_process != nullptr; }
    bool isStandalone() const;
    /// Returns true if the server is serving as a member of the ensemble.
    bool isServing() const;
    bool acceptsLearners() const;
    // peer() and hasPendingWrites() require a running server.
    const zab::Peer& peer() const;
    bool hasPendingWrites() const;

    /// Starts a process. The server must be down.
    void start(Mode mode = Mode::Member);
    /// Like start(), but returns an error message instead of reporting it. Returns an empty string on success.
    std::string tryStart(Mode mode);
    /// Kills the process, if it is running. A random number of its pending file operations complete first.
    void crash();
    /// Kills the process, if there is one, and discards a random part of the unsynced data.
    void losePower();
    /// Gives the server list in zoo.cfg a version, as if the ensemble had run before. The server must be down.
    void setConfigVersion(Zxid version);
    /// Returns the server list in zoo.cfg.
    config::ServerList configuredServers() const { return readConfig(Mode::Member)->ensemble; }
    /// Makes every future replacement of zoo.cfg fail.
    void makeConfigReadOnly();
    /// Controls whether saving the configuration in the data directory fails.
    void setFallbackConfigReadOnly(bool readOnly);
    /// Passes an input to the replica, unless the server is down.
    void handleInput(const replica::Input& input);
    /// Sends a request from the server's client, unless the server is down. `createdPath` names the persistent znode
    /// that the request creates, if any.
    void send(const codec::Request& request, const std::string& createdPath = {});

private:
    struct Process;

    std::string configText(Mode mode) const;
    Result<config::ZooConfig> readConfig(Mode mode) const;
    /// Schedules a task that is dropped if the current process ends first.
    void scheduleAfter(VirtualTime delay, std::function<void()> task);
    void openElectionPort(const zab::EnsemblePtr& ensemble);
    void execute(replica::Effects& effects);
    void transmit(const zab::Send& message);
    void onReply(const std::string& bytes);
    void saveConfiguration(const zab::EnsembleChanged& ensemble);
    void exitAfterStep(bool restarts);
    void terminate();
    void scheduleWrite();
    storage::FileSteps pendingSteps();
    void losePendingSteps();

    const NodeId m_id;
    const std::filesystem::path m_folder;
    const Settings m_settings;
    Scheduler& m_scheduler;
    PeerNetwork& m_network;
    Observer& m_observer;
    bool m_fallbackConfigIsReadOnly = false;
    /// True if the directory entry of dataDirectory() would survive a power failure.
    bool m_diskEntryIsSynced = false;
    std::uint32_t m_starts = 0;
    std::uint32_t m_lastClient = 0;
    std::unique_ptr<Process> m_process;  ///< Null while the server is down.
};

}  // namespace qs::fuzz
