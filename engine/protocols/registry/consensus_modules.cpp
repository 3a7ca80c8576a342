#include "engine/protocols/registry/consensus_modules.h"

namespace qs::registry {

namespace {

/// One registered module.
struct Row {
    AnyConsensusModule consensus;
    const request_log::Formats& formats;
};
// NOLINTNEXTLINE(bugprone-macro-parentheses): The argument is a type.
#define QS_ROW(Module) {Module{}, Module::FileAndWireFormats},
constexpr Row Rows[] = {QS_FOR_EACH_CONSENSUS_MODULE(QS_ROW)};
#undef QS_ROW

}  // namespace

AnyConsensusModule consensusModuleOf(Protocol protocol) {
    const auto hasProtocol = [protocol](const Row& each) { return each.formats.protocol == protocol; };
    const Row* row = std::ranges::find_if(Rows, hasProtocol);
    QS_CHECK(row != std::end(Rows));
    return row->consensus;
}

std::optional<Protocol> protocolOfConnection(std::string_view bytes) {
    for (const Row& row : Rows)
        if (bytes.starts_with(row.formats.wireMagic)) return row.formats.protocol;
    return std::nullopt;
}

const request_log::Formats* formatsOfFile(std::string_view name) {
    for (const Row& row : Rows) {
        const bool isLog = name.starts_with(row.formats.logFile);
        const bool isSnapshot = name.starts_with(row.formats.snapshotFile);
        if (isLog || isSnapshot) return &row.formats;
    }
    return nullptr;
}

}  // namespace qs::registry
