// Opens recordings in memory, and describes their records so that tests can compare them.
#pragma once

#include <QFile>

#include "engine/base/format.h"
#include "engine/invariants/checker.h"
#include "engine/trace/record/fields.h"
#include "engine/trace/recording/trace_window.h"
#include "engine/trace/stream/encoding.h"

namespace qs::test {

/// Describes each record in one line, with its texts and transactions resolved.
inline std::string dump(const std::vector<trace::Batch>& batches) {
    std::string out;
    trace::Tables tables;
    for (const trace::Batch& batch : batches) {
        tables.append(batch);
        for (trace::Record record : batch.records) {
            out += fmt::format("{} {} {} {} {}", record.seq, record.at.us, record.cause, record.node.toByte(),
                               eventName(record.event));
            trace::visitFields(record.event, [&]<class Field>(const char* name, const Field& field) {
                std::string bytes;
                trace::Encoder(bytes).field(field);
                std::string value = std::to_string(readLittleEndian(bytes));
                if constexpr (std::is_same_v<Field, trace::TextRef>) value = tables.text(field);
                if constexpr (std::is_same_v<Field, trace::TxnRef>)
                    value = field ? fmt::format("{}/{}", tables.zxid(field), tables.txn(field)->treeDigest) : "none";
                out += fmt::format(" {}={}", name, value);
            });
            out += '\n';
        }
    }
    return out;
}

inline std::string dump(trace::Recording recording) {
    return dump({trace::TraceWindow(recording, recording.firstSegment()).read(SIZE_MAX).batch});
}

inline Result<trace::Recording> openRecording(const std::vector<trace::RecordingFilePtr>& files) {
    return trace::Recording::open(files, invariants::initialStatuses(Protocol::Zab));
}

inline Result<trace::Recording> openBytes(std::string bytes) {
    return openRecording({trace::makeMemoryFile(std::move(bytes))});
}

/// Returns a golden file. If QS_UPDATE_GOLDEN is set, a missing file is created with `content`. An existing one never
/// changes, because users have files of that version.
inline std::string golden(const char* name, const std::string& content = {}) {
    QFile file(QStringLiteral(QS_SOURCE_DIR "/tests/engine/trace/recording/golden/") + QLatin1String(name));
    const bool mayCreate = !file.exists() && !content.empty() && qEnvironmentVariableIsSet("QS_UPDATE_GOLDEN");
    if (mayCreate && file.open(QIODevice::WriteOnly)) {
        file.write(QByteArray::fromStdString(content));
        file.close();
    }
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : "missing";
}

}  // namespace qs::test
