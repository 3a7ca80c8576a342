// The character encodings of text in znodes. The editor works on UTF-8, and restores the encoding when it saves.
#pragma once

#include <QByteArray>
#include <QList>
#include <optional>
#include <string>

namespace qs::views {

/// Returns the names of the encodings besides UTF-8 that this build of Qt supports.
const QList<QByteArray>& textEncodings();

/// Converts from one of textEncodings(), or from UTF-8 if `encoding` is empty. Returns nullopt if that would lose
/// information.
std::optional<std::string> decodeText(const std::string& bytes, const QByteArray& encoding);
/// The inverse of decodeText(). Returns nullopt if the encoding lacks a character of `utf8`.
std::optional<std::string> encodeText(const std::string& utf8, const QByteArray& encoding);

}  // namespace qs::views
