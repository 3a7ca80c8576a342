// The secret from which the servers of a local cluster derive session passwords. The supervisor passes it in the
// environment, which only the same user can read. It is therefore in no zoo.cfg, and nothing that prints or copies a
// configuration reveals it.
#pragma once

#include <cstdlib>
#include <string>

namespace qs::control {

inline constexpr const char* SessionSecretEnvVar = "QUORUMSCOPE_SESSION_SECRET";

/// Returns the secret of this process's cluster, or an empty string if the process is not part of a local cluster.
inline std::string clusterSessionSecret() {
    const char* value = std::getenv(SessionSecretEnvVar);
    return value ? value : "";
}

}  // namespace qs::control
