// Writes a file without ever damaging its previous content. The data goes to a temporary file in the same directory,
// which replaces the target only after it has been written and synced completely.
//
// Use this instead of QSaveFile. In Qt 6.4, QSaveFile::commit() ignores a failed flush and replaces the target with an
// empty file.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string_view>

#include "engine/base/io/directory_entry.h"
#include "engine/base/result.h"

namespace qs::io {

/// Who may read a file.
enum class FileAccess {
    Default,    ///< An existing file keeps its owner and permissions. The umask applies to a new file.
    OwnerOnly,  ///< Mode 0600, for files that can contain secrets.
};

/// A file that is being written. Every error contains the path and the system's error message.
class OutputFile {
public:
    /// Starts writing a file that the user named. Fails if the file is read-only, if another user owns a symbolic link
    /// in the path, or if another user created the file in a shared directory. Devices, pipes, the process's
    /// standard output and inherited descriptors such as /dev/fd/3 are written directly.
    static Result<OutputFile> create(const std::filesystem::path& path, FileAccess access = FileAccess::Default);
    /// Starts replacing `path` through `temporary`, a new file in the same directory. Never follows a symbolic link. If
    /// `mode` is nullopt, the umask determines the permissions.
    static Result<OutputFile> replace(const std::filesystem::path& path, const std::filesystem::path& temporary,
                                      std::optional<mode_t> mode);

    OutputFile(OutputFile&& other) noexcept;
    OutputFile& operator=(OutputFile&&) = delete;
    /// Removes the temporary file if commit() has not succeeded.
    ~OutputFile();

    /// Appends `bytes` without buffering. Do not call commit() after an error.
    Result<void> write(std::string_view bytes);
    /// Makes the data durable and replaces the target. Later writes append to the target, and later commits do nothing.
    Result<void> commit();
    /// Returns true if commit() will replace a file, rather than the data being written directly.
    bool replacesFile() const { return !m_temporary.empty(); }

private:
    OutputFile(int fd, std::filesystem::path path, std::optional<DirectoryEntry> target = {},
               std::string temporary = {});
    static Result<OutputFile> replace(const std::filesystem::path& path, DirectoryEntry target,
                                      const std::string& temporary, std::optional<mode_t> mode);

    /// Returns the error for the current value of errno.
    static Error systemError(const std::filesystem::path& path);
    static std::string randomTemporaryName();

    int m_fd;
    std::filesystem::path m_path;            ///< For error messages.
    std::optional<DirectoryEntry> m_target;  ///< Set if m_temporary is not empty.
    std::string m_temporary;                 ///< A name in the target's directory. Empty if m_fd refers to the target.
};

/// Saves `bytes` as the file `path`, following the rules of OutputFile::create().
Result<void> saveFile(const std::filesystem::path& path, std::string_view bytes,
                      FileAccess access = FileAccess::Default);

/// Makes a file durable, or on Linux also a directory. Returns false and sets errno on failure.
bool syncPath(const std::filesystem::path& path);

}  // namespace qs::io
