// Explains the selected run of a fault test, and offers what can be done with a failure.
#pragma once

#include <QWidget>

#include "app/gui/tabs/debug/fault_test/fault_test_session.h"

class QPushButton;
class QTextBrowser;

namespace qs::tabs {

class LaneView;

class RunDetails : public QWidget {
    Q_OBJECT
public:
    explicit RunDetails(FaultTestSession& session);

    /// Does nothing unless the selected run has a recording.
    void openRecording();

signals:
    void openRequested(const QString& file);

private:
    QJsonObject selected() const { return m_session.runs().value(m_session.selectedRun()); }
    void refresh();
    /// These return the HTML above and below the lanes.
    QString summaryOf(const QJsonObject& run) const;
    QString evidenceOf(const QJsonObject& run) const;
    void saveAsTest();
    void showResult(const Result<QString>& result);

    FaultTestSession& m_session;
    QTextBrowser* m_summary;
    LaneView* m_lanes;
    QTextBrowser* m_evidence;
    QPushButton* m_open;
    QPushButton* m_save;
    QPushButton* m_accept;
    QString m_result;            ///< What the last button has done.
    qsizetype m_resultRun = -1;  ///< The run to which m_result refers.
};

}  // namespace qs::tabs
