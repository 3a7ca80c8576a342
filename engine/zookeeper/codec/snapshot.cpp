#include "engine/zookeeper/codec/snapshot.h"

#include <libdeflate.h>

#include <utility>

#include "engine/base/containers.h"
#include "engine/zookeeper/codec/jute.h"
#include "engine/zookeeper/codec/txn_record.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::codec {

namespace {

constexpr std::int32_t Magic = 0x5a4b534e;
constexpr std::int32_t Version = 2;
constexpr std::int64_t DbId = -1;
constexpr std::int64_t OpenAclKey = -1;
constexpr std::string_view EndMark = "/";
constexpr std::size_t ChecksumBytes = 13;
constexpr std::size_t DigestTrailerBytes = 20;
constexpr std::size_t ZxidTrailerBytes = 8;

/// Adler-32 of all bytes added so far.
class Checksum {
public:
    void add(std::string_view bytes) { m_value = libdeflate_adler32(m_value, bytes.data(), bytes.size()); }
    std::int64_t value() const { return m_value; }

private:
    std::uint32_t m_value = 1;
};

void writeZnode(JuteWriter& w, std::string_view path, const tree::Znode& n, std::int64_t aclKey) {
    w.write(path == "/" ? std::string_view() : path, n.data);
    w.writeInt64(aclKey);
    w.write(n.czxid, n.mzxid, n.ctimeMs, n.mtimeMs, n.version, n.cversion, n.aversion, n.owner, n.pzxid);
}

void readPersistedStat(JuteReader& r, tree::Znode& n) {
    n.czxid = r.readZxid();
    n.mzxid = r.readZxid();
    n.ctimeMs = r.readInt64();
    n.mtimeMs = r.readInt64();
    n.version = r.readInt32();
    n.cversion = r.readInt32();
    n.aversion = r.readInt32();
    n.owner = SessionId{r.readInt64()};
    n.pzxid = r.readZxid();
}

/// Buffers the bytes of a file and passes them to the sink in chunks.
class ChunkWriter {
public:
    explicit ChunkWriter(const std::function<bool(std::string_view)>& sink) : m_sink(sink) {}
    JuteWriter& writer() { return m_writer; }
    void flushIfFull() {
        if (m_writer.bytes().size() >= TreeWriter::TargetChunkBytes) flush();
    }
    void writeChecksum() {
        flush();
        m_writer.writeInt64(m_checksum.value());
        m_writer.write(EndMark);
    }
    /// Passes the buffered bytes to the sink. Returns false once the sink has rejected a chunk.
    bool flush() {
        m_checksum.add(m_writer.bytes());
        m_ok = m_ok && (m_writer.bytes().empty() || m_sink(m_writer.bytes()));
        m_writer.clear();
        return m_ok;
    }

private:
    const std::function<bool(std::string_view)>& m_sink;
    JuteWriter m_writer;
    Checksum m_checksum;
    bool m_ok = true;
};

/// Reads one snapshot file sequentially and stops at the first error.
class SnapshotReader {
public:
    SnapshotReader(ByteSource next, Zxid zxid, bool extendedTypes)
        : m_file(std::move(next)), m_tree(zxid, extendedTypes) {}

    Result<tree::Tree> read() {
        readWith([this](JuteReader& r) { header(r); });
        while (good() && !m_tree.done())
            readWith([this](JuteReader& r) {
                m_tree.readItem(r);
                if (!m_tree.error().empty()) fail(m_tree.error(), r.offset());
            });
        verifyChecksum();
        // Skip the tree digest without verifying it. ZooKeeper also treats the digest as advisory, because a snapshot
        // taken under load may contain znodes that are newer than the digest.
        if (has(DigestTrailerBytes + ChecksumBytes)) skipTrailer(DigestTrailerBytes);
        if (has(1)) skipTrailer(ZxidTrailerBytes);
        if (has(1)) fail("trailing data after the end of the snapshot", 0);
        if (m_file.error()) return *m_file.error();
        if (m_error) return *m_error;
        return m_tree.tree();
    }

private:
    bool good() const { return !m_error && !m_file.error(); }
    void fail(std::string message, std::size_t offset) {
        if (good()) m_error = errorAtByte(m_file.offset() + offset, std::move(message));
    }

