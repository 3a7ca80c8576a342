// The dialog that lists the keyboard shortcuts (F1). Menu shortcuts are read from the menus, and view-specific ones are
// listed here.
#pragma once

#include "app/gui/ui/widgets/form_dialog.h"

class QTreeWidget;

namespace qs::window {

class PresenterMode;

class ShortcutsDialog : public ui::FormDialog {
    Q_OBJECT
public:
    using ShortcutList = QList<std::pair<QString, QString>>;  ///< (shortcut, description) pairs.

    explicit ShortcutsDialog(QWidget* parent);

    /// Adds the sections for the menus, the views and presenter mode.
    void addAllSections(const QList<QAction*>& actions, const PresenterMode& presenter);
    void addSection(const QString& title, const ShortcutList& keys);

private:
    static void collect(const QList<QAction*>& actions, ShortcutList& keys);
    void filter(const QString& text);

    QTreeWidget* m_list;
};

}  // namespace qs::window
