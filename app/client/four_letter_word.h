// Sends a four-letter word to a ZooKeeper server.
#pragma once

#include <QByteArray>
#include <functional>

#include "app/common/net/server_socket.h"

namespace qs::client {

/// The size limit for a response that lists sessions or ephemeral znodes.
inline constexpr qint64 MaxListingResponseBytes = 16 << 20;
/// The size limit for a response to srvr, which is normally below 1 KiB.
inline constexpr qint64 MaxSrvrResponseBytes = 64 << 10;

/// Returns the error message for a response of more than `maxBytes`.
QString responseTooLargeMessage(qint64 maxBytes);

/// Sends the word and calls `done` once, unless `context` is deleted first. `error` is the system's error message, or
/// empty if a response was received. A word that is not whitelisted still gets a response. A response larger than
/// `maxBytes` is discarded and reported as an error.
void sendFourLetterWord(const net::ServerEndpoint& endpoint, const std::optional<net::TlsOptions>& tls,
                        const QByteArray& word, qint64 maxBytes, QObject* context,
                        const std::function<void(const QByteArray& response, const QString& error)>& done);
/// Returns true if the response says that the word is not whitelisted in zoo.cfg.
inline bool isWhitelistRejection(const QByteArray& response) {
    return response.contains("not in the whitelist");
}

}  // namespace qs::client
