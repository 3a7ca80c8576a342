#include "app/views/znodes/editor/diff_view.h"

#include <QAction>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFontDatabase>
#include <QScrollBar>
#include <QSplitter>
#include <QToolButton>
#include <algorithm>

#include "app/common/plain_text.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"
#include "app/ui/widgets/long_line_edit.h"
#include "app/views/znodes/editor/data_format.h"

namespace qs::views {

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
void centerOn(ui::LongLineEdit& edit, int line, int column) {
    QScrollBar* across = edit.horizontalScrollBar();
    edit.moveCursorTo(line + 1, column + 1);
    edit.centerCursor();
    const int x = across->value() + edit.cursorRect().x();
    const int width = edit.viewport()->width();
    across->setValue(x < width * 3 / 4 ? 0 : x - width / 2);
}

DataDisplayOptions commonDisplayOptions(const std::string& a, const std::string& b) {
    if (!isEditableText(a) || !isEditableText(b)) return {.format = DataFormat::Hex};
    return {.format = DataFormat::Json, .isPrettyPrinted = isSingleLineJson(a) && isSingleLineJson(b)};
}

}  // namespace

DiffView::DiffView(const TitledZnodeData& before, const TitledZnodeData& now, QWidget* parent)
    : QWidget(parent),
      m_isLong(std::max(before.bytes.size(), now.bytes.size()) > ui::LongLineEdit::LargeTextMinLength),
      m_count(ui::named(new ui::Label(this), u"differenceCount"_s)),
      m_splitter(new QSplitter(this)) {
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
    ui::vbox(this, ui::NoMargins, {{m_splitter, 1}, row});
    connect(&m_next, &QTimer::timeout, this, &DiffView::step);

    addPane(before.title, u"comparedBefore"_s);
    addPane(now.title, u"comparedNow"_s);
    const DataDisplayOptions view = commonDisplayOptions(before.bytes, now.bytes);
    enqueueLoadingStep([this, before, view] { load(0, toDisplayText(before.bytes, view)); });
    enqueueLoadingStep([this, now, view] { load(1, toDisplayText(now.bytes, view)); });
    enqueueLoadingStep([this] { findDifferences(); });
    for (std::size_t pane = 0; pane < m_panes.size(); ++pane)
        enqueueLoadingStep([this, pane] { findMarks(pane); });
    enqueueLoadingStep([this] { stepDifference(0); });
}

void DiffView::addNavigationAction(const QString& text, const QString& name, const QList<QKeySequence>& keys,
                                   int offset) {
    QAction* action = addAction(text, this, [this, offset] { stepDifference(offset); });
    action->setObjectName(name);
    action->setShortcuts(keys);
    action->setToolTip(QKeySequence::listToString(keys, QKeySequence::NativeText));
    action->setEnabled(false);
}

void DiffView::addPane(const QString& title, const QString& name) {
    auto* box = new QWidget(m_splitter);
    auto* label = ui::wrappingLabel(title, box);
    auto* edit = ui::named(new ui::LongLineEdit(box), name);
    edit->setAccessibleName(title);
    edit->setReadOnly(true);
    edit->setTabChangesFocus(true);
    edit->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    // Disable wrapping only for short text. For long unwrapped lines, Qt would have to lay out and paint a whole chunk
    // for each visible row.
    if (!m_isLong) edit->setLineWrapMode(ui::LongLineEdit::NoWrap);
    label->setBuddy(edit);
    ui::vbox(box, ui::NoMargins, {label, {edit, 1}});
    const auto updateVisibleMarks = [this, i = m_panes.size()] {
        if (visibleSpanOf(*m_panes[i].edit) != m_panes[i].visibleSpan) showMarks(m_panes[i]);
    };
    connect(edit, &ui::LongLineEdit::updateRequest, edit, updateVisibleMarks, Qt::QueuedConnection);
    connect(edit->verticalScrollBar(), &QScrollBar::rangeChanged, edit, updateVisibleMarks, Qt::QueuedConnection);
    m_panes.push_back({edit});
}

void DiffView::enqueueLoadingStep(std::function<void()> step) {
    if (!m_isLong) return step();
    m_steps.push_back(std::move(step));
    m_next.start();
}

void DiffView::step() {
    const std::function<void()> first = std::move(m_steps.front());
    m_steps.pop_front();
    if (m_steps.empty()) m_next.stop();
    first();
}

// --- Differences ---------------------------------------------------------------------------------------------------

/// Scrolls to the current difference, because short texts are compared before their panes have a size.
void DiffView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (!event->spontaneous()) stepDifference(0);
}

void DiffView::load(std::size_t pane, const QString& text) {
    Pane& own = m_panes[pane];
    own.edit->setText(text);
    own.text = own.edit->text();
    own.lines = splitIntoLines(own.text);
}

void DiffView::findDifferences() {
    m_differences = differencesOf(m_panes[0].lines, m_panes[1].lines);
    showCount();
}

void DiffView::findMarks(std::size_t pane) {
    Pane& own = m_panes[pane];
    const std::vector<int> starts = own.edit->lineStarts();
    for (std::size_t i = 0; i < m_differences.size(); ++i) {
        const LineRange run = m_differences[i][pane];
        const Span span{starts[static_cast<std::size_t>(run.begin)], starts[static_cast<std::size_t>(run.end)]};
        if (run.begin < run.end) own.marks.push_back({span, i});
    }
    showMarks(own);
}

DiffView::Span DiffView::visibleSpanOf(const ui::LongLineEdit& edit) {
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
    const auto [before, after] = m_differences[m_current];
    if (before.begin == before.end || after.begin == after.end) return 0;

    const QStringView was = m_panes[0].lines[before.begin];
    const QStringView is = m_panes[1].lines[after.begin];
    qsizetype same = std::ranges::mismatch(is, was).in1 - is.begin();
    if (same > 0 && is[same - 1].isHighSurrogate()) --same;
    return static_cast<int>(same);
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
    auto* panes = new DiffView(before, now, dialog);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    ui::vbox(dialog, {{panes, 1}, buttons});
    dialog->resize(760, 480);
    dialog->open();
}

}  // namespace qs::views
