#include "engine/zookeeper/codec/request_records.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::codec {

namespace {

/// The main field of a reply record. Field::Zero is an i32 that is always 0.
enum class Field : std::uint8_t { None, Path, Data, Acl, Children, Number, Zero, Identities, Parts };

/// The record of a reply consists of one field, optionally followed by a Stat.
struct Layout {
    Field field = Field::None;
    bool hasStat = false;
};

Layout layoutOf(std::int32_t opcode) {
    switch (static_cast<Opcode>(opcode)) {
        case Opcode::Create:
        case Opcode::Sync:
            return {Field::Path};
        case Opcode::Create2:
        case Opcode::CreateContainer:
        case Opcode::CreateTtl:
            return {.field = Field::Path, .hasStat = true};
        case Opcode::Exists:
        case Opcode::SetData:
        case Opcode::SetAcl:
            return {.field = Field::None, .hasStat = true};
        case Opcode::GetData:
        case Opcode::Reconfig:
            return {.field = Field::Data, .hasStat = true};
        case Opcode::GetAcl:
            return {.field = Field::Acl, .hasStat = true};
        case Opcode::GetChildren:
        case Opcode::GetEphemerals:
            return {Field::Children};
        case Opcode::GetChildren2:
            return {.field = Field::Children, .hasStat = true};
        case Opcode::GetAllChildrenNumber:
            return {Field::Number};
        case Opcode::AddWatch:
            return {Field::Zero};
        case Opcode::Sasl:
            return {Field::Data};
        case Opcode::WhoAmI:
            return {Field::Identities};
        case Opcode::Multi:
        case Opcode::MultiRead:
            return {Field::Parts};
        case Opcode::Delete:
        case Opcode::DeleteContainer:
        case Opcode::Check:
        case Opcode::Ping:
        case Opcode::Auth:
        case Opcode::SetWatches:
        case Opcode::SetWatches2:
        case Opcode::CheckWatches:
        case Opcode::RemoveWatches:
        case Opcode::CloseSession:
            break;
    }
    return {};
}

void addNames(tree::ContentHash& h, const std::vector<std::string>& names) {
    std::uint64_t sum = 0;
    for (const std::string& name : names)
        sum += tree::nameHash(name);
    h.addChildNames(sum, names.size());
}

void addParts(tree::ContentHash& h, const std::vector<ReplyBody::Part>& parts) {
    for (const ReplyBody::Part& p : parts) {
        const auto opcode = static_cast<Opcode>(p.opcode);
        const bool creates = opcode == Opcode::Create || opcode == Opcode::Create2;
        h.addMultiResult(p.error, p.failed, creates ? std::string_view(p.body.path) : std::string_view(),
                         opcode == Opcode::SetData ? &p.body.stat : nullptr);
    }
}

void writeHeader(JuteWriter& w, const ReplyHeader& header) {
    w.write(header.xid, header.zxid, header.error);
}

ReplyHeader readHeader(JuteReader& r) {
    return {.xid = r.readInt32(), .zxid = r.readZxid(), .error = static_cast<tree::ErrorCode>(r.readInt32())};
}

}  // namespace

void writeReplyPrefix(JuteWriter& w, std::size_t length, const ReplyHeader& header) {
    w.writeInt32(static_cast<std::int32_t>(length));
    writeHeader(w, header);
}

void writeReplyBody(JuteWriter& w, std::int32_t opcode, const ReplyBody& body) {
    const auto [field, hasStat] = layoutOf(opcode);
    if (field == Field::Path) w.write(body.path);
    if (field == Field::Data) w.write(body.data);
    if (field == Field::Acl) w.write(body.acl);
    if (field == Field::Children) w.write(body.children);
    if (field == Field::Number) w.write(body.descendantCount);
    if (field == Field::Zero) w.writeInt32(0);
    if (field == Field::Identities) w.write(body.identities);
    if (field == Field::Parts) writeMultiResults(w, body.parts);
    if (hasStat) w.write(body.stat);
}

std::string encodeReply(const ReplyHeader& header, std::int32_t opcode, const ReplyBody& body) {
    constexpr std::size_t FrameAndStat = 4 + 16 + 4 + 68;
    JuteWriter w;
    w.reserve(FrameAndStat + body.path.size() + body.data.size());
    // Write a placeholder length prefix now. Prepending the prefix later would move the entire response in memory.
    writeReplyPrefix(w, 0, header);
    if (header.error == tree::ErrorCode::Ok) writeReplyBody(w, opcode, body);
    JuteWriter length;
    length.writeInt32(static_cast<std::int32_t>(w.bytes().size() - LengthPrefixBytes));
    w.overwrite(0, length);
    return w.take();
}

Result<ReplyHeader> decodeReplyHeader(std::string_view payload) {
    JuteReader r(payload);
    const ReplyHeader out = readHeader(r);
    if (!r.ok()) return r.error("reply header");
    return out;
}

ReplyBody readReplyBody(JuteReader& r, std::int32_t opcode) {
    const auto [field, hasStat] = layoutOf(opcode);
    ReplyBody out;
    if (field == Field::Path) out.path = r.readString();
    if (field == Field::Data) out.data = r.readBuffer();
    if (field == Field::Acl) out.acl = r.readAcl();
    if (field == Field::Children) out.children = r.readStrings();
    if (field == Field::Number) out.descendantCount = r.readInt32();
    if (field == Field::Zero) r.readInt32();
    if (field == Field::Identities) out.identities = r.readIdentities();
    if (field == Field::Parts) out.parts = readMultiResults(r);
    if (hasStat) out.stat = r.readStat();
    return out;
}

std::uint64_t contentHash(std::int32_t opcode, const ReplyBody& body) {
    tree::ContentHash h;
    for (const Opcode omitted : {Opcode::Sync, Opcode::Sasl, Opcode::GetEphemerals, Opcode::MultiRead})
        if (static_cast<Opcode>(opcode) == omitted) return h.value();
    const auto [field, hasStat] = layoutOf(opcode);
    if (field == Field::Path) h.addText(body.path);
    if (field == Field::Data) h.addData(body.data);
    if (field == Field::Acl) h.addAcl(body.acl);
    if (field == Field::Children) addNames(h, body.children);
    if (field == Field::Number) h.addNumber(body.descendantCount);
    if (field == Field::Parts) addParts(h, body.parts);
    if (hasStat) h.addStat(body.stat);
    return h.value();
}

Result<ReplyBody> decodeReplyBody(std::string_view payload, std::int32_t opcode) {
    JuteReader r(payload);
    readHeader(r);
    ReplyBody out = readReplyBody(r, opcode);
    if (!r.ok()) return r.error("reply");
    return out;
}

std::string encodeWatcherEvent(const WatcherEvent& event) {
    constexpr std::int32_t SyncConnected = 3;
    JuteWriter w;
    writeHeader(w, {XidNotification, event.zxid, tree::ErrorCode::Ok});
    w.writeInt32(static_cast<std::int32_t>(event.type));
    w.write(SyncConnected, event.path);
    return w.takeFrame();
}

Result<WatcherEvent> decodeWatcherEvent(std::string_view payload) {
    JuteReader r(payload);
    WatcherEvent out;
    out.zxid = readHeader(r).zxid;
    out.type = static_cast<tree::WatchEventType>(r.readInt32());
    r.readInt32();
    out.path = r.readString();
    if (!r.ok()) return r.error("watch event");
    return out;
}

}  // namespace qs::codec
