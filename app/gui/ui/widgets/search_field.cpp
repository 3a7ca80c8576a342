#include "app/gui/ui/widgets/search_field.h"

#include <QEvent>
#include <QKeySequence>
#include <QLineEdit>
#include <QPainter>

#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::ui {

namespace {

constexpr int FieldHeight = 44;
constexpr int FieldPadding = 16;

}  // namespace

SearchField::SearchField(const QString& placeholder, QWidget* parent)
    : QWidget(parent),
      m_lineEdit(new QLineEdit(this)),
      m_shortcutLabel(muted(new Label(QKeySequence(QKeySequence::Find).toString(QKeySequence::NativeText), this))) {
    followFont(this, [this] { setFixedHeight(scaled(FieldHeight)); });
    setFocusProxy(m_lineEdit);

    m_lineEdit->setFrame(false);
    withFont(m_lineEdit, FontSize::Button);
    setUpFilterField(*m_lineEdit, placeholder);
    m_lineEdit->installEventFilter(this);

    withFont(m_shortcutLabel, FontSize::Small);
    hbox(this, {scaled(FieldPadding / 2), 2, scaled(FieldPadding), 2}, {{m_lineEdit, 1}, m_shortcutLabel});

    connect(m_lineEdit, &QLineEdit::textChanged, m_shortcutLabel,
            [this](const QString& text) { m_shortcutLabel->setVisible(text.isEmpty()); });
}

/// Repaints the frame, which indicates whether the line edit has focus.
bool SearchField::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) update();
    return QWidget::eventFilter(watched, event);
}

void SearchField::paintEvent(QPaintEvent*) {
    const Theme theme = themeOf(palette());
    const bool focused = m_lineEdit->hasFocus();
    QPainter painter(this);
    paintRoundedBox(painter, rect(), theme.surface, focused ? theme.accent : theme.controlBorder, focused ? 2 : 1);
}

}  // namespace qs::ui

#include "moc_search_field.cpp"
