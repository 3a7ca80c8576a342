// Lets an object react to an event where it connects to signals, without overriding an event handler.
#pragma once

#include <QEvent>
#include <QObject>
#include <functional>

namespace qs::ui {

class EventWatcher : public QObject {
public:
    EventWatcher(QObject* parent, QEvent::Type type, std::function<void()> handler)
        : QObject(parent), m_type(type), m_handler(std::move(handler)) {}

    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() == m_type) m_handler();
        return false;
    }

private:
    const QEvent::Type m_type;
    const std::function<void()> m_handler;
};

/// Calls `handler` just before `object` handles an event of the given type.
inline void onEvent(QObject* object, QEvent::Type type, std::function<void()> handler) {
    object->installEventFilter(new EventWatcher(object, type, std::move(handler)));
}

}  // namespace qs::ui
