// One line at the bottom of every tab, with which a trainer steps through a workshop. It is hidden while no workshop is
// being given. The screen is projected, so the bar shows neither notes nor answers. The interface calls
// a WorkshopStep a "part", because a lesson above the bar has steps of its own.
#pragma once

#include <QWidget>
#include <memory>

#include "app/gui/tabs/learn/workshop.h"
#include "app/gui/tabs/learn/workshop_position.h"

class QLabel;
class QToolButton;

namespace qs::tabs {

class WorkshopBar : public QWidget {
    Q_OBJECT
public:
    WorkshopBar(const QList<Workshop>& workshops, std::shared_ptr<WorkshopPosition> position, QWidget* parent);

signals:
    /// Emitted with a WorkshopStep::target that is not empty.
    void openRequested(const QString& target);

private:
    const Workshop& workshop() const { return m_workshops.at(m_position->workshop()); }
    const WorkshopStep& step() const { return workshop().steps.at(m_position->step()); }
    void refresh();
    void showNotes();

    const QList<Workshop> m_workshops;
    const std::shared_ptr<WorkshopPosition> m_position;
    QToolButton* m_previous;
    QToolButton* m_next;
    QToolButton* m_open;
    QLabel* m_time;
    QLabel* m_title;
};

}  // namespace qs::tabs
