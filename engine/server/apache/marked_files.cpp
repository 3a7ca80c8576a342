#include "engine/server/apache/marked_files.h"

#include <filesystem>
#include <system_error>
#include <vector>

#include "engine/base/io/read_text.h"
#include "engine/server/control/apache_installation.h"
#include "engine/server/files/data_directory.h"
#include "engine/server/files/whole_file.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/config/properties.h"

namespace qs::apache {

namespace {

bool hasByteOrderMark(const std::filesystem::path& file) {
    const auto bytes = io::readFile(file.string(), io::MaxConfigBytes);
    TextDecoder decoder;
    if (bytes) decoder.decode(*bytes);
    return decoder.hasByteOrderMark();
}

}  // namespace

Result<void> convertMarkedFiles(const config::ZooConfig& config, std::string_view configText) {
    const std::filesystem::path data = server::versionDirectory(config.dataDir);
    std::vector<std::filesystem::path> files{config.filePath, std::filesystem::path(config.dataDir) / "myid",
                                             data / storage::AcceptedEpochName, data / storage::CurrentEpochName};
    for (const config::Property& each : config::readProperties(configText)) {
        if (each.key == "dynamicConfigFile") files.emplace_back(each.value);
        if (each.key == control::JaasFileKey && hasByteOrderMark(each.value))
            return Error{each.value,
                         "Java cannot read UTF-16 or a byte order mark; save the file as UTF-8 without one"};
    }

    for (const std::filesystem::path& file : files) {
        if (!hasByteOrderMark(file)) continue;
        const auto text = io::readConfigText(file.string());
        QS_TRY(text);

        std::error_code error;
        const std::filesystem::path target = std::filesystem::canonical(file, error);
        if (error) return Error{file.string(), error.message()};
        QS_TRY(server::replaceFile(target, *text));
    }
    return {};
}

}  // namespace qs::apache
