#include "app/views/znodes/editor/diff_view.h"

#include <QAction>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFontDatabase>
#include <QScrollBar>
#include <QSplitter>
#include <QToolButton>
#include <algorithm>
#include <optional>

#include "app/common/plain_text.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"
#include "app/ui/widgets/long_line_edit.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Returns the format for highlighting a difference. The format adds bold text to the background color, so that it does
/// not rely on color alone.
QTextCharFormat markFormat(const QPalette& palette, bool isStrong) {
    QTextCharFormat format;
    QColor tint = palette.color(QPalette::Highlight);
    tint.setAlphaF(isStrong ? 0.35f : 0.15f);
    format.setBackground(tint);
    format.setFontWeight(QFont::Bold);
    format.setProperty(QTextFormat::FullWidthSelection, true);
    return format;
}

/// Moves the cursor to the 0-based `line` and `column` and centers it in the pane.
void centerOn(LongLineEdit& edit, int line, int column) {
    QScrollBar* across = edit.horizontalScrollBar();
    edit.moveCursorTo(line + 1, column + 1);
    edit.centerCursor();
    const int x = across->value() + edit.cursorRect().x();
    const int width = edit.viewport()->width();
    across->setValue(x < width * 3 / 4 ? 0 : x - width / 2);
}

}  // namespace

DiffView::DiffView(const std::vector<const std::string*>& values, DataDisplayOptions wanted, QWidget* parent)
    : QWidget(parent),
      m_view(std::move(wanted)),
      m_count(named(new Label(this), u"differenceCount"_s)),
      m_splitter(new QSplitter(this)) {
    for (const std::string* value : values) {
        const std::optional<std::string> content = editableContent(*value, m_view.envelope);
        if (!content) m_view = {DataFormat::Hex};
        m_view.isPrettyPrinted = m_view.isPrettyPrinted && isSingleLineJson(*content);
        m_isLong = m_isLong || content.value_or(*value).size() > LongLineEdit::LargeTextMinLength;
    }
    m_splitter->setChildrenCollapsible(false);
    addNavigationAction(tr("\u25b2 Previous"), u"previousDifference"_s, {Qt::SHIFT | Qt::Key_F8, Qt::ALT | Qt::Key_Up},
                        -1);
    addNavigationAction(tr("\u25bc Next"), u"nextDifference"_s, {Qt::Key_F8, Qt::ALT | Qt::Key_Down}, 1);
    auto* row = new QHBoxLayout;
    for (QAction* action : actions()) {
        auto* button = new QToolButton(this);
        button->setDefaultAction(action);
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
        if (action == actions().last()) button->setFocus();
    }
    row->addWidget(m_count, 1);
    vbox(this, NoMargins, {{m_splitter, 1}, row});
    connect(&m_next, &QTimer::timeout, this, &DiffView::step);
}

void DiffView::addNavigationAction(const QString& text, const QString& name, const QList<QKeySequence>& keys,
                                   int offset) {
    QAction* action = addAction(text, this, [this, offset] { stepDifference(offset); });
    action->setObjectName(name);
    action->setShortcuts(keys);
    action->setToolTip(QKeySequence::listToString(keys, QKeySequence::NativeText));
    action->setEnabled(false);
}

LongLineEdit* DiffView::addPane(const QString& title, const QString& name) {
    auto* box = new QWidget(m_splitter);
    auto* label = wrappingLabel(title, box);
    auto* edit = named(new LongLineEdit(box), name);
    edit->setAccessibleName(title);
    edit->setReadOnly(true);
    edit->setTabChangesFocus(true);
    edit->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    // Disable wrapping only for short text. For long unwrapped lines, Qt would have to lay out and paint a whole chunk
    // for each visible row.
    if (!m_isLong) edit->setLineWrapMode(LongLineEdit::NoWrap);
    label->setBuddy(edit);
    vbox(box, NoMargins, {label, {edit, 1}});
    const auto updateVisibleMarks = [this, i = m_panes.size()] {
        if (visibleSpanOf(*m_panes[i].edit) != m_panes[i].visibleSpan) showMarks(m_panes[i]);
    };
    connect(edit, &LongLineEdit::updateRequest, edit, updateVisibleMarks, Qt::QueuedConnection);
    connect(edit->verticalScrollBar(), &QScrollBar::rangeChanged, edit, updateVisibleMarks, Qt::QueuedConnection);
    m_panes.push_back({edit});
    m_origins.emplace_back();
    return edit;
}

