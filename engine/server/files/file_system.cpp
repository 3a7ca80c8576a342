#include "engine/server/files/file_system.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

#include "engine/server/files/append_file.h"

namespace qs::server {

FileSystem& posixFileSystem() {
    static struct : FileSystem {
        std::error_code syncDirectory(const std::filesystem::path& directory) override {
            const FileDescriptor file(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
            if (file.isValid() && ::fsync(file.get()) == 0) return {};
            return {errno, std::generic_category()};
        }
    } posix;
    return posix;
}

}  // namespace qs::server
