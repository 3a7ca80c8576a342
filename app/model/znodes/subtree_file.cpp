#include "app/model/znodes/subtree_file.h"

#include <fmt/ranges.h>
#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <algorithm>
#include <charconv>
#include <map>

#include "app/common/save_file.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/znodes/client_text.h"
#include "app/model/znodes/json_keys.h"
#include "engine/base/format.h"
#include "engine/base/io/output_file.h"
#include "engine/trace/command/tokens.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::model {

using namespace Qt::StringLiterals;

namespace {

constexpr auto FormatName = "quorumscope-znodes"_L1;
/// A reader rejects a key that it does not know, so a new key needs a new version.
constexpr int FormatVersion = 1;
constexpr std::pair<tree::ZnodeKind, const char*> Kinds[] = {{tree::ZnodeKind::Persistent, "persistent"},
                                                             {tree::ZnodeKind::Ephemeral, "ephemeral"},
                                                             {tree::ZnodeKind::Container, "container"},
                                                             {tree::ZnodeKind::Ttl, "ttl"}};

struct ExportText {
    Q_DECLARE_TR_FUNCTIONS(ExportText)
};

/// Returns a sequence counter that is higher than the numbers of the children in `tree`. A client reads a znode's stat
/// before its children, so the stat does not count the children that were created in between.
std::uint32_t sequenceAfterChildren(const tree::Tree& tree, const std::string& path) {
    constexpr std::size_t SuffixLength = 10;
    const tree::Znode& parent = *tree.find(path);
    auto out = static_cast<std::uint32_t>(parent.cversion);
    if (parent.childCount == 0) return out;

    tree.forEachChild(path, [&](std::string_view name, const tree::Znode& child) {
        if (child.czxid <= parent.pzxid || name.size() < SuffixLength) return true;
        const char* end = name.data() + name.size();
        std::uint32_t number = 0;
        const bool hasSuffix = std::from_chars(end - SuffixLength, end, number).ptr == end;
        if (hasSuffix) out = std::max(out, number + 1);
        return true;
    });
    return out;
}

/// Limits the total size of all copies of the root path. The file stores the path once, but an import repeats it in the
/// request for every znode.
Result<void> checkExpandedPaths(const SubtreeFile& file) {
    constexpr std::size_t MaxRootMiB = 64;
    const std::size_t count = file.znodes.size() + file.unreadablePaths.size();
    if (file.rootPath.size() * count <= MaxRootMiB << 20U) return {};
    return Error{"root", "the expanded paths exceed the limit of " + std::to_string(MaxRootMiB) + " MiB"};
}

QJsonValue aclValue(const std::vector<tree::Acl>& acl) {
    // Other programs read these files too, and may split the text at commas.
    const QString text = toQString(tree::formatAcl(acl));
    const bool isSimple = text.count(u',') + 1 == std::ssize(acl) && !text.contains(u'"');
    if (isSimple && hasTextForm(acl)) return text;

    QJsonArray entries;
    for (const tree::Acl& entry : acl) {
        entries.append(QJsonObject{
            {u"scheme"_s, toQString(entry.scheme)}, {u"id"_s, toQString(entry.id)}, {u"perms"_s, entry.perms}});
    }
    return entries;
}

QJsonObject znodeValue(const SubtreeZnode& znode) {
    QJsonObject out{{u"path"_s, toQString(znode.path)}, {u"data"_s, dataJson(znode.data)}};
    if (*znode.acl != *tree::openAcl()) out[u"acl"_s] = aclValue(*znode.acl);
    for (const auto& [kind, name] : Kinds) {
        if (kind == znode.kind && kind != tree::ZnodeKind::Persistent) out[u"kind"_s] = QString::fromLatin1(name);
    }
    if (znode.kind == tree::ZnodeKind::Ttl) out[u"ttlMs"_s] = static_cast<qint64>(znode.ttlMs);
    if (znode.sequence > 0) out[u"sequence"_s] = qint64{znode.sequence};
    if (znode.quota) out[u"quota"_s] = toQString(*znode.quota);
    return out;
}

/// Returns what is wrong with the first key that is not in `known`, or nullopt if there is none. A misspelled key would
/// otherwise get its default, and the default ACL is open.
std::optional<std::string> findUnknownKey(const QJsonObject& object, std::initializer_list<std::string_view> known) {
    for (const QString& key : object.keys()) {
        const std::string name = key.toStdString();
        if (!std::ranges::contains(known, name))
            return fmt::format("unknown key {}; expected one of: {}", command::quote(name), fmt::join(known, ", "));
    }
    return std::nullopt;
}

/// Parses one znode. problem() returns the first error, or an empty string on success.
class ZnodeReader {
public:
    explicit ZnodeReader(const QJsonValue& value) : m_value(value.toObject()) {
        if (!value.isObject()) fail("expected an object");
    }
    const std::string& problem() const { return m_problem; }

