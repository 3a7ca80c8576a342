#include "app/gui/window/branch_dialog.h"

#include <QCoreApplication>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/form_dialog.h"
#include "app/gui/ui/widgets/page_button.h"

namespace qs::window {

namespace {

struct BranchDialogText {
    Q_DECLARE_TR_FUNCTIONS(BranchDialogText)
};

}  // namespace

void promptForBranch(const scenario::Scenario& scenario, QWidget& window,
                     const std::function<void(std::size_t branch)>& play) {
    const QString prompt =
        BranchDialogText::tr("This scenario has %n branches with the same beginning. Which one do you want to play?",
                             nullptr, static_cast<int>(scenario.branches.size()));
    auto* dialog = ui::named(new ui::FormDialog(abbreviated(translated(scenario.name)), prompt, &window),
                             QStringLiteral("branchDialog"));

    for (std::size_t i = 0; i < scenario.branches.size(); ++i) {
        auto* button = new ui::PageButton(translated(scenario.branches[i].name), dialog);
        QObject::connect(button, &QPushButton::clicked, dialog, [dialog, play, i] {
            dialog->close();
            play(i);
        });
        dialog->rows().addRow(button);
        if (i == 0) button->setFocus();
    }

    ui::openDialog(dialog);
}

}  // namespace qs::window
