// SASL authentication with the DIGEST-MD5 mechanism (RFC 2831), through Cyrus SASL. This is what a Java client does if
// its JAAS configuration names DigestLoginModule. Source: SecurityUtils.createSaslClient() in ZooKeeper 3.8.0.
#pragma once

#include <string>

#include "engine/client/session/client.h"

namespace qs::client {

struct SaslCredentials {
    std::string user;
    std::string password;
};

/// Returns whether the library's DIGEST-MD5 plugin is installed. Without it, the mechanism always fails.
bool isDigestMd5Available();

/// The mechanism also verifies that the server knows the password. Use it on one thread.
SaslMechanism digestMd5Mechanism(const SaslCredentials& credentials);

}  // namespace qs::client
