// Shows two versions of a znode's data side by side, highlights the differing lines, and navigates between
// differences. Long texts are loaded and compared in steps, so that the UI stays responsive.
#pragma once

#include <QCoreApplication>
#include <QTimer>
#include <QWidget>
#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "app/views/znodes/editor/text_diff.h"

class QLabel;
class QSplitter;

namespace qs::ui {
class LongLineEdit;
}

namespace qs::views {

/// A version of a znode's data, with a title that identifies it.
struct TitledZnodeData {
    QString title;
    std::string bytes;
};

class DiffView : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(DiffView)
public:
    DiffView(const TitledZnodeData& before, const TitledZnodeData& now, QWidget* parent);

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
        ui::LongLineEdit* edit = nullptr;
        QString text = {};
        TextLines lines = {};          ///< The lines of `text`.
        std::vector<Mark> marks = {};  ///< The pane's highlighted ranges, sorted by position.
        Span visibleSpan = {};         ///< The part of the document in which highlights are currently applied.
    };

    void addNavigationAction(const QString& text, const QString& name, const QList<QKeySequence>& keys, int offset);
    /// Adds an empty, read-only pane with the object name `name`.
    void addPane(const QString& title, const QString& name);
    /// Runs the step immediately, or in a later event loop iteration if a text is long.
    void enqueueLoadingStep(std::function<void()> step);
    void step();
    void load(std::size_t pane, const QString& text);
    void findDifferences();
    void findMarks(std::size_t pane);
    static Span visibleSpanOf(const ui::LongLineEdit& edit);
    void showMarks(Pane& pane) const;
    /// Shows the difference at `offset` from the current one, wrapping around.
    void stepDifference(int offset);
    int firstColumn() const;
    void showCount();

    bool m_isLong = false;
    QLabel* m_count;
    QSplitter* m_splitter;
    std::vector<Pane> m_panes;
    std::vector<TextDifference> m_differences;
    std::size_t m_current = 0;  ///< Index of the current difference. Valid whenever there are any differences.
    std::deque<std::function<void()>> m_steps;
    QTimer m_next;
};

/// Opens a dialog that shows earlier data next to the znode's current data.
void showDiffDialog(const QString& path, const TitledZnodeData& before, const TitledZnodeData& now, QWidget* parent);

}  // namespace qs::views
