#include "engine/server/files/whole_file.h"

#include <unistd.h>

#include "engine/base/io/output_file.h"
#include "engine/base/io/read_text.h"

namespace qs::server {

namespace fs = std::filesystem;

constexpr std::size_t MaxWholeFileBytes = 256UZ << 20U;

std::string readFileOrEmpty(const fs::path& path) {
    auto text = io::readText(path.string(), MaxWholeFileBytes);
    return text ? std::move(text).value() : std::string();
}

Result<void> replaceFile(const fs::path& path, const std::string& text, const fs::path& like) {
    if (const auto old = io::readFile(path.string(), MaxWholeFileBytes); old && *old == text) return {};
    std::error_code error;
    const fs::path temporary = path.string() + ".tmp";
    ::unlink(temporary.c_str());  // A crash may have left an old temporary file behind.
    const fs::file_status model = fs::status(like.empty() ? path : like, error);
    const auto mode = error ? std::nullopt : std::optional(static_cast<mode_t>(model.permissions()));
    auto created = io::OutputFile::replace(path, temporary, mode);
    QS_TRY(created);
    io::OutputFile file = std::move(created).value();
    QS_TRY(file.write(text));
    return file.commit();
}

}  // namespace qs::server
