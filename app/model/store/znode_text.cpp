#include "app/model/store/znode_text.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <algorithm>
#include <array>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::model {

using namespace Qt::StringLiterals;

namespace {

constexpr int PreviewLength = 60;
constexpr qsizetype MaxAclLength = 2000;

QString htmlLink(const QString& target, const QString& text) {
    return u"<a href=\"%1\">%2</a>"_s.arg(target, text);
}

struct ZnodeText {
    Q_DECLARE_TR_FUNCTIONS(ZnodeText)
};

QString zxidLink(Zxid zxid, TxnNotation notation) {
    if (zxid == Zxid{}) return ZnodeText::tr("the initial tree");
    return htmlLink(u"zxid:"_s + toQString(zxid), txnIdPhrase(zxid, notation));
}

QString sessionLink(SessionId session) {
    return htmlLink(u"session:"_s + toQString(session), toQString(session));
}

}  // namespace

QString longZxidText(Zxid zxid) {
    return QStringLiteral("%1 (%2)").arg(toQString(zxid), toQString(toHex(zxid)));
}

QString timestampText(std::int64_t ms, bool asEpoch) {
    if (ms == 0) return ZnodeText::tr("before the first transaction");
    if (asEpoch) return ZnodeText::tr("%1 ms since 1970").arg(ms);
    return QDateTime::fromMSecsSinceEpoch(ms).toUTC().toString(u"yyyy-MM-dd HH:mm:ss.zzz 'UTC'"_s);
}

bool isPlainText(std::string_view bytes) {
    using namespace std::string_view_literals;
    // The text editor replaces or drops these characters, so data that contains them cannot be edited as text.
    constexpr std::array Lost{"\u00a0"sv, "\u2028"sv, "\u2029"sv, "\ufdd0"sv, "\ufdd1"sv};
    for (std::size_t at = 0; at < bytes.size(); ++at) {
        const auto byte = static_cast<unsigned char>(bytes[at]);
        const bool isControl = (byte < 0x20 && byte != '\n' && byte != '\t') || byte == 0x7f;
        if (isControl) return false;

        const bool mayStartLost = byte == 0xc2 || byte == 0xe2 || byte == 0xef;
        const auto isHere = [&](std::string_view lost) { return bytes.substr(at).starts_with(lost); };
        if (mayStartLost && std::ranges::any_of(Lost, isHere)) return false;
    }

    return !bytes.starts_with("\ufeff") && QByteArrayView(bytes).isValidUtf8();
}

QString contentPreview(const tree::Data& data) {
    if (data.size() == 0) return {};
    if (!isPlainText(*data)) return ZnodeText::tr("%n byte(s)", nullptr, int(data.size()));

    const QString begin = QString::fromUtf8((*data).substr(0, PreviewLength * 4UZ)).left(PreviewLength);
    const std::string_view rest = (*data).substr(static_cast<std::size_t>(begin.toUtf8().size()));
    const bool isAll = rest.find_first_not_of(" \t\n") == std::string_view::npos;
    return isAll ? begin.simplified() : begin.simplified() + u"…"_s;
}

QString toHexText(const std::string& bytes) {
    constexpr qsizetype LineLength = qsizetype{8} * 3;  // Each byte takes two digits and a separator.
    QString out = QString::fromLatin1(QByteArray::fromStdString(bytes).toHex(' '));
    for (qsizetype end = LineLength - 1; end < out.size(); end += LineLength)
        out[end] = u'\n';
    return out;
}

std::optional<std::string> fromHexText(const QString& text) {
    QByteArray digits = text.toLatin1().toLower();
    digits.removeIf([](char c) { return c == ' ' || c == '\n' || c == '\t'; });

    // fromHex() skips invalid characters and pads an incomplete byte, so only a round trip detects those.
    const QByteArray bytes = QByteArray::fromHex(digits);
    if (bytes.toHex() != digits) return std::nullopt;
    return bytes.toStdString();
}

namespace {

/// Formats an ACL as rich text. `acl` is null if the server did not return it. A long ACL is shown with one entry per
/// line.
QString aclAsRichText(const tree::AclList& acl) {
    if (!acl) return ZnodeText::tr("unknown", "an ACL");
    QString text = toQString(tree::formatAcl(*acl));
    if (text.size() > MaxNameLength) text = toWrappableText(toQString(tree::formatAcl(*acl, "\n")), MaxAclLength);
    return text.toHtmlEscaped().replace(u'\n', u"<br>"_s);
}

/// Describes when the znode will be deleted.
QString znodeLifetimeText(const tree::Znode& znode, const QString& owner) {
    switch (znode.kind) {
        case tree::ZnodeKind::Persistent:
            return ZnodeText::tr("until deleted (persistent)");
        case tree::ZnodeKind::Ephemeral:
            if (owner.isEmpty())
                return ZnodeText::tr("until session %1 ends (ephemeral)").arg(sessionLink(znode.owner));
            return ZnodeText::tr("until session %1 of %2 ends (ephemeral)")
                .arg(sessionLink(znode.owner), abbreviated(owner).toHtmlEscaped());
        case tree::ZnodeKind::Container:
            return ZnodeText::tr("until its last child is deleted (container)");
        case tree::ZnodeKind::Ttl:
            return ZnodeText::tr("until it has no children and is unmodified for %1 (TTL)")
                .arg(durationText(VirtualTime::ofMs(znode.ttlMs())));
    }
    return {};
}

}  // namespace

