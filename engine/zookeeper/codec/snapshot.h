// The snapshot file format: sessions, the ACL table and znodes with one checksum, then the digest with a second one.
// Source: ZooKeeper 3.8 FileSnap, SnapStream, DataTree.serialize; zookeeper-protocol.md 6.3, 3.4.
//
//   header    i32 "ZKSN", i32 version 2, i64 dbid -1                              16 bytes
//   sessions  i32 count, { i64 id, i32 timeout in ms }
//   ACLs      i32 count, { i64 key, vector ACL }; key -1 is world:anyone and is not in the table
//   znodes    { ustring path ("" is the root), buffer data, i64 ACL key, StatPersisted }, parents first; ustring "/"
//             If a znode changed while ZooKeeper was writing the snapshot, its ACL may be missing from the table. A
//             later transaction then creates the znode or sets its ACL. The znode is inaccessible until then.
//   checksum  i64 Adler-32 of all preceding bytes, ustring "/"
//   digest    optional: i64 zxid, i32 digest version 2, i64 tree digest, checksum
//   zxid      ZooKeeper 3.9 only: i64 last zxid of the tree, checksum
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/zookeeper/codec/file_window.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::codec {

class JuteReader;
class JuteWriter;

/// Encodes a snapshot file and passes it to `sink` in chunks. Stops and returns false if `sink` returns false.
bool writeSnapshot(const tree::Tree& tree, const std::function<bool(std::string_view)>& sink);
std::string encodeSnapshot(const tree::Tree& tree);
/// Reads a snapshot file. `zxid` becomes Tree::lastZxid(). The caller takes it from the file name, because the content
/// may not include it. `extendedTypes` enables TTL znodes (see tree::kindOf()). Fails on a read error or on corruption.
/// A corruption error includes the byte offset.
Result<tree::Tree> readSnapshot(ByteSource next, Zxid zxid, bool extendedTypes = true);
Result<tree::Tree> decodeSnapshot(std::string_view file, Zxid zxid, bool extendedTypes = true);

/// Writes sessions, ACLs and znodes, followed by the end marker "/". This data is common to snapshot files and the
/// stream sent to a learner. The writer works incrementally, so that other work can run between steps.
class TreeWriter {
public:
    static constexpr std::size_t MaxZnodesPerStep = 4096;
    /// writeNextChunk() returns once it has produced at least this many bytes.
    static constexpr std::size_t TargetChunkBytes = 256UZ * 1024;

    explicit TreeWriter(const tree::Tree& tree) : m_tree(tree) {}
    /// Appends the next chunk to `w`. Chunks are empty during the first pass, which collects the ACLs. Returns false
    /// after the last chunk.
    bool writeNextChunk(JuteWriter& w);

private:
    std::int64_t keyOf(const tree::AclList& acl, std::size_t& encoded);
    void writeSessions(JuteWriter& w) const;

    tree::Tree m_tree;
    std::string m_nextPath = "/";  ///< The path at which the next writeNextChunk() call resumes.
    bool m_hasAcls = false;        ///< True once the first pass has collected all ACLs.
    // Maps each encoded ACL to its key. Keys are assigned from 1 in order of first use.
    std::map<std::string, std::int64_t> m_keys;
    std::vector<tree::AclList> m_acls;  ///< The distinct ACLs, ordered by their key in the snapshot's ACL table.
    std::size_t m_aclsWritten = 0;      ///< number of entries of m_acls written so far
};

/// Incrementally reads the output of TreeWriter as the bytes arrive.
class TreeReader {
public:
    TreeReader(Zxid zxid, bool extendedTypes);

    /// Reads one item: a count, session, ACL, znode or end marker. Returns false if `r` has too few bytes, in which
    /// case the next call must start at the same item. Also returns false if the item is invalid; see error().
    /// Requires: !done().
    bool readItem(JuteReader& r);
    bool done() const { return m_section == Section::Done; }
    /// Returns the error for the first invalid item, or an empty string.
    const std::string& error() const { return m_error; }
    /// Requires: done() is true and error() is empty.
    const tree::Tree& tree() const { return *m_tree; }

private:
    enum class Section : std::uint8_t { SessionCount, Sessions, AclCount, Acls, Znodes, Done };

    void readCount(JuteReader& r, Section next);
    void readSession(JuteReader& r);
    void readAclEntry(JuteReader& r);
    void readZnode(JuteReader& r);
    void advance();
    void finish();

    Zxid m_zxid;
    bool m_extendedTypes;
    Section m_section = Section::SessionCount;
    std::int64_t m_remaining = 0;
    std::string m_error;
    std::map<std::int64_t, tree::AclList> m_acls;
    tree::Tree::Builder m_builder;
    std::optional<tree::Tree> m_tree;  ///< Unset until done().
};

}  // namespace qs::codec
