// A line edit that shows the path of the selected znode. The user can type another path, with name completion.
#pragma once

#include <QLineEdit>
#include <QStringListModel>
#include <functional>

#include "engine/zookeeper/tree/tree.h"

namespace qs::views {

class PathBar : public QLineEdit {
    Q_OBJECT
public:
    /// `tree` returns the currently displayed tree.
    explicit PathBar(std::function<const tree::Tree&()> tree, QWidget* parent = nullptr);

    /// Shows the path of the selected znode, unless the user is typing.
    void showPath(const QString& path);
    /// Shows a tooltip that explains why the entered path was rejected.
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

}  // namespace qs::views
