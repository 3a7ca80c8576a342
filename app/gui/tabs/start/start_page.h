// The Start tab. It shows a running simulation, the protocols, the ways to use your program, and what to continue.
// The page never scrolls, so its text size follows its own size.
#pragma once

#include <QWidget>
#include <functional>

#include "app/gui/ui/style/icons.h"
#include "engine/base/protocol.h"

namespace qs::ui {
class PageButton;
}

namespace qs::tabs {

class StartSimulation;

/// A lesson in progress, a running cluster or a recent file.
struct ContinueEntry {
    ui::Icon icon;
    QString name;
    QString note;  ///< Such as "run, 2 min".
    std::function<void()> open;
};

class StartPage : public QWidget {
    Q_OBJECT
public:
    explicit StartPage(QWidget* parent = nullptr);

    /// Sets the lesson that the primary button offers. The first lesson has the number 1.
    void setNextLesson(int number);
    /// The page shows as many of the first entries as fit.
    void setContinueEntries(const QList<ContinueEntry>& entries);
    void setReducedMotion(bool reduced);

signals:
    void lessonRequested();
    void lessonListRequested();
    void ensembleRequested(qs::Protocol protocol);
    void localClusterRequested();
    void faultTestRequested();
    void connectRequested();
    void openFileRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    ui::PageButton* createButton(const QString& name, const QString& text, void (StartPage::*request)());
    QWidget* createIntroduction();
    QLayout* createProtocolRow();
    QLayout* createProgramRow();
    QLayout* createContinueRow();
    void updateZoom();
    void updateContinueRow();

    StartSimulation* m_simulation;
    ui::PageButton* m_lesson = nullptr;
    QWidget* m_continueLabel = nullptr;
    QWidget* m_continueButtons = nullptr;  ///< Has no layout, so that long names cannot widen the page.
    QList<ContinueEntry> m_entries;
};

}  // namespace qs::tabs
