#include "engine/base/utf8.h"

namespace qs {

namespace {

/// Returns the length of the multibyte sequence that starts with `lead`, or 0 if `lead` is not a valid lead byte.
std::size_t sequenceLength(unsigned char lead) {
    if (lead >= 0xc2 && lead <= 0xdf) return 2;
    if (lead >= 0xe0 && lead <= 0xef) return 3;
    if (lead >= 0xf0 && lead <= 0xf4) return 4;
    return 0;
}

/// Whether `second` may follow `lead`. This excludes overlong forms, surrogates and values above U+10FFFF.
bool isValidSecondByte(unsigned char lead, unsigned char second) {
    switch (lead) {
        case 0xe0:
            return second >= 0xa0;
        case 0xed:
            return second <= 0x9f;
        case 0xf0:
            return second >= 0x90;
        case 0xf4:
            return second <= 0x8f;
        default:
            return true;
    }
}

}  // namespace

std::optional<std::size_t> findInvalidUtf8(std::string_view text) {
    for (std::size_t i = 0; i < text.size();) {
        const auto lead = static_cast<unsigned char>(text[i]);
        if (lead < 0x80) {  // Fast path for ASCII, which makes up most of the input.
            ++i;
            continue;
        }
        const std::size_t length = sequenceLength(lead);
        if (length == 0 || i + length > text.size()) return i;
        for (std::size_t k = 1; k < length; ++k) {
            const auto byte = static_cast<unsigned char>(text[i + k]);
            if (byte < 0x80 || byte > 0xbf || (k == 1 && !isValidSecondByte(lead, byte))) return i;
        }
        i += length;
    }
    return std::nullopt;
}

}  // namespace qs
