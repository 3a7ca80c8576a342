// Input line that shows the path of the chosen znode. The user can enter the path of another znode, with completion of
// names.
#pragma once

#include <QLineEdit>
#include <QStringListModel>
#include <functional>

#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

class PathBar : public QLineEdit {
    Q_OBJECT
public:
    /// `tree` returns the tree that is shown at the time of the call.
    explicit PathBar(std::function<const tree::Tree&()> tree, QWidget* parent = nullptr);

    /// Shows the path of the chosen znode, unless the user is typing a path.
    void showPath(const QString& path);
    /// Tells in a tooltip why the entered path cannot be chosen.
    void showError(const QString& message);

signals:
    void pathEntered(const std::string& path);
    void escapePressed();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void complete(const QString& typed);

    std::function<const tree::Tree&()> m_tree;
    QStringListModel m_names;
    QString m_shown;
};

}  // namespace qs::app
