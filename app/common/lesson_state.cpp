#include "app/common/lesson_state.h"

namespace qs::app {

using Stage = LessonPlace::Stage;

const LessonPage* LessonState::page() const {
    return m_place.page == 0 ? nullptr : &m_lesson.pages.at(m_place.page - 1);
}

void LessonState::setPlace(const LessonPlace& place) {
    if (place == m_place) return;
    if (place.page != m_place.page) m_guess = -1;
    m_place = place;
    m_leaves = false;
    emit changed();
}

void LessonState::choose(int choice) {
    if (m_place.stage != Stage::Asked && m_place.stage != Stage::Task) return;
    m_guess = choice;
    emit changed();
    if (m_place.stage == Stage::Asked && !page()->task.text.empty()) leave();
}

/// A second click must not leave the place that comes next.
void LessonState::leave() {
    if (!std::exchange(m_leaves, true)) emit goOnAsked();
}

bool LessonState::mayGoOn() const {
    return m_place.stage == Stage::Explained ||
           (m_place.stage == Stage::Asked && m_guess >= 0 && page()->task.text.empty());
}

void LessonState::next() {
    if (mayGoOn()) leave();
}

}  // namespace qs::app

#include "moc_lesson_state.cpp"
