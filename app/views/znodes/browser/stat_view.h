// The stat of a znode in words, with its zxids and the owner of an ephemeral as links.
#pragma once

#include <QList>
#include <optional>
#include <string>

#include "app/ui/widgets/stable_scroll_area.h"
#include "engine/zookeeper/tree/tree.h"

class QCheckBox;
class QFormLayout;
class QLabel;

namespace qs::app {

class WrappedLabel;

class StatView : public StableScrollArea {
    Q_OBJECT
public:
    explicit StatView(QWidget* parent = nullptr);
    /// `znode`: the chosen znode, which is `path`; null: no znode is chosen, or the chosen one is gone. `owner`: as
    /// for statLines().
    void setZnode(const std::string& path, const tree::Znode* znode, const QString& owner = {});

signals:
    /// `isChildChange`: the transaction changed the children of the znode, and not the znode itself.
    void zxidClicked(Zxid zxid, bool isChildChange);
    void sessionClicked(SessionId session);

private:
    void updateRows();
    void openLink(const QString& link);

    std::string m_path;
    std::optional<tree::Znode> m_znode;
    QString m_owner;
    QLabel* m_empty;
    QFormLayout* m_form;
    QCheckBox* m_epoch;
    QList<std::pair<QLabel*, WrappedLabel*>> m_rows;  ///< label and text of each line; rows are kept for reuse
};

}  // namespace qs::app
