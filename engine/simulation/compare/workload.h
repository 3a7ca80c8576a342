// The workload of a comparison: at each server a reader and a writer that know no other server, so that no client runs
// away from a server that does not answer. They ask at a fixed rate, whatever became of their earlier requests.
#pragma once

#include <string>
#include <vector>

#include "engine/simulation/compare/history.h"
#include "engine/simulation/scenario/line_reader.h"

namespace qs::compare {

struct Workload {
    int rate = 20;   ///< requests to each server in a second, 1 to 1000
    int reads = 50;  ///< percentage of reads among them, 0 to 100
    int keys = 4;    ///< number of registers, 1 to 100
    /// An answer that takes longer does not count, and a request that could not be sent for so long is withdrawn.
    VirtualTime deadline = VirtualTime::ofMs(1000);
    VirtualTime from = VirtualTime::ofMs(3000);  ///< time of the first request
    VirtualTime until = VirtualTime::never();    ///< time after the last request; never(): until the comparison ends
};

/// Reads the settings behind the word `load`. Errors are those of the reader.
Workload readWorkload(scenario::LineReader& in);
/// The settings as readWorkload() takes them.
std::string format(const Workload& load);

/// A command at a moment. Commands of the workload name the operation that they begin.
struct TimedCommand {
    VirtualTime at;
    std::string command;
    std::optional<Operation> operation = {};
};

/// Path of the znode that is the register.
std::string pathOf(std::uint32_t key);
/// All commands of the workload up to `end`, in the order of their times: clients, registers and requests. They depend
/// on the arguments alone. The writes have the values 1, 2, 3 ...
std::vector<TimedCommand> generateCommands(const Workload& load, int servers, std::uint64_t seed, VirtualTime end);

}  // namespace qs::compare
