#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdio>
#include <cstring>
#include <optional>
#include <string_view>

#include "engine/base/platform/socket_owner.h"

namespace qs::platform {

namespace {

/// An IPv6 address in network byte order. An IPv4 address is mapped to ::ffff:0:0/96.
using AddressWords = std::array<std::uint32_t, 4>;

AddressWords mappedIpv4(std::uint32_t address) {
    return {0, 0, htonl(0xffff), address};
}

/// The default value is the remote end of a listening socket.
struct Endpoint {
    AddressWords address{};
    std::uint16_t port = 0;
    std::uint32_t scope = 0;  ///< The interface of a link-local address, or 0.

    bool isIpv4() const { return address == mappedIpv4(address.back()); }
    bool isWildcard() const { return address == AddressWords{} || address == mappedIpv4(0); }
    bool equals(const Endpoint& other) const { return address == other.address && port == other.port; }
};

struct SocketEntry {
    std::uint32_t uid = 0;
    /// 0 before the socket is accepted and after it is closed. The kernel may then report `uid` as root.
    std::uint64_t inode = 0;
};

Endpoint endpointOf(const sockaddr& address) {
    if (address.sa_family == AF_INET) {
        const auto& ipv4 = reinterpret_cast<const sockaddr_in&>(address);
        return {.address = mappedIpv4(ipv4.sin_addr.s_addr), .port = ntohs(ipv4.sin_port)};
    }
    if (address.sa_family != AF_INET6) return {};

    const auto& ipv6 = reinterpret_cast<const sockaddr_in6&>(address);
    Endpoint out{.port = ntohs(ipv6.sin6_port), .scope = ipv6.sin6_scope_id};
    std::memcpy(out.address.data(), &ipv6.sin6_addr, sizeof out.address);
    return out;
}

/// `getName` is getsockname() or getpeername(). The port is 0 if the call fails.
Endpoint endpointOf(int socket, int (*getName)(int, sockaddr*, socklen_t*)) {
    sockaddr_storage storage{};
    socklen_t size = sizeof storage;
    auto* address = reinterpret_cast<sockaddr*>(&storage);
    return getName(socket, address, &size) == 0 ? endpointOf(*address) : Endpoint{};
}

// --- sock_diag -------------------------------------------------------------------------------------------------------

inet_diag_req_v2 diagRequestFor(const Endpoint& local, const Endpoint& remote) {
    inet_diag_req_v2 out{};
    out.sdiag_family = local.isIpv4() ? AF_INET : AF_INET6;
    out.sdiag_protocol = IPPROTO_TCP;
    out.id.idiag_sport = htons(local.port);
    out.id.idiag_dport = htons(remote.port);
    out.id.idiag_if = local.scope;
    std::ranges::fill(out.id.idiag_cookie, INET_DIAG_NOCOOKIE);

    if (local.isIpv4()) {
        out.id.idiag_src[0] = local.address.back();
        out.id.idiag_dst[0] = remote.address.back();
    } else {
        std::ranges::copy(local.address, out.id.idiag_src);
        std::ranges::copy(remote.address, out.id.idiag_dst);
    }
    return out;
}

/// Returns nullopt if the kernel reports no socket. Its error is the same if it lacks the module tcp_diag.
std::optional<SocketEntry> queryKernel(const Endpoint& local, const Endpoint& remote) {
    struct {
        nlmsghdr header;
        inet_diag_req_v2 body;
    } request{};
    request.header.nlmsg_len = sizeof request;
    request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
    request.header.nlmsg_flags = NLM_F_REQUEST;
    request.body = diagRequestFor(local, remote);

    struct {
        nlmsghdr header;
        inet_diag_msg body;
    } response{};
    const int netlink = ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    if (netlink < 0) return std::nullopt;
    if (::send(netlink, &request, sizeof request, 0) > 0) ::recv(netlink, &response, sizeof response, MSG_DONTWAIT);
    ::close(netlink);
    if (response.header.nlmsg_type != SOCK_DIAG_BY_FAMILY) return std::nullopt;

    // If the connection does not exist, the kernel returns the socket that listens on `local`.
    if (response.body.id.idiag_dport != htons(remote.port)) return SocketEntry{};
    return SocketEntry{.uid = response.body.idiag_uid, .inode = response.body.idiag_inode};
}

// --- /proc/net/tcp ---------------------------------------------------------------------------------------------------

/// Removes the first column from `row`, and returns it.
std::string_view takeColumn(std::string_view& row) {
    row.remove_prefix(std::min(row.find_first_not_of(' '), row.size()));
    const std::string_view out(row.data(), std::min(row.find(' '), row.size()));
    row.remove_prefix(out.size());
    return out;
}

template <class Number>
Number numberIn(std::string_view digits, int base) {
    Number out = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), out, base);
    return out;
}

