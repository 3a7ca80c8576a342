#include "app/gui/views/znodes/browser/stage_tree.h"

#include <algorithm>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/views/znodes/browser/tree_page.h"
#include "app/gui/views/znodes/browser/znode_annotations.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

class StageTree : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(StageTree)
public:
    explicit StageTree(const model::Run& run)
        : m_index(run.index), m_annotations(run.index, run.clients), m_tree(new TreePage) {
        setObjectName(u"stageTree"_s);
        ui::onSurface(this);
        m_tree->source().setAnnotations(m_annotations);
        m_tree->removeFrames();

        auto* title = ui::withFont(new ui::Label(tr("Znode tree")), ui::FontSize::Body, QFont::Bold);
        title->setContentsMargins(12, 0, 0, 0);
        ui::vbox(this, {0, 14, 0, 0}, {title, {m_tree, 1}});

        connect(&m_index, &model::TraceIndex::updated, this, &StageTree::refresh);
        connect(&m_index, &model::TraceIndex::cursorChanged, this, &StageTree::refresh);
        refresh();
    }
    /// The tree reads the annotations.
    ~StageTree() override { delete m_tree; }

private:
    void refresh() {
        const auto newestCommitOf = [this](const auto& node) {
            return m_index.tables().zxid(node.second.lastCommittedTxn);
        };
        const auto newest = std::ranges::max_element(m_index.nodes(), {}, newestCommitOf);
        if (newest == m_index.nodes().end()) return;

        const trace::TxnRef txn = newest->second.lastCommittedTxn;
        if (m_shownTxn != txn) m_tree->setTrees(model::committedTreeOf(m_index, newest->second), std::nullopt);
        m_shownTxn = txn;
        if (m_annotations.refresh(newest->first, m_tree->source().tree())) m_tree->repaintRows();
    }

    const model::TraceIndex& m_index;
    ZnodeAnnotations m_annotations;
    TreePage* m_tree;
    /// The last transaction in the tree, or nullopt before the first refresh.
    std::optional<trace::TxnRef> m_shownTxn;
};

}  // namespace

QWidget* withZnodeTree(QWidget* stage, const model::Run& run) {
    auto* out = new QWidget;
    auto* tree = new StageTree(run);
    ui::hbox(out, ui::NoMargins, {{stage, 1}, tree})->setSpacing(1);
    out->setFocusProxy(stage);

    const auto fitTree = [out, tree] {
        constexpr int PreferredWidth = 312;  // In pixels at a font scale of 1.
        tree->setFixedWidth(std::min(ui::scaled(PreferredWidth), out->width() / 2));
    };
    ui::onEvent(out, QEvent::Resize, fitTree);
    ui::onFontChange(out, fitTree);
    return out;
}

}  // namespace qs::views
