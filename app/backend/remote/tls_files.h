// The files by which a client and the servers of an ensemble prove who they are over TLS.
#pragma once

#include <QString>

#include "app/backend/net/server_socket.h"

namespace qs::app {

struct TlsFiles {
    bool enabled = false;        ///< the servers speak TLS: the address names their secureClientPort
    QString caCertificates;      ///< certificates that the client trusts, as PEM; empty: those of the system
    QString certificate;         ///< of this client, as PEM, or with its key as PKCS #12; empty: none
    QString key;                 ///< of that certificate, as PEM; empty: it stands in the same file
    bool verifyHostname = true;  ///< as in Tls
    bool operator==(const TlsFiles&) const = default;
};

struct LoadedTls {
    Tls tls;
    /// Why a file is of no use, with its name, as the beginning of a sentence; empty: all were read.
    QString error;
};
/// Reads the files. `passphrase`: of the key; empty: it has none. Requires: `files.enabled`.
LoadedTls loadTls(const TlsFiles& files, const QString& passphrase);

}  // namespace qs::app
