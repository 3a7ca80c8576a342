#include "engine/zookeeper/codec/gzip.h"

#include <libdeflate.h>

#include <memory>

#include "engine/base/little_endian.h"

namespace qs::codec {

Result<std::string> gunzip(std::string_view file) {
    constexpr std::size_t MinFileSize = 18;            // The combined size of the gzip header and trailer.
    constexpr std::size_t MaxCompressionRatio = 1032;  // The highest ratio that DEFLATE can achieve.
    const Error damaged{{}, "corrupt or truncated gzip file"};
    if (file.size() < MinFileSize) return damaged;
    // The uncompressed size, which gzip stores little-endian in the last four bytes.
    const std::size_t size = readLittleEndian(file.substr(file.size() - 4));
    if (size / MaxCompressionRatio > file.size()) return damaged;
    // The size in a truncated file is arbitrary, so the buffer is not initialized. Its unused pages then cost nothing.
    const auto out = std::make_unique_for_overwrite<char[]>(size);
    const std::unique_ptr<libdeflate_decompressor, decltype(&libdeflate_free_decompressor)> decompressor(
        libdeflate_alloc_decompressor(), libdeflate_free_decompressor);
    const libdeflate_result status =
        libdeflate_gzip_decompress(decompressor.get(), file.data(), file.size(), out.get(), size, nullptr);
    if (status != LIBDEFLATE_SUCCESS) return damaged;
    return std::string(out.get(), size);
}

}  // namespace qs::codec
