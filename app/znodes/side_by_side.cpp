#include "app/znodes/side_by_side.h"

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFontDatabase>
#include <QLabel>
#include <QVBoxLayout>

#include "app/widgets/long_line_edit.h"
#include "app/znodes/text_merge.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

struct ComparisonWords {
    Q_DECLARE_TR_FUNCTIONS(SideBySide)
};

}  // namespace

SideBySide::SideBySide(const std::vector<const std::string*>& values, DataView wanted, QWidget* parent)
    : QSplitter(Qt::Horizontal, parent), m_view(wanted) {
    for (const std::string* value : values) {
        if (!isEditableText(*value)) m_view = {DataFormat::Hex};
        m_view.formatted = m_view.formatted && canBeFormatted(*value);
        m_isLong = m_isLong || value->size() > LongLineEdit::Long;
    }
    setChildrenCollapsible(false);
    connect(&m_next, &QTimer::timeout, this, &SideBySide::step);
}

LongLineEdit* SideBySide::addPane(const QString& title, const QString& name) {
    auto* box = new QWidget(this);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    auto* label = new QLabel(title, box);
    label->setWordWrap(true);
    auto* edit = new LongLineEdit(box);
    edit->setObjectName(name);
    edit->setAccessibleName(title);
    edit->setReadOnly(true);
    edit->setTabChangesFocus(true);
    edit->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    // Without wrapping, each row of a long line would be a whole piece to lay out and paint.
    if (!m_isLong) edit->setLineWrapMode(LongLineEdit::NoWrap);
    label->setBuddy(edit);
    column->addWidget(label);
    column->addWidget(edit, 1);
    return edit;
}

void SideBySide::then(std::function<void()> step) {
    if (!m_isLong) return step();
    m_steps.push_back(std::move(step));
    m_next.start();
}

void SideBySide::finish() {
    while (!m_steps.empty())
        step();
}

void SideBySide::step() {
    const std::function<void()> first = std::move(m_steps.front());
    m_steps.pop_front();
    if (m_steps.empty()) m_next.stop();
    first();
}

void markChanges(LongLineEdit& edit, const QString& base) {
    QTextCharFormat format;
    QColor tint = edit.palette().color(QPalette::Highlight);
    tint.setAlphaF(0.25f);
    format.setBackground(tint);
    format.setFontWeight(QFont::Bold);
    format.setProperty(QTextFormat::FullWidthSelection, true);
    QList<QTextEdit::ExtraSelection> marks;
    for (const QTextCursor& run : edit.runsOf(changedLines(base, edit.text())))
        marks.append({run, format});
    edit.setExtraSelections(marks);
}

void compareValues(const QString& path, const std::string& before, const std::string& now, QWidget* parent) {
    auto* dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(ComparisonWords::tr("Compare %1").arg(path));
    auto* panes = new SideBySide({&before, &now}, {DataFormat::Json, true}, dialog);
    LongLineEdit* left = panes->addPane(ComparisonWords::tr("After the chosen change"), u"comparedBefore"_s);
    LongLineEdit* right = panes->addPane(ComparisonWords::tr("Now"), u"comparedNow"_s);
    panes->then([=] { left->setText(shownText(before, panes->view())); });
    panes->then([=] { right->setText(shownText(now, panes->view())); });
    panes->then([=] { markChanges(*left, right->text()); });
    panes->then([=] { markChanges(*right, left->text()); });
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto* column = new QVBoxLayout(dialog);
    column->addWidget(panes, 1);
    column->addWidget(buttons);
    dialog->resize(760, 480);
    dialog->open();
}

}  // namespace qs::app