    /// Calls f(Reader&) to read one item, and calls it again with more bytes while the item is incomplete.
    template <class F>
    void readWith(F&& f) {
        while (good()) {
            JuteReader r(m_file.bytes());
            f(r);
            if (!good()) return;
            if (r.ok()) {
                m_checksum.add(m_file.bytes().substr(0, r.offset()));
                m_file.consume(r.offset());
                return;
            }
            if (!m_file.readMore()) fail(r.error("snapshot").text.english, r.offset());
        }
    }
    /// Whether no error has occurred and at least `bytes` bytes remain.
    bool has(std::size_t bytes) { return good() && m_file.ensureAvailable(bytes); }
    void skipTrailer(std::size_t bytes) {
        readWith([bytes](JuteReader& r) { r.skip(bytes); });
        verifyChecksum();
    }

    void header(JuteReader& r) {
        if (r.readInt32() != Magic && r.ok()) fail("not a snapshot: missing ZKSN signature", 0);
        if (r.readInt32() != Version && r.ok()) fail("unsupported snapshot version; expected version 2", 0);
        r.readInt64();
    }
    void verifyChecksum() {
        const std::int64_t expected = m_checksum.value();
        readWith([&](JuteReader& r) {
            const std::int64_t found = r.readInt64();
            const std::string mark = r.readString();
            if (r.ok() && found != expected) fail("checksum mismatch", r.offset());
            if (r.ok() && mark != EndMark) fail("missing end marker after the checksum", r.offset());
        });
    }

    FileWindow m_file;
    TreeReader m_tree;
    Checksum m_checksum;  ///< checksum of the bytes read
    std::optional<Error> m_error;
};

}  // namespace

// --- The tree in a snapshot ----------------------------------------------------------------------------------------

TreeReader::TreeReader(Zxid zxid, bool extendedTypes) : m_zxid(zxid), m_extendedTypes(extendedTypes) {
    m_acls.emplace(OpenAclKey, tree::openAcl());
}

bool TreeReader::readItem(JuteReader& r) {
    switch (m_section) {
        case Section::SessionCount:
            readCount(r, Section::Sessions);
            break;
        case Section::Sessions:
            readSession(r);
            break;
        case Section::AclCount:
            readCount(r, Section::Acls);
            break;
        case Section::Acls:
            readAclEntry(r);
            break;
        case Section::Znodes:
            readZnode(r);
            break;
        case Section::Done:
            return false;
    }
    return r.ok() && m_error.empty();
}

void TreeReader::readCount(JuteReader& r, Section next) {
    const std::int32_t count = r.readInt32();
    if (!r.ok()) return;
    m_remaining = std::int64_t{count} + 1;
    m_section = next;
    advance();
}

/// Counts one item, and moves to the next section after the last item of the current one.
void TreeReader::advance() {
    if (--m_remaining > 0) return;
    m_section = m_section == Section::Sessions ? Section::AclCount : Section::Znodes;
}

void TreeReader::readSession(JuteReader& r) {
    const SessionId id{r.readInt64()};
    const tree::SessionInfo info{r.readInt32()};
    if (!r.ok()) return;
    m_builder.addSession(id, info);
    advance();
}

void TreeReader::readAclEntry(JuteReader& r) {
    const std::int64_t key = r.readInt64();
    tree::AclList list = tree::makeAcl(r.readAcl());
    if (!r.ok()) return;
    m_acls.emplace(key, std::move(list));
    advance();
}

void TreeReader::readZnode(JuteReader& r) {
    std::string path = r.readString();
    if (!r.ok()) return;
    if (path == EndMark) {
        finish();
        return;
    }
    tree::Znode node;
    node.data = r.readBuffer();
    const std::int64_t aclKey = r.readInt64();
    readPersistedStat(r, node);
    if (!r.ok()) return;
    auto* acl = findValue(m_acls, aclKey);
    if (path.empty()) path = "/";
    // Characters are not validated, because ZooKeeper 3.4 allowed some that later releases forbid.
    if (tree::validatePathStructure(path)) m_error = "invalid path: " + path;
    if (!m_error.empty()) return;
    node.acl = acl ? *acl : tree::unknownAcl();
    node.kind = tree::kindOf(node.owner, m_extendedTypes);
    m_builder.add(path, std::move(node));
}

