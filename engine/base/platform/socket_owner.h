// Finds the user at the other end of a TCP connection within this machine, as SO_PEERCRED does for a Unix domain
// socket. Source: sock_diag(7). Where the kernel lacks that interface, as in gVisor, it reads /proc/net/tcp.
//
// These functions exist only in a build with local clusters. They need only the C library, because the port guard
// (engine/server/guard) uses them inside a Java runtime.
#pragma once

#include <sys/socket.h>

#include <cstdint>

namespace qs::platform {

enum class SocketOwner : std::uint8_t {
    CurrentUser,
    OtherUser,
    /// No process on this machine has the socket open. It is on another machine, or it has already been closed.
    Unknown,
};

/// Returns the owner of the other end of `socket`, which accept() has returned.
SocketOwner ownerOfAcceptedPeer(int socket);

/// Returns the owner of the other end of `socket`, which connect() has connected. The peer need not have accepted the
/// connection yet.
SocketOwner ownerOfDialedPeer(int socket);

/// Returns the owner of the socket that would accept a connection to `address`.
SocketOwner ownerOfListener(const sockaddr& address);

/// Returns the inode of the socket that connects `local` to `remote`, or 0 if sock_diag does not find it.
std::uint64_t socketInode(const sockaddr& local, const sockaddr& remote);

}  // namespace qs::platform
