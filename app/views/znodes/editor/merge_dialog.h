// A dialog for merging the user's edits to a znode ("mine") with a version that another client saved in the meantime
// ("theirs"). It shows the text to save, their version, and the common base. The text to save is initialized with a
// three-way merge.
#pragma once

#include <QDialog>
#include <string>

#include "app/ui/widgets/single_shot_timer.h"
#include "app/views/znodes/editor/data_format.h"

class QLabel;
class QPushButton;

namespace qs::app {

class LongLineEdit;
class DiffView;

struct MergeInputs {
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

    MergeDialog(const QString& path, MergeInputs sides, const DataDisplayOptions& view, QWidget* parent = nullptr);

    Choice choice() const { return m_choice; }
    /// Returns the data to save. choice() must be SaveMerged or Overwrite.
    std::string bytes() const;
    /// Warns that the other client's version is out of date, so the merge result will not be saved. `reason` is a full
    /// sentence.
    void showOutdatedWarning(const QString& reason);
    /// Closes the dialog, after confirmation if the user has edited the merged text.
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

    MergeInputs m_sides;
    DiffView* m_panes;
    Choice m_choice = Choice::None;
    QString m_baseText;
    QString m_theirText;
    QString m_merged;  ///< The initial merge result.
    LongLineEdit* m_mine = nullptr;
    LongLineEdit* m_theirs = nullptr;
    LongLineEdit* m_base = nullptr;
    QLabel* m_hint;
    QLabel* m_newer;
    QPushButton* m_save = nullptr;
    /// Delays comparing long text until typing pauses.
    SingleShotTimer m_debounceTimer{this, &MergeDialog::onMineEdited};
};

}  // namespace qs::app
