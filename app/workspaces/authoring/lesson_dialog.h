// The dialog that lists the pages that an author has added to a run, and has the lesson's title and recap. Its owner
// changes the draft.
#pragma once

#include <QDialog>

#include "app/workspaces/authoring/lesson_draft.h"

class QLineEdit;
class QListWidget;
class QPushButton;

namespace qs::ui {
class Label;
}

namespace qs::workspaces {

class LessonDialog : public QDialog {
    Q_OBJECT
public:
    /// `branch` is the current branch, whose pages are the lesson. `draft` must outlive the dialog.
    LessonDialog(const LessonDraft& draft, std::size_t branch, QWidget* parent);

    /// Call this after the draft has changed.
    void refresh();
    /// The title of a lesson whose author has entered none.
    static QString defaultTitle();

signals:
    void titleEdited(const QString& title);
    void recapEdited(const QString& recap);
    /// `index` refers to LessonDraft::entries().
    void editRequested(std::size_t index);
    void moveRequested(std::size_t index);
    void removeRequested(std::size_t index);
    void saveRequested();
    void linkRequested();
    /// Requests that the run be saved with all its branches, and without the pages.
    void runSaveRequested();

private:
    QPushButton* makePageButton(const QString& name, const QString& text, void (LessonDialog::*request)(std::size_t));
    /// `number` is the page's number in the lesson, if it is in the current branch.
    QString textOf(const LessonDraft::Entry& entry, int number) const;
    void refreshButtons();

    const LessonDraft& m_draft;
    const std::size_t m_branch;
    QLineEdit* m_title;
    QListWidget* m_pages;
    QPushButton* m_edit;
    QPushButton* m_move;
    QPushButton* m_remove;
    ui::Label* m_note;
    QPushButton* m_save = nullptr;
    QPushButton* m_link = nullptr;
};

}  // namespace qs::workspaces
