#include "app/gui/tabs/learn/workshop_position.h"

namespace qs::tabs {

void WorkshopPosition::start(qsizetype workshop) {
    if (workshop != m_workshop) m_step = 0;
    m_workshop = workshop;
    m_isActive = true;
    emit changed();
}

void WorkshopPosition::goToStep(qsizetype step) {
    m_step = step;
    emit changed();
}

void WorkshopPosition::stop() {
    m_isActive = false;
    emit changed();
}

}  // namespace qs::tabs

#include "moc_workshop_position.cpp"
