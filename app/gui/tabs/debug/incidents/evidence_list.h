// Lists the lines of logs that an explanation cites. A link opens the log at its line.
#pragma once

#include <QWidget>

#include "app/model/diagnostics/log_text.h"

class QGridLayout;

namespace qs::tabs {

class EvidenceList : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(EvidenceList)
public:
    EvidenceList();

    void setCitations(const std::vector<analysis::Citation>& citations, const model::RunContext& run);

private:
    void addRow(const analysis::Citation& citation, int number, const model::RunContext& run);
    void openLog(const analysis::Citation& citation);

    std::vector<analysis::Citation> m_citations;
    QGridLayout* m_grid;
};

}  // namespace qs::tabs
