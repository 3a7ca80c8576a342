#include "app/gui/views/znodes/actions/typed_acl.h"

#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/znodes/client_text.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::views {

namespace {

/// Returns false if the scheme is not built into ZooKeeper, or if an address is not valid in IPv4.
bool isStandard(const tree::Acl& entry) {
    if (entry.scheme == "auth" || entry.scheme == "sasl" || entry.scheme == "x509") return true;

    std::size_t expansionBudget = 0;
    return tree::resolveAcl({entry}, {}, expansionBudget).has_value();
}

/// Returns what is wrong with the entry as a clause, or an empty string. Servers can have plug-ins for other schemes.
QString entryProblem(const tree::Acl& entry) {
    if (entry.scheme == "world" && entry.id != "anyone")
        return TypedAcl::tr("the only ID of the world scheme is anyone");
    if (entry.scheme != "auth" && entry.id.empty()) return TypedAcl::tr("the ID is missing");

    // Only some versions of ZooKeeper support IPv6.
    const bool isIpv4 = entry.scheme == "ip" && !std::ranges::contains(entry.id, ':');
    if (isIpv4 && !isStandard(entry)) return TypedAcl::tr("expected an address such as 10.0.0.1 or 10.0.0.0/8");

    if (model::hasPlainPassword(entry))
        return TypedAcl::tr("a digest ID is USER:HASH, with the hash of the password and not the password itself");
    return {};
}

TypedAcl invalidEntry(std::string_view text, const QString& problem) {
    return {.error = TypedAcl::tr("Invalid ACL entry \"%1\": %2.").arg(abbreviated(toQString(text)), problem)};
}

std::string_view withoutSeparators(std::string_view text) {
    return text.substr(std::min(text.find_first_not_of(", \t"), text.size()));
}

bool grants(const tree::Acl& entry, tree::AclPermission perm) {
    return (entry.perms & static_cast<std::int32_t>(perm)) != 0;
}

/// Returns true if an entry is known to grant the permission to a session with these identities. IP entries are
/// ignored, because the client's address as seen by the servers is unknown.
bool grantsSession(const std::vector<tree::Acl>& entries, const QStringList& identities,
                   tree::AclPermission permission) {
    return std::ranges::any_of(entries, [&](const tree::Acl& entry) {
        const bool namesUser = entry.scheme == "digest" || entry.scheme == "sasl";
        const bool namesMe = namesUser && identities.contains(toQString(entry.id));
        return (entry.scheme == "world" || entry.scheme == "auth" || namesMe) && grants(entry, permission);
    });
}

}  // namespace

QStringList userNamesOf(const QStringList& identities) {
    QStringList out = toStringList(identities, [](const QString& identity) { return identity.section(u':', 0, 0); });
    out.removeDuplicates();
    return out;
}

QString TypedAcl::whoIs(const tree::Acl& entry) {
    const QString id = abbreviated(toQString(entry.id), 200);
    if (entry.scheme == "world") return tr("Anyone");
    if (entry.scheme == "auth") return tr("The users you are signed in as");
    if (entry.scheme == "ip") return tr("Clients at %1").arg(id);
    if (entry.scheme == "digest") return tr("User %1").arg(id.section(u':', 0, 0));
    return abbreviated(toQString(entry.scheme)) + u':' + id;
}

QStringList TypedAcl::permissionNames() {
    return {tr("Create"), tr("Delete"), tr("Read"), tr("Write"), tr("Admin")};
}

QString TypedAcl::describe(const tree::Acl& entry) {
    QStringList allowed;
    for (int i = 0; const QString& name : permissionNames())
        if (grants(entry, tree::PermissionLetters[i++].second)) allowed << name;
    return tr("%1: %2").arg(whoIs(entry), allowed.isEmpty() ? tr("nothing") : allowed.join(tr(", ")));
}

TypedAcl checkedAcl(const tree::Acl& entry) {
    const QString problem = entryProblem(entry);
    return problem.isEmpty() ? TypedAcl{{entry}} : invalidEntry(tree::formatAcl({entry}), problem);
}

TypedAcl parseTypedAcl(const QString& text) {
    TypedAcl out;
    for (const QString& line : text.split(u'\n')) {
        const std::string bytes = line.trimmed().toStdString();
        for (std::string_view rest = withoutSeparators(bytes); !rest.empty(); rest = withoutSeparators(rest)) {
            const std::optional<tree::Acl> entry = tree::takeAclEntry(rest);
            if (!entry)
                return invalidEntry(
                    rest.substr(0, rest.find(',')),
                    TypedAcl::tr("expected SCHEME:ID:PERMISSIONS, with permissions from the letters cdrwa"));

            if (TypedAcl checked = checkedAcl(*entry); !checked.error.isEmpty()) return checked;
            out.entries.push_back(*entry);
        }
    }
    return out;
}

bool TypedAcl::locksOut(const QStringList& identities) const {
    return !grantsSession(entries, identities, tree::AclPermission::Read) &&
           !grantsSession(entries, identities, tree::AclPermission::Admin);
}

QString TypedAcl::warningFor(const QStringList& identities) const {
    if (const auto odd = std::ranges::find_if_not(entries, isStandard); odd != entries.end())
        return tr("The servers may reject \"%1\". Check its scheme and its ID.")
            .arg(abbreviated(toQString(tree::formatAcl({*odd}))));

    const bool hasAuth = std::ranges::contains(entries, "auth", &tree::Acl::scheme);
    if (hasAuth && identities.isEmpty())
        return tr("Sign in first. The auth scheme refers to the users you are signed in as.");
    if (hasAuth && userNamesOf(identities).size() < identities.size())
        return tr(
            "You entered several passwords for one user, and the auth scheme accepts all of them. Add "
            "the user with a password instead.");

    const auto grantsAdmin = [](const tree::Acl& entry) { return grants(entry, tree::AclPermission::Admin); };
    if (std::ranges::none_of(entries, grantsAdmin))
        return tr("No entry has Admin permission, so nobody will be able to change this ACL.");

    if (locksOut(identities))
        return tr("You may lose access, because you are not signed in as a user listed in the ACL.");
    if (!grantsSession(entries, identities, tree::AclPermission::Admin))
        return tr("You are not signed in as a user with Admin permission, so you may be unable to change this ACL.");

    // An entry that grants no more than the world entry suggests that the user meant to restrict access.
    const auto world = std::ranges::find(entries, "world", &tree::Acl::scheme);
    const auto addsNothing = [&world](const tree::Acl& entry) {
        return entry.scheme != "world" && (entry.perms & ~world->perms) == 0;
    };
    const auto idle = world == entries.end() ? world : std::ranges::find_if(entries, addsNothing);
    if (idle != entries.end())
        return tr("\"%1\" adds nothing to what anyone may do. To restrict access, remove \"Anyone\" or reduce its "
                  "permissions.")
            .arg(abbreviated(whoIs(*idle)));

    return {};
}

}  // namespace qs::views
