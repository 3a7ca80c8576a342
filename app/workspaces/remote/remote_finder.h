// The place of the tree in the window into an ensemble that others run, with a search above it. The hits take the place
// of the tree until the search is closed. A search begins only when the user asks for it, since it costs the servers.
#pragma once

#include <QWidget>
#include <string>

class QStackedWidget;
class QTreeView;

namespace qs::app {

class FindBar;
class RemoteClient;
class RemoteSearch;

class RemoteFinder : public QWidget {
    Q_OBJECT
public:
    /// `tree` becomes a child. `chroot`: that of the client.
    RemoteFinder(RemoteClient& client, const std::string& chroot, QWidget* tree, QWidget* parent = nullptr);

    void open();
    /// Makes the znode the top of the next search.
    void setTop(const std::string& path);
    /// Ends the search, and shows the tree in place of its hits.
    void showTree();

signals:
    /// `sought`: the words to show in its data.
    void hitChosen(const std::string& path, const QStringList& sought);
    /// The user has closed the search.
    void closed();

private:
    void start();
    void followText();
    void showState();
    QString topInWords() const;

    const std::string m_chroot;
    RemoteSearch* m_search;
    FindBar* m_bar;
    QStackedWidget* m_stack;
    QWidget* m_tree;
    QTreeView* m_hits;
    std::string m_top = "/";
    bool m_isStarted = false;  ///< the hits are those of the words in the bar
};

}  // namespace qs::app
