#include "app/gui/window/confirmation.h"

#include <QMessageBox>
#include <QPushButton>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/second_click.h"

namespace qs::window {

void Confirmation::ask(const QString& title, const QString& text, const QString& button,
                       std::function<void()> onConfirmed) {
    m_confirmed = std::move(onConfirmed);
    if (m_dialog) return m_dialog->activateWindow();

    auto* box = new QMessageBox(QMessageBox::Question, title, text, QMessageBox::Cancel, &m_window);
    m_dialog = box;
    box->setObjectName(m_name);
    QPushButton* confirm = box->addButton(button, QMessageBox::DestructiveRole);

    connect(box, &QDialog::finished, this, [this, box, confirm] {
        m_dialog.clear();
        ui::ignoreSecondClick();
        const auto action = std::exchange(m_confirmed, {});
        if (box->clickedButton() != confirm) return emit canceled();
        action();
    });

    ui::openConfirmation(box);
}

}  // namespace qs::window

#include "moc_confirmation.cpp"
