// A named cluster for the benchmarks, which the quorumscope program manages.
#pragma once

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <stdexcept>

#include "engine/base/format.h"
#include "tests/bench/servers/ensemble.h"

namespace qs::bench {

/// The directory on the disk under test.
inline constexpr const char* Folder = "/var/tmp";

/// A cluster of three servers. Every function throws std::runtime_error if a command fails.
class ManagedCluster {
public:
    /// Creates and starts the cluster "bench". `options` are further options of `cluster create`.
    ManagedCluster(std::string program, const std::string& options) : m_program(std::move(program)) {
        run(fmt::format("cluster create bench --port {} --start --owner {} {}", m_port, ::getpid(), options));
    }
    ManagedCluster(const ManagedCluster&) = delete;
    ManagedCluster& operator=(const ManagedCluster&) = delete;
    /// The daemon stops the servers when its directory disappears.
    ~ManagedCluster() {
        std::error_code ignored;
        std::filesystem::remove_all(m_home, ignored);
    }

    /// Runs the program with these arguments, which the shell interprets.
    void run(const std::string& arguments) const {
        const std::string line = fmt::format("QUORUMSCOPE_HOME='{}' '{}' >/dev/null {}", m_home, m_program, arguments);
        if (std::system(line.c_str()) != 0) throw std::runtime_error("failed: " + line);
    }
    std::vector<std::uint16_t> ports() const {
        return {m_port, static_cast<std::uint16_t>(m_port + 1), static_cast<std::uint16_t>(m_port + 2)};
    }
    std::string directory() const { return m_home + "/clusters/bench"; }

private:
    const std::string m_program;
    const std::string m_home = fmt::format("{}/quorumscope-bench-{}", Folder, ::getpid());
    const std::uint16_t m_port = freePorts(3);
};

}  // namespace qs::bench
