// Says which reads the history lacks, and lets the user record all of them. It is hidden if all reads are always there.
#pragma once

#include <QCoreApplication>
#include <QWidget>

#include "app/model/run/live_status.h"

class QCheckBox;

namespace qs::ui {
class Label;
}

namespace qs::tabs {

class ReadTracingBar : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(ReadTracingBar)
public:
    ReadTracingBar(model::LiveStatus& live, QWidget* parent);

private:
    void refresh();

    const model::LiveStatus& m_live;
    ui::Label* m_omitted;
    QCheckBox* m_traceReads;
};

}  // namespace qs::tabs
