#include "app/views/run/branches/branch_actions.h"

#include <QInputDialog>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>

#include "app/common/plain_text.h"
#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

BranchActions::BranchActions(const ViewContext& context, QWidget& window)
    : QObject(&window),
      m_branches(context.live.branches()),
      m_window(window),
      m_fork(named(new QAction(lineIcon(Icon::Branch), tr("Bran&ch from here"), this), u"forkBranch"_s)),
      m_sideBySide(named(new QAction(lineIcon(Icon::Compare), tr("Side b&y side"), this), u"sideBySide"_s)) {
    m_fork->setShortcut(QKeySequence(u"Ctrl+B"_s));
    m_fork->setIconText(tr("Branch from here"));
    m_sideBySide->setShortcut(QKeySequence(u"Ctrl+Shift+B"_s));
    m_sideBySide->setIconText(tr("Side by side"));
    m_sideBySide->setToolTip(tr("Show two branches with one playhead (Ctrl+Shift+B)"));
    m_sideBySide->setCheckable(true);
    connect(m_fork, &QAction::triggered, this, [this] { emit m_branches.forkRequested(false); });
    connect(m_sideBySide, &QAction::triggered, this, [this](bool on) {
        emit m_branches.comparisonRequested(on ? std::optional(m_branches.closestRelative()) : std::nullopt);
    });
    connect(&m_branches, &BranchState::changed, this, &BranchActions::refresh);
    connect(&m_branches, &BranchState::comparisonChanged, this, &BranchActions::refresh);
    refresh();
}

void BranchActions::refresh() {
    const bool isReady = m_branches.mode() == BranchState::Mode::Ready;
    m_fork->setEnabled(isReady && !m_branches.isFull());
    m_fork->setToolTip(m_branches.isFull() ? tr("This run has too many branches. Delete one to start another.")
                       : isReady ? tr("Branch from here: try something else, and keep the current run (Ctrl+B)")
                                 : tr("Branches require the simulator, outside a lesson or challenge."));
    m_sideBySide->setEnabled(isReady && m_branches.all().size() > 1);
    m_sideBySide->setChecked(m_branches.comparison());
}

void BranchActions::addTo(QMenu& menu) {
    menu.addActions({m_fork, m_sideBySide});
    QMenu* list = menu.addMenu(tr("Bra&nches"));
    connect(list, &QMenu::aboutToShow, this, [this, list] {
        qDeleteAll(list->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
        for (std::size_t i = 0; i < m_branches.all().size(); ++i)
            addBranchActionsTo(*list->addMenu(toButtonText(m_branches.labelOf(i))), i);
    });
    const auto enableList = [this, list] { list->menuAction()->setEnabled(m_sideBySide->isEnabled()); };
    connect(m_sideBySide, &QAction::enabledChanged, list, enableList);
    enableList();
}

void BranchActions::addBranchActionsTo(QMenu& menu, std::size_t branch) {
    const bool isOther = branch != m_branches.current();
    menu.addAction(tr("&Switch to this branch"), this, [this, branch] { emit m_branches.switchRequested(branch); })
        ->setEnabled(isOther);
    menu.addAction(tr("Show &beside the current branch"), this,
                   [this, branch] { emit m_branches.comparisonRequested(branch); })
        ->setEnabled(isOther);
    menu.addAction(tr("&Rename..."), this, [this, branch] { promptForName(branch); });
    menu.addAction(tr("&Delete..."), this, [this, branch] { confirmRemove(branch); });
}

void BranchActions::promptForName(std::size_t branch) {
    auto* dialog = named(new QInputDialog(&m_window), u"renameBranch"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Rename branch"));
    dialog->setLabelText(tr("Name of branch %1:").arg(BranchState::letterOf(branch)));
    dialog->setTextValue(translated(m_branches.all()[branch].name));
    connect(dialog, &QInputDialog::textValueSelected, this, [this, branch](const QString& name) {
        if (!name.simplified().isEmpty()) emit m_branches.renameRequested(branch, name.simplified());
    });
    dialog->resize(scaled(420), dialog->sizeHint().height());
    dialog->open();
}

void BranchActions::confirmRemove(std::size_t branch) {
    auto* box = new QMessageBox(QMessageBox::Question, tr("Delete branch"),
                                tr("Delete the branch \"%1\"? This cannot be undone. All other branches are kept.")
                                    .arg(abbreviated(m_branches.labelOf(branch))),
                                QMessageBox::Cancel, &m_window);
    box->setObjectName(u"deleteBranch"_s);
    box->setTextFormat(Qt::PlainText);
    connect(box->addButton(tr("&Delete"), QMessageBox::DestructiveRole), &QPushButton::clicked, this,
            [this, branch] { emit m_branches.removeRequested(branch); });
    openConfirmation(box);
}

}  // namespace qs::app

#include "moc_branch_actions.cpp"
