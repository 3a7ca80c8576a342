#include "engine/trace/stream/stream_writer.h"

#include <libdeflate.h>

#include <type_traits>

#include "engine/base/little_endian.h"
#include "engine/base/phrases.h"
#include "engine/trace/record/fields.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::trace {

namespace {

class LittleEndian {
public:
    explicit LittleEndian(std::string& out) : m_out(out) {}

    template <class T>
    void integer(T value) {
        appendLittleEndian(m_out, value);
    }
    void text(std::string_view s) {
        integer(static_cast<std::uint32_t>(s.size()));
        m_out += s;
    }

    template <class T>
    void field(const T& v) {
        if constexpr (std::is_same_v<T, bool>) {
            integer(static_cast<std::uint8_t>(v ? 1 : 0));
        } else if constexpr (std::is_same_v<T, NodeId>) {
            integer(v.toByte());
        } else if constexpr (std::is_enum_v<T>) {
            integer(static_cast<std::underlying_type_t<T>>(v));
        } else if constexpr (std::is_integral_v<T>) {
            integer(v);
        } else if constexpr (requires { v.index; }) {
            integer(v.index);
        } else if constexpr (requires { v.us; }) {
            integer(v.us);
        } else {
            integer(v.value);
        }
    }

private:
    std::string& m_out;
};

void writeText(const Text& text, LittleEndian& le) {
    const bool isPhrase = text.phrase != Phrase::None;
    le.integer(static_cast<std::uint8_t>(isPhrase ? 'P' : 'T'));
    le.text(isPhrase ? nameOf(text.phrase) : text.english);
    for (const Text& part : text.parts)
        writeText(part, le);
}

void writeTxn(const TxnEntry& entry, LittleEndian& le) {
    le.integer(entry.previous.index);
    le.integer(entry.txn->treeDigest);
    le.text(codec::encodeTxn(*entry.txn));
}

void writeRecord(const Record& record, LittleEndian& le) {
    le.integer(record.seq);
    le.integer(record.at.us);
    le.integer(record.cause);
    le.integer(record.node.toByte());
    le.integer(static_cast<std::uint8_t>(record.event.index()));
    Event event = record.event;
    visitFields(event, [&le](const char*, const auto& field) { le.field(field); });
}

/// Appends the bytes that `write` produces, followed by their checksum.
template <class Write>
void writeSection(std::string& out, Write write) {
    const std::size_t begin = out.size();
    LittleEndian le(out);
    write(le);
    le.integer(sectionChecksum(std::string_view(out).substr(begin)));
}

}  // namespace

std::uint32_t sectionChecksum(std::string_view bytes) {
    return libdeflate_crc32(0, bytes.data(), bytes.size());
}

StreamWriter::StreamWriter(std::string& out, const EnsembleSettings& settings) : m_out(out) {
    writeSection(m_out, [&](LittleEndian& le) {
        m_out += StreamMagic;
        le.integer(settings.membership.voters.bits());
        le.integer(settings.membership.observers.bits());
        le.integer(static_cast<std::uint32_t>(settings.membership.weights.size()));
        for (const auto& [node, weight] : settings.membership.weights) {
            le.field(node);
            le.integer(weight);
        }
        le.integer(static_cast<std::uint32_t>(settings.membership.groups.size()));
        for (const NodeSet group : settings.membership.groups)
            le.integer(group.bits());
        const TimeLimits& limits = settings.timeLimits;
        le.field(limits.tick);
        le.integer(static_cast<std::uint32_t>(limits.initLimit));
        le.integer(static_cast<std::uint32_t>(limits.syncLimit));
        for (const VirtualTime t : {limits.finalizeWait, limits.maxNotificationInterval, limits.connectTimeout})
            le.field(t);
        le.integer(settings.initialZxidCounter);
        le.integer(settings.firstSequenceNumber);
        le.field(settings.protocol);
        le.field(settings.variant);
        le.integer(settings.paxosRules.proposers.bits());
        le.integer(settings.paxosRules.learners.bits());
        for (const int servers : {settings.storeRules.readQuorum, settings.storeRules.writeQuorum})
            le.integer(static_cast<std::uint8_t>(servers));
        le.field(settings.storeRules.keepsSiblings);
    });
}

void StreamWriter::write(const Batch& batch) {
    for (const Text& text : batch.texts)
        writeSection(m_out, [&](LittleEndian& le) { writeText(text, le); });
    for (const TxnEntry& entry : batch.txns) {
        writeSection(m_out, [&](LittleEndian& le) {
            m_out += 'X';
            writeTxn(entry, le);
        });
        if (!entry.treeAfterTxn) continue;
        writeSection(m_out, [&](LittleEndian& le) {
            m_out += 'S';
            le.text(codec::encodeSnapshot(*entry.treeAfterTxn));
        });
    }
    for (const Record& record : batch.records) {
        writeSection(m_out, [&](LittleEndian& le) {
            m_out += 'R';
            writeRecord(record, le);
        });
    }
}

}  // namespace qs::trace
