// The dialog that lists keyboard shortcuts (F1): those of the menus, read from the menus themselves, and the keys of
// single views.
#pragma once

#include <QDialog>

class QMenuBar;
class QVBoxLayout;

namespace qs::app {

class PresenterMode;

class ShortcutsDialog : public QDialog {
    Q_OBJECT
public:
    using KeyList = QList<std::pair<QString, QString>>;  ///< pairs of a key and its meaning

    explicit ShortcutsDialog(QWidget* parent);

    /// Adds the sections for the menus, the views and presenter mode.
    void addAllKeys(const QMenuBar& menus, const PresenterMode& presenter);
    /// Adds one section.
    void addKeys(const QString& title, const KeyList& keys);

private:
    static void collect(const QList<QAction*>& actions, KeyList& keys);

    QVBoxLayout* m_column;
};

}  // namespace qs::app