void DiffView::enqueueLoadingStep(std::function<void()> step) {
    if (!m_isLong) return step();
    m_steps.push_back(std::move(step));
    m_next.start();
}

void DiffView::runPendingSteps() {
    while (!m_steps.empty())
        step();
}

void DiffView::step() {
    const std::function<void()> first = std::move(m_steps.front());
    m_steps.pop_front();
    if (m_steps.empty()) m_next.stop();
    first();
}

// --- Differences ---------------------------------------------------------------------------------------------------

std::size_t DiffView::paneIndexOf(const LongLineEdit* edit) const {
    return static_cast<std::size_t>(std::ranges::find(m_panes, edit, &Pane::edit) - m_panes.begin());
}

void DiffView::compareWith(const LongLineEdit* base) {
    m_base = paneIndexOf(base);
    for (std::size_t i = 0; i < m_panes.size(); ++i)
        enqueueLoadingStep([this, i] { read((m_base + i) % m_panes.size()); });
    enqueueLoadingStep([this] { findDifferences(); });
    addMarkingSteps();
    enqueueLoadingStep([this] { stepDifference(0); });
}

/// Scrolls to the current difference, because short texts are compared before their panes have a size.
void DiffView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (!event->spontaneous()) stepDifference(0);
}

void DiffView::recompare(const LongLineEdit* edited) {
    enqueueLoadingStep([this, edited] {
        read(paneIndexOf(edited));
        findDifferences();
    });
    addMarkingSteps();
}

/// Queues the loading steps that highlight the differences. Must not be called from a loading step, because the new
/// steps would run after already queued steps that need the highlights.
void DiffView::addMarkingSteps() {
    for (std::size_t i = 0; i < m_panes.size(); ++i)
        enqueueLoadingStep([this, i] { findMarks(i); });
}

/// Reads a pane's text for comparison. The base pane, which the others are compared with, must be read first.
void DiffView::read(std::size_t pane) {
    Pane& own = m_panes[pane];
    own.text = own.edit->text();
    own.lines = splitIntoLines(own.text);
    m_origins[pane] = originalLineIndices(own.lines, m_panes[m_base].lines);
}

/// Recomputes the differences. The current difference stays at the same position in the base text.
void DiffView::findDifferences() {
    const int line = m_differences.empty() ? 0 : m_differences[m_current][m_base].begin;
    m_differences = differencesOf(m_origins);
    m_current = 0;
    while (m_current + 1 < m_differences.size() && m_differences[m_current][m_base].end < line)
        ++m_current;
    showCount();
}

/// Highlights the pane's lines that are not in the base text. In the base pane itself, highlights all lines of each
/// difference.
void DiffView::findMarks(std::size_t pane) {
    Pane& own = m_panes[pane];
    const std::vector<int> starts = own.edit->lineStarts();
    own.marks.clear();
    for (std::size_t i = 0; i < m_differences.size(); ++i) {
        const LineRange run = m_differences[i][pane];
        // Clamp the range, because the user may have deleted lines since the pane was last compared.
        const std::size_t end = std::min(static_cast<std::size_t>(run.end), starts.size() - 1);
        for (auto line = static_cast<std::size_t>(run.begin); line < end; ++line) {
            if (pane != m_base && m_origins[pane][line] >= 0) continue;
            if (own.marks.empty() || own.marks.back().span.end != starts[line])
                own.marks.push_back({{starts[line]}, i});
            own.marks.back().span.end = starts[line + 1];
        }
    }
    showMarks(own);
}

