#include "engine/server/files/config_file.h"

#include <filesystem>
#include <system_error>
#include <utility>

#include "engine/base/io/read_text.h"
#include "engine/zookeeper/config/stray_text.h"

namespace qs::server {

Result<config::ZooConfig> loadConfig(std::string_view text, const std::string& file, bool isApache) {
    const auto exists = [](const std::string& path) {
        std::error_code ignored;
        return std::filesystem::exists(path, ignored);
    };
    const auto warnings = config::checkPathsAndSecrets(text, file, exists);
    QS_TRY(warnings);

    auto parsed = config::parseZooConfig(text, file, io::readConfigText, isApache);
    QS_TRY(parsed);
    config::ZooConfig out = std::move(parsed).value();
    out.warnings.insert(out.warnings.end(), warnings->begin(), warnings->end());
    return out;
}

}  // namespace qs::server
