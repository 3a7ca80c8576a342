#include "engine/server/files/other_writers.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <csignal>
#include <fstream>

#include "engine/server/files/append_file.h"

namespace qs::server {

namespace fs = std::filesystem;

bool hasOtherWriter(const fs::path& file) {
    const FileDescriptor fd(::open(file.c_str(), O_RDONLY | O_CLOEXEC));
    if (!fd.isValid()) return false;
    // If another process opens the file for writing during the lease, the kernel signals this process. Use SIGURG,
    // which is ignored by default, because the default SIGIO would terminate the process.
    ::fcntl(fd.get(), F_SETSIG, SIGURG);
    if (::fcntl(fd.get(), F_SETLEASE, F_RDLCK) != 0) return errno == EAGAIN;
    ::fcntl(fd.get(), F_SETLEASE, F_UNLCK);
    return false;
}

std::string writerPidSuffix(const fs::path& file) {
    struct stat wanted {};
    if (::stat(file.c_str(), &wanted) != 0) return {};
    std::error_code error;
    for (const auto& process : fs::directory_iterator("/proc", error)) {
        const std::string number = process.path().filename().string();
        if (number.find_first_not_of("0123456789") != std::string::npos) continue;
        std::error_code denied;
        for (const auto& open : fs::directory_iterator(process.path() / "fd", denied)) {
            struct stat status {};
            if (::stat(open.path().c_str(), &status) != 0) continue;
            if (status.st_ino != wanted.st_ino || status.st_dev != wanted.st_dev) continue;
            std::ifstream info(process.path() / "fdinfo" / open.path().filename());
            int flags = 0;
            for (std::string word; info >> word && word != "flags:";) {
            }
            if (info >> std::oct >> flags && (flags & O_ACCMODE) != O_RDONLY) return " (PID " + number + ")";
        }
    }
    return {};
}

}  // namespace qs::server
