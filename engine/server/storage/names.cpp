#include "engine/server/storage/names.h"

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"

namespace qs::storage {

std::string makeFileName(std::string_view prefix, Zxid zxid) {
    return fmt::format("{}{:x}", prefix, zxid.value);
}

std::optional<Zxid> zxidFromName(std::string_view name, std::string_view prefix) {
    if (!name.starts_with(prefix)) return std::nullopt;
    const auto value = parseInteger<std::uint64_t>(name.substr(prefix.size()), 16);
    return value ? std::optional(Zxid{*value}) : std::nullopt;
}

std::optional<Zxid> zxidOfCompressedSnapshot(std::string_view name) {
    for (const std::string_view ending : {".gz", ".snappy"})
        if (name.ends_with(ending)) return zxidFromName(name.substr(0, name.size() - ending.size()), SnapshotPrefix);
    return std::nullopt;
}

}  // namespace qs::storage
