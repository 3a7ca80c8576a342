#include "engine/zookeeper/tree/data.h"

#include <libdeflate.h>

#include <cstring>
#include <limits>
#include <new>

#include "engine/base/check.h"
#include "engine/base/shared.h"

namespace qs::tree {

namespace {

/// The minimum data size for which the CRC-32 is cached. Without the cache, updating the tree digest would reread the
/// data on every change to the znode or its children.
constexpr std::size_t MinCachedBytes = 16UZ * 1024;

/// Multiplies two polynomials modulo the CRC-32 polynomial. The highest bit is the coefficient of x^0.
std::uint32_t product(std::uint32_t a, std::uint32_t b) {
    constexpr std::uint32_t Polynomial = 0xedb88320;
    std::uint32_t out = 0;
    for (int bit = 31; bit >= 0; --bit) {
        out ^= b & (0U - ((a >> bit) & 1U));  // branchless, because the branches would be unpredictable
        b = (b >> 1U) ^ (Polynomial & (0U - (b & 1U)));
    }
    return out;
}

/// The cached checksum, stored after the bytes of large data.
struct Checksum {
    std::uint32_t crc32;
    /// The polynomial x^(8 * size). When this data is appended, the CRC-32 of the preceding bytes is multiplied by it.
    std::uint32_t shift;
};

Checksum checksumOf(std::string_view bytes) {
    Checksum out{libdeflate_crc32(0, bytes.data(), bytes.size()), 1U << 31U};
    std::uint32_t power = 1U << 23U;  // x^8
    for (std::size_t left = bytes.size(); left > 0; left >>= 1U) {
        if ((left & 1U) != 0) out.shift = product(out.shift, power);
        power = product(power, power);
    }
    return out;
}

std::size_t checksumSize(std::size_t size) {
    return size < MinCachedBytes ? 0 : sizeof(Checksum);
}

}  // namespace

/// The header of an allocation. It is followed by the bytes and, for large data, by a Checksum.
struct Data::Blob {
    RefCount refCount;
    std::uint32_t size;
    char* bytes() { return reinterpret_cast<char*>(this + 1); }
};

Data::Data(std::string_view bytes) {
    QS_CHECK(bytes.size() <= std::numeric_limits<std::uint32_t>::max());
    m_blob = new (::operator new(sizeof(Blob) + bytes.size() + checksumSize(bytes.size())))
        Blob{{}, static_cast<std::uint32_t>(bytes.size())};
    if (!bytes.empty()) std::memcpy(m_blob->bytes(), bytes.data(), bytes.size());
    if (bytes.size() < MinCachedBytes) return;
    const Checksum checksum = checksumOf(bytes);
    std::memcpy(m_blob->bytes() + bytes.size(), &checksum, sizeof checksum);
}

std::uint32_t Data::extendCrc32(std::uint32_t crc) const {
    const std::string_view bytes = **this;
    if (bytes.empty()) return crc;
    if (bytes.size() < MinCachedBytes) return libdeflate_crc32(crc, bytes.data(), bytes.size());
    Checksum checksum{};
    std::memcpy(&checksum, bytes.data() + bytes.size(), sizeof checksum);
    return product(checksum.shift, crc) ^ checksum.crc32;
}

Data::Data(const Data& other) : m_blob(other.m_blob) {
    if (m_blob) m_blob->refCount.ref();
}

void Data::release() {
    if (!m_blob->refCount.release()) return;
    m_blob->~Blob();
    ::operator delete(m_blob);
}

std::string_view Data::operator*() const {
    return m_blob ? std::string_view(m_blob->bytes(), m_blob->size) : std::string_view();
}

}  // namespace qs::tree
