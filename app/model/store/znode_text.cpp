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
        const auto u = static_cast<unsigned char>(bytes[at]);
        if ((u < 0x20 && u != '\n' && u != '\t') || u == 0x7f) return false;
        const auto isHere = [&](std::string_view lost) { return bytes.substr(at).starts_with(lost); };
        if ((u == 0xc2 || u == 0xe2 || u == 0xef) && std::ranges::any_of(Lost, isHere)) return false;
    }
    return !bytes.starts_with("\ufeff") && QByteArrayView(bytes).isValidUtf8();
}

QString contentPreview(const tree::Data& data) {
    if (data.size() == 0) return {};
    if (!isPlainText(*data)) return ZnodeText::tr("%n byte(s)", nullptr, int(data.size()));
    const QString begin = QString::fromUtf8((*data).substr(0, PreviewLength * std::size_t{4})).left(PreviewLength);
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
    const auto isGap = [](QChar c) { return c == u' ' || c == u'\n' || c == u'\t'; };
    const auto hexDigit = [](QChar c) {
        const int letter = c.unicode() | 0x20;
        return c >= u'0' && c <= u'9' ? c.unicode() - '0' : letter >= 'a' && letter <= 'f' ? letter - 'a' + 10 : -1;
    };
    std::string out(static_cast<std::size_t>(text.size() / 2), '\0');
    char* next = out.data();
    for (const QChar* at = text.begin(); at != text.end(); ++at) {
        if (isGap(*at)) continue;
        const int high = hexDigit(*at);
        for (++at; at != text.end() && isGap(*at);)
            ++at;
        const int low = at == text.end() ? -1 : hexDigit(*at);
        if (high < 0 || low < 0) return std::nullopt;
        *next++ = static_cast<char>(high * 16 + low);
    }
    out.resize(static_cast<std::size_t>(next - out.data()));
    return out;
}

