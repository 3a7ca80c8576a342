// Generates the secrets from which session passwords are derived.
#pragma once

#include <QByteArray>
#include <QRandomGenerator>
#include <array>
#include <string>

namespace qs {

/// Returns 256 bits from the operating system's random source, in hexadecimal.
inline std::string randomSecret() {
    std::array<quint32, 8> words{};
    QRandomGenerator::system()->generate(words.begin(), words.end());
    return QByteArray(reinterpret_cast<const char*>(words.data()), sizeof words).toHex().toStdString();
}

}  // namespace qs