    SubtreeZnode read() {
        checkKeys(m_value, {"path", "data", "acl", "kind", "ttlMs", "sequence", "quota"});

        SubtreeZnode out;
        out.path = m_value.value("path"_L1).toString().toStdString();
        const bool hasPath = m_value.value("path"_L1).isString();
        const char* pathError = out.path.empty() ? nullptr : tree::validatePath(out.path);
        if (!hasPath || out.path == "/") fail("expected \"path\": \"\" for the root, or \"/a/b\"");
        if (pathError) fail(std::string("invalid path: ") + pathError);

        out.data = data();
        out.acl = acl();
        out.kind = kind();
        if (out.kind == tree::ZnodeKind::Ttl) out.ttlMs = ttl();
        if (!m_value.value("ttlMs"_L1).isDouble() && m_value.contains("ttlMs"_L1))
            fail("expected \"ttlMs\" to be a number");
        out.sequence = sequence();
        out.quota = quota();
        return out;
    }

private:
    void fail(const std::string& text) {
        if (m_problem.empty()) m_problem = text;
    }

    void checkKeys(const QJsonObject& object, std::initializer_list<std::string_view> known) {
        if (const auto problem = findUnknownKey(object, known)) fail(*problem);
    }

    tree::Data data() {
        const QJsonValue value = m_value.value("data"_L1);
        if (value.isNull() || value.isUndefined()) return nullptr;

        const QJsonObject object = value.toObject();
        checkKeys(object, {"text", "base64"});
        if (object.size() > 1) fail("expected \"data\" to have either \"text\" or \"base64\"");

        if (object.value("text"_L1).isString()) return tree::Data(object.value("text"_L1).toString().toStdString());
        const QByteArray encoded = object.value("base64"_L1).toString().toLatin1();
        const auto decoded = QByteArray::fromBase64Encoding(encoded, QByteArray::AbortOnBase64DecodingErrors);
        if (!object.value("base64"_L1).isString() || !decoded) {
            fail("expected \"data\" to be null, {\"text\": ...} or {\"base64\": ...}");
            return nullptr;
        }
        return tree::Data((*decoded).toStdString());
    }

    /// The inverse of aclValue(). Returns nullopt if the value is malformed.
    std::optional<std::vector<tree::Acl>> aclOfValue(const QJsonValue& value) {
        if (!value.isArray()) return tree::parseAcl(value.toString().toStdString());

        std::vector<tree::Acl> out;
        const QJsonArray entries = value.toArray();
        for (const QJsonValue entry : entries) {
            checkKeys(entry.toObject(), {"scheme", "id", "perms"});
            const QJsonValue scheme = entry["scheme"_L1];
            const QJsonValue id = entry["id"_L1];
            const QJsonValue perms = entry["perms"_L1];
            const bool hasIntegerPerms = perms.isDouble() && perms.toInt() == perms.toDouble();
            if (!scheme.isString() || !id.isString() || !hasIntegerPerms) return std::nullopt;
            out.push_back({perms.toInt(), scheme.toString().toStdString(), id.toString().toStdString()});
        }
        if (out.empty()) return std::nullopt;
        return out;
    }

