#include "app/views/run/pane/branch_panes.h"

#include <QToolButton>

#include "app/model/run/branch_comparison.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/elided_label.h"
#include "app/views/playback/caption_controller.h"

namespace qs::app {

using namespace Qt::StringLiterals;

BranchPanes::BranchPanes(const ViewContext& context, bool hasButtons, QWidget* parent)
    : QWidget(parent), m_context(context), m_hasButtons(hasButtons), m_currentPane(new RunPane(context)) {
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto* current = new QWidget;
    m_currentColumn = vbox(current, NoMargins, {{m_currentPane, 1}});
    m_currentColumn->setSpacing(0);
    m_row = hbox(this, NoMargins, {{current, 1}});
    m_row->setSpacing(0);
    setFocusProxy(m_currentPane);
    connect(&context.live.branches(), &BranchState::comparisonChanged, this, &BranchPanes::showComparison);
    showComparison();
}

bool BranchPanes::isCatchingUp() const {
    return std::ranges::any_of(findChildren<RunPane*>(), &RunPane::isCatchingUp);
}

void BranchPanes::showComparison() {
    qDeleteAll(std::exchange(m_comparisonWidgets, {}));
    const BranchState& branches = m_context.live.branches();
    BranchComparison* comparison = branches.comparison();
    QWidget* current = m_currentPane->parentWidget();
    // Both panes get the same width, whatever their content.
    current->setSizePolicy(comparison ? QSizePolicy::Ignored : QSizePolicy::Preferred, QSizePolicy::Preferred);
    if (!comparison) return;
    QWidget* header = createHeader(m_context, branches.current());
    m_currentColumn->insertWidget(0, header);
    auto* other = named(new QWidget, u"otherBranch"_s);
    other->setSizePolicy(current->sizePolicy());
    const ViewContext context = comparison->context();
    vbox(other, NoMargins, {createHeader(context, comparison->branch()), {new RunPane(context), 1}})->setSpacing(0);
    auto* divider = new QWidget;
    divider->setFixedWidth(1);
    divider->setBackgroundRole(QPalette::Mid);
    divider->setAutoFillBackground(true);
    const int position = comparison->branch() < branches.current() ? 0 : -1;
    m_row->insertWidget(position, divider);
    m_row->insertWidget(position, other, 1);
    m_comparisonWidgets = {header, divider, other};
}

QWidget* BranchPanes::createHeader(const ViewContext& context, std::size_t branch) {
    BranchState& branches = m_context.live.branches();
    const bool isCurrent = branch == branches.current();
    auto* header = new QWidget;
    auto* name = named(new ElidedLabel, u"branchName"_s);
    auto* caption = named(new ElidedLabel, u"branchCaption"_s);
    auto* switchButton = makeToolButton(u"switchBranch"_s, isCurrent ? tr("Current") : tr("Switch"),
                                        tr("Actions apply to the current branch"), header);
    switchButton->setEnabled(!isCurrent);
    QFont bold;  // Its size follows the application font.
    bold.setBold(true);
    name->setFont(bold);
    QVBoxLayout* lines = vbox(nullptr, {name, caption});
    lines->setSpacing(0);
    hbox(header, {12, 4, 8, 2}, {{lines, 1}, switchButton});
    const auto showBranch = [this, &branches, branch, name, switchButton] {
        name->setText(branches.labelOf(branch));
        switchButton->setVisible(m_hasButtons && branches.mode() != BranchState::Mode::Unavailable);
    };
    auto* captions = new CaptionController(context, header);
    const auto showCaption = [captions, caption] {
        const CaptionController::CaptionParts& text = captions->captionText();
        caption->setText((text.title + u' ' + text.description).trimmed());
    };
    connect(&branches, &BranchState::changed, header, showBranch);
    connect(captions, &CaptionController::changed, header, showCaption);
    connect(switchButton, &QToolButton::clicked, header,
            [&branches, branch] { emit branches.switchRequested(branch); });
    showBranch();
    showCaption();
    return header;
}

}  // namespace qs::app

#include "moc_branch_panes.cpp"
