#include "app/common/lesson_state.h"

namespace qs {

using Stage = LessonPosition::Stage;

const LessonPage* LessonState::page() const {
    return m_position.pageNumber == 0 ? nullptr : &m_lesson.pages.at(m_position.pageNumber - 1);
}

void LessonState::setPosition(const LessonPosition& position) {
    if (position == m_position) return;
    if (position.pageNumber != m_position.pageNumber) m_guess = -1;
    m_position = position;
    m_continuePending = false;
    emit changed();
}

void LessonState::selectChoice(int choice) {
    if (m_position.stage != Stage::Question && m_position.stage != Stage::Task) return;
    m_guess = choice;
    emit changed();
    if (m_position.stage == Stage::Question && !page()->task.text.empty()) requestContinue();
}

/// Emits continueRequested(), unless a request is already pending. Otherwise a double click would skip the next stage
/// of the lesson.
void LessonState::requestContinue() {
    if (!std::exchange(m_continuePending, true)) emit continueRequested();
}

bool LessonState::canContinue() const {
    return m_position.stage == Stage::Explanation ||
           (m_position.stage == Stage::Question && m_guess >= 0 && page()->task.text.empty());
}

void LessonState::advance() {
    if (m_position.stage == Stage::Question || m_position.stage == Stage::Explanation) requestContinue();
}

}  // namespace qs

#include "moc_lesson_state.cpp"
