// Asks a ZooKeeper server for one of its four-letter words.
#pragma once

#include <QByteArray>
#include <functional>

#include "app/backend/net/server_socket.h"

namespace qs::app {

/// The size limit for a response that lists sessions or ephemeral znodes.
inline constexpr qint64 MaxListingBytes = 16 << 20;
/// The size limit for a response to srvr, which is normally below 1 KiB.
inline constexpr qint64 MaxStatusBytes = 64 << 10;

/// Returns the error message for a response of more than `maxBytes`.
QString responseTooLarge(qint64 maxBytes);

/// Calls `done` once, unless `context` is deleted before. `problem`: the reason that there is no answer, in the words
/// of the system; empty: there is one. A server that does not allow the word answers with a sentence that says so.
/// A response of more than `maxBytes` is discarded, and `problem` is responseTooLarge().
void sendFourLetterWord(const ServerEndpoint& endpoint, const std::optional<Tls>& tls, const QByteArray& word,
                        qint64 maxBytes, QObject* context,
                        const std::function<void(const QByteArray& response, const QString& error)>& done);
/// Whether the answer says that zoo.cfg does not allow the word.
inline bool isForbidden(const QByteArray& response) {
    return response.contains("not in the whitelist");
}

}  // namespace qs::app
