#include "engine/zookeeper/tree/content_hash.h"

#include <bit>
#include <cstring>

#include "engine/base/rng.h"

namespace qs::tree {

namespace {

/// Reads eight bytes at a time for speed, because each traced getData hashes up to a megabyte of data.
std::uint64_t bigEndian(const char* bytes) {
    std::uint64_t word = 0;
    std::memcpy(&word, bytes, sizeof word);
    return std::endian::native == std::endian::little ? std::byteswap(word) : word;
}

}  // namespace

void ContentHash::addNumber(std::int64_t value) {
    m_hash = mixHash(m_hash, static_cast<std::uint64_t>(value));
}

void ContentHash::addText(std::string_view text) {
    addNumber(static_cast<std::int64_t>(text.size()));
    std::uint64_t word = 0;
    for (; text.size() >= sizeof word; text.remove_prefix(sizeof word)) {
        word = bigEndian(text.data());
        addNumber(static_cast<std::int64_t>(word));
    }
    for (const char c : text)
        word = (word << 8) | static_cast<unsigned char>(c);
    addNumber(static_cast<std::int64_t>(word));
}

void ContentHash::addData(const Data& data) {
    addNumber(data ? 1 : 0);
    if (data) addText(*data);
}

void ContentHash::addStat(const Stat& s) {
    addNumber(static_cast<std::int64_t>(s.czxid.value));
    addNumber(static_cast<std::int64_t>(s.mzxid.value));
    addNumber(static_cast<std::int64_t>(s.pzxid.value));
    addNumber(s.ctimeMs);
    addNumber(s.mtimeMs);
    addNumber(s.version);
    addNumber(s.cversion);
    addNumber(s.aversion);
    addNumber(s.ephemeralOwner.value);
    addNumber(s.dataLength);
    addNumber(s.numChildren);
}

void ContentHash::addAcl(const std::vector<Acl>& acl) {
    addNumber(static_cast<std::int64_t>(acl.size()));
    for (const Acl& a : acl) {
        addNumber(a.perms);
        addText(a.scheme);
        addText(a.id);
    }
}

void ContentHash::addChildNames(std::uint64_t sum, std::size_t count) {
    addNumber(static_cast<std::int64_t>(sum));
    addNumber(static_cast<std::int64_t>(count));
}

void ContentHash::addMultiResult(ErrorCode error, bool failed, std::string_view path, const Stat* s) {
    addNumber(static_cast<std::int64_t>(error));
    addNumber(failed ? 1 : 0);
    if (failed) return;
    addText(path);
    if (s) addStat(*s);
}

std::uint64_t nameHash(std::string_view name) {
    ContentHash h;
    h.addText(name);
    return h.value();
}

std::uint64_t identityHash(std::string_view scheme, std::string_view id) {
    ContentHash h;
    h.addText(scheme);
    h.addText(id);
    return h.value();
}

std::uint64_t superuserHash() {
    static const std::uint64_t hash = identityHash(SuperuserScheme, "");
    return hash;
}

}  // namespace qs::tree
