#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>

#include "engine/base/platform/platform.h"

namespace qs::platform {

std::filesystem::path executablePath() {
    std::error_code error;
    return std::filesystem::read_symlink("/proc/self/exe", error);
}

void exitWithParent(std::int64_t parentPid) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != parentPid) ::_exit(1);  // The parent died before prctl().
}

void adoptOrphans() {
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
}

bool isPeerSameUser(int socket) {
    ucred peer{};
    socklen_t size = sizeof peer;
    return ::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 && peer.uid == ::getuid();
}

/// Source: sock_diag(7).
std::uint64_t loopbackSocketInode(std::uint16_t from, std::uint16_t to) {
    struct {
        nlmsghdr header;
        inet_diag_req_v2 body;
    } request{};
    request.header = {sizeof request, SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST, 0, 0};
    request.body.sdiag_family = AF_INET;
    request.body.sdiag_protocol = IPPROTO_TCP;
    const std::uint32_t host = htonl(INADDR_LOOPBACK);
    request.body.id = {htons(from), htons(to), {host}, {host}, 0, {INET_DIAG_NOCOOKIE, INET_DIAG_NOCOOKIE}};
    struct {
        nlmsghdr header;
        inet_diag_msg body;
    } response{};
    const int fd = ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    if (fd < 0) return 0;
    if (::send(fd, &request, sizeof request, 0) > 0) ::recv(fd, &response, sizeof response, MSG_DONTWAIT);
    ::close(fd);
    const bool isFound = response.header.nlmsg_type == SOCK_DIAG_BY_FAMILY && response.body.id.idiag_dport == htons(to);
    return isFound ? response.body.idiag_inode : 0;
}

}  // namespace qs::platform
