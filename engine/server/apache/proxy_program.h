// quorumscope-proxy runs one Apache ZooKeeper server of a local cluster. It starts the proxy as a child process, and
// then replaces itself with the Java runtime. The supervisor therefore sees the server's own process ID and exit
// status. Both processes form a process group, and neither outlives the other.
#pragma once

namespace qs::apache {

/// Runs quorumscope-proxy with the arguments of main(). Returns the exit code.
int runProxyProgram(int argc, char** argv);

}  // namespace qs::apache
