#include "app/workspaces/start/search_field.h"

#include <QEvent>
#include <QKeySequence>
#include <QLineEdit>
#include <QPainter>

#include "app/ui/style/flat_style.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/theme.h"
#include "app/ui/style/type.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

namespace {

constexpr int FieldHeight = 44;
constexpr int FieldPadding = 16;
constexpr int FieldIconSide = 18;
constexpr int FieldGap = 12;

}  // namespace

SearchField::SearchField(const QString& placeholder, QWidget* parent)
    : QWidget(parent),
      m_line(new QLineEdit(this)),
      m_key(new Label(QKeySequence(QKeySequence::Find).toString(QKeySequence::NativeText), this)) {
    setFixedHeight(scaled(FieldHeight));
    setFocusProxy(m_line);
    m_line->setFrame(false);
    m_line->setFont(typeFont(Type::Button));
    m_line->setPlaceholderText(placeholder);
    m_line->setAccessibleName(placeholder);
    m_line->setClearButtonEnabled(true);
    m_line->installEventFilter(this);
    m_key->setFont(typeFont(Type::Small));
    m_key->setForegroundRole(QPalette::PlaceholderText);
    hbox(this, {scaled(FieldPadding + FieldIconSide + FieldGap - 2), 2, scaled(FieldPadding), 2}, {{m_line, 1}, m_key});
    connect(m_line, &QLineEdit::textChanged, m_key, [this](const QString& text) { m_key->setVisible(text.isEmpty()); });
}

/// The frame of this widget shows whether the line has the keyboard.
bool SearchField::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) update();
    return QWidget::eventFilter(watched, event);
}

void SearchField::paintEvent(QPaintEvent*) {
    const Theme theme = themeOf(palette());
    const bool focused = m_line->hasFocus();
    QPainter painter(this);
    paintPlate(painter, rect(), theme.surface, focused ? theme.accent : theme.edge, focused ? 2 : 1);
    const int side = scaled(FieldIconSide);
    paintIcon(painter, Icon::Search, QRect(scaled(FieldPadding), (height() - side) / 2, side, side), theme.muted);
}

}  // namespace qs::app

#include "moc_search_field.cpp"
