#include "app/workspaces/authoring/lesson_dialog.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>

#include "app/model/run/branch_state.h"
#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/window_placement.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

namespace {

constexpr int LessonDialogWidth = 680;
constexpr int LessonDialogHeight = 360;

}  // namespace

LessonDialog::LessonDialog(const LessonDraft& draft, std::size_t branch, QWidget* parent)
    : QDialog(parent),
      m_draft(draft),
      m_branch(branch),
      m_title(ui::named(new QLineEdit(model::toQString(draft.title()), this), u"lessonTitle"_s)),
      m_pages(ui::named(new QListWidget(this), u"lessonPages"_s)),
      m_edit(makePageButton(u"editPage"_s, tr("&Edit..."), &LessonDialog::editRequested)),
      m_move(makePageButton(u"movePage"_s, tr("&Move here..."), &LessonDialog::moveRequested)),
      m_remove(makePageButton(u"removePage"_s, tr("&Remove"), &LessonDialog::removeRequested)),
      m_note(ui::muted(ui::wrappingLabel(this))) {
    setWindowTitle(tr("Edit lesson"));
    m_title->setPlaceholderText(defaultTitle());
    m_pages->setAccessibleName(tr("Steps"));
    m_pages->setWordWrap(true);
    m_pages->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_move->setToolTip(tr("Move the step to the moment that the window shows"));

    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    const auto addButton = [&](const QString& name, const QString& text, void (LessonDialog::*request)()) {
        QPushButton* button = ui::named(buttons->addButton(text, QDialogButtonBox::ActionRole), name);
        connect(button, &QPushButton::clicked, this, &QDialog::accept);
        connect(button, &QPushButton::clicked, this, request);
        return button;
    };
    m_save = addButton(u"saveLesson"_s, tr("&Save lesson..."), &LessonDialog::saveRequested);
    m_link = addButton(u"copyLessonLink"_s, tr("Copy &link"), &LessonDialog::linkRequested);
    addButton(u"saveOnlyRun"_s, tr("Save &only the run..."), &LessonDialog::runSaveRequested)
        ->setToolTip(tr("Save the run and its branches, without the questions and goals"));
    m_save->setDefault(true);

    auto* recap = ui::named(new QLineEdit(model::toQString(draft.recap()), this), u"lessonRecapText"_s);
    recap->setPlaceholderText(tr("Optional. What the student should remember, shown at the end."));
    setTabOrder(m_title, recap);

    auto* form = new QFormLayout;
    form->addRow(tr("&Title"), m_title);
    form->addRow(tr("Reca&p"), recap);
    QLayout* pageButtons = ui::vbox(nullptr, {m_edit, m_move, m_remove, ui::Spacer{1}});
    ui::vbox(this, {form, {ui::hbox({{m_pages, 1}, pageButtons}), 1}, m_note, buttons});
    resize(QSize(ui::scaled(LessonDialogWidth), ui::scaled(LessonDialogHeight)).boundedTo(ui::maxSizeOnScreen(*this)));

    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_title, &QLineEdit::textChanged, this, &LessonDialog::titleEdited);
    connect(recap, &QLineEdit::textChanged, this, &LessonDialog::recapEdited);
    connect(m_pages, &QListWidget::currentRowChanged, this, &LessonDialog::refreshButtons);
    connect(m_pages, &QListWidget::itemDoubleClicked, m_edit, &QPushButton::click);
    refresh();
}

QString LessonDialog::defaultTitle() {
    return tr("Untitled lesson");
}

QPushButton* LessonDialog::makePageButton(const QString& name, const QString& text,
                                          void (LessonDialog::*request)(std::size_t)) {
    auto* button = ui::named(new QPushButton(text, this), name);
    connect(button, &QPushButton::clicked, this,
            [this, request] { emit(this->*request)(static_cast<std::size_t>(m_pages->currentRow())); });
    return button;
}

QString LessonDialog::textOf(const LessonDraft::Entry& entry, int number) const {
    const DraftPage& page = entry.page;
    const QString text = model::toQString(page.text().text).simplified();
    const QString start = model::toQString(page.start().time);
    const QString summary = page.goal()
                                ? tr("Goal from %1 to %2: %3").arg(start, model::toQString(page.moment.time), text)
                                : tr("Question at %1: %2").arg(start, text);

    if (entry.branches.contains(m_branch)) return u"%1. %2"_s.arg(number).arg(summary);
    if (entry.branches.empty()) return tr("(In a deleted branch) %1").arg(summary);
    return tr("(In branch %1) %2").arg(model::BranchState::letterOf(*entry.branches.begin()), summary);
}

void LessonDialog::refresh() {
    const int selected = std::max(m_pages->currentRow(), 0);
    {
        const QSignalBlocker blocker(m_pages);
        m_pages->clear();
    }

    int pageCount = 0;
    for (const LessonDraft::Entry& entry : m_draft.entries()) {
        if (entry.branches.contains(m_branch)) ++pageCount;
        m_pages->addItem(textOf(entry, pageCount));
    }
    m_pages->setCurrentRow(std::min(selected, m_pages->count() - 1));

    m_note->clear();
    if (m_pages->count() == 0) m_note->setText(tr("To add a step, select Ensemble > Add question or Add goal."));
    if (m_pages->count() > pageCount)
        m_note->setText(
            tr("The lesson has only the numbered steps, which are in the current branch. To include "
               "another step, go to its new moment, and click Move here."));

    m_save->setEnabled(pageCount > 0);
    m_link->setEnabled(pageCount > 0);
    refreshButtons();
}

void LessonDialog::refreshButtons() {
    const int row = m_pages->currentRow();
    const bool hasSelection = row >= 0;
    m_edit->setEnabled(hasSelection && m_draft.entries()[static_cast<std::size_t>(row)].branches.contains(m_branch));
    m_move->setEnabled(hasSelection);
    m_remove->setEnabled(hasSelection);
}

}  // namespace qs::workspaces

#include "moc_lesson_dialog.cpp"
