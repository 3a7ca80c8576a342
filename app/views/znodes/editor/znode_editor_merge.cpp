// Part of ZnodeEditor: the way of its text through the MergeDialog.
#include "app/views/znodes/editor/merge_dialog.h"
#include "app/views/znodes/editor/znode_editor.h"

namespace qs::app {

void ZnodeEditor::openMerge() {
    const std::optional<std::string> mine = m_text->bytes();
    if (!mine || !m_base || !m_latest) return;
    const tree::Znode theirs = *m_latest;
    MergeDialog dialog(QString::fromStdString(m_path),
                       {std::string(*m_base->data), *mine, std::string(*theirs.data), m_base->version, theirs.version},
                       m_text->view(), this);
    const std::string path = m_path;
    connect(this, &ZnodeEditor::stateChanged, &dialog, [&] {
        if (const QString why = whyOutdated(theirs); !why.isEmpty()) dialog.sayOutdated(why);
    });
    if (dialog.exec() != QDialog::Accepted || path != m_path) return;
    if (dialog.choice() == MergeDialog::Choice::TakeTheirs) return showAgain();
    m_base = theirs;
    m_saving.reset();
    // No undo leads back to the text before the merge, which would now be saved over theirs without a question.
    m_text->showBytes(dialog.bytes(), viewFor(dialog.bytes(), m_text->view().format));
    if (!m_latest) return showGone();
    refreshState();
    if (!whyOutdated(theirs).isEmpty()) return sayChanged();
    say({});
    save();
}

QString ZnodeEditor::whyOutdated(const tree::Znode& theirs) const {
    if (!m_latest) return tr("The znode has been deleted since.");
    if (m_latest->czxid != theirs.czxid) return tr("The znode has been deleted and created again since.");
    return m_latest->mzxid == theirs.mzxid ? QString()
                                           : tr("Somebody has saved version %1 since.").arg(m_latest->version);
}

}  // namespace qs::app
