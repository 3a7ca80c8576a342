// The contents of an input file. A regular file is memory-mapped, so it may be larger than RAM. A pipe is read up to a
// size limit. Devices are rejected.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/platform/platform.h"
#include "engine/base/result.h"

namespace qs::cli {

class InputFile {
public:
    /// Opens the file. Fails if the file cannot be read, is a device, or is a pipe with more than `maxPipeBytes` of
    /// data. `kind` names the expected file type in error messages.
    static Result<InputFile> open(const std::string& file, const std::string& kind, std::size_t maxPipeBytes);
    /// The returned view is valid as long as this object or a copy of it exists.
    std::string_view bytes() const { return {m_file.data.get(), m_file.size}; }

private:
    explicit InputFile(platform::MappedFile file) : m_file(std::move(file)) {}

    platform::MappedFile m_file;
};

}  // namespace qs::cli
