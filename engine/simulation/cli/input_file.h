// The bytes of a file that is read as a whole. A regular file is mapped into memory, so that it may be larger than the
// memory. A pipe is read up to a limit, and a device is refused.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "engine/base/result.h"

namespace qs::campaign {

class InputFile {
public:
    /// `kind`: what the file should be, for errors. `longest`: the size limit for a pipe. Fails if the file cannot be
    /// read, is a device, or is a pipe that exceeds the limit.
    static Result<InputFile> open(const std::string& file, const std::string& kind, std::size_t maxPipeBytes);
    /// Valid as long as this object or a copy of it exists.
    std::string_view bytes() const { return {m_bytes.get(), m_size}; }

private:
    std::shared_ptr<const char> m_bytes;
    std::size_t m_size = 0;
};

}  // namespace qs::campaign
