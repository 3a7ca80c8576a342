#include "engine/protocols/request_log/log_header.h"

#include "engine/base/format.h"

namespace qs::request_log {

void writeLogHeader(codec::JuteWriter& w, std::string_view owner, const ReplicatedState& snapshot) {
    w.write(owner, snapshot.tree.lastZxid(), snapshot.ensembleId);
}

LogHeader readLogHeader(codec::JuteReader& r) {
    return {.owner = r.readString(), .snapshotSlot = r.readZxid(), .ensembleId = r.readUint64()};
}

Result<void> checkLogHeader(const LogHeader& header, std::string_view owner, const ReplicatedState& snapshot,
                            const Formats& formats) {
    const ProtocolTraits& traits = traitsOf(formats.protocol);
    if (header.owner != owner)
        return Error{formats.logFile, fmt::format("the data belongs to {}, but this is {}. Each server needs its own "
                                                  "directory, and the members of a {} ensemble cannot be changed",
                                                  header.owner, owner, traits.name)};

    // A crash can leave a newer snapshot beside the log. An older one would leave a gap before the first entry.
    if (snapshot.tree.lastZxid() < header.snapshotSlot)
        return Error{formats.snapshotFile,
                     fmt::format("the snapshot is missing or outdated. {} continues from {} {}", formats.logFile,
                                 traits.positionName, header.snapshotSlot.value)};

    // A log that was started before the first snapshot has no ensemble ID.
    const bool hasEnsembleId = header.ensembleId != 0;
    if (hasEnsembleId && header.ensembleId != snapshot.ensembleId)
        return Error{formats.snapshotFile,
                     fmt::format("the snapshot belongs to a different ensemble than {}", formats.logFile)};
    return {};
}

}  // namespace qs::request_log
