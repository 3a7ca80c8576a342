// Operates a RemoteEnsemblePage like a user and reads what it displays.
#pragma once

#include <QAbstractButton>
#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPointer>
#include <QTabWidget>
#include <QTableView>
#include <QTest>
#include <QTreeView>

#include "app/gui/tabs/clusters/remote/remote_ensemble_page.h"
#include "app/gui/ui/widgets/master_list.h"
#include "app/gui/views/znodes/browser/znode_tree_model.h"
#include "app/gui/views/znodes/editor/znode_editor.h"
#include "tests/support/acl_driver.h"
#include "tests/support/waiting.h"
#include "tests/support/widgets.h"

namespace qs::test {

/// Returns the texts in one column of the child rows of `parent`.
inline QStringList textsOf(const QAbstractItemModel& model, const QModelIndex& parent = {}, int column = 0) {
    QStringList out;
    for (int row = 0; row < model.rowCount(parent); ++row)
        out << model.index(row, column, parent).data().toString();
    return out;
}

/// Base class for tests. The test deletes the last m_window that it has opened.
class AttachDriver {
protected:
    enum Tab { TopologyTab, ZnodesTab, ChartsTab, SessionsTab, WatchesTab };

    /// Opens a page on its Znodes tab, in place of the previous page.
    void open(const client::SavedConnection& connection, const std::optional<net::TlsOptions>& tls = {}) {
        delete m_window;
        m_window = new tabs::RemoteEnsemblePage(connection, tls);
        m_tree = part<QTreeView>("attachTree");

        showTab(ZnodesTab);
        showWindow(*m_window, {1100, 720});
        m_tree->setFocus();
    }
    QString firstAclEntry() const {
        return static_cast<ui::MasterList*>(part<QListWidget>("attachAclEntries"))->entries().value(0).summary;
    }

    /// Like child(), for the page. Never returns null.
    template <class Part>
    Part* part(const char* name = nullptr) const {
        return &child<Part>(*m_window, name);
    }

    void triggerAction(const char* name) { part<QAction>(name)->trigger(); }
    void clickButton(const char* name) { part<QAbstractButton>(name)->click(); }
    void allowChanges() { triggerAction("attachAllow"); }
    void enterPath(const QString& path) {
        part<QLineEdit>("attachPath")->setText(path);
        QTest::keyClick(part<QLineEdit>("attachPath"), Qt::Key_Return);
    }
    /// Enters the path, and waits until the editor shows the znode.
    void goTo(const std::string& path) {
        enterPath(QString::fromStdString(path));
        EVENTUALLY_COMPARE(editor().path(), path);
    }
    void signIn(const QString& user, const QString& password) {
        triggerAction("attachWho");
        part<QLineEdit>("signInUser")->setText(user);
        part<QLineEdit>("signInPassword")->setText(password);
        QTest::keyClick(part<QLineEdit>("signInPassword"), Qt::Key_Return);
    }
    /// Opens the ACL dialog of the selected znode, and enters `acl` without saving it.
    void editAcl(const QString& acl) {
        EVENTUALLY_VERIFY(part<QAction>("attachChangeAcl")->isEnabled());
        triggerAction("attachChangeAcl");
        replaceAcl(*part<QTableView>("aclEntries")->window(), acl);
    }
    void selectZnode(const std::string& path) {
        if (!rowOf(path).isValid()) return;
        m_tree->setCurrentIndex(rowOf(path));
        EVENTUALLY_COMPARE(editor().path(), path);
    }
    void showTab(Tab tab) { part<QTabWidget>("attachPages")->setCurrentIndex(tab); }
    void showSessions() { showTab(SessionsTab); }

    QModelIndex rowOf(const std::string& path) const {
        return static_cast<const views::ZnodeTreeModel*>(m_tree->model())->indexOf(path);
    }
    QStringList childNamesOf(const std::string& path) const { return textsOf(*m_tree->model(), rowOf(path)); }
    QStringList columnOf(const char* table, int column) const {
        return textsOf(*part<QAbstractItemView>(table)->model(), {}, column);
    }
    views::ZnodeEditor& editor() const { return *part<views::ZnodeEditor>(); }
    QPlainTextEdit* dataField() const { return part<QPlainTextEdit>("znodeData"); }
    QString labelText(const char* name) const { return part<QLabel>(name)->text(); }
    QString statusMessage() const { return labelText("attachSaid"); }

    QPointer<tabs::RemoteEnsemblePage> m_window;
    QTreeView* m_tree = nullptr;
};

}  // namespace qs::test
