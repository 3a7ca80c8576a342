// The port guard, a library that quorumscope-proxy preloads into the Java runtime of an Apache ZooKeeper server.
//
// The server's own ports are behind the proxy, but every local user can connect to them. That user could join the
// ensemble there, or resume a session with the password that ZooKeeper derives from its ID. ZooKeeper has no setting
// against the latter. The guard therefore replaces the C library's accept() and connect(), so that the server's
// loopback connections lead only to processes of the same user.

#include <dlfcn.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "engine/base/platform/socket_owner.h"

namespace qs::guard {

namespace {

using platform::SocketOwner;

/// Returns the IPv4 address in host byte order, also if it is mapped to IPv6, or 0 for any other address.
std::uint32_t ipv4Of(const sockaddr& address) {
    if (address.sa_family == AF_INET) return ntohl(reinterpret_cast<const sockaddr_in&>(address).sin_addr.s_addr);
    if (address.sa_family != AF_INET6) return 0;

    const in6_addr& ipv6 = reinterpret_cast<const sockaddr_in6&>(address).sin6_addr;
    return IN6_IS_ADDR_V4MAPPED(&ipv6) ? ntohl(ipv6.s6_addr32[3]) : 0;
}

/// A connection to another address is on a port that the user has opened to the network, such as that of JMX.
bool isOnLoopback(int socket) {
    sockaddr_storage storage{};
    socklen_t size = sizeof storage;
    auto* address = reinterpret_cast<sockaddr*>(&storage);
    if (::getsockname(socket, address, &size) != 0) return true;

    return ipv4Of(*address) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET;
}

/// Returns true for 127.81.0.0/16, where the proxy listens. See engine/server/apache/addresses.h.
bool isProxyAddress(const sockaddr& address) {
    constexpr std::uint32_t Network = 127U << 8U | 81U;
    return ipv4Of(address) >> IN_CLASSB_NSHIFT == Network;
}

int acceptFromCurrentUser(int listener, sockaddr* address, socklen_t* size, int flags) {
    while (true) {
        const int socket = static_cast<int>(::syscall(SYS_accept4, listener, address, size, flags));
        if (socket < 0 || !isOnLoopback(socket)) return socket;
        if (platform::ownerOfAcceptedPeer(socket) == SocketOwner::CurrentUser) return socket;
        ::close(socket);
    }
}

/// The proxy never closes a port on which it listens for its server, so the owner cannot change after the check.
int connectToCurrentUser(int socket, const sockaddr* address, socklen_t size) {
    const bool isToProxy = address && isProxyAddress(*address);
    if (isToProxy && platform::ownerOfListener(*address) != SocketOwner::CurrentUser) {
        errno = ECONNREFUSED;
        return -1;
    }
    return static_cast<int>(::syscall(SYS_connect, socket, address, size));
}

}  // namespace

}  // namespace qs::guard

#pragma GCC visibility push(default)
extern "C" {

int accept(int listener, sockaddr* address, socklen_t* size) {
    return qs::guard::acceptFromCurrentUser(listener, address, size, 0);
}

int accept4(int listener, sockaddr* address, socklen_t* size, int flags) {
    return qs::guard::acceptFromCurrentUser(listener, address, size, flags);
}

int connect(int socket, const sockaddr* address, socklen_t size) {
    return qs::guard::connectToCurrentUser(socket, address, size);
}

/// The guard is also a JVM TI agent, so that the server cannot start unguarded. The dynamic linker continues if it
/// cannot preload a library, but Java exits if an agent fails. Only a preloaded library is in the global scope.
// NOLINTNEXTLINE(readability-identifier-naming): JVM TI defines the name.
int Agent_OnLoad(void* /*machine*/, char* /*options*/, void* /*reserved*/) {
    if (::dlsym(::dlopen(nullptr, RTLD_LAZY), "Agent_OnLoad")) return 0;

    std::fputs(
        "quorumscope-proxy: this Java runtime ignores LD_PRELOAD, so its ports cannot be protected from other "
        "users; set JAVA_HOME to a runtime without setuid bits or file capabilities\n",
        stderr);
    return -1;
}
}
#pragma GCC visibility pop
