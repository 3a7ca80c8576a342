#include "engine/base/io/trusted_path.h"

#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstring>
#include <deque>

namespace qs::io {

namespace fs = std::filesystem;

namespace {

constexpr const char* OwnedByAnotherUser = "another user owns this path; choose a directory that you own";

/// Returns true if `gid` is this user's private group. Many distributions create such a group for every user and make
/// new directories writable by it.
bool isPrivateGroup(gid_t gid) {
    std::array<char, 4096> userBuffer{};
    std::array<char, 4096> groupBuffer{};
    passwd userEntry{};
    group groupEntry{};
    passwd* foundUser = nullptr;
    group* foundGroup = nullptr;
    ::getpwuid_r(::geteuid(), &userEntry, userBuffer.data(), userBuffer.size(), &foundUser);
    ::getgrgid_r(gid, &groupEntry, groupBuffer.data(), groupBuffer.size(), &foundGroup);
    return gid != 0 && foundUser && foundGroup && foundUser->pw_gid == gid && !foundGroup->gr_mem[0] &&
           std::strcmp(foundUser->pw_name, foundGroup->gr_name) == 0;
}

bool isWritableByOthers(const fs::path& path, const struct stat& entry) {
    if ((entry.st_mode & S_IWOTH) != 0) return true;
    if ((entry.st_mode & S_IWGRP) == 0) return false;
    // If the file has a POSIX ACL, the group bits are the ACL mask, so write access may extend to any user named in the
    // ACL.
    return ::lgetxattr(path.c_str(), "system.posix_acl_access", nullptr, 0) > 0 || !isPrivateGroup(entry.st_gid);
}

/// What a component of a path must satisfy. A symbolic link must always have a trusted owner.
enum class Rule { Any, PrivateOrSticky, Private };

Result<void> checkComponent(const fs::path& path, const struct stat& entry, Rule rule) {
    if (rule == Rule::Any) return {};
    if (!isTrustedOwner(entry.st_uid)) return Error{path.string(), OwnedByAnotherUser};
    const bool isProtected = rule == Rule::PrivateOrSticky && (entry.st_mode & S_ISVTX) != 0;
    if (isProtected || !isWritableByOthers(path, entry)) return {};
    return Error{path.string(), "other users can write to this path; choose a private directory, or run chmod go-w"};
}

/// Walks `path` as the kernel does. `rule` applies to the last component.
Result<void> checkComponents(const fs::path& path, Rule rule) {
    if (path.native().size() >= PATH_MAX) return Error{path.string(), std::strerror(ENAMETOOLONG)};
    std::deque<fs::path> remaining(path.begin(), path.end());
    fs::path directory;  // Contains no symbolic link.
    for (int links = 0; !remaining.empty();) {
        const fs::path next = directory / remaining.front();
        remaining.pop_front();
        struct stat entry {};
        if (::lstat(next.c_str(), &entry) != 0) {
            if (errno == ENAMETOOLONG) return Error{path.string(), std::strerror(ENAMETOOLONG)};
            return {};  // The error is reported when the path is used.
        }
        if (!S_ISLNK(entry.st_mode)) {
            const Rule applicable = remaining.empty() ? rule : std::min(rule, Rule::PrivateOrSticky);
            QS_TRY(checkComponent(next, entry, applicable));
            directory = next;
            continue;
        }
        if (!isTrustedOwner(entry.st_uid))
            return Error{next.string(), "refusing to follow a symbolic link that another user owns"};
        if (++links > MaxSymbolicLinks) return Error{path.string(), std::strerror(ELOOP)};
        std::error_code error;
        const fs::path target = fs::read_symlink(next, error);
        if (error) return Error{next.string(), error.message()};
        remaining.insert(remaining.begin(), target.begin(), target.end());
    }
    return {};
}

}  // namespace

/// In a user namespace, root's files appear to belong to another user. The owner of / identifies that user.
bool isTrustedOwner(std::uint32_t uid) {
    struct stat root {};
    return uid == ::geteuid() || uid == 0 || (::stat("/", &root) == 0 && uid == root.st_uid);
}

Result<void> checkTrustedPath(const fs::path& path) {
    std::error_code error;
    const fs::path absolute = fs::absolute(path, error);
    if (error) return Error{path.string(), error.message()};
    return checkComponents(absolute, Rule::Private);
}

Result<void> checkLinkOwners(const fs::path& path) {
    return checkComponents(path, Rule::Any);
}

Result<void> checkDirectoryTreeOwnership(const fs::path& path) {
    struct stat entry {};
    if (::lstat(path.c_str(), &entry) != 0) return {};
    if (S_ISLNK(entry.st_mode)) return Error{path.string(), "refusing to follow this symbolic link"};
    if (entry.st_uid != ::geteuid()) return Error{path.string(), OwnedByAnotherUser};
    if (!S_ISDIR(entry.st_mode)) return {};
    std::error_code error;
    for (fs::directory_iterator child(path, error), end; !error && child != end; child.increment(error)) {
        QS_TRY(checkDirectoryTreeOwnership(child->path()));
    }
    if (error) return Error{path.string(), error.message()};
    return {};
}

}  // namespace qs::io
