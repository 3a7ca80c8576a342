// Shows two or three versions of a znode's data side by side, highlights the differing lines, and navigates between
// differences. Long texts are loaded and compared in steps, so that the UI stays responsive.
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
    /// `values` holds the versions of the data to show. The `wanted` display options are used if they suit every
    /// version.
    DiffView(const std::vector<const std::string*>& values, DataDisplayOptions wanted, QWidget* parent);

    DataDisplayOptions displayOptions() const { return m_view; }
    bool hasLongText() const { return m_isLong; }
    /// Adds an empty, read-only pane with the object name `name`.
    LongLineEdit* addPane(const QString& title, const QString& name);
    /// Queues a loading step. The step runs immediately, or in a later event loop iteration if hasLongText() is true.
    void enqueueLoadingStep(std::function<void()> step);
    void runPendingSteps();
    /// Queues the steps that compare all panes with `base` and show the first difference.
    void compareWith(const LongLineEdit* base);
    /// Queues the steps that compare an edited pane again, without scrolling. `edited` must not be the base.
    void recompare(const LongLineEdit* edited);

protected:
    void showEvent(QShowEvent* event) override;

private:
    /// A range of positions in a pane's document.
    struct Span {
        int begin = 0;
        int end = 0;
        bool operator==(const Span&) const = default;
    };
    struct Mark {
        Span span;
        std::size_t difference = 0;  ///< Index of the difference that contains this highlighted range.
    };
    struct Pane {
        LongLineEdit* edit = nullptr;
        QString text = {};             ///< The text as of the last comparison.
        TextLines lines = {};          ///< The lines of `text`.
        std::vector<Mark> marks = {};  ///< The pane's highlighted ranges, sorted by position.
        Span visibleSpan = {};         ///< The part of the document in which highlights are currently applied.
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
    /// Shows the difference at `offset` from the current one, wrapping around.
    void stepDifference(int offset);
    int firstColumn() const;
    void showCount();

    DataDisplayOptions m_view;
    bool m_isLong = false;
    QLabel* m_count;
    QSplitter* m_splitter;
    std::vector<Pane> m_panes;
    std::size_t m_base = 0;  ///< Index of the pane that the others are compared with.
    /// For each pane, the result of originalLineIndices() against the base.
    std::vector<std::vector<int>> m_origins;
    std::vector<TextDifference> m_differences;
    std::size_t m_current = 0;  ///< Index of the current difference. Valid whenever there are any differences.
    std::deque<std::function<void()>> m_steps;
    QTimer m_next;
};

/// A version of a znode's data, with a title that identifies it.
struct TitledZnodeData {
    QString title;
    std::string bytes;
};
/// Opens a dialog that shows earlier data next to the znode's current data.
void showDiffDialog(const QString& path, const TitledZnodeData& before, const TitledZnodeData& now, QWidget* parent);

}  // namespace qs::app
