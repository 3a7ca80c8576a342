#include "app/gui/ui/frame/button_row.h"

#include <QHBoxLayout>

#include "app/gui/ui/frame/control_bar.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/elided_label.h"
#include "app/gui/ui/widgets/large_button.h"

namespace qs::ui {

ButtonRow::ButtonRow(QWidget* parent)
    : QWidget(parent), m_row(new QHBoxLayout(this)), m_statusLabel(muted(new ElidedLabel(this))) {
    m_row->setContentsMargins(0, 0, 12, 0);
    m_row->setSpacing(6);

    m_statusLabel->setObjectName(QStringLiteral("rowWords"));
    m_statusLabel->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_statusLabel->setContentsMargins(8, 0, 4, 0);
    m_statusLabel->setFont(uiFont(FontSize::Body));
    m_row->addWidget(m_statusLabel, 1);
    onFontChange(this, [this] { m_statusLabel->setFont(uiFont(FontSize::Body)); });
}

LargeButton* ButtonRow::addLargeButton(Icon icon, const QString& name, const QString& text) {
    auto* button = named(new LargeButton(icon, text, this), name);
    m_row->addWidget(button);
    return button;
}

void ButtonRow::addOption(QWidget* control) {
    QWidget* firstButton = m_row->itemAt(1)->widget();
    m_row->insertWidget(1, control);

    // setTabOrder() can only move a widget behind another one.
    setTabOrder(firstButton, control);
    setTabOrder(control, firstButton);
}

int ButtonRow::availableWidth() const {
    for (const QWidget* ancestor = this; ancestor; ancestor = ancestor->parentWidget())
        if (dynamic_cast<const ControlBar*>(ancestor)) return ancestor->width();
    return width();
}

void ButtonRow::setButtonState(LargeButton& button, const QString& disabledReason, const QString& tip) {
    button.setEnabled(disabledReason.isEmpty());
    button.setToolTip(disabledReason.isEmpty() ? tip : disabledReason);
}

void ButtonRow::setStatusText(const QString& text) {
    if (m_statusLabel->text() != text) m_statusLabel->setText(text);
}

}  // namespace qs::ui

#include "moc_button_row.cpp"