QList<StatLine> statLines(const tree::Znode& znode, bool epochTimes, const QString& owner, TxnNotation notation) {
    const tree::Stat stat = tree::statOf(znode);
    const auto changeText = [&](std::int64_t ms, Zxid zxid) {
        return ZnodeText::tr("%1 by %2").arg(timestampText(ms, epochTimes), zxidLink(zxid, notation));
    };

    const QString childCount = QString::number(stat.numChildren);
    const QString changed = ZnodeText::tr("%1, changed %n time(s), last by %2", nullptr, stat.cversion)
                                .arg(childCount, zxidLink(stat.pzxid, notation));
    // The root starts with one child and a cversion of -1.
    const QString unchanged = stat.numChildren == 0 ? ZnodeText::tr("none", "children") : childCount;

    return {
        {ZnodeText::tr("Data"), ZnodeText::tr("%n byte(s), version %1", nullptr, stat.dataLength).arg(stat.version)},
        {ZnodeText::tr("Created"), changeText(stat.ctimeMs, stat.czxid)},
        {ZnodeText::tr("Modified"), changeText(stat.mtimeMs, stat.mzxid)},
        {ZnodeText::tr("Children"), stat.cversion > 0 ? changed : unchanged},
        {ZnodeText::tr("ACL"),
         ZnodeText::tr("%1, version %2").arg(aclAsRichText(znode.acl), QString::number(stat.aversion))},
        {ZnodeText::tr("Lifetime"), znodeLifetimeText(znode, owner)}};
}

QString errorReasonText(tree::ErrorCode error) {
    using enum tree::ErrorCode;
    switch (error) {
        case BadVersion:
            return ZnodeText::tr("the znode's version does not match");
        case NoNode:
            return ZnodeText::tr("the znode does not exist");
        case NodeExists:
            return ZnodeText::tr("the znode already exists");
        case NotEmpty:
            return ZnodeText::tr("the znode has children");
        case NoChildrenForEphemerals:
            return ZnodeText::tr("an ephemeral znode cannot have children");
        case SessionExpired:
            return ZnodeText::tr("the session has expired");
        case NoAuth:
            return ZnodeText::tr("the ACL denies access to this client");
        case InvalidAcl:
            return ZnodeText::tr("the ACL has an unknown scheme or an invalid identity");
        case NoWatcher:
            return ZnodeText::tr("this client has no watch on that path");
        case SystemError:
            return ZnodeText::tr("the server reported an internal error");
        case RuntimeInconsistency:
            return ZnodeText::tr("an earlier operation of the same multi failed");
        case DataInconsistency:
            return ZnodeText::tr("the server found inconsistent data");
        case MarshallingError:
            return ZnodeText::tr("the server could not decode the request");
        case Unimplemented:
            return ZnodeText::tr("the server does not support this operation");
        case BadArguments:
            return ZnodeText::tr("the request has an invalid argument");
        case UnknownSession:
            return ZnodeText::tr("the server does not know the session");
        case NewConfigNoQuorum:
            return ZnodeText::tr("the new configuration has no quorum that is connected and up to date");
        case ReconfigInProgress:
            return ZnodeText::tr("another reconfiguration is in progress");
        case ApiError:
            return ZnodeText::tr("the server reported an API error");
        case InvalidCallback:
            return ZnodeText::tr("the client specified an invalid callback");
        case AuthFailed:
            return ZnodeText::tr("authentication failed");
        case SessionMoved:
            return ZnodeText::tr("the session moved to another server");
        case NotReadOnly:
            return ZnodeText::tr("the server is in read-only mode");
        case EphemeralOnLocalSession:
            return ZnodeText::tr("a local session cannot create ephemeral znodes");
        case RequestTimeout:
            return ZnodeText::tr("the request timed out");
        case ReconfigDisabled:
            return ZnodeText::tr("reconfiguration is disabled");
        case SessionClosedRequireSaslAuth:
            return ZnodeText::tr("the server requires SASL authentication");
        case QuotaExceeded:
            return ZnodeText::tr("the quota of the subtree would be exceeded");
        case Throttled:
            return ZnodeText::tr("the server was overloaded and dropped the request");
        case Ok:
            break;
    }

    // Client libraries report these two codes, so they are not part of the enumeration.
    constexpr tree::ErrorCode ConnectionLoss{-4};
    constexpr tree::ErrorCode OperationTimeout{-7};
    if (error == ConnectionLoss) return ZnodeText::tr("the connection was lost");
    if (error == OperationTimeout) return ZnodeText::tr("the request timed out");
    return toQString(tree::toString(error));
}

QString watchTypeText(tree::WatchKind kind) {
    using enum tree::WatchKind;
    switch (kind) {
        case DataWatch:
            return ZnodeText::tr("one-time data");
        case ExistsWatch:
            return ZnodeText::tr("one-time exists");
        case ChildWatch:
            return ZnodeText::tr("one-time child");
        case Persistent:
            return ZnodeText::tr("persistent");
        case PersistentRecursive:
            return ZnodeText::tr("persistent recursive");
    }
    return {};
}

}  // namespace qs::model