void TreeReader::finish() {
    auto tree = std::move(m_builder).build(m_zxid);
    m_section = Section::Done;
    if (!tree) {
        m_error = tree.error().text.english;
        return;
    }
    m_tree = std::move(tree).value();
}

/// Returns the key of `acl` in the snapshot's ACL table. Adds the number of bytes that had to be encoded to `encoded`.
std::int64_t TreeWriter::keyOf(const tree::AclList& acl, std::size_t& encoded) {
    if (acl == tree::openAcl() || *acl == *tree::openAcl()) return OpenAclKey;
    JuteWriter w;
    w.write(*acl);
    encoded += w.bytes().size();
    const auto next = static_cast<std::int64_t>(m_keys.size()) + 1;
    const auto [it, isNew] = m_keys.try_emplace(w.bytes(), next);
    if (isNew) m_acls.push_back(acl);
    return it->second;
}

void TreeWriter::writeSessions(JuteWriter& w) const {
    w.writeCount(m_tree.sessions().size());
    m_tree.sessions().forEach([&w](SessionId id, const tree::SessionInfo& info) { w.write(id, info.timeoutMs); });
}

bool TreeWriter::writeNextChunk(JuteWriter& w) {
    const std::size_t full = w.bytes().size() + TargetChunkBytes;
    while (m_hasAcls && m_aclsWritten < m_acls.size()) {
        if (w.bytes().size() >= full) return true;
        const tree::AclList& acl = m_acls[m_aclsWritten++];
        w.writeInt64(static_cast<std::int64_t>(m_aclsWritten));
        w.write(*acl);
    }
    std::size_t seen = 0;
    std::size_t encoded = 0;  // size of the ACLs encoded in this step
    bool reachedEnd = true;
    m_tree.forEachFrom(m_nextPath, [&](std::string_view path, const tree::Znode& node) {
        reachedEnd = seen < MaxZnodesPerStep && w.bytes().size() + encoded < full;
        if (!reachedEnd) {
            m_nextPath = path;
            return false;
        }
        ++seen;
        const std::int64_t key = keyOf(node.acl, encoded);
        if (m_hasAcls) writeZnode(w, path, node, key);
        return true;
    });
    if (!reachedEnd) return true;
    if (m_hasAcls) {
        w.write(EndMark);
        return false;
    }
    m_nextPath = "/";
    m_hasAcls = true;
    writeSessions(w);
    w.writeCount(m_acls.size());
    return true;
}

// --- The snapshot file ---------------------------------------------------------------------------------------------

bool writeSnapshot(const tree::Tree& tree, const std::function<bool(std::string_view)>& sink) {
    ChunkWriter out(sink);
    JuteWriter& w = out.writer();
    w.write(Magic, Version);
    w.writeInt64(DbId);
    for (TreeWriter treeWriter(tree); treeWriter.writeNextChunk(w);)
        out.flushIfFull();
    out.writeChecksum();
    w.write(tree.lastZxid(), DigestVersion, tree.digest());
    out.writeChecksum();
    return out.flush();
}

std::string encodeSnapshot(const tree::Tree& tree) {
    std::string out;
    writeSnapshot(tree, [&out](std::string_view chunk) {
        out += chunk;
        return true;
    });
    return out;
}

Result<tree::Tree> readSnapshot(ByteSource next, Zxid zxid, bool extendedTypes) {
    return SnapshotReader(std::move(next), zxid, extendedTypes).read();
}

Result<tree::Tree> decodeSnapshot(std::string_view file, Zxid zxid, bool extendedTypes) {
    return readSnapshot(memorySource(file), zxid, extendedTypes);
}

}  // namespace qs::codec
