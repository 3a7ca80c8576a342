#include "engine/protocols/request_log/snapshot_file.h"

#include "engine/base/format.h"
#include "engine/protocols/common/record_log.h"
#include "engine/zookeeper/codec/snapshot.h"

namespace qs::request_log {

void writeSnapshot(const ReplicatedState& state, const Formats& formats,
                   const std::function<bool(std::string_view)>& sink) {
    codec::JuteWriter header;
    writeStateWithoutTree(header, state);
    const bool wantsMore = sink(std::string(formats.snapshotMagic) + protocols::encodeRecordBatch(header.bytes()));
    if (wantsMore) codec::writeSnapshot(state.tree, sink);
}

Result<ReplicatedState> decodeSnapshot(std::string_view bytes, const Formats& formats) {
    const std::string_view magic = formats.snapshotMagic;
    if (!bytes.starts_with(magic))
        return Error{formats.snapshotFile,
                     fmt::format("not a {} snapshot of version {}", traitsOf(formats.protocol).name, magic.back())};

    const std::string_view header = protocols::decodeRecordBatch(bytes.substr(magic.size()));
    codec::JuteReader r(header);
    ReplicatedState out = readStateWithoutTree(r);
    if (!r.ok()) return Error{fmt::format("{}, byte {}", formats.snapshotFile, magic.size()), "corrupt header"};

    const std::size_t treeOffset = magic.size() + protocols::BatchHeaderBytes + header.size();
    auto tree = codec::decodeSnapshot(bytes.substr(treeOffset), out.lastTxn->zxid);
    if (!tree)
        return Error{fmt::format("{}, in the tree at byte {}", formats.snapshotFile, treeOffset),
                     tree.error().message()};
    out.tree = std::move(tree).value();
    return out;
}

}  // namespace qs::request_log
