// Dialog to merge the user's data of a znode ("mine") with a version that somebody else saved meanwhile ("theirs"). It
// shows the text to save, theirs, and the base, which is the version that both began from. The text to save starts as a
// three-way merge.
#pragma once

#include <QDialog>
#include <QTimer>
#include <string>

#include "app/views/znodes/editor/data_format.h"

class QLabel;
class QPushButton;

namespace qs::app {

class LongLineEdit;
class DiffView;

struct MergeSides {
    std::string base;
    std::string mine;
    std::string theirs;
    std::int32_t baseVersion = 0;
    std::int32_t theirVersion = 0;
};

class MergeDialog : public QDialog {
    Q_OBJECT
public:
    enum class Choice { None, SaveMerged, TakeTheirs, Overwrite };

    MergeDialog(const QString& path, MergeSides sides, DataView view, QWidget* parent = nullptr);

    Choice choice() const { return m_choice; }
    /// The data to save. Requires: choice() is SaveMerged or Overwrite.
    std::string bytes() const;
    /// Tells the user that "theirs" is out of date, so that nothing is saved. `why`: a sentence.
    void showOutdatedWarning(const QString& reason);
    /// Closes the dialog. Asks first if the user has edited the merged text.
    void reject() override;

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void fillPanes();
    void merge();
    void onMineEdited();
    bool canSave() const;
    bool isEdited() const;
    void finish(Choice choice);

    MergeSides m_sides;
    DiffView* m_panes;
    Choice m_choice = Choice::None;
    QString m_baseText;
    QString m_theirText;
    QString m_merged;  ///< the text to save as it was at the beginning
    LongLineEdit* m_mine = nullptr;
    LongLineEdit* m_theirs = nullptr;
    LongLineEdit* m_base = nullptr;
    QLabel* m_hint;
    QLabel* m_newer;
    QPushButton* m_save = nullptr;
    QTimer m_debounceTimer;  ///< long text is compared in a pause of the typing
};

}  // namespace qs::app
