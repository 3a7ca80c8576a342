#include "app/gui/ui/widgets/second_click.h"

#include <QApplication>
#include <QCursor>
#include <QMouseEvent>
#include <QTimer>

namespace qs::ui {

namespace {

class PressFilter : public QObject {
public:
    using QObject::QObject;

    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() != QEvent::MouseButtonPress && event->type() != QEvent::MouseButtonDblClick) return false;
        const QPoint offset = static_cast<QMouseEvent*>(event)->globalPosition().toPoint() - m_position;
        return offset.manhattanLength() < QApplication::startDragDistance();
    }

private:
    const QPoint m_position = QCursor::pos();
};

}  // namespace

void ignoreSecondClick() {
    auto* filter = new PressFilter(qApp);
    qApp->installEventFilter(filter);
    QTimer::singleShot(QApplication::doubleClickInterval(), filter, &QObject::deleteLater);
}

}  // namespace qs::ui