    tree::AclList acl() {
        const QJsonValue value = m_value.value("acl"_L1);
        if (value.isUndefined()) return tree::openAcl();

        auto parsed = aclOfValue(value);
        if (!parsed) {
            fail("expected \"acl\" in a form such as world:anyone:r");
            return tree::openAcl();
        }
        // A server never stores this scheme. It would grant access to whoever imports the file.
        if (std::ranges::contains(*parsed, "auth", &tree::Acl::scheme))
            fail("the ACL scheme \"auth\" names no user; use an entry such as digest:USER:HASH:cdrwa");
        return tree::makeAcl(std::move(*parsed));
    }

    tree::ZnodeKind kind() {
        const QJsonValue value = m_value.value("kind"_L1);
        if (value.isUndefined()) return tree::ZnodeKind::Persistent;
        for (const auto& [kind, name] : Kinds) {
            if (value.toString() == QLatin1StringView(name)) return kind;
        }
        fail("expected \"kind\" to be persistent, ephemeral, container or ttl");
        return tree::ZnodeKind::Persistent;
    }

    std::int64_t ttl() {
        const auto ms = m_value.value("ttlMs"_L1).toInteger();
        if (ms < 1 || ms > tree::MaxTtlMs)
            fail("expected \"ttlMs\" to be between 1 and " + std::to_string(tree::MaxTtlMs));
        return ms;
    }

    std::uint32_t sequence() {
        const QJsonValue value = m_value.value("sequence"_L1);
        const qint64 number = value.isUndefined() ? 0 : value.toInteger(-1);
        if (number < 0 || number > UINT32_MAX)
            fail("expected \"sequence\" to be between 0 and " + std::to_string(UINT32_MAX));
        return static_cast<std::uint32_t>(number);
    }

    std::optional<std::string> quota() {
        const QJsonValue value = m_value.value("quota"_L1);
        if (value.isUndefined()) return std::nullopt;
        if (!value.isString()) fail("expected \"quota\" to be a string");
        return value.toString().toStdString();
    }

    QJsonObject m_value;
    std::string m_problem;
};

Error znodeError(qsizetype index, const std::string& text) {
    return {"znodes[" + std::to_string(index) + "]", text};
}

/// Returns the counter that a parent needs to continue after this child, or 0 if the child does not look sequential.
/// A larger suffix is more likely a timestamp.
std::uint32_t sequenceAfter(const std::string& childPath) {
    static const QRegularExpression suffix(uR"(0000\d{6}\z)"_s);
    const auto match = suffix.match(toQString(childPath));
    return match.hasMatch() ? match.captured().toUInt() + 1 : 0;
}

/// Parses the "znodes" field. Fails if a znode is malformed, the first znode is not the root, a child precedes its
/// parent, or a path is duplicated.
Result<std::vector<SubtreeZnode>> readZnodes(const QJsonArray& array) {
    std::vector<SubtreeZnode> out;
    std::map<std::string, qsizetype> indexByPath;
    for (qsizetype i = 0; i < array.size(); ++i) {
        ZnodeReader reader(array[i]);
        SubtreeZnode znode = reader.read();
        if (!reader.problem().empty()) return znodeError(i, reader.problem());
        if (i == 0 && !znode.path.empty()) return znodeError(i, "the first znode must be the root, with path \"\"");
        if (i > 0) {
            const auto slash = znode.path.rfind('/');
            const auto parent = indexByPath.find(znode.path.substr(0, slash));
            if (slash == std::string::npos || parent == indexByPath.end())
                return znodeError(i, "the parent must be listed before its children");

            // Files that other programs have written have no counters.
            std::uint32_t& sequence = out[static_cast<std::size_t>(parent->second)].sequence;
            if (array[parent->second]["sequence"_L1].isUndefined())
                sequence = std::max(sequence, sequenceAfter(znode.path));
        }
        if (!indexByPath.emplace(znode.path, i).second) return znodeError(i, "duplicate path");
        out.push_back(std::move(znode));
    }
    return out;
}

/// Checks the format and the version first, because a newer file can have any keys.
Result<void> checkOuterObject(const QJsonObject& document) {
    const qint64 version = document.value("version"_L1).toInteger();
    if (document.value("format"_L1).toString() != FormatName || version < 1)
        return Error{"line 1", "not a version 1 znode export file"};
    if (version > FormatVersion) {
        return plainError(ExportText::tr("a newer release wrote this export in format version %1, but Quorumscope %2 "
                                         "reads only version %3; upgrade Quorumscope")
                              .arg(version)
                              .arg(QLatin1StringView(QS_VERSION))
                              .arg(FormatVersion));
    }

    const auto unknown = findUnknownKey(
        document, {"format", "version", "root", "zxid", "hasKinds", "hasQuotas", "unreadable", "znodes"});
    if (unknown) return Error{"top level", *unknown};

    constexpr std::tuple<const char*, QJsonValue::Type, const char*> Types[] = {
        {"zxid", QJsonValue::String, "expected a string such as \"1:17\""},
        {"hasKinds", QJsonValue::Bool, "expected true or false"},
        {"hasQuotas", QJsonValue::Bool, "expected true or false"},
        {"unreadable", QJsonValue::Array, "expected an array of paths"},
        {"znodes", QJsonValue::Array, "expected an array of znodes"}};
    for (const auto& [key, type, problem] : Types) {
        const QJsonValue value = document.value(QLatin1StringView(key));
        if (!value.isUndefined() && value.type() != type) return Error{key, problem};
    }
    return {};
}

}  // namespace

