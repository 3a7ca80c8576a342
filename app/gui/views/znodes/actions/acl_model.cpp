#include "app/gui/views/znodes/actions/acl_model.h"

#include <ranges>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/views/znodes/actions/typed_acl.h"
#include "app/model/znodes/client_text.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::views {

namespace {

/// Returns the permission's bit, or 0 if the column shows no permission.
std::int32_t permissionIn(int column) {
    if (column < AclModel::FirstPermission || column >= AclModel::Remove) return 0;
    return static_cast<std::int32_t>(tree::PermissionLetters[column - AclModel::FirstPermission].second);
}

}  // namespace

AclModel::AclModel(std::vector<tree::Acl> entries, QObject* parent)
    : TableModel(QStringList(tr("Who")) + TypedAcl::permissionNames() << QString(), parent),
      m_entries(std::move(entries)) {}

int AclModel::add(const tree::Acl& entry, bool replacesPermissions) {
    auto listed = std::ranges::find_if(
        m_entries, [&](const tree::Acl& each) { return each.scheme == entry.scheme && each.id == entry.id; });

    beginResetModel();
    if (listed == m_entries.end()) listed = m_entries.insert(listed, entry);
    if (replacesPermissions) *listed = entry;
    endResetModel();

    emit edited();
    return static_cast<int>(listed - m_entries.begin());
}

void AclModel::setId(int row, const std::string& id) {
    m_entries.at(static_cast<std::size_t>(row)).id = id;
    emit dataChanged(index(row, Who), index(row, Who));
    emit edited();
}

void AclModel::remove(int row) {
    beginRemoveRows({}, row, row);
    m_entries.erase(m_entries.begin() + row);
    endRemoveRows();
    emit edited();
}

void AclModel::revealHashes(std::vector<tree::Acl> stored) {
    for (tree::Acl& entry : m_entries | std::views::filter(model::isMaskedEntry)) {
        const std::string user = entry.id.substr(0, entry.id.size() - 1);
        const auto found = std::ranges::find_if(
            stored, [&](const tree::Acl& each) { return each.scheme == entry.scheme && each.id.starts_with(user); });
        if (found == stored.end()) continue;

        entry.id = found->id;
        stored.erase(found);  // A user can be listed with several passwords.
    }
}

QVariant AclModel::data(const QModelIndex& index, int role) const {
    const tree::Acl& entry = m_entries.at(static_cast<std::size_t>(index.row()));
    if (role == UserRole) return entry.scheme == "digest" ? toQString(entry.id).section(u':', 0, 0) : QString();

    if (const std::int32_t permission = permissionIn(index.column())) {
        if (role != Qt::CheckStateRole) return {};
        return (entry.perms & permission) != 0 ? Qt::Checked : Qt::Unchecked;
    }

    if (index.column() == Who) {
        if (role == Qt::DisplayRole) return TypedAcl::whoIs(entry);
        if (role == Qt::ToolTipRole) return toQString(tree::formatAcl({entry}));
        return {};
    }

    if (role == Qt::DecorationRole) return ui::lineIcon(ui::Icon::Close);
    if (role == Qt::ToolTipRole || role == Qt::AccessibleTextRole) return tr("Remove this entry (Delete)");
    return {};
}

bool AclModel::setData(const QModelIndex& index, const QVariant& value, int /*role*/) {
    std::int32_t& permissions = m_entries.at(static_cast<std::size_t>(index.row())).perms;
    permissions &= ~permissionIn(index.column());
    if (value.toBool()) permissions |= permissionIn(index.column());

    emit dataChanged(index, index);
    emit edited();
    return true;
}

Qt::ItemFlags AclModel::flags(const QModelIndex& index) const {
    return TableModel::flags(index).setFlag(Qt::ItemIsUserCheckable, permissionIn(index.column()) != 0);
}

}  // namespace qs::views

#include "moc_acl_model.cpp"
