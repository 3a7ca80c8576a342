// The figures of the speed table that bench_servers prints, and the measurements that yield them.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "tests/bench/servers/ensemble.h"

namespace qs::bench {

/// One line of the table, and the result that quorumscope-replica has to reach.
struct Figure {
    const char* key;
    const char* description;
    const char* unit;
    bool higherIsBetter;
    double targetRatio;  ///< required advantage over Apache ZooKeeper, as a factor; 0: `most` applies instead
    double limit = 0;    ///< upper limit for quorumscope-replica alone, in `unit`; 0: none
};
/// All figures, in the order of the table.
const std::vector<Figure>& allFigures();

/// Measured values by Figure::key, in the unit of the figure.
using Measured = std::map<std::string, double>;

struct Durations {
    double seconds = 4;       ///< duration of each measured load
    double warmSeconds = 3;   ///< duration of the load before the measurement starts
    double idleSeconds = 10;  ///< duration of the measurement without any load
};

/// Figures that are measured on the same ensemble. `measure` throws std::runtime_error if a server fails.
struct Group {
    const char* name;
    const char* description;
    std::function<Measured(const EnsembleOptions&, const Durations&)> measure;
};
const std::vector<Group>& allGroups();

}  // namespace qs::bench
