// Shows the source and the command line of the example, and runs it with or without its bug.
#pragma once

#include <QWidget>

#include "app/gui/tabs/debug/fault_test/fault_test_session.h"

class QPlainTextEdit;

namespace qs::ui {
class CodeSnippetBox;
class Label;
class PageButton;
}  // namespace qs::ui

namespace qs::tabs {

class ExamplePanel : public QWidget {
    Q_OBJECT
public:
    explicit ExamplePanel(FaultTestSession& session);

private:
    ui::PageButton* createButton(const QString& name, const QString& text, ExampleVariant variant);
    QString description() const;
    void applyFonts();
    void refresh();

    FaultTestSession& m_session;
    const bool m_canRun = canRunExample();
    ui::Label* m_title;
    ui::Label* m_description;
    ui::PageButton* m_runWithBug;
    ui::PageButton* m_runCorrected;
    ui::CodeSnippetBox* m_commandLine;
    QPlainTextEdit* m_source;
};

}  // namespace qs::tabs
