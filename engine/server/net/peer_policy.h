// Who may be at the other end of a connection. ZooKeeper's peer protocols have no authentication by default, so whoever
// reaches a quorum port can copy the tree. All servers of a local cluster run on one machine as one user, so the kernel
// can authenticate them without a change to the protocols.
#pragma once

#include <cstdint>

#include "engine/base/platform/socket_owner.h"

namespace qs::server {

enum class PeerPolicy : std::uint8_t {
    Anyone,
    CurrentUser,  ///< Only a process of this server's user, on this machine.
};

/// Returns true if the policy admits the other end of `socket`, which a listener has accepted.
inline bool admitsAccepted(PeerPolicy policy, int socket) {
    return policy == PeerPolicy::Anyone || platform::ownerOfAcceptedPeer(socket) == platform::SocketOwner::CurrentUser;
}

/// Returns true if the policy admits the other end of `socket`, which this process has connected.
inline bool admitsDialed(PeerPolicy policy, int socket) {
    return policy == PeerPolicy::Anyone || platform::ownerOfDialedPeer(socket) == platform::SocketOwner::CurrentUser;
}

}  // namespace qs::server