Result<SubtreeFile> exportSubtree(const tree::Tree& tree, const std::string& path, EnsembleAccess access) {
    const QString shownPath = toQString(path);
    if (access.reserves(path))
        return plainError(ExportText::tr("%1 belongs to the server, and cannot be exported.").arg(shownPath));
    if (!tree.find(path)) return plainError(ExportText::tr("%1 no longer exists.").arg(shownPath));

    SubtreeFile out{.rootPath = path,
                    .zxid = tree.lastZxid(),
                    .znodes = {},
                    .hasKinds = access.isTraced,
                    .hasQuotas = !access.hasChroot};
    out.znodes = subtreeOf(tree, path, [&](const std::string& each) {
        if (access.reserves(each)) return true;
        const tree::AclList& acl = tree.find(each)->acl;
        const bool isMasked = !access.isTraced && std::ranges::any_of(*acl, isMaskedEntry);
        const bool isUnreadable = isMasked || acl == tree::unknownAcl();
        if (isUnreadable) out.unreadablePaths.emplace_back(relativePath(path, each));
        return isUnreadable;
    });
    if (out.znodes.empty()) return plainError(unreadableLines(out).first());

    for (SubtreeZnode& znode : out.znodes) {
        const std::string absolute = resolvePath(path, znode.path);
        if (znode.acl->empty()) znode.acl = tree::openAcl();  // Both permit everything, but only one can be set.
        if (!access.isTraced) znode.sequence = sequenceAfterChildren(tree, absolute);
        if (out.hasQuotas) znode.quota = quotaOf(tree, absolute);
    }
    return out;
}

QStringList unreadableLines(const SubtreeFile& file) {
    QStringList out;
    for (const std::string& path : file.unreadablePaths) {
        out << ExportText::tr("%1: this client cannot read the data or the complete ACL")
                   .arg(toQString(resolvePath(file.rootPath, path)));
    }
    return out;
}

QStringList uncheckedLines(const SubtreeFile& file) {
    QStringList out;
    if (!file.hasKinds) {
        out << ExportText::tr(
            "Not checked: servers do not report which znodes are containers or have a TTL. "
            "Any such znodes were exported as persistent.");
    }
    if (!file.hasQuotas) out << ExportText::tr("Not checked: quotas cannot be read through a chroot.");
    return out;
}

