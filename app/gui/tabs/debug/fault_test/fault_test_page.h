// The page of the Debug tab that starts a fault test and shows its results.
#pragma once

#include <QWidget>

#include "app/gui/tabs/debug/fault_test/fault_test_session.h"

class QLineEdit;
class QPlainTextEdit;
class QProgressBar;

namespace qs::ui {
class CodeSnippetBox;
class Label;
class PageButton;
}  // namespace qs::ui

namespace qs::tabs {

class ExamplePanel;
class ResultGrid;
class RunDetails;

class FaultTestPage : public QWidget {
    Q_OBJECT
public:
    explicit FaultTestPage(std::shared_ptr<FaultTestSession> session);

signals:
    void openRequested(const QString& file);

private:
    QWidget* createResults();
    void showOptions();
    void refresh();

    const std::shared_ptr<FaultTestSession> m_session;
    QLineEdit* m_command;
    ui::PageButton* m_run;
    ui::Label* m_headline;
    ui::Label* m_counts;
    QProgressBar* m_progress;
    ui::Label* m_message;
    ResultGrid* m_grid;
    QPlainTextEdit* m_notes;  ///< The notes of the report, and the legend.
    ExamplePanel* m_example;
    RunDetails* m_details;
    ui::CodeSnippetBox* m_equivalent;
    QWidget* m_equivalentBar;
};

}  // namespace qs::tabs
