#include "app/gui/window/branch_dialog.h"

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QVBoxLayout>

#include "app/common/strings/translation.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::window {

namespace {

struct BranchDialogText {
    Q_DECLARE_TR_FUNCTIONS(BranchDialogText)
};

}  // namespace

void promptForBranch(const scenario::Scenario& scenario, QWidget& window,
                     const std::function<void(std::size_t branch)>& play) {
    auto* dialog = ui::named(new QDialog(&window), QStringLiteral("branchDialog"));
    dialog->setWindowTitle(translated(scenario.name));

    auto* column = new QVBoxLayout(dialog);
    auto* prompt = new ui::WrappedLabel(dialog);
    prompt->setText(
        BranchDialogText::tr("This scenario has %n branches with the same beginning. Which one do you want to play?",
                             nullptr, static_cast<int>(scenario.branches.size())));
    column->addWidget(prompt);

    for (std::size_t i = 0; i < scenario.branches.size(); ++i) {
        auto* button = new ui::PageButton(translated(scenario.branches[i].name), dialog);
        QObject::connect(button, &QPushButton::clicked, dialog, [dialog, play, i] {
            dialog->close();
            play(i);
        });
        column->addWidget(button);
    }

    column->addWidget(ui::makeDialogButtons(dialog));
    ui::openDialog(dialog);
}

}  // namespace qs::window
