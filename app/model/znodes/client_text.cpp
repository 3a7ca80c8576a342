#include "app/model/znodes/client_text.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

#include "app/common/strings/to_qstring.h"
#include "app/model/store/znode_text.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::model {

QString rejectionReason(const command::ClientRequest& request, tree::ErrorCode error) {
    // BadVersion implies a concurrent write, because the GUI always sends the version that it last read.
    if (error == tree::ErrorCode::BadVersion)
        return QCoreApplication::translate("Rejection", "another client has modified the znode");
    if (request.verb != command::ClientVerb::Create || error != tree::ErrorCode::NoNode) return errorReasonText(error);

    const std::string parent(tree::parentPath(request.path));
    return QCoreApplication::translate("Rejection", "the parent %1 does not exist").arg(toQString(parent));
}

bool isMaskedEntry(const tree::Acl& entry) {
    return entry.scheme == "digest" && entry.id.ends_with(":x");
}

bool hasPlainPassword(const tree::Acl& entry) {
    if (entry.scheme != "digest") return false;

    const QByteArray hash = toQString(entry.id).section(u':', 1).toUtf8();
    const auto bytes = QByteArray::fromBase64Encoding(hash, QByteArray::AbortOnBase64DecodingErrors);
    constexpr std::array Lengths{20, 32, 64};  // The digest lengths in bytes of SHA-1, SHA-256 and SHA-512.
    return !bytes || !std::ranges::contains(Lengths, bytes.decoded.size());
}

void addIdentity(QStringList& identities, const std::string& userAndPassword) {
    const QString identity = toQString(tree::digestIdentity(userAndPassword));
    identities.removeAll(identity);
    identities << identity;
}

}  // namespace qs::model
