#include "app/gui/ui/frame/panel_frame.h"

#include <QKeyEvent>

#include "app/gui/ui/widgets/window_placement.h"

namespace qs::ui {

namespace {

constexpr QSize WindowSize{640, 520};

}  // namespace

PanelFrame::PanelFrame(const QString& title, QWidget* content, QWidget* parent)
    : QScrollArea(parent), m_content(content) {
    setWindowTitle(title);
    setBackgroundRole(QPalette::Base);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setWidgetResizable(true);
    setWidget(content);
    hide();
}

QWidget* PanelFrame::releaseContent() {
    takeWidget();
    return m_content;
}

void PanelFrame::reclaimContent() {
    if (!widget()) setWidget(m_content);
}

void PanelFrame::detach() {
    const QRect ownerFrame = window()->frameGeometry();
    const QRect screenArea = screen()->availableGeometry();
    setParent(parentWidget(), Qt::Window);

    const QSize available = maxSizeOnScreen(*this);
    resize(WindowSize.boundedTo(available));
    const QSize border(2 * WindowBorder, screenArea.height() - available.height() + WindowBorder);
    move(positionBeside(size() + border, ownerFrame, screenArea));

    showNormal();  // In a browser, show() would fill the page.
    m_content->setFocus(Qt::OtherFocusReason);
}

void PanelFrame::dock() {
    if (isWindow()) setParent(parentWidget(), Qt::Widget);
}

void PanelFrame::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Escape) return QScrollArea::keyPressEvent(event);

    if (isWindow()) parentWidget()->window()->activateWindow();
    emit focusReleased();
}

}  // namespace qs::ui

#include "moc_panel_frame.cpp"
