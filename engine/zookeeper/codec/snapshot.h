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

class Reader;
class Writer;

/// Encodes a snapshot file and passes it to `sink` piece by piece, in order. When `sink` returns false it is not called
/// again, and writeSnapshot() returns false.
bool writeSnapshot(const tree::Tree& tree, const std::function<bool(std::string_view)>& sink);
std::string encodeSnapshot(const tree::Tree& tree);
/// Reads a snapshot file. `zxid`: zxid in the file's name, which becomes Tree::lastZxid(). The file's content may lack
/// it. `extendedTypes`: see tree::kindOf().
/// Errors: damage, with its byte offset, and errors of `next`.
Result<tree::Tree> readSnapshot(ByteSource next, Zxid zxid, bool extendedTypes = true);
Result<tree::Tree> decodeSnapshot(std::string_view file, Zxid zxid, bool extendedTypes = true);

/// Writes sessions, ACLs and znodes up to the end mark "/": the part that a snapshot file and the stream to a learner
/// share. Works in steps, so that other work can run between them.
class TreeWriter {
public:
    static constexpr std::size_t MaxZnodesPerStep = 4096;  ///< most znodes that one step looks at
    static constexpr std::size_t ChunkBytes =
        std::size_t{256} * 1024;  ///< bytes after which a step takes no further znode or ACL

    explicit TreeWriter(const tree::Tree& tree) : m_tree(tree) {}
    /// Adds the next piece to `w`. The piece is empty while the ACLs are being collected, which come before the znodes.
    /// Returns false after the last piece.
    bool next(Writer& w);

private:
    std::int64_t keyOf(const tree::AclList& acl, std::size_t& encoded);
    void writeSessions(Writer& w) const;

    tree::Tree m_tree;
    std::string m_nextPath = "/";  ///< path of the znode with which the next step begins
    bool m_hasAcls = false;        ///< the ACLs of all znodes are collected
    // Keys of the encoded ACLs, which count from 1 in the order of the first znode with each.
    std::map<std::string, std::int64_t> m_keys;
    std::vector<tree::AclList> m_acls;  ///< ACLs in the order of their keys
    std::size_t m_aclsWritten = 0;      ///< number of those in m_acls that are written
};

/// Reads what TreeWriter wrote, item by item as the bytes arrive.
class TreeReader {
public:
    TreeReader(Zxid zxid, bool extendedTypes);

    /// Reads one item: a count, a session, an ACL, a znode or the end mark. Returns false if `r` has too few bytes for
    /// it; the next call then expects the same item from its beginning. Also returns false if the item is invalid;
    /// error() then describes it. Requires: !done().
    bool readItem(Reader& r);
    bool done() const { return m_section == Section::Done; }
    /// Describes the first invalid item; empty: none.
    const std::string& error() const { return m_error; }
    /// Requires: done(), and error() is empty.
    const tree::Tree& tree() const { return *m_tree; }

private:
    enum class Section : std::uint8_t { SessionCount, Sessions, AclCount, Acls, Znodes, Done };

    void readCount(Reader& r, Section next);
    void readSession(Reader& r);
    void readAclEntry(Reader& r);
    void readZnode(Reader& r);
    void advance();
    void finish();

    Zxid m_zxid;
    bool m_extendedTypes;
    Section m_section = Section::SessionCount;
    std::int64_t m_remaining = 0;
    std::string m_error;
    std::map<std::int64_t, tree::AclList> m_acls;
    tree::Tree::Builder m_builder;
    std::optional<tree::Tree> m_tree;  ///< the whole tree; nullopt until done()
};

}  // namespace qs::codec