std::optional<std::string> quotaOf(const tree::Tree& tree, const std::string& path) {
    const tree::Znode* limits = tree.find(tree::quotaLimitsPath(path));
    if (!limits) return std::nullopt;
    return std::string(*limits->data);
}

bool hasTextForm(const std::vector<tree::Acl>& acl) {
    return acl == *tree::openAcl() || tree::parseAcl(tree::formatAcl(acl)) == acl;
}

QJsonValue dataJson(const tree::Data& data) {
    if (!data) return QJsonValue::Null;

    const QByteArray bytes((*data).data(), static_cast<qsizetype>(data.size()));
    const QString text = QString::fromUtf8(bytes);
    const bool isText = text.toUtf8() == bytes && !text.contains(QChar::Null);
    return isText ? QJsonObject{{u"text"_s, text}} : QJsonObject{{u"base64"_s, QString::fromLatin1(bytes.toBase64())}};
}

Result<QByteArray> serializeSubtree(const SubtreeFile& file) {
    QS_TRY(checkExpandedPaths(file));

    QJsonArray znodes;
    for (const SubtreeZnode& znode : file.znodes)
        znodes.append(znodeValue(znode));
    QJsonArray unreadable;
    for (const std::string& path : file.unreadablePaths)
        unreadable.append(toQString(path));

    const QJsonObject document{{u"format"_s, QString(FormatName)},    {u"version"_s, FormatVersion},
                               {u"root"_s, toQString(file.rootPath)}, {u"zxid"_s, toQString(file.zxid)},
                               {u"hasKinds"_s, file.hasKinds},        {u"hasQuotas"_s, file.hasQuotas},
                               {u"unreadable"_s, unreadable},         {u"znodes"_s, znodes}};
    QByteArray bytes = QJsonDocument(document).toJson();
    if (static_cast<std::size_t>(bytes.size()) <= MaxSubtreeFileBytes) return bytes;
    return plainError(ExportText::tr("The export would exceed the limit of %1 MiB. Export smaller subtrees.")
                          .arg(MaxSubtreeFileBytes >> 20U));
}

Result<void> saveExport(const QString& file, QByteArrayView bytes) {
    return saveFile(file, bytes, io::FileAccess::OwnerOnly);
}

Result<SubtreeFile> parseSubtree(const QByteArray& bytes) {
    QJsonParseError error;
    const QJsonObject document = QJsonDocument::fromJson(bytes, &error).object();
    if (error.error != QJsonParseError::NoError) {
        const auto line = bytes.left(error.offset).count('\n') + 1;
        return Error{"line " + std::to_string(line), error.errorString().toStdString()};
    }
    QS_TRY(checkOuterObject(document));
    QS_TRY(checkUniqueKeys(toStringView(bytes)));

    SubtreeFile out;
    out.rootPath = document.value("root"_L1).toString().toStdString();
    if (tree::validatePath(out.rootPath)) return Error{"root", "expected a valid znode path"};
    out.zxid = parseZxid(document.value("zxid"_L1).toString().toStdString()).value_or(Zxid{});

    auto znodes = readZnodes(document.value("znodes"_L1).toArray());
    QS_TRY(znodes);
    out.znodes = std::move(znodes).value();
    if (out.znodes.empty()) return Error{"znodes", "expected at least one znode"};

    out.hasKinds = document.value("hasKinds"_L1).toBool(true);
    out.hasQuotas = document.value("hasQuotas"_L1).toBool(true);
    const QJsonArray unreadable = document.value("unreadable"_L1).toArray();
    for (const QJsonValue value : unreadable) {
        const std::string& path = out.unreadablePaths.emplace_back(value.toString().toStdString());
        if (path == "/" || tree::validatePath(path)) return Error{"unreadable", "expected paths such as \"/a/b\""};
    }

    QS_TRY(checkExpandedPaths(out));
    return out;
}

}  // namespace qs::model
