#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>

#include "engine/base/platform/platform.h"
#include "engine/base/platform/socket_owner.h"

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

std::uint64_t loopbackSocketInode(std::uint16_t from, std::uint16_t to) {
    sockaddr_in local{};
    local.sin_family = AF_INET;
    local.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    local.sin_port = htons(from);

    sockaddr_in remote = local;
    remote.sin_port = htons(to);
    return socketInode(reinterpret_cast<const sockaddr&>(local), reinterpret_cast<const sockaddr&>(remote));
}

}  // namespace qs::platform
