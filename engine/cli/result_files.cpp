#include "engine/cli/result_files.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <iostream>

namespace qs::cli {

namespace fs = std::filesystem;

namespace {

std::string oldName(const fs::path& file) {
    return file.string() + ".quorumscope-old";
}

/// Returns true if `file` is where standard output or standard error goes.
bool isStandardStream(const struct stat& file) {
    for (const int fd : {STDOUT_FILENO, STDERR_FILENO}) {
        struct stat stream {};
        if (::fstat(fd, &stream) == 0 && stream.st_dev == file.st_dev && stream.st_ino == file.st_ino) return true;
    }
    return false;
}

/// Returns true if another user could have chosen the file that `path` leads to.
bool passesForeignLink(const fs::path& path) {
    struct stat link {};
    if (::lstat(path.c_str(), &link) != 0 || !S_ISLNK(link.st_mode)) return false;
    if (link.st_uid != ::geteuid() && link.st_uid != 0) return true;
    std::error_code error;
    const fs::path target = fs::read_symlink(path, error);
    return error || passesForeignLink(path.parent_path() / target);
}

}  // namespace

std::optional<Error> ResultFiles::setAside(const std::vector<std::string>& paths) {
    std::optional<Error> first;
    for (const std::string& path : paths) {
        const std::optional<Error> error = setAside(path);
        if (!first) first = error;
    }
    return first;
}

std::optional<Error> ResultFiles::setAside(const std::string& path) {
    if (path.empty() || path.starts_with("/dev/fd/") || path.starts_with("/proc/")) return std::nullopt;
    Entry& entry = m_entries.try_emplace(path, Entry{path}).first->second;
    struct stat old {};
    if (::stat(path.c_str(), &old) != 0 || !S_ISREG(old.st_mode) || old.st_size == 0 || isStandardStream(old))
        return std::nullopt;
    if (passesForeignLink(path)) return Error{path, "refusing to follow a symbolic link that another user owns"};
    std::error_code error;
    entry.file = fs::canonical(path, error);
    entry.renamed = !error && ::access(path.c_str(), W_OK) == 0 &&
                    std::rename(entry.file.c_str(), oldName(entry.file).c_str()) == 0;
    if (entry.renamed) return std::nullopt;
    return Error{path, "cannot replace this file: " + (error ? error.message() : std::strerror(errno))};
}

void ResultFiles::markProduced(const std::string& path) {
    if (const auto entry = m_entries.find(path); entry != m_entries.end()) entry->second.produced = true;
}

ResultFiles::~ResultFiles() {
    for (const auto& [path, entry] : m_entries) {
        const std::string old = oldName(entry.file);
        std::error_code error;
        if (entry.produced && fs::exists(entry.file, error)) {
            struct stat earlier {};
            if (entry.renamed && ::stat(old.c_str(), &earlier) == 0 && earlier.st_uid == ::geteuid())
                ::chmod(entry.file.c_str(), earlier.st_mode & ACCESSPERMS);
            ::unlink(old.c_str());  // An interrupted run may have left it, too.
        } else if (entry.renamed && (!entry.produced || std::rename(old.c_str(), entry.file.c_str()) != 0)) {
            std::cerr << m_program << ": " << path << " is from an earlier run and was renamed to " << old << "\n";
        }
    }
}

}  // namespace qs::cli