/// Parses a column such as "0100007F:0885", which has one word for IPv4 and four for IPv6.
Endpoint parseEndpoint(std::string_view column) {
    constexpr std::size_t WordDigits = 8;
    constexpr int Hexadecimal = 16;

    Endpoint out;
    const std::size_t colon = column.find(':');
    const bool isIpv4 = colon == WordDigits;
    if (!isIpv4 && colon != WordDigits * out.address.size()) return out;

    for (std::size_t i = 0; i < colon / WordDigits; ++i)
        out.address[i] = numberIn<std::uint32_t>({column.data() + i * WordDigits, WordDigits}, Hexadecimal);
    if (isIpv4) out.address = mappedIpv4(out.address.front());

    column.remove_prefix(colon + 1);
    out.port = numberIn<std::uint16_t>(column, Hexadecimal);
    return out;
}

/// Returns the row's socket if it has these endpoints.
SocketEntry matchRow(std::string_view row, const Endpoint& local, const Endpoint& remote) {
    enum Column { Local = 1, Remote = 2, State = 3, Uid = 7, Inode = 9 };
    constexpr std::string_view Listening = "0A";
    constexpr int Decimal = 10;

    std::array<std::string_view, Inode + 1> columns;
    for (std::string_view& column : columns)
        column = takeColumn(row);

    const Endpoint bound = parseEndpoint(columns[Local]);
    const bool isConnection = bound.equals(local) && parseEndpoint(columns[Remote]).equals(remote);
    const bool coversAddress = bound.equals(local) || (bound.isWildcard() && bound.port == local.port);
    const bool isListener = columns[State] == Listening && coversAddress;
    const bool matches = remote.port == 0 ? isListener : isConnection;
    if (!matches) return {};

    return {.uid = numberIn<std::uint32_t>(columns[Uid], Decimal),
            .inode = numberIn<std::uint64_t>(columns[Inode], Decimal)};
}

SocketEntry searchTable(const char* path, const Endpoint& local, const Endpoint& remote) {
    constexpr int MaxRowBytes = 512;
    std::FILE* table = std::fopen(path, "re");
    if (!table) return {};

    SocketEntry out;
    std::array<char, MaxRowBytes> row{};
    while (out.inode == 0 && std::fgets(row.data(), MaxRowBytes, table))
        out = matchRow(row.data(), local, remote);
    std::fclose(table);
    return out;
}

// --- Lookups ---------------------------------------------------------------------------------------------------------

SocketEntry findSocket(const Endpoint& local, const Endpoint& remote) {
    if (local.port == 0) return {};
    if (const auto found = queryKernel(local, remote)) return *found;

    // A reader can miss a row while the table changes, so each table gets a second attempt.
    for (const char* path : {"/proc/net/tcp", "/proc/net/tcp6", "/proc/net/tcp", "/proc/net/tcp6"})
        if (const SocketEntry found = searchTable(path, local, remote); found.inode != 0) return found;
    return {};
}

SocketOwner ownerOf(const SocketEntry& socket) {
    if (socket.inode == 0) return SocketOwner::Unknown;
    return socket.uid == ::geteuid() ? SocketOwner::CurrentUser : SocketOwner::OtherUser;
}

/// Returns true if the peer has neither closed nor reset the connection.
bool isPeerOpen(int socket) {
    pollfd request{.fd = socket, .events = POLLRDHUP, .revents = 0};
    return ::poll(&request, 1, 0) == 0;
}

}  // namespace

SocketOwner ownerOfAcceptedPeer(int socket) {
    return ownerOf(findSocket(endpointOf(socket, ::getpeername), endpointOf(socket, ::getsockname)));
}

SocketOwner ownerOfDialedPeer(int socket) {
    const Endpoint own = endpointOf(socket, ::getsockname);
    const Endpoint peer = endpointOf(socket, ::getpeername);

    // A connection has no owner until it is accepted. It is reset if its listener closes before that, so a connection
    // that is still open and waiting belongs to the listener that was found earlier.
    const SocketEntry listener = findSocket(peer, {});
    const SocketEntry accepted = findSocket(peer, own);
    if (accepted.inode != 0) return ownerOf(accepted);

    // A wildcard listener on this machine says nothing about another machine's address.
    const bool isLoopback = peer.isIpv4() && ntohl(peer.address.back()) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET;
    const bool isOnThisMachine = isLoopback || peer.address == own.address;
    return isOnThisMachine && isPeerOpen(socket) ? ownerOf(listener) : SocketOwner::Unknown;
}

SocketOwner ownerOfListener(const sockaddr& address) {
    return ownerOf(findSocket(endpointOf(address), {}));
}

std::uint64_t socketInode(const sockaddr& local, const sockaddr& remote) {
    return queryKernel(endpointOf(local), endpointOf(remote)).value_or(SocketEntry{}).inode;
}

}  // namespace qs::platform
