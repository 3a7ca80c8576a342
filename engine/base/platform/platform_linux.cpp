#include <fcntl.h>
#include <sys/mman.h>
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

Result<MappedFile> mapFile(const std::string& path) {
    const Error unreadable{path, "cannot be read"};
    std::error_code error;
    const std::size_t size = std::filesystem::file_size(path, error);
    const int fd = error ? -1 : ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (fd < 0) return unreadable;
    void* const address = size == 0 ? nullptr : ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, fd, 0);
    ::close(fd);
    if (address == MAP_FAILED) return unreadable;
    if (size == 0) return MappedFile{};
    return MappedFile{{static_cast<const char*>(address), [=](const char*) { ::munmap(address, size); }}, size};
}

void exitWithParent(std::int64_t parentPid) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != parentPid) ::_exit(1);  // The parent died before prctl().
}

int closeOnExecSocketFlag() {
    return SOCK_CLOEXEC;
}

bool isPeerSameUser(int socket) {
    ucred peer{};
    socklen_t size = sizeof peer;
    return ::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 && peer.uid == ::getuid();
}

}  // namespace qs::platform
