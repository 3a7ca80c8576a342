// Prevents the result of an earlier run, such as a JUnit report, from being taken for the result of this run.
//
// No cleanup code runs after SIGKILL, so each existing result file is renamed before the run starts. Renaming needs no
// disk space and destroys nothing, even if the user named the wrong file. The destructor then handles three cases:
//
//   The run wrote its result.           The earlier file is deleted.
//   The run failed to write its result. The earlier file gets its name back, as after any failed save.
//   The run produced no result.         The earlier file keeps its new name, which is reported on standard error.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.h"

namespace qs::cli {

class ResultFiles {
public:
    /// `program` is the prefix of messages on standard error.
    explicit ResultFiles(std::string program) : m_program(std::move(program)) {}
    ResultFiles(const ResultFiles&) = delete;
    ResultFiles& operator=(const ResultFiles&) = delete;
    ~ResultFiles();

    /// Appends ".quorumscope-old" to the name of each file that exists. Skips empty paths, empty files, devices, pipes
    /// and inherited descriptors. Returns the first error, in which case the run must not start.
    [[nodiscard]] std::optional<Error> setAside(const std::vector<std::string>& paths);
    /// Records that the run has produced the result for `path`, whether or not the file can be written.
    void markProduced(const std::string& path);

private:
    struct Entry {
        std::filesystem::path file;  ///< The path after resolving symbolic links.
        bool renamed = false;
        bool produced = false;
    };

    std::optional<Error> setAside(const std::string& path);

    std::string m_program;
    std::map<std::string, Entry> m_entries;  ///< The key is the path as the user gave it.
};

}  // namespace qs::cli
