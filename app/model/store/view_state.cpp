#include "app/model/store/view_state.h"

#include "engine/trace/record/record.h"

namespace qs::app {

ViewState::ViewState(QObject* parent) : QObject(parent) {
    for (std::size_t kind = 0; kind < m_hidden.size(); ++kind)
        m_hidden.set(kind, trace::isHeartbeat(static_cast<MessageKind>(kind)));
}

void ViewState::setCursor(const std::optional<Cursor>& cursor) {
    // Emit even if already live, so that a view that has scrolled away returns to the live position.
    if (cursor && cursor == m_cursor) return;
    m_cursor = cursor;
    if (!cursor) selectRecord(0);
    emit cursorChanged();
}

void ViewState::setMessageKindShown(MessageKind kind, bool shown) {
    if (isMessageKindShown(kind) == shown) return;
    m_hidden.set(static_cast<std::size_t>(kind), !shown);
    emit messageFilterChanged();
}

}  // namespace qs::app

#include "moc_view_state.cpp"
