// Starts the server processes that the benchmark measures: quorumscope-replica, or the Apache ZooKeeper that the
// distribution has installed.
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
    std::string folder;  ///< existing folder on the disk to measure; the data go into a new folder below it
    std::uint16_t firstPort = 0;
};

/// An ensemble of server processes. Each server takes three consecutive ports from `firstPort` on: client, quorum,
/// election. The destructor kills the processes and removes their data.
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
    /// Index of the server that reports itself as leader in its answer to `srvr`; -1 if none does.
    int leader() const;

    /// CPU time of all running servers in seconds, user and system time together.
    double cpuSeconds() const;
    /// Resident memory of the largest server, in MiB.
    double residentMiB() const;

private:
    void start(int server);
    std::string folderOf(int server) const;

    EnsembleOptions m_options;
    std::string m_folder;
    std::vector<pid_t> m_pids;  ///< process id of each server; 0 if it does not run
};

/// The command line of Apache ZooKeeper; empty if Java or a jar file is missing.
Program apacheProgram();
/// The first of `count` consecutive free ports. Aborts if there are none.
std::uint16_t freePorts(int count);

}  // namespace qs::bench
