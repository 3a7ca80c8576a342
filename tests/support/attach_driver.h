// Operates a RemoteEnsemblePage like a user and reads what it displays.
#pragma once

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QTabWidget>
#include <QTableView>
#include <QTest>
#include <QTreeView>

#include "app/gui/tabs/clusters/remote/remote_ensemble_page.h"
#include "app/gui/views/znodes/browser/znode_tree_model.h"
#include "app/gui/views/znodes/editor/znode_editor.h"

namespace qs::test {

/// Returns the texts in one column of the child rows of `parent`.
inline QStringList textsOf(const QAbstractItemModel& model, const QModelIndex& parent = {}, int column = 0) {
    QStringList out;
    for (int row = 0; row < model.rowCount(parent); ++row)
        out << model.index(row, column, parent).data().toString();
    return out;
}

/// Base class for tests. The test opens and deletes m_window.
class AttachDriver {
protected:
    static constexpr int WaitTimeoutMs = 30'000;
    enum Tab { TopologyTab, ZnodesTab, ChartsTab, SessionsTab, WatchesTab };

    void open(const client::SavedConnection& connection, const std::optional<net::TlsOptions>& tls = {}) {
        m_window = new tabs::RemoteEnsemblePage(connection, tls);
        m_window->resize(1100, 720);
        showTab(ZnodesTab);
        m_window->show();
        m_tree = part<QTreeView>("attachTree");
        m_tree->setFocus();
    }
    template <class Part>
    Part* part(const char* name) const {
        return m_window->findChild<Part*>(QLatin1String(name));
    }
    void allowChanges() { part<QAction>("attachAllow")->trigger(); }
    void type(const QString& path) {
        part<QLineEdit>("attachPath")->setText(path);
        QTest::keyClick(part<QLineEdit>("attachPath"), Qt::Key_Return);
    }
    void signIn(const QString& user, const QString& password) {
        part<QAction>("attachWho")->trigger();
        part<QLineEdit>("signInUser")->setText(user);
        part<QLineEdit>("signInPassword")->setText(password);
        QTest::keyClick(part<QLineEdit>("signInPassword"), Qt::Key_Return);
    }
    void selectZnode(const std::string& path) {
        if (!rowOf(path).isValid()) return;
        m_tree->setCurrentIndex(rowOf(path));
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), path, WaitTimeoutMs);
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
    views::ZnodeEditor& editor() const { return *m_window->findChild<views::ZnodeEditor*>(); }
    QString statusMessage() const { return part<QLabel>("attachSaid")->text(); }

    tabs::RemoteEnsemblePage* m_window = nullptr;
    QTreeView* m_tree = nullptr;
};

}  // namespace qs::test
