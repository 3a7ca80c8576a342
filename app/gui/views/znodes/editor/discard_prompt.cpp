#include "app/gui/views/znodes/editor/discard_prompt.h"

#include <QAbstractButton>
#include <QCoreApplication>
#include <QMessageBox>

#include "app/gui/ui/widgets/builders.h"

namespace qs::views {

void askToDiscard(QWidget& dialog, const QString& question, const QString& details,
                  const std::function<void()>& discard) {
    auto* box = new QMessageBox(QMessageBox::Question, dialog.window()->windowTitle(), question,
                                QMessageBox::Discard | QMessageBox::Cancel, &dialog);
    box->setInformativeText(details);
    // Remove the mnemonic from Discard. In a message box, typing a mnemonic letter triggers the button, even if the
    // keystroke was meant for the editor.
    box->button(QMessageBox::Discard)->setText(QCoreApplication::translate("DiscardQuestion", "Discard"));
    box->button(QMessageBox::Cancel)->setText(QCoreApplication::translate("DiscardQuestion", "Keep editing"));
    QObject::connect(box, &QDialog::finished, &dialog, [discard](int button) {
        if (button == QMessageBox::Discard) discard();
    });
    ui::openConfirmation(box);
}

}  // namespace qs::views
