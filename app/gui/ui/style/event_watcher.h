// Lets an object react to an event where it connects to signals, without overriding an event handler.
#pragma once

#include <QHelpEvent>
#include <QToolTip>
#include <QWidget>
#include <functional>

namespace qs::ui {

/// Filters the events of its parent. The handler returns true to consume an event.
class EventWatcher : public QObject {
public:
    EventWatcher(QObject* parent, QEvent::Type type, std::function<bool(QEvent*)> handler)
        : QObject(parent), m_type(type), m_handler(std::move(handler)) {
        parent->installEventFilter(this);
    }

    bool eventFilter(QObject*, QEvent* event) override { return event->type() == m_type && m_handler(event); }

private:
    const QEvent::Type m_type;
    const std::function<bool(QEvent*)> m_handler;
};

/// Calls `handler` just before `object` handles an event of the given type.
inline void onEvent(QObject* object, QEvent::Type type, const std::function<void()>& handler) {
    new EventWatcher(object, type, [handler](QEvent*) {
        handler();
        return false;
    });
}

/// Gives `widget` a tooltip that depends on the position of the pointer. An empty text shows no tooltip.
inline void onToolTip(QWidget* widget, const std::function<QString(QPoint)>& textAt) {
    new EventWatcher(widget, QEvent::ToolTip, [=](QEvent* event) {
        const auto* help = static_cast<QHelpEvent*>(event);
        QToolTip::showText(help->globalPos(), textAt(help->pos()), widget);
        return true;
    });
}

}  // namespace qs::ui
