// An ACL as an editable table. Each row is an entry, with a check box for each permission and an icon that removes it.
#pragma once

#include "app/gui/ui/widgets/table_model.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::views {

class AclModel : public ui::TableModel {
    Q_OBJECT
public:
    enum Column { Who, FirstPermission, Remove = 6 };

    static constexpr int UserRole = Qt::UserRole;  ///< The name of the user, if the row has a password.

    AclModel(std::vector<tree::Acl> entries, QObject* parent);

    const std::vector<tree::Acl>& entries() const { return m_entries; }
    /// Appends the entry, unless one with the same scheme and ID is listed. That one gets the entry's permissions only
    /// with `replacesPermissions`. Returns the row.
    int add(const tree::Acl& entry, bool replacesPermissions);
    void setId(int row, const std::string& id);
    void remove(int row);
    /// Gives each masked entry the hash that its user has in `stored`.
    void revealHashes(std::vector<tree::Acl> stored);

    QVariant data(const QModelIndex& index, int role) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;

signals:
    void edited();

private:
    std::size_t size() const override { return m_entries.size(); }

    std::vector<tree::Acl> m_entries;
};

}  // namespace qs::views
