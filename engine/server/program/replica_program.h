// quorumscope-replica is a drop-in replacement for a ZooKeeper 3.8 server. It exits with 0 after SIGTERM, SIGINT or its
// supervisor's exit, with 1 after a runtime failure such as a disk error, and with 2 if it cannot start, for example
// because of invalid input.
#pragma once

namespace qs::server {

/// Runs quorumscope-replica with the arguments of main(). Returns the exit code.
int runReplicaProgram(int argc, char** argv);

}  // namespace qs::server
