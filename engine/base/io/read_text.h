// Reads a whole text file that comes from outside the program, and decodes it with decodeText().
#pragma once

#include <cstddef>
#include <string>

#include "engine/base/io/read_file.h"
#include "engine/base/result.h"
#include "engine/base/text_decoder.h"

namespace qs::io {

/// Like readFile(), but returns text. `maxBytes` limits the size of the file.
inline Result<std::string> readText(const std::string& path, std::size_t maxBytes,
                                    PipePolicy pipes = PipePolicy::Refuse) {
    const auto bytes = readFile(path, maxBytes, pipes);
    QS_TRY(bytes);
    return decodeText(*bytes, path);
}

/// Reads a configuration file, such as zoo.cfg or myid.
inline Result<std::string> readConfigText(const std::string& path) {
    return readText(path, MaxConfigBytes);
}

}  // namespace qs::io
