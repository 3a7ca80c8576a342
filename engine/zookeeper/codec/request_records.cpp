// A multi or multiRead record is a list of requests or results, each preceded by a header, followed by an end marker.
#include "engine/zookeeper/codec/request_records.h"

#include <algorithm>
#include <array>

#include "engine/base/overload.h"

namespace qs::codec {

namespace {

/// Indexed by tree::CreateForm.
constexpr std::array CreateOpcodes{Opcode::Create, Opcode::Create2, Opcode::CreateContainer, Opcode::CreateTtl};

MultiHeader readMultiHeader(Reader& r) {
    return {.opcode = r.i32(), .done = r.boolean(), .error = r.i32()};
}

}  // namespace

void writeMultiHeader(Writer& w, const MultiHeader& h) {
    w.i32(h.opcode);
    w.boolean(h.done);
    w.i32(h.error);
}

tree::CreateRequest readCreate(Reader& r, Opcode opcode) {
    tree::CreateRequest out{.path = r.string(), .data = r.buffer(), .acl = r.acl(), .flags = r.i32()};
    out.form = static_cast<tree::CreateForm>(std::ranges::find(CreateOpcodes, opcode) - CreateOpcodes.begin());
    if (opcode == Opcode::CreateTtl) out.ttlMs = r.i64();
    return out;
}

tree::DeleteRequest readDelete(Reader& r) {
    return {.path = r.string(), .version = r.i32()};
}

tree::SetDataRequest readSetData(Reader& r) {
    return {.path = r.string(), .data = r.buffer(), .version = r.i32()};
}

void write(Writer& w, const tree::CreateRequest& r) {
    w.string(r.path);
    w.buffer(r.data);
    w.acl(r.acl);
    w.i32(r.flags);
    if (r.form == tree::CreateForm::CreateTtl) w.i64(r.ttlMs);
}

void write(Writer& w, const tree::DeleteRequest& r) {
    w.string(r.path);
    w.i32(r.version);
}

void write(Writer& w, const tree::SetDataRequest& r) {
    w.string(r.path);
    w.buffer(r.data);
    w.i32(r.version);
}

static void write(Writer& w, const tree::CheckRequest& r) {
    w.string(r.path);
    w.i32(r.version);
}

Opcode opcodeOf(const tree::CreateRequest& r) {
    return CreateOpcodes.at(static_cast<std::size_t>(r.form));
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

tree::MultiRequest readMulti(Reader& r) {
    tree::MultiRequest out;
    for (MultiHeader h = readMultiHeader(r); r.ok() && !h.done; h = readMultiHeader(r)) {
        switch (const auto opcode = static_cast<Opcode>(h.opcode)) {
            case Opcode::Create:
            case Opcode::Create2:
            case Opcode::CreateContainer:
            case Opcode::CreateTtl:
                out.parts.emplace_back(readCreate(r, opcode));
                break;
            case Opcode::Delete:
                out.parts.emplace_back(readDelete(r));
                break;
            case Opcode::SetData:
                out.parts.emplace_back(readSetData(r));
                break;
            case Opcode::Check:
                out.parts.emplace_back(tree::CheckRequest{.path = r.string(), .version = r.i32()});
                break;
            default:
                r.setError("operation not allowed in a multi");
                break;
        }
    }
    return out;
}

MultiReadRequest readMultiRead(Reader& r) {
    MultiReadRequest out;
    for (MultiHeader h = readMultiHeader(r); r.ok() && !h.done; h = readMultiHeader(r)) {
        if (h.opcode == static_cast<std::int32_t>(Opcode::GetChildren)) {
            out.parts.emplace_back(GetChildrenRequest{.path = r.string(), .watch = r.boolean()});
        } else if (h.opcode == static_cast<std::int32_t>(Opcode::GetData)) {
            out.parts.emplace_back(GetDataRequest{.path = r.string(), .watch = r.boolean()});
        } else {
            r.setError("operation not allowed in a multiRead");
        }
    }
    return out;
}

void write(Writer& w, const tree::MultiRequest& r) {
    for (const auto& part : r.parts) {
        writeMultiHeader(w, {opcodeOf(part), false, -1});
        std::visit([&w](const auto& p) { write(w, p); }, part);
    }
    writeMultiHeader(w, {});
}

void write(Writer& w, const MultiReadRequest& r) {
    for (const auto& part : r.parts) {
        const bool children = std::holds_alternative<GetChildrenRequest>(part);
        writeMultiHeader(w, {static_cast<std::int32_t>(children ? Opcode::GetChildren : Opcode::GetData), false, -1});
        std::visit(
            [&](const auto& p) {
                w.string(p.path);
                w.boolean(p.watch);
            },
            part);
    }
    writeMultiHeader(w, {});
}

void writeResult(Writer& w, const ReplyBody::Part& part) {
    const auto error = static_cast<std::int32_t>(part.error);
    writeMultiHeader(w, {part.failed ? -1 : part.opcode, false, error});
    if (part.failed) {
        w.i32(error);
    } else {
        writeReplyBody(w, part.opcode, part.body);
    }
}

void writeResults(Writer& w, const std::vector<ReplyBody::Part>& parts) {
    for (const auto& part : parts)
        writeResult(w, part);
    writeMultiHeader(w, {});
}

std::vector<ReplyBody::Part> readResults(Reader& r) {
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
        part.error = static_cast<tree::ErrorCode>(part.failed ? r.i32() : h.error);
        if (!part.failed) part.body = readReplyBody(r, h.opcode);
        out.push_back(std::move(part));
    }
    return out;
}

}  // namespace qs::codec
