#include "app/views/znodes/browser/subtree_search.h"

#include "app/model/store/slice.h"

namespace qs::app {

SubtreeSearch::SubtreeSearch(QObject* parent) : ZnodeSearch(parent) {
    connect(&m_timer, &QTimer::timeout, this, &SubtreeSearch::step);
}

void SubtreeSearch::start(const tree::Tree& tree, const QString& text, bool inData) {
    begin(text, inData);
    m_tree = tree;
    m_next = "/";
    m_timer.start();
}

void SubtreeSearch::stop() {
    m_timer.stop();
    m_tree = tree::Tree();
}

void SubtreeSearch::step() {
    const Slice slice;
    bool isLeft = false;
    m_tree.forEachFrom(m_next, [&](std::string_view path, const tree::Znode& znode) {
        isLeft = slice.isOver();
        if (isLeft) m_next = path;
        return !isLeft && look(path, znode.data);
    });
    isLeft ? report() : finish(State::Done);
}

}  // namespace qs::app
