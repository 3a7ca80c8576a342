// A multi or multiRead record is a list of requests or results, each preceded by a header, followed by an end marker.
#include "engine/zookeeper/codec/request_records.h"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/base/overload.h"

namespace qs::codec {

namespace {

/// The wire opcode for each tree::CreateOpcode value.
constexpr std::array CreateOpcodes{Opcode::Create, Opcode::Create2, Opcode::CreateContainer, Opcode::CreateTtl};

MultiHeader readMultiHeader(JuteReader& r) {
    return {.opcode = r.readInt32(), .done = r.readBool(), .error = r.readInt32()};
}

}  // namespace

tree::CreateRequest readCreateRequest(JuteReader& r, Opcode opcode) {
    tree::CreateRequest out{.path = r.readString(), .data = r.readBuffer(), .acl = r.readAcl(), .flags = r.readInt32()};
    out.createOpcode =
        static_cast<tree::CreateOpcode>(std::ranges::find(CreateOpcodes, opcode) - CreateOpcodes.begin());
    if (opcode == Opcode::CreateTtl) out.ttlMs = r.readInt64();
    return out;
}

tree::DeleteRequest readDeleteRequest(JuteReader& r) {
    return {.path = r.readString(), .version = r.readInt32()};
}

tree::SetDataRequest readSetDataRequest(JuteReader& r) {
    return {.path = r.readString(), .data = r.readBuffer(), .version = r.readInt32()};
}

void write(JuteWriter& w, const tree::CreateRequest& r) {
    w.write(r.path, r.data, r.acl, r.flags);
    if (r.createOpcode == tree::CreateOpcode::CreateTtl) w.write(r.ttlMs);
}

static void write(JuteWriter& w, const OneOf<tree::DeleteRequest, tree::SetDataRequest, tree::CheckRequest> auto& r) {
    w.write(r);
}

Opcode opcodeOf(const tree::CreateRequest& r) {
    return CreateOpcodes.at(static_cast<std::size_t>(r.createOpcode));
}

std::int32_t opcodeOf(const tree::MultiRequest::Part& part) {
    const Opcode op = std::visit(overload{
                                     [](const tree::CreateRequest& p) { return opcodeOf(p); },
                                     [](const tree::DeleteRequest&) { return Opcode::Delete; },
                                     [](const tree::SetDataRequest&) { return Opcode::SetData; },
                                     [](const tree::CheckRequest&) { return Opcode::Check; },
                                 },
                                 part);
    return static_cast<std::int32_t>(op);
}

std::int32_t resultOpcodeOf(const tree::MultiRequest::Part& part) {
    const auto opcode = static_cast<Opcode>(opcodeOf(part));
    const bool withStat = opcode == Opcode::CreateContainer || opcode == Opcode::CreateTtl;
    return static_cast<std::int32_t>(withStat ? Opcode::Create2 : opcode);
}

tree::MultiRequest readMultiRequest(JuteReader& r) {
    tree::MultiRequest out;
    for (MultiHeader h = readMultiHeader(r); r.ok() && !h.done; h = readMultiHeader(r)) {
        switch (const auto opcode = static_cast<Opcode>(h.opcode)) {
            case Opcode::Create:
            case Opcode::Create2:
            case Opcode::CreateContainer:
            case Opcode::CreateTtl:
                out.parts.emplace_back(readCreateRequest(r, opcode));
                break;
            case Opcode::Delete:
                out.parts.emplace_back(readDeleteRequest(r));
                break;
            case Opcode::SetData:
                out.parts.emplace_back(readSetDataRequest(r));
                break;
            case Opcode::Check:
                out.parts.emplace_back(tree::CheckRequest{.path = r.readString(), .version = r.readInt32()});
                break;
            default:
                r.setError("operation not allowed in a multi");
                break;
        }
    }
    return out;
}

MultiReadRequest readMultiReadRequest(JuteReader& r) {
    MultiReadRequest out;
    for (MultiHeader h = readMultiHeader(r); r.ok() && !h.done; h = readMultiHeader(r)) {
        if (h.opcode == std::to_underlying(Opcode::GetChildren)) {
            out.parts.emplace_back(GetChildrenRequest{.path = r.readString(), .watch = r.readBool()});
        } else if (h.opcode == std::to_underlying(Opcode::GetData)) {
            out.parts.emplace_back(GetDataRequest{.path = r.readString(), .watch = r.readBool()});
        } else {
            r.setError("operation not allowed in a multiRead");
        }
    }
    return out;
}

void write(JuteWriter& w, const tree::MultiRequest& r) {
    for (const auto& part : r.parts) {
        w.write(MultiHeader{opcodeOf(part), false, -1});
        std::visit([&w](const auto& p) { write(w, p); }, part);
    }
    w.write(MultiHeader{});
}

void write(JuteWriter& w, const MultiReadRequest& r) {
    for (const auto& part : r.parts) {
        const bool children = std::holds_alternative<GetChildrenRequest>(part);
        w.write(MultiHeader{static_cast<std::int32_t>(children ? Opcode::GetChildren : Opcode::GetData), false, -1});
        std::visit([&](const auto& p) { w.write(p.path, p.watch); }, part);
    }
    w.write(MultiHeader{});
}

void writeMultiResultEntry(JuteWriter& w, const ReplyBody::Part& part) {
    const auto error = static_cast<std::int32_t>(part.error);
    w.write(MultiHeader{part.failed ? -1 : part.opcode, false, error});
    if (part.failed) {
        w.writeInt32(error);
    } else {
        writeReplyBody(w, part.opcode, part.body);
    }
}

void writeMultiResults(JuteWriter& w, const std::vector<ReplyBody::Part>& parts) {
    for (const auto& part : parts)
        writeMultiResultEntry(w, part);
    w.write(MultiHeader{});
}

std::vector<ReplyBody::Part> readMultiResults(JuteReader& r) {
    std::vector<ReplyBody::Part> out;
    for (MultiHeader h = readMultiHeader(r); r.ok() && !h.done; h = readMultiHeader(r)) {
        const auto opcode = static_cast<Opcode>(h.opcode);
        if (opcode == Opcode::Multi || opcode == Opcode::MultiRead) {
            r.setError("nested multi");
            break;
        }
        ReplyBody::Part part;
        part.opcode = h.opcode;
        part.failed = h.opcode == -1;
        part.error = static_cast<tree::ErrorCode>(part.failed ? r.readInt32() : h.error);
        if (!part.failed) part.body = readReplyBody(r, h.opcode);
        out.push_back(std::move(part));
    }
    return out;
}

}  // namespace qs::codec
