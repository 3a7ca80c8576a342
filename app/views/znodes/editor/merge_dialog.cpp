#include "app/views/znodes/editor/merge_dialog.h"

#include <QDialogButtonBox>
#include <QKeyEvent>
#include <QPushButton>

#include "app/common/plain_text.h"
#include "app/model/store/znode_text.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/long_line_edit.h"
#include "app/views/znodes/editor/diff_view.h"
#include "app/views/znodes/editor/discard_prompt.h"
#include "app/views/znodes/editor/text_merge.h"

namespace qs::app {

using namespace Qt::StringLiterals;

MergeDialog::MergeDialog(const QString& path, MergeInputs sides, const DataDisplayOptions& view, QWidget* parent)
    : QDialog(parent),
      m_sides(std::move(sides)),
      m_panes(new DiffView({&m_sides.base, &m_sides.mine, &m_sides.theirs}, view, this)),
      m_hint(named(wrappingLabel(this), u"mergeHint"_s)),
      m_newer(named(wrappingLabel(this), u"mergeNewer"_s)) {
    setWindowTitle(tr("Merge %1").arg(abbreviated(path)));
    m_newer->hide();
    auto* buttons = new QDialogButtonBox(this);
    m_save = named(buttons->addButton(tr("&Save this text"), QDialogButtonBox::ActionRole), u"mergeSave"_s);
    auto* theirs = named(buttons->addButton(tr("&Discard mine..."), QDialogButtonBox::ActionRole), u"mergeTheirs"_s);
    auto* cancel = buttons->addButton(QDialogButtonBox::Cancel);
    auto* overwrite = named(new QPushButton(tr("&Overwrite theirs with mine"), this), u"mergeOverwrite"_s);
    overwrite->setToolTip(
        tr("Save your text as it was before the merge, and discard all of the other client's changes"));
    for (QPushButton* button : {m_save, theirs, cancel, overwrite})
        button->setAutoDefault(false);
    vbox(this, {m_hint, {m_panes, 1}, m_newer, hbox({{buttons, 1}, overwrite})});
    connect(m_save, &QPushButton::clicked, this, [this] { finish(Choice::SaveMerged); });
    connect(theirs, &QPushButton::clicked, this, [this] {
        askToDiscard(*this, tr("Discard your changes?"), tr("The other client's version will be loaded instead."),
                     [this] { finish(Choice::TakeTheirs); });
    });
    connect(overwrite, &QPushButton::clicked, this, [this] {
        if (!isEdited()) return finish(Choice::Overwrite);
        askToDiscard(*this, tr("Discard the other client's changes and your merge edits?"),
                     tr("The other client's version will be overwritten with your pre-merge text."),
                     [this] { finish(Choice::Overwrite); });
    });
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    fillPanes();
    resize(860, 480);
}

void MergeDialog::fillPanes() {
    m_mine = m_panes->addPane(tr("Merge result"), u"mergeMine"_s);
    m_theirs = m_panes->addPane(tr("Theirs (version %1)").arg(m_sides.theirVersion), u"mergeTheirText"_s);
    m_base = m_panes->addPane(tr("Base (version %1)").arg(m_sides.baseVersion), u"mergeBaseText"_s);
    m_panes->enqueueLoadingStep(
        [this] { m_base->setText(m_baseText = toDisplayText(m_sides.base, m_panes->displayOptions())); });
    m_panes->enqueueLoadingStep(
        [this] { m_theirs->setText(m_theirText = toDisplayText(m_sides.theirs, m_panes->displayOptions())); });
    m_panes->enqueueLoadingStep([this] { merge(); });
    m_panes->enqueueLoadingStep([this] { m_mine->setText(m_merged); });
    m_panes->compareWith(m_base);
    m_panes->enqueueLoadingStep([this] {
        m_mine->setReadOnly(false);
        connect(m_mine, &LongLineEdit::textChanged, this, [this] {
            constexpr int TypingPauseMs = 400;
            m_panes->hasLongText() ? m_debounceTimer.start(TypingPauseMs) : onMineEdited();
        });
    });
}

void MergeDialog::merge() {
    const QString mine = toDisplayText(m_sides.mine, m_panes->displayOptions());
    MergeResult merged = mergeLines(m_baseText, mine, m_theirText);
    if (merged.conflictCount > 0 && m_panes->displayOptions().format == DataFormat::Json) {
        MergeResult json = mergeJsonLines(m_baseText, mine, m_theirText);
        if (json.conflictCount == 0 && !findSyntaxError(json.text, DataFormat::Json)) merged = std::move(json);
    }
    m_merged = merged.text;
    m_hint->setText(merged.conflictCount == 0
                        ? tr("The changes do not conflict. The merge result includes both sets of changes and will be "
                             "saved only if the znode is still at version %1.")
                              .arg(m_sides.theirVersion)
                        : tr("\u26a0 %n conflict(s), starting at line %1. Where both sides changed the same lines, the "
                             "merge result uses your changes. Saving will overwrite theirs.",
                             nullptr, merged.conflictCount)
                              .arg(merged.firstConflictLine));
}

void MergeDialog::showOutdatedWarning(const QString& reason) {
    m_newer->setText(tr("\u26a0 %1 Your text will be returned to the editor without being saved.").arg(reason));
    m_newer->show();
    m_save->setText(tr("&Keep this text"));
}

void MergeDialog::onMineEdited() {
    m_panes->enqueueLoadingStep([this] { m_save->setEnabled(canSave()); });
    m_panes->recompare(m_mine);
}

bool MergeDialog::canSave() const {
    const DataDisplayOptions view = m_panes->displayOptions();
    if (view.format == DataFormat::Hex) return fromHexText(m_mine->text()).has_value();
    return view.envelope.encoding.isEmpty() || !findEncodingError(m_mine->text(), view.envelope.encoding);
}

std::string MergeDialog::bytes() const {
    if (m_choice == Choice::Overwrite) return m_sides.mine;
    return fromDisplayText(m_mine->text(), m_panes->displayOptions(), m_sides.mine).value_or(m_sides.mine);
}

/// Makes Enter click only the focused button. The dialog has no default button, so a stray Enter cannot overwrite a
/// change that the user has not reviewed.
void MergeDialog::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) return QDialog::keyPressEvent(event);
    if (auto* button = qobject_cast<QAbstractButton*>(focusWidget())) button->click();
}

void MergeDialog::reject() {
    if (!isEdited()) return QDialog::reject();
    askToDiscard(*this, tr("Discard the merge?"), tr("Your edits to the merge result will be lost."),
                 [this] { QDialog::reject(); });
}

bool MergeDialog::isEdited() const {
    return !m_mine->isReadOnly() && m_mine->text() != m_merged;
}

void MergeDialog::finish(Choice choice) {
    m_panes->runPendingSteps();
    if (choice == Choice::SaveMerged && !canSave()) return;
    m_choice = choice;
    accept();
}

}  // namespace qs::app

#include "moc_merge_dialog.cpp"
