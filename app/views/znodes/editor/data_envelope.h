// How text is stored in a znode: its character encoding, and the compression around it. The editor works on the
// content, which is uncompressed UTF-8, and restores the envelope when it saves.
#pragma once

#include <QByteArray>
#include <QList>
#include <optional>
#include <string>
#include <string_view>

namespace qs::app {

enum class Compression { None, Gzip, Zlib };

struct DataEnvelope {
    Compression compression = Compression::None;
    QByteArray encoding = {};  ///< One of textEncodings(), or empty for UTF-8.

    bool operator==(const DataEnvelope&) const = default;
};

/// Returns the names of the encodings besides UTF-8 that this build of Qt supports.
const QList<QByteArray>& textEncodings();

/// Returns the compression that the header of the data suggests. The rest of the data is not checked.
Compression compressionOf(std::string_view bytes);
/// Returns the decompressed data, or nullopt if it is not exactly one gzip or zlib stream, or is too large to show.
std::optional<std::string> decompress(std::string_view bytes);

/// Returns the content, or nullopt if the bytes do not have this envelope or decoding them would lose information.
std::optional<std::string> unwrap(const std::string& bytes, const DataEnvelope& envelope);
/// The inverse of unwrap(). Returns nullopt if the encoding lacks a character of `content`.
std::optional<std::string> wrap(const std::string& content, const DataEnvelope& envelope);

}  // namespace qs::app
