// The certificate and key files for mutual TLS authentication with an ensemble.
#pragma once

#include <QString>

#include "app/common/net/server_socket.h"

namespace qs::client {

struct TlsFiles {
    bool enabled = false;        ///< the address refers to the servers' secureClientPort
    QString caCertificatesPath;  ///< trusted CA certificates (PEM); empty to use the system's
    QString certificatePath;     ///< optional client certificate (PEM, or PKCS #12 with its key)
    QString keyPath;             ///< private key (PEM); empty if it is in the certificate file
    bool verifyHostname = true;  ///< reject certificates that do not match the host name
    bool operator==(const TlsFiles&) const = default;
};

struct TlsLoadResult {
    net::TlsOptions tls;
    /// An error message that starts with the file name, or empty if all files were loaded.
    QString error;
};
/// Loads the files. `passphrase` is empty if the key is not encrypted. Requires `files.enabled`.
TlsLoadResult loadTls(const TlsFiles& files, const QString& passphrase);

}  // namespace qs::client