DiffView::Span DiffView::visibleSpanOf(const LongLineEdit& edit) {
    const QTextBlock last = edit.cursorForPosition(edit.viewport()->rect().bottomLeft()).block();
    return {edit.cursorForPosition({}).block().position(), last.position() + last.length()};
}

/// Passes only the visible highlights to the editor, because the editor lays out the text of every highlight.
void DiffView::showMarks(Pane& pane) const {
    QTextDocument* document = pane.edit->document();
    pane.visibleSpan = visibleSpanOf(*pane.edit);
    QList<QTextEdit::ExtraSelection> shown;
    for (const Mark& mark : pane.marks) {
        if (mark.span.end <= pane.visibleSpan.begin || mark.span.begin >= pane.visibleSpan.end) continue;
        QTextCursor run(document);
        run.setPosition(std::max(mark.span.begin, pane.visibleSpan.begin));
        run.setPosition(std::min({mark.span.end, pane.visibleSpan.end, document->characterCount() - 1}),
                        QTextCursor::KeepAnchor);
        shown.append({run, markFormat(palette(), mark.difference == m_current)});
    }
    pane.edit->setExtraSelections(shown);
}

void DiffView::stepDifference(int offset) {
    if (m_differences.empty()) return;
    const auto count = std::ssize(m_differences);
    m_current = static_cast<std::size_t>((static_cast<std::ptrdiff_t>(m_current) + offset + count) % count);
    showCount();
    const int column = firstColumn();
    for (std::size_t i = 0; i < m_panes.size(); ++i) {
        centerOn(*m_panes[i].edit, m_differences[m_current][i].begin, column);
        showMarks(m_panes[i]);
    }
}

/// Returns the 0-based column at which the current difference starts. The column matters because the whole value may be
/// on one line.
int DiffView::firstColumn() const {
    const TextDifference& difference = m_differences[m_current];
    std::optional<qsizetype> first;
    for (std::size_t i = 0; i < m_panes.size(); ++i)
        if (difference[i].begin == difference[i].end) return 0;
    const QStringView was = m_panes[m_base].lines[difference[m_base].begin];
    for (std::size_t i = 0; i < m_panes.size(); ++i) {
        const QStringView is = m_panes[i].lines[difference[i].begin];
        if (is == was) continue;
        qsizetype same = std::ranges::mismatch(is, was).in1 - is.begin();
        if (same > 0 && is[same - 1].isHighSurrogate()) --same;
        first = std::min(same, first.value_or(same));
    }
    return static_cast<int>(first.value_or(0));
}

void DiffView::showCount() {
    m_count->setText(m_differences.empty() ? tr("No differences")
                                           : tr("Difference %1 of %2").arg(m_current + 1).arg(m_differences.size()));
    for (QAction* action : actions())
        action->setEnabled(!m_differences.empty());
}

void showDiffDialog(const QString& path, const TitledZnodeData& before, const TitledZnodeData& now, QWidget* parent) {
    auto* dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(DiffView::tr("Compare %1").arg(abbreviated(path)));
    auto* panes = new DiffView({&before.bytes, &now.bytes}, {DataFormat::Json, true}, dialog);
    LongLineEdit* left = panes->addPane(before.title, u"comparedBefore"_s);
    LongLineEdit* right = panes->addPane(now.title, u"comparedNow"_s);
    panes->enqueueLoadingStep([=] { left->setText(toDisplayText(before.bytes, panes->displayOptions())); });
    panes->enqueueLoadingStep([=] { right->setText(toDisplayText(now.bytes, panes->displayOptions())); });
    panes->compareWith(left);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    vbox(dialog, {{panes, 1}, buttons});
    dialog->resize(760, 480);
    dialog->open();
}

}  // namespace qs::app
