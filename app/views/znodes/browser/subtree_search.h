// Search of a tree in memory. It runs on the GUI thread, in steps of a few milliseconds, so that the window stays
// usable.
#pragma once

#include <QTimer>
#include <string>

#include "app/views/znodes/browser/znode_search.h"

namespace qs::app {

class SubtreeSearch : public ZnodeSearch {
public:
    explicit SubtreeSearch(QObject* parent = nullptr);

    /// Searches all znodes of the tree, as ZnodeSearch::begin() says.
    void start(const tree::Tree& tree, const QString& text, bool inData);

private:
    void step();
    void stop() override;

    tree::Tree m_tree;
    std::string m_next;  ///< the first path that was not looked at yet
    QTimer m_timer;
};

}  // namespace qs::app
