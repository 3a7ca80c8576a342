// Shows a znode's stat, with links for its zxids and its ephemeral owner.
#pragma once

#include <QList>
#include <optional>
#include <string>

#include "app/gui/ui/widgets/stable_scroll_area.h"
#include "app/model/store/txn_notation.h"
#include "engine/zookeeper/tree/tree.h"

class QCheckBox;
class QFormLayout;
class QLabel;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::views {

class StatView : public ui::StableScrollArea {
    Q_OBJECT
public:
    explicit StatView(QWidget* parent = nullptr, model::TxnNotation notation = model::TxnNotation::Zxid);
    /// Shows the stat of `znode`, which is the znode at `path`. `znode` is null if nothing is selected or the znode has
    /// been deleted. `owner` describes the owner of an ephemeral znode.
    void setZnode(const std::string& path, const tree::Znode* znode, const QString& owner = {});

signals:
    /// `isChildChange` is true if the transaction changed the znode's children rather than the znode itself.
    void zxidClicked(Zxid zxid, bool isChildChange);
    void sessionClicked(SessionId session);

private:
    void updateRows();
    void openLink(const QString& link);

    const model::TxnNotation m_notation;
    std::string m_path;
    std::optional<tree::Znode> m_znode;
    QString m_owner;
    QLabel* m_empty;
    QFormLayout* m_form;
    QCheckBox* m_epoch;
    QList<std::pair<QLabel*, ui::WrappedLabel*>> m_rows;  ///< The label and value of each row. Rows are reused.
};

}  // namespace qs::views
