// Starts the server processes under test: quorumscope-replica, or the system's Apache ZooKeeper package.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/result.h"

namespace qs::bench {

enum class Implementation : std::uint8_t { Ours, Apache };

/// A command line without its last argument, the path of a zoo.cfg.
using Program = std::vector<std::string>;

struct EnsembleOptions {
    Program program;
    int servers = 3;  ///< number of servers; 1 starts a standalone server
    bool forceSync = true;
    std::string settings;  ///< additional lines for zoo.cfg
    std::string folder;    ///< existing directory on the disk under test; data goes in a new subdirectory
    std::uint16_t firstPort = 0;
};

/// An ensemble of server processes. Each server uses three consecutive ports (client, quorum, election), starting at
/// `firstPort`. The destructor kills the processes and removes their data.
class Ensemble {
public:
    explicit Ensemble(EnsembleOptions options);
    ~Ensemble();
    Ensemble(const Ensemble&) = delete;
    Ensemble& operator=(const Ensemble&) = delete;

    void startAll();
    void kill(int server);
    void killAll();
    int size() const { return m_options.servers; }
    std::uint16_t port(int server) const;
    /// Client ports of all running servers.
    std::vector<std::uint16_t> ports() const;
    /// Returns the index of the server whose `srvr` output reports it as leader, or -1 if there is none.
    int leader() const;

    /// Returns the total user and system CPU time of all running servers, in seconds.
    double cpuSeconds() const;
    /// Resident memory of the largest server, in MiB.
    double residentMiB() const;

private:
    void start(int server);
    std::string folderOf(int server) const;

    EnsembleOptions m_options;
    std::string m_folder;
    std::vector<pid_t> m_pids;  ///< process ID of each server, or 0 if it is not running
};

/// Returns the command line for Apache ZooKeeper, or an empty one if Java or a JAR file is missing.
Program apacheProgram();
/// Returns the first of `count` consecutive free ports. Aborts if there is no such range.
std::uint16_t freePorts(int count);

}  // namespace qs::bench
