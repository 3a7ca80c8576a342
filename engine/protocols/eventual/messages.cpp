#include "engine/protocols/eventual/messages.h"

#include "engine/base/overload.h"

namespace qs::eventual {

namespace {

/// Returns the trace event that describes a sent message.
trace::EmittedEvent sent(MessageKind kind, Zxid zxid, const std::string& path = {}, tree::TxnPtr version = nullptr) {
    trace::MessageSent event{};
    event.channel = trace::Channel::Datagram;
    event.kind = kind;
    event.content = trace::SentVersion{zxid, {}, {}};
    return {event, std::move(version), path};
}

}  // namespace

trace::EmittedEvent describe(const Message& message) {
    return std::visit(
        overload{
            [](const Write& m) {
                return sent(MessageKind::Write, m.versionSet.newest()->zxid, {}, m.versionSet.newest());
            },
            [](const WriteAck& m) { return sent(MessageKind::Kept, zxidOf(m.revision.newestTimestamp), m.path); },
            [](const Read& m) { return sent(MessageKind::Read, zxidOf(m.revision.newestTimestamp), m.path); },
            [](const Digest&) { return sent(MessageKind::Digest, {}); },
            [](const List& m) { return sent(MessageKind::List, zxidOf(m.revision.newestTimestamp), m.path); },
        },
        message);
}

}  // namespace qs::eventual
