// A window with the discussion questions, the answers and the speaker notes of a workshop's current step. It opens on
// the questions, which the class may see. A trainer can move it to a second screen.
#pragma once

#include <QDialog>
#include <memory>

#include "app/gui/tabs/learn/workshop.h"
#include "app/gui/tabs/learn/workshop_position.h"

class QTextBrowser;

namespace qs::ui {
class SegmentedControl;
}

namespace qs::tabs {

class WorkshopNotes : public QDialog {
    Q_OBJECT
public:
    /// Requires: `position` is active. The window deletes itself when it closes.
    WorkshopNotes(const QList<Workshop>& workshops, std::shared_ptr<WorkshopPosition> position, QWidget* parent);

private:
    /// In the order of the segments.
    enum Part { Questions, Answers, Notes };

    const Workshop& workshop() const { return m_workshops.at(m_position->workshop()); }
    void followPosition();
    void refresh();
    void promptForPdf();

    const QList<Workshop> m_workshops;
    const std::shared_ptr<WorkshopPosition> m_position;
    ui::SegmentedControl* m_parts;
    QTextBrowser* m_text;
};

}  // namespace qs::tabs
