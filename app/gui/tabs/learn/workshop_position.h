// The current step of the workshop that is being given. The bar and the notes share it.
#pragma once

#include <QObject>

namespace qs::tabs {

class WorkshopPosition : public QObject {
    Q_OBJECT
public:
    bool isActive() const { return m_isActive; }
    qsizetype workshop() const { return m_workshop; }
    qsizetype step() const { return m_step; }

    /// Returns to the same step if `workshop` was also the previous workshop.
    void start(qsizetype workshop);
    void goToStep(qsizetype step);
    void stop();

signals:
    void changed();

private:
    bool m_isActive = false;
    qsizetype m_workshop = 0;
    qsizetype m_step = 0;
};

}  // namespace qs::tabs
