// Two or three texts of one znode beside each other, with marks on the lines that differ and steps from one difference
// to the next. Long texts are filled in and compared one at a time, between which the window answers keys.
#pragma once

#include <QCoreApplication>
#include <QTimer>
#include <QWidget>
#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "app/views/znodes/editor/data_format.h"
#include "app/views/znodes/editor/text_merge.h"

class QLabel;
class QSplitter;

namespace qs::app {

class LongLineEdit;

class DiffView : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(DiffView)
public:
    /// `values`: the data that will be shown. They are shown as `wanted` if that fits all of them.
    DiffView(const std::vector<const std::string*>& values, DataView wanted, QWidget* parent);

    DataView view() const { return m_view; }
    bool isLong() const { return m_isLong; }
    /// Adds an empty pane that cannot be edited. `name`: its object name.
    LongLineEdit* addPane(const QString& title, const QString& name);
    /// Does a step of the filling after the earlier ones: at once, or if isLong() in a later turn of the event loop.
    void enqueue(std::function<void()> step);
    /// Does the steps that still wait.
    void runPendingSteps();
    /// Adds the steps that compare all panes with the pane `base`, and show the first difference.
    void compareWith(const LongLineEdit* base);
    /// Adds the steps that compare an edited pane again. Nothing scrolls. Requires: it is not the base.
    void recompare(const LongLineEdit* edited);

protected:
    void showEvent(QShowEvent* event) override;

private:
    /// Positions in the document of a pane.
    struct Span {
        int begin = 0;
        int end = 0;
        bool operator==(const Span&) const = default;
    };
    struct Mark {
        Span span;
        std::size_t difference = 0;  ///< index of the difference that it belongs to
    };
    struct Pane {
        LongLineEdit* edit = nullptr;
        QString text = {};             ///< the text as it was compared last
        TextLines lines = {};          ///< the lines of `text`
        std::vector<Mark> marks = {};  ///< sorted
        Span visibleSpan = {};         ///< the part whose marks are shown
    };

    void addNavigationAction(const QString& text, const QString& name, const QList<QKeySequence>& keys, int offset);
    void step();
    std::size_t paneIndexOf(const LongLineEdit* edit) const;
    void read(std::size_t pane);
    void findDifferences();
    void addMarkingSteps();
    void findMarks(std::size_t pane);
    static Span visibleSpanOf(const LongLineEdit& edit);
    void showMarks(Pane& pane) const;
    /// Shows the difference that lies `by` places after the present one. The first one follows the last.
    void stepDifference(int offset);
    int firstColumn() const;
    void showCount();

    DataView m_view;
    bool m_isLong = false;
    QLabel* m_count;
    QSplitter* m_splitter;
    std::vector<Pane> m_panes;
    std::size_t m_base = 0;                   ///< index of the pane with which the others are compared
    std::vector<std::vector<int>> m_origins;  ///< for each pane, originsOf() its lines in the base
    std::vector<TextDifference> m_differences;
    std::size_t m_current = 0;  ///< index of the difference that was shown last. Invariant: valid unless there is none
    std::deque<std::function<void()>> m_steps;
    QTimer m_next;
};

/// Data that a znode has or had, and the words that say when.
struct TitledValue {
    QString title;
    std::string bytes;
};
/// Opens a dialog that shows data which the znode had before beside those that it has now.
void showDiffDialog(const QString& path, const TitledValue& before, const TitledValue& now, QWidget* parent);

}  // namespace qs::app
