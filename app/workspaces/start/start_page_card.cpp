#include "app/workspaces/start/start_page_card.h"

#include <QPainter>

#include "app/ui/style/flat_style.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/elided_label.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

namespace {

constexpr int CardIconSide = 24;
constexpr int CardGap = 12;

}  // namespace

QLabel* mutedLabel(const QString& text, FontSize size, QWidget* parent) {
    auto* label = muted(new ElidedLabel(parent));
    label->setText(text);
    label->setFont(uiFont(size));
    label->setContentsMargins(StartPageCard::BodyInset, 0, StartPageCard::BodyInset, 0);
    return label;
}

StartPageCard::StartPageCard(Icon icon, const QString& title, const QString& description, QWidget* parent)
    : QWidget(parent),
      m_icon(icon),
      m_column(new QVBoxLayout(this)),
      m_header(new QHBoxLayout),
      m_title(new Label(title, this)),
      m_trailingLabel(muted(new Label(this))),
      m_description(mutedLabel(description, FontSize::Body, this)) {
    m_title->setFont(uiFont(FontSize::Heading, true));
    m_trailingLabel->setFont(uiFont(FontSize::Body));
    auto* heading = new QHBoxLayout;
    heading->setContentsMargins(BodyInset, 0, BodyInset, 0);
    heading->addSpacing(scaled(CardIconSide + CardGap));
    heading->addWidget(m_title, 1);
    heading->addWidget(m_trailingLabel);
    auto* lines = vbox(nullptr, {heading, m_description});
    lines->setSpacing(scaled(4));
    m_header->setSpacing(scaled(8));
    m_header->addLayout(lines, 1);
    m_column->setSpacing(0);
    m_column->addLayout(m_header);
}

void StartPageCard::addHeaderWidget(QWidget* widget) {
    m_header->setContentsMargins(0, 0, BodyInset, 0);
    m_header->addWidget(widget, 0, Qt::AlignVCenter);
}

void StartPageCard::setDescription(const QString& description) {
    m_description->setText(description);
}

void StartPageCard::setPadding(int pixels, int bottom) {
    m_column->setContentsMargins(pixels - BodyInset, pixels, pixels - BodyInset, bottom);
}

void StartPageCard::paintEvent(QPaintEvent*) {
    const Theme theme = themeOf(palette());
    QPainter painter(this);
    paintRoundedBox(painter, rect(), theme.surface, theme.border);
    const int side = scaled(CardIconSide);
    const int left = m_column->contentsMargins().left() + BodyInset;
    paintIcon(painter, m_icon, QRect(left, m_title->geometry().center().y() - side / 2, side, side), theme.mutedText);
}

}  // namespace qs::app

#include "moc_start_page_card.cpp"