namespace {

/// Formats an ACL as rich text. `acl` is null if the server did not return it. A long ACL is shown with one entry per
/// line.
QString aclAsRichText(const tree::AclList& acl) {
    if (!acl) return ZnodeText::tr("unknown", "an ACL");
    QString text = toQString(tree::formatAcl(*acl));
    if (text.size() > MaxNameLength) text = toWrappableText(text.replace(u',', u'\n'), MaxAclLength);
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
    const QLocale locale = QLocale::c();
    const auto number = [&locale](std::int32_t n) { return locale.toString(n); };
    QList<StatLine> lines;
    lines.append({ZnodeText::tr("Data"),
                  ZnodeText::tr("%n byte(s), version %1", nullptr, stat.dataLength).arg(number(stat.version))});
    lines.append(
        {ZnodeText::tr("Created"),
         ZnodeText::tr("%1 by %2").arg(timestampText(stat.ctimeMs, epochTimes), zxidLink(stat.czxid, notation))});
    lines.append(
        {ZnodeText::tr("Modified"),
         ZnodeText::tr("%1 by %2").arg(timestampText(stat.mtimeMs, epochTimes), zxidLink(stat.mzxid, notation))});
    const QString children = ZnodeText::tr("%1, changed %n time(s), last by %2", nullptr, stat.cversion)
                                 .arg(number(stat.numChildren), zxidLink(stat.pzxid, notation));
    // The root starts with one child and a cversion of -1.
    const QString unchanged = stat.numChildren == 0 ? ZnodeText::tr("none", "children") : number(stat.numChildren);
    lines.append({ZnodeText::tr("Children"), stat.cversion > 0 ? children : unchanged});
    lines.append(
        {ZnodeText::tr("ACL"), ZnodeText::tr("%1, version %2").arg(aclAsRichText(znode.acl), number(stat.aversion))});
    lines.append({ZnodeText::tr("Lifetime"), znodeLifetimeText(znode, owner)});
    return lines;
}

QString errorReasonText(tree::ErrorCode error) {
    switch (error) {
        case tree::ErrorCode::BadVersion:
            return ZnodeText::tr("the znode's version does not match");
        case tree::ErrorCode::NoNode:
            return ZnodeText::tr("the znode does not exist");
        case tree::ErrorCode::NodeExists:
            return ZnodeText::tr("the znode already exists");
        case tree::ErrorCode::NotEmpty:
            return ZnodeText::tr("the znode has children");
        case tree::ErrorCode::NoChildrenForEphemerals:
            return ZnodeText::tr("an ephemeral znode cannot have children");
        case tree::ErrorCode::SessionExpired:
            return ZnodeText::tr("the session has expired");
        case tree::ErrorCode::NoAuth:
            return ZnodeText::tr("the ACL denies access to this client");
        case tree::ErrorCode::InvalidAcl:
            return ZnodeText::tr("the ACL has an unknown scheme or an invalid identity");
        case tree::ErrorCode::NoWatcher:
            return ZnodeText::tr("this client has no watch on that path");
        case tree::ErrorCode::SystemError:
            return ZnodeText::tr("the server reported an internal error");
        case tree::ErrorCode::RuntimeInconsistency:
            return ZnodeText::tr("an earlier operation of the same multi failed");
        case tree::ErrorCode::DataInconsistency:
            return ZnodeText::tr("the server found inconsistent data");
        case tree::ErrorCode::MarshallingError:
            return ZnodeText::tr("the server could not decode the request");
        case tree::ErrorCode::Unimplemented:
            return ZnodeText::tr("the server does not support this operation");
        case tree::ErrorCode::BadArguments:
            return ZnodeText::tr("the request has an invalid argument");
        case tree::ErrorCode::UnknownSession:
            return ZnodeText::tr("the server does not know the session");
        case tree::ErrorCode::NewConfigNoQuorum:
            return ZnodeText::tr("the new configuration has no quorum that is connected and up to date");
        case tree::ErrorCode::ReconfigInProgress:
            return ZnodeText::tr("another reconfiguration is in progress");
        case tree::ErrorCode::ApiError:
            return ZnodeText::tr("the server reported an API error");
        case tree::ErrorCode::InvalidCallback:
            return ZnodeText::tr("the client specified an invalid callback");
        case tree::ErrorCode::AuthFailed:
            return ZnodeText::tr("authentication failed");
        case tree::ErrorCode::SessionMoved:
            return ZnodeText::tr("the session moved to another server");
        case tree::ErrorCode::NotReadOnly:
            return ZnodeText::tr("the server is in read-only mode");
        case tree::ErrorCode::EphemeralOnLocalSession:
            return ZnodeText::tr("a local session cannot create ephemeral znodes");
        case tree::ErrorCode::RequestTimeout:
            return ZnodeText::tr("the request timed out");
        case tree::ErrorCode::ReconfigDisabled:
            return ZnodeText::tr("reconfiguration is disabled");
        case tree::ErrorCode::SessionClosedRequireSaslAuth:
            return ZnodeText::tr("the server requires SASL authentication");
        case tree::ErrorCode::QuotaExceeded:
            return ZnodeText::tr("the quota of the subtree would be exceeded");
        case tree::ErrorCode::Throttled:
            return ZnodeText::tr("the server was overloaded and dropped the request");
        case tree::ErrorCode::Ok:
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
    switch (kind) {
        case tree::WatchKind::DataWatch:
            return ZnodeText::tr("one-time data");
        case tree::WatchKind::ExistsWatch:
            return ZnodeText::tr("one-time exists");
        case tree::WatchKind::ChildWatch:
            return ZnodeText::tr("one-time child");
        case tree::WatchKind::Persistent:
            return ZnodeText::tr("persistent");
        case tree::WatchKind::PersistentRecursive:
            return ZnodeText::tr("persistent recursive");
    }
    return {};
}

}  // namespace qs::model
