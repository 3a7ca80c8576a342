// Search of a subtree of an ensemble that others run, which reads each of its znodes once.
#pragma once

#include <QTimer>
#include <string>

#include "app/views/znodes/browser/znode_search.h"

namespace qs::app {

class RemoteClient;
class SubtreeWalk;

class RemoteSearch : public ZnodeSearch {
    Q_OBJECT
public:
    explicit RemoteSearch(RemoteClient& client, QObject* parent = nullptr);

    /// Searches the znode `top` and all below it, as ZnodeSearch::begin() says. Data are read only if `inData`.
    void start(const std::string& top, const QString& text, bool inData);
    /// Sentences on the znodes that the last search could not read; empty: there were none.
    QString gapsInWords() const;

private:
    void stop() override;

    RemoteClient& m_client;
    SubtreeWalk* m_walk = nullptr;  ///< null: no search runs
    int m_skipped = 0;              ///< see SubtreeWalk::skipped()
    QString m_problem;              ///< the reason that the walk ended early; empty: it did not
    QTimer m_reports;
};

}  // namespace qs::app
