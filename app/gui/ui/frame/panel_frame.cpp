#include "app/gui/ui/frame/panel_frame.h"

#include <QCloseEvent>
#include <QKeyEvent>
#include <QScrollArea>
#include <QToolButton>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/elided_label.h"
#include "app/gui/ui/widgets/window_placement.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int HeaderHeight = 40;
constexpr int ButtonSize = 28;
constexpr QSize WindowSize{640, 520};

QToolButton* headerButton(Icon icon, const QString& name, const QString& tip, QWidget* parent) {
    auto* button = makeToolButton(name, {}, tip, parent);
    button->setIcon(lineIcon(icon));
    button->setIconSize({16, 16});
    button->setAutoRaise(true);
    button->setAccessibleName(tip);
    return button;
}

}  // namespace

PanelFrame::PanelFrame(const QString& name, const QString& title, QWidget* content)
    : m_name(name),
      m_header(new QWidget(this)),
      m_title(new ElidedLabel(m_header)),
      m_floatButton(headerButton(Icon::SeparateWindow, u"panelWindow"_s, tr("Open in separate window"), m_header)),
      m_closeButton(
          headerButton(Icon::Close, u"panelClose"_s, tr("Close (Esc returns focus to the main view)"), m_header)),
      m_scroll(new QScrollArea(this)),
      m_content(content) {
    setObjectName(u"panel_"_s + name);
    setWindowTitle(title);
    m_title->setText(title);
    hbox(m_header, {16, 0, 8, 0}, {{m_title, 1}, m_floatButton, m_closeButton})->setSpacing(0);

    // If the column is too small for the panel, scroll the panel instead of squeezing it.
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setWidgetResizable(true);
    m_scroll->setWidget(content);
    vbox(this, NoMargins, {m_header, {m_scroll, 1}})->setSpacing(0);

    updateAppearance();

    connect(m_floatButton, &QAbstractButton::clicked, this, &PanelFrame::floatRequested);
    connect(m_closeButton, &QAbstractButton::clicked, this, &PanelFrame::closeRequested);
    onFontChange(this, [this] { updateAppearance(); });
}

QWidget* PanelFrame::releaseContent() {
    m_scroll->takeWidget();
    return m_content;
}

void PanelFrame::reclaimContent() {
    if (m_scroll->widget()) return;
    m_scroll->setWidget(m_content);
    m_content->show();
}

void PanelFrame::updateAppearance() {
    m_header->setFixedHeight(scaled(HeaderHeight));
    m_title->setFont(boldFont(FontSize::Body));
    for (QAbstractButton* button : {m_floatButton, m_closeButton})
        button->setFixedSize(scaled(ButtonSize), scaled(ButtonSize));
}

void PanelFrame::setFloating(bool on, QWidget* owner) {
    if (isWindow() == on) return;

    for (QWidget* button : {m_floatButton, m_closeButton})
        button->setVisible(!on);  // A floating panel uses the buttons in its window's title bar instead.

    const QRect ownerFrame = owner->window()->frameGeometry();
    setParent(owner, on ? Qt::Window : Qt::Widget);
    if (!on) return;

    const QRect screen = owner->screen()->availableGeometry();
    const QSize available = maxSizeOnScreen(*this);
    resize(WindowSize.boundedTo(available));
    const QSize border(2 * WindowBorder, screen.height() - available.height() + WindowBorder);
    move(positionBeside(size() + border, ownerFrame, screen));

    showNormal();  // In a browser, show() would fill the page.
    m_content->setFocus(Qt::OtherFocusReason);
}

void PanelFrame::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Escape) return QWidget::keyPressEvent(event);

    if (isWindow() && parentWidget()) parentWidget()->window()->activateWindow();
    emit focusReleased();
}

/// Closing a floating panel does not delete the panel, so it can be reopened from the sidebar.
void PanelFrame::closeEvent(QCloseEvent* event) {
    event->accept();
    emit closeRequested();
}

}  // namespace qs::ui

#include "moc_panel_frame.cpp"
