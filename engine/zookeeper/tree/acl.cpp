#include "engine/zookeeper/tree/acl.h"

#include <nettle/base64.h>
#include <nettle/nettle-meta.h>
#include <nettle/sha1.h>
#include <nettle/sha2.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <functional>
#include <tuple>
#include <utility>

#include "engine/base/parse_integer.h"
#include "engine/base/rng.h"
#include "engine/zookeeper/tree/nettle_digest.h"

namespace qs::tree {

namespace {

using namespace std::string_view_literals;
using Address = std::uint32_t;

/// Parses "a.b.c.d"; nullopt for any other text, IPv6 included.
std::optional<Address> parseAddress(std::string_view text) {
    Address out = 0;
    for (int part = 0; part < 4; ++part) {
        unsigned value = 0;
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
        if (error != std::errc{} || value > 255) return std::nullopt;
        text.remove_prefix(static_cast<std::size_t>(end - text.data()));
        out = (out << 8) | value;
        if (part == 3) break;
        if (text.empty() || text.front() != '.') return std::nullopt;
        text.remove_prefix(1);
    }
    return text.empty() ? std::optional(out) : std::nullopt;
}

struct Network {
    Address address = 0;
    Address mask = 0;
    bool contains(Address other) const { return (other & mask) == (address & mask); }
};

Address maskOf(unsigned bits) {
    return bits == 0 ? 0 : ~Address{0} << (32 - bits);
}

/// Parses "a.b.c.d" or "a.b.c.d/bits"; nullopt for any other text.
std::optional<Network> parseNetwork(std::string_view text) {
    // Limit the length, because an address padded with many leading zeros would slow down every permission check.
    constexpr std::size_t MaxLength = 32;
    if (text.size() > MaxLength) return std::nullopt;
    const auto slash = text.find('/');
    const auto address = parseAddress(text.substr(0, slash));
    if (!address) return std::nullopt;
    const auto bits = slash == std::string_view::npos ? 32U : parseInteger<unsigned>(text.substr(slash + 1));
    if (!bits || *bits > 32) return std::nullopt;
    return Network{*address, maskOf(*bits)};
}

bool inNetwork(const std::string& address, const std::string& network) {
    const auto a = parseAddress(address);
    const auto n = parseNetwork(network);
    return a && n && n->contains(*a);
}

bool matches(const Identity& identities, const Acl& acl) {
    if (identities.scheme != acl.scheme) return false;
    return acl.scheme == "ip" ? inNetwork(identities.id, acl.id) : identities.id == acl.id;
}

bool isSuper(const Identities& identities) {
    return std::ranges::any_of(identities, [](const Identity& w) { return w.scheme == SuperuserScheme; });
}

/// Whether the entry grants `perm` to the caller. `matchesCaller(entry)` decides for all schemes except `world`.
template <class F>
bool grants(const Acl& entry, AclPermission perm, const F& matchesCaller) {
    if ((entry.perms & static_cast<std::int32_t>(perm)) == 0) return false;
    return entry.scheme == "world"sv ? entry.id == "anyone"sv : matchesCaller(entry);
}

constexpr std::size_t MinIndexedEntries = 64;  ///< shorter ACLs have no index
constexpr std::uint64_t PositionMask = 0xffffffff;

std::uint64_t keyOf(std::string_view id) {
    return std::hash<std::string_view>()(id) & ~PositionMask;
}

std::uint64_t keyOf(Network network) {
    return mixHash(mixHash(0, network.mask), network.address & network.mask) & ~PositionMask;
}

/// Builds the lookup index of an ACL, in the format described for AclEntries::index.
std::vector<std::uint64_t> indexOf(const std::vector<Acl>& list) {
    std::vector<std::uint64_t> out;
    out.reserve(list.size());
    for (const Acl& each : list) {
        const auto network = each.scheme == "ip"sv ? parseNetwork(each.id) : std::nullopt;
        out.push_back((network ? keyOf(*network) : keyOf(each.id)) | out.size());
    }
    std::ranges::sort(out);
    return out;
}

/// Removes index entries that grant nothing beyond earlier entries for the same identity or network. An ACL can list
/// one identity thousands of times by varying unused permission bits or the spelling of a network.
void dropRedundant(std::vector<std::uint64_t>& index, const std::vector<Acl>& list) {
    using Named = std::tuple<std::string_view, std::string_view, Address, Address>;
    // The permissions that earlier entries with the same hash key have granted.
    std::map<Named, std::int32_t> granted;
    std::uint64_t key = 0;
    std::size_t kept = 0;
    for (std::size_t at = 0; at < index.size(); ++at) {
        const bool isFirst = std::exchange(key, index[at] | PositionMask) != (index[at] | PositionMask);
        const bool isLast = at + 1 == index.size() || index[at + 1] > key;
        if (isFirst) granted.clear();
        if (!isFirst || !isLast) {
            const Acl& entry = list[index[at] & PositionMask];
            const auto network = entry.scheme == "ip"sv ? parseNetwork(entry.id) : std::nullopt;
            std::int32_t& perms =
                granted[network ? Named{entry.scheme, {}, network->address & network->mask, network->mask}
                                : Named{entry.scheme, entry.id, 0, 0}];
            if (!isFirst && (entry.perms & AllPermissions & ~perms) == 0) continue;
            perms |= entry.perms;
        }
        index[kept++] = index[at];
    }
    index.resize(kept);
}

/// Whether an indexed ACL grants `perm`. An address is looked up once for each of the 33 possible prefix lengths.
bool indexGrants(const AclEntries& list, AclPermission perm, const Identities& identities) {
    const auto grantsTo = [&](const Identity& w, std::uint64_t key) {
        const auto isMatch = [&w](const Acl& entry) { return matches(w, entry); };
        for (auto it = std::ranges::lower_bound(list.index, key); it != list.index.end() && *it <= (key | PositionMask);
             ++it)
            if (grants(list[*it & PositionMask], perm, isMatch)) return true;
        return false;
    };
    if (grantsTo({}, keyOf("anyone"))) return true;
    return std::ranges::any_of(identities, [&](const Identity& w) {
        if (w.scheme != "ip"sv) return grantsTo(w, keyOf(w.id));
        const auto address = parseAddress(w.id);
        for (unsigned bits = 0; address && bits <= 32; ++bits)
            if (grantsTo(w, keyOf(Network{*address, maskOf(bits)}))) return true;
        return false;
    });
}

/// Returns the ID and scheme of an entry or identity.
template <class Named>
std::pair<std::string_view, std::string_view> nameOf(const Named& named) {
    return {named.id, named.scheme};
}

bool validId(const Acl& a) {
    if (a.scheme == "world"sv) return a.id == "anyone"sv;
    if (a.scheme == "digest"sv) {
        const std::size_t colon = a.id.find(':');
        return colon != std::string::npos && colon + 1 < a.id.size() && a.id.find(':', colon + 1) == std::string::npos;
    }
    if (a.scheme == "ip"sv) return parseNetwork(a.id).has_value();
    return false;
}

/// Removes duplicate entries, comparing only those with equal hashes.
void removeDuplicates(std::vector<Acl>& list) {
    if (list.size() < 2) return;
    std::vector<std::uint64_t> index = indexOf(list);
    const auto contentOf = [&](std::uint64_t each) {
        const Acl& entry = list[each & PositionMask];
        return std::tie(entry.id, entry.perms, entry.scheme);
    };
    std::vector<bool> isRepeated(list.size());
    for (auto first = index.begin(); first != index.end();) {
        const auto end =
            std::find_if(first, index.end(), [&](std::uint64_t each) { return each > (*first | PositionMask); });
        if (end - first > 1) std::stable_sort(first, end, [&](auto a, auto b) { return contentOf(a) < contentOf(b); });
        while (++first != end)
            isRepeated[*first & PositionMask] = contentOf(*first) == contentOf(first[-1]);
    }
    std::erase_if(list, [&](const Acl& each) { return isRepeated[static_cast<std::size_t>(&each - list.data())]; });
}

const nettle_hash& nettleHashOf(PasswordHashAlgorithm hash) {
    if (hash == PasswordHashAlgorithm::Sha1) return nettle_sha1;
    if (hash == PasswordHashAlgorithm::Sha256) return nettle_sha256;
    return nettle_sha512;
}

}  // namespace

AclEntries::AclEntries(std::vector<Acl> entries) : vector(std::move(entries)) {
    if (size() < MinIndexedEntries) return;
    index = indexOf(*this);
    dropRedundant(index, *this);
}

const AclList& unknownAcl() {
    static const AclList list = makeAcl({{0, "world", "anyone"}});
    return list;
}

const AclList& readOnlyAcl() {
    static const AclList list = makeAcl({{static_cast<std::int32_t>(AclPermission::Read), "world", "anyone"}});
    return list;
}

bool permits(const AclList& acl, AclPermission perm, const Identities& identities) {
    if (acl == openAcl() || acl->empty() || isSuper(identities)) return true;
    if (!acl->index.empty()) return indexGrants(*acl, perm, identities);
    const auto isMatch = [&](const Acl& a) {
        return std::ranges::any_of(identities, [&](const Identity& w) { return matches(w, a); });
    };
    return std::ranges::any_of(*acl, [&](const Acl& a) { return grants(a, perm, isMatch); });
}

bool PermissionCache::permits(const AclList& acl, AclPermission perm, const Identities& identities) {
    if (!isWorthCaching(acl, identities)) return tree::permits(acl, perm, identities);
    if (m_cache.empty()) index(identities);
    const auto [known, isNew] = m_cache.try_emplace({&*acl, perm}, CacheEntry{acl, false});
    if (!isNew) return known->second.permitted;
    if (!acl->index.empty() || isSuper(identities)) {
        m_entriesExamined += MinIndexedEntries + identities.size();
        return known->second.permitted = tree::permits(acl, perm, identities);
    }
    m_entriesExamined += acl->size();
    const auto isMatch = [&](const Acl& a) { return matchesCaller(a, identities); };
    return known->second.permitted = std::ranges::any_of(*acl, [&](const Acl& a) { return grants(a, perm, isMatch); });
}

void PermissionCache::index(const Identities& identities) {
    for (std::size_t i = 0; i < identities.size(); ++i) {
        m_byId.push_back(i);
        const auto address = identities[i].scheme == "ip" ? parseAddress(identities[i].id) : std::nullopt;
        if (address) m_addresses.push_back(*address);
    }
    std::ranges::sort(m_byId, {}, [&](std::size_t i) { return nameOf(identities[i]); });
}

bool PermissionCache::matchesCaller(const Acl& entry, const Identities& identities) const {
    if (entry.scheme != "ip")
        return std::ranges::binary_search(m_byId, nameOf(entry), {},
                                          [&](std::size_t i) { return nameOf(identities[i]); });
    const auto network = parseNetwork(entry.id);
    return network && std::ranges::any_of(m_addresses, [&](Address each) { return network->contains(each); });
}

std::size_t authExpansionSize(const Identities& identities) {
    constexpr std::size_t FixedBytes = 12;  // The size of an entry's permissions field and two length fields.
    std::size_t out = 0;
    for (const Identity& w : identities)
        if (w.scheme == "digest") out += FixedBytes + w.scheme.size() + w.id.size();
    return out;
}

std::optional<std::vector<Acl>> resolveAcl(const std::vector<Acl>& acl, const Identities& identities,
                                           std::size_t& budget) {
    std::vector<Acl> out;
    out.reserve(acl.size());
    for (const Acl& a : acl) {
        if (a.scheme != "auth"sv) {
            if (!validId(a)) return std::nullopt;
            out.push_back(a);
            continue;
        }
        const std::size_t more = authExpansionSize(identities);
        if (more == 0 || more > budget) return std::nullopt;
        budget -= more;
        for (const Identity& w : identities)
            if (w.scheme == "digest") out.push_back({a.perms, w.scheme, w.id});
    }
    if (out.empty()) return std::nullopt;
    removeDuplicates(out);
    return out;
}

std::string digestIdentity(std::string_view userAndPassword, PasswordHashAlgorithm hash) {
    const std::string_view user = userAndPassword.substr(0, userAndPassword.find(':'));
    const nettle_hash& kind = nettleHashOf(hash);
    union {
        sha1_ctx sha1;
        sha256_ctx sha256;
        sha512_ctx sha512;
    } state;
    kind.init(&state);
    kind.update(&state, userAndPassword.size(), reinterpret_cast<const unsigned char*>(userAndPassword.data()));
    std::array<unsigned char, SHA512_DIGEST_SIZE> bytes{};
    finishDigest(kind.digest, state, kind.digest_size, bytes.data());
    std::array<char, BASE64_ENCODE_RAW_LENGTH(SHA512_DIGEST_SIZE)> text{};
    base64_encode_raw(text.data(), kind.digest_size, bytes.data());
    return std::string(user) + ":" + std::string(text.data(), BASE64_ENCODE_RAW_LENGTH(kind.digest_size));
}

std::vector<Acl> maskDigests(const std::vector<Acl>& acl) {
    std::vector<Acl> out = acl;
    for (Acl& a : out) {
        if (a.scheme == "digest") a.id = a.id.substr(0, a.id.find(':')) + ":x";
    }
    return out;
}

}  // namespace qs::tree
