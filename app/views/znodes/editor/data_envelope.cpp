#include "app/views/znodes/editor/data_envelope.h"

#include <libdeflate.h>

#include <QStringConverter>
#include <memory>

namespace qs::app {

namespace {

/// Limits the decompressed size, because a small value can expand to a thousand times its size.
constexpr std::size_t MaxDecompressedBytes = std::size_t{2} * 1024 * 1024;
/// A byte order mark is kept as a character, so that it survives a round trip.
constexpr auto ConverterFlags = QStringConverter::Flag::Stateless | QStringConverter::Flag::ConvertInitialBom;

QString decode(const std::string& bytes, const QByteArray& encoding) {
    return QStringDecoder(encoding.constData(), ConverterFlags).decode(bytes);
}

std::string encode(const QString& text, const QByteArray& encoding) {
    return QByteArray(QStringEncoder(encoding.constData(), ConverterFlags).encode(text)).toStdString();
}

std::string compress(const std::string& content, Compression compression) {
    constexpr int Level = 6;  // the default of zlib and of Java
    const std::unique_ptr<libdeflate_compressor, decltype(&libdeflate_free_compressor)> compressor(
        libdeflate_alloc_compressor(Level), libdeflate_free_compressor);
    std::string out(libdeflate_gzip_compress_bound(compressor.get(), content.size()), '\0');
    const auto run = compression == Compression::Gzip ? libdeflate_gzip_compress : libdeflate_zlib_compress;
    out.resize(run(compressor.get(), content.data(), content.size(), out.data(), out.size()));
    return out;
}

}  // namespace

const QList<QByteArray>& textEncodings() {
    static const QList<QByteArray> supported = [] {
        QList<QByteArray> out{"UTF-16BE", "UTF-16LE", "ISO-8859-1", "windows-1252", "windows-1251",
                              "GB18030",  "Big5",     "Shift_JIS",  "EUC-KR"};
        out.removeIf([](const QByteArray& name) { return !QStringDecoder(name.constData()).isValid(); });
        return out;
    }();
    return supported;
}

/// Source: RFC 1952, section 2.3, and RFC 1950, section 2.2.
Compression compressionOf(std::string_view bytes) {
    if (bytes.starts_with("\x1f\x8b\x08")) return Compression::Gzip;
    if (bytes.size() < 2) return Compression::None;
    const unsigned header = static_cast<unsigned char>(bytes[0]) * 256U + static_cast<unsigned char>(bytes[1]);
    return (header & 0x8f00U) == 0x0800 && header % 31 == 0 ? Compression::Zlib : Compression::None;
}

std::optional<std::string> decompress(std::string_view bytes) {
    const Compression compression = compressionOf(bytes);
    if (compression == Compression::None) return std::nullopt;
    const std::unique_ptr<libdeflate_decompressor, decltype(&libdeflate_free_decompressor)> decompressor(
        libdeflate_alloc_decompressor(), libdeflate_free_decompressor);
    // The buffer is not initialized, so its unused pages cost nothing.
    const auto out = std::make_unique_for_overwrite<char[]>(MaxDecompressedBytes);
    const auto run = compression == Compression::Gzip ? libdeflate_gzip_decompress_ex : libdeflate_zlib_decompress_ex;
    std::size_t consumed = 0;
    std::size_t size = 0;
    const libdeflate_result status =
        run(decompressor.get(), bytes.data(), bytes.size(), out.get(), MaxDecompressedBytes, &consumed, &size);
    if (status != LIBDEFLATE_SUCCESS || consumed != bytes.size()) return std::nullopt;
    return std::string(out.get(), size);
}

std::optional<std::string> unwrap(const std::string& bytes, const DataEnvelope& envelope) {
    std::optional<std::string> stored = envelope.compression == Compression::None ? bytes : decompress(bytes);
    if (!stored || envelope.encoding.isEmpty()) return stored;
    const QString text = decode(*stored, envelope.encoding);
    return encode(text, envelope.encoding) == *stored ? std::optional(text.toStdString()) : std::nullopt;
}

std::optional<std::string> wrap(const std::string& content, const DataEnvelope& envelope) {
    std::string stored = content;
    if (!envelope.encoding.isEmpty()) {
        const QString text = QString::fromStdString(content);
        stored = encode(text, envelope.encoding);
        if (decode(stored, envelope.encoding) != text) return std::nullopt;
    }
    return envelope.compression == Compression::None ? stored : compress(stored, envelope.compression);
}

}  // namespace qs::app
