#include "app/gui/views/znodes/editor/znode_editor.h"

#include <QApplication>
#include <QPushButton>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/znodes/editor/discard_prompt.h"
#include "app/gui/views/znodes/editor/side_by_side.h"
#include "app/model/clients/gui_client.h"
#include "app/model/znodes/client_text.h"
#include "engine/base/containers.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

ZnodeEditor::ZnodeEditor(QWidget* parent)
    : QWidget(parent),
      m_empty(ui::named(ui::wrappingLabel(tr("Select a znode to see its data."), this), u"znodeTitle"_s)),
      m_save(ui::named(new QPushButton(tr("Save"), this), u"znodeSave"_s)),
      m_notice(new EditorNotice(this)),
      m_pane(new DataPane(m_save, m_notice, this)),
      m_text(m_pane->editor()) {
    m_save->setAutoDefault(false);
    ui::vbox(this, {0, 4, 0, 0}, {m_empty, {m_pane, 1}});

    connect(m_save, &QPushButton::clicked, this, &ZnodeEditor::save);
    connect(&m_text, &ZnodeDataEdit::changed, this, &ZnodeEditor::onTextChanged);
    connect(m_notice, &EditorNotice::comparisonRequested, this, &ZnodeEditor::compareWithLatest);
    connect(m_notice, &EditorNotice::overwriteRequested, this, &ZnodeEditor::overwriteLatest);
    connect(m_notice, &EditorNotice::createRequested, this, &ZnodeEditor::recreate);
    connect(m_notice, &EditorNotice::discardRequested, this,
            [this](const QString& consequence) { confirmDiscard(consequence, [this] { reload(); }); });
    connect(m_pane, &DataPane::formatRejected, this, [this](const QString& reason) { m_notice->showMessage(reason); });
    connect(m_pane, &DataPane::characterTyped, this, [this] {
        if (!m_readOnly.isEmpty()) m_notice->showMessage(m_readOnly, Offer::None, EditorNotice::Kind::ReadOnly);
    });
    reset({});
}

// --- Switching documents -------------------------------------------------------------------------------------------

void ZnodeEditor::reset(std::string path) {
    m_document = ZnodeDocument(std::move(path));
    m_isHistorical = false;
    m_pane->reset(m_document.path());
    m_empty->setVisible(m_document.path().empty());
    m_notice->clear();
    refreshState();
}

void ZnodeEditor::setZnode(const std::string& path, const tree::Znode* znode) {
    if (path != m_document.path() || m_isHistorical) {
        storeDraft();
        reset(path);
    }
    if (znode && znode->acl) recordAcl(path, znode->acl);

    if (!znode) {
        if (!m_document.baseZnode()) restoreDraft(nullptr);
        if (m_document.latestZnode() || !m_document.baseZnode()) showDeleted();
    } else if (m_document.baseZnode()) {
        applyUpdate(*znode);
    } else if (!restoreDraft(znode)) {
        load(*znode);
    }
}

void ZnodeEditor::recordAcl(const std::string& path, const tree::AclList& acl) {
    m_acls[path] = acl;
}

void ZnodeEditor::showUnsavedText(const std::string& path) {
    if (path == m_document.path() && m_document.baseZnode()) return;

    storeDraft();
    reset(path);
    restoreDraft(nullptr);
}

void ZnodeEditor::setHistoricalZnode(const std::string& path, const tree::Znode* znode) {
    const bool isSameVersion = znode ? m_document.isLatest(*znode) : !m_document.latestZnode();
    if (m_isHistorical && path == m_document.path() && isSameVersion) return;

    storeDraft();
    reset(path);
    m_isHistorical = true;
    if (znode) {
        load(*znode);
    } else {
        showDeleted();
    }

    if (m_drafts.contains(path)) m_notice->showMessage(tr("Click \"Go to live\" to return to your unsaved changes."));
    refreshState();
}

void ZnodeEditor::storeDraft() {
    if (m_isHistorical || !m_document.baseZnode()) return;
    if (!isDirty() && !m_document.inFlightData()) return;

    m_drafts[path()] = m_document;
    m_drafts[path()].suspend(m_text.draft());
}

bool ZnodeEditor::restoreDraft(const tree::Znode* znode) {
    const auto stored = m_drafts.extract(path());
    if (!stored) return false;

    m_document = std::move(stored.mapped());
    m_text.showDraft(m_document.resume());
    if (m_document.inFlightData()) {
        m_notice->showSaveInProgress();
    } else if (saveStateOf(path()) == SaveState::Unknown) {
        m_notice->showMessage(tr("Restored your changes. They may or may not have been saved."), Offer::Discard);
    } else {
        m_notice->showMessage(tr("Restored your unsaved changes."), Offer::Discard);
    }

    if (znode) applyUpdate(*znode);
    refreshState();
    return true;
}

void ZnodeEditor::reload() {
    if (path().empty() || m_isHistorical) return;

    const std::string shown = path();
    const std::optional<tree::Znode> latest = m_document.latestZnode();
    reset(shown);
    setZnode(shown, latest ? &*latest : nullptr);
}

void ZnodeEditor::load(const tree::Znode& znode) {
    m_document.load(znode);
    m_pane->load(std::string(*znode.data));
    m_notice->clear();
    refreshState();
    m_pane->selectSearchTerms();
}

// --- State ---------------------------------------------------------------------------------------------------------

/// Applies a new version of the znode. The text is replaced only if it is unmodified. Otherwise, the text and the
/// cursor are preserved, because the user may be typing.
void ZnodeEditor::applyUpdate(const tree::Znode& znode) {
    if (m_document.isLatest(znode)) return;

    using enum ZnodeDocument::UpdateResult;
    switch (m_document.update(znode, m_text.bytes())) {
        case Saved:
            m_text.markSaved(std::string(*znode.data));
            m_notice->showMessage(tr("Saved as version %1.").arg(znode.version), Offer::None,
                                  EditorNotice::Kind::Saved);
            break;
        case MatchesUnmodifiedText:
            m_text.markSaved(std::string(*znode.data));
            m_notice->clear();
            break;
        case EarlierTextSaved:
            m_notice->showMessage(tr("Saved as version %1. Your later edits are not saved.").arg(znode.version),
                                  Offer::None, EditorNotice::Kind::Saved);

            if (!m_document.hasQueuedSave()) break;
            m_document.beginQueuedSave();
            send(m_document.currentSave());
            break;
        case SameAsBase:
            break;
        case ConflictResolved:
            m_notice->clear();
            break;
        case Outdated:
            load(znode);
            break;
        case Conflict:
            showConflict();
            break;
    }
    refreshState();
}

ZnodeEditor::Offer ZnodeEditor::offerAfterDeletion() const {
    auto* acl = findValue(m_acls, path());
    return acl && std::ranges::none_of(**acl, model::isMaskedEntry) ? Offer::Create : Offer::Discard;
}

void ZnodeEditor::showDeleted() {
    m_document.markDeleted();
    if (isDirty()) {
        const Offer offer = offerAfterDeletion();
        QString message = tr("This znode was deleted. Recreate restores it with your text and its ACL.");
        if (!m_acls.contains(path())) {
            message = tr("This znode was deleted. Its ACL is unknown, so it cannot be recreated.");
        } else if (offer != Offer::Create) {
            message = tr("This znode was deleted. Its ACL was masked, so it cannot be recreated.");
        }
        m_notice->showMessage(message, offer);
    } else if (m_isHistorical) {
        m_notice->showMessage(tr("This znode does not exist at this point in the history."));
    } else {
        m_notice->showMessage(tr("This znode no longer exists on the selected node."));
    }
    refreshState();
}

void ZnodeEditor::showConflict() {
    const QString message =
        m_document.isRecreated()
            ? tr("This znode was deleted and recreated with different data. Your changes have been kept.")
            : tr("Another client saved version %1 while you were editing version %2.")
                  .arg(m_document.latestZnode()->version)
                  .arg(m_document.baseZnode()->version);
    m_notice->showMessage(message, Offer::Resolve);
}

void ZnodeEditor::onTextChanged() {
    const EditorNotice::Kind kind = m_notice->kind();
    if (kind == EditorNotice::Kind::Saved || kind == EditorNotice::Kind::SyntaxWarning) m_notice->clear();

    const bool wasDeleted = m_document.baseZnode() && !m_document.latestZnode();
    if (wasDeleted && !m_document.inFlightData()) return showDeleted();
    refreshState();
}

void ZnodeEditor::refreshState() {
    const bool isOpen = m_document.isOpen();
    // The user's text remains visible even if the znode has been deleted.
    const bool hasText = isOpen || isDirtyOrFocused();
    m_text.setReadOnly(!hasText || m_isHistorical || !m_readOnly.isEmpty() || !m_text.readOnlyReason().isEmpty());
    m_text.setEnabled(hasText);

    m_pane->refresh(isOpen);
    m_save->setEnabled(canSave());
    m_notice->setActionsEnabled(isOpen && m_readOnly.isEmpty() && m_text.bytes(), isOpen);

    QString saveTip = tr("Save (Ctrl+S)");
    if (isOpen) {
        const auto request = model::setRequest(path(), "DATA", m_document.baseZnode()->version);
        saveTip = tr("Save (Ctrl+S): %1").arg(model::GuiClient::requestPreviewText(request));
    }
    m_save->setToolTip(m_readOnly.isEmpty() ? saveTip : m_readOnly);
    emit stateChanged();
}

void ZnodeEditor::setReadOnly(const QString& reason) {
    if (reason == m_readOnly) return;

    if (m_notice->kind() == EditorNotice::Kind::ReadOnly) m_notice->clear();
    m_readOnly = reason;
    refreshState();
}

bool ZnodeEditor::isDirty() const {
    return !m_isHistorical && m_document.isModified(m_text.bytes());
}

std::vector<std::string> ZnodeEditor::unsavedPaths() const {
    std::vector<std::string> paths;
    if (isDirty()) paths.push_back(path());
    for (const auto& [path, document] : m_drafts)
        paths.push_back(path);
    return paths;
}

SaveState ZnodeEditor::saveStateOf(const std::string& path) const {
    auto* stored = findValue(m_drafts, path);
    if (!stored) return m_document.saveStateOf(m_text.bytes());
    return stored->saveStateOf(stored->draft().bytes);
}

// --- Saving --------------------------------------------------------------------------------------------------------

bool ZnodeEditor::canSave() const {
    if (!canEdit() || !isDirty() || m_pane->exceedsSizeLimit()) return false;
    return m_text.bytes() && m_text.bytes() != m_document.inFlightData();
}

void ZnodeEditor::save() {
    const std::optional<std::string> bytes = m_text.bytes();
    if (!canSave()) return refreshState();
    if (m_document.isRecreated()) return showConflict();
    if (!confirmSyntax()) return;

    if (m_document.inFlightData()) {
        m_document.queueSave(*bytes);
        return m_notice->showMessage(tr("Your latest changes will be saved after the current save."));
    }

    m_document.beginSave(*bytes);
    send(m_document.currentSave());
}

bool ZnodeEditor::confirmSyntax() {
    if (!m_text.syntaxError()) return true;

    // Saving again confirms the syntax warning. The second click of a double-click is ignored, because the user has not
    // read the warning yet.
    if (m_notice->kind() == EditorNotice::Kind::SyntaxWarning)
        return m_notice->ageMs() >= QApplication::doubleClickInterval();
    m_notice->showSyntaxWarning(m_document.latestZnode() ? Offer::None : Offer::Create);
    return false;
}

void ZnodeEditor::send(const ZnodeDocument::SaveRequest& save) {
    m_notice->showSaveInProgress();
    refreshState();
    emit saveRequested(save.path, save.bytes, save.version, save.czxid);
}

void ZnodeEditor::handleResponse(const std::string& path, const std::string& bytes, const QString& problem,
                                 bool isOutcomeKnown) {
    if (const auto stored = m_drafts.find(path); stored != m_drafts.end()) {
        ZnodeDocument& document = stored->second;
        if (document.inFlightData() != bytes) return;
        if (!problem.isEmpty()) {
            document.abandonSave(isOutcomeKnown);
        } else if (document.hasQueuedSave()) {
            document.assumeCommitted();
            document.beginQueuedSave();
            const ZnodeDocument::SaveRequest next = document.currentSave();
            emit saveRequested(next.path, next.bytes, next.version, next.czxid);
        } else if (document.draft().bytes == bytes) {
            m_drafts.erase(stored);
        }
        return;
    }

    // For the shown znode, applyUpdate() completes a successful save once the selected replica has the data.
    if (path != m_document.path() || m_document.inFlightData() != bytes || problem.isEmpty()) return;

    m_document.abandonSave(isOutcomeKnown);
    Offer offer = Offer::None;
    if (!m_document.latestZnode()) {
        offer = offerAfterDeletion();
    } else if (m_document.hasConflict()) {
        offer = Offer::Resolve;
    }
    m_notice->showMessage((isOutcomeKnown ? tr("Not saved: %1") : tr("May not have been saved: %1")).arg(problem),
                          offer);
    refreshState();
}

void ZnodeEditor::recreate() {
    const std::optional<std::string> bytes = m_text.bytes();
    if (!bytes || m_document.latestZnode() || offerAfterDeletion() != Offer::Create || !confirmSyntax()) return;

    m_document.beginSave(*bytes);
    m_notice->showSaveInProgress();
    const tree::AclList& acl = m_acls.at(path());
    emit createRequested(path(), *bytes, *acl == *tree::openAcl() ? std::string() : tree::formatAcl(*acl));
}

void ZnodeEditor::compareWithLatest() {
    const std::optional<std::string> mine = m_text.bytes();
    if (!mine || !m_document.isOpen()) return;

    const tree::Znode& theirs = *m_document.latestZnode();
    showSideBySide(path(), {tr("Current: version %1").arg(theirs.version), std::string(*theirs.data)},
                   {tr("Your text"), *mine}, this);
}

/// The write is still conditional, so it cannot replace a version that the editor has not reported.
void ZnodeEditor::overwriteLatest() {
    if (!canEdit()) return;

    m_document.rebase(*m_document.latestZnode());
    m_notice->clear();
    save();
}

// --- Replacing the text --------------------------------------------------------------------------------------------

void ZnodeEditor::editBytes(const std::string& bytes) {
    m_pane->editBytes(bytes);
    m_notice->showMessage(tr("Not saved yet. You can undo with Ctrl+Z until you leave this znode."));
}

void ZnodeEditor::editBytesWithConfirmation(const std::string& bytes) {
    if (!canEdit()) return;
    if (!isDirty()) return editBytes(bytes);

    confirmDiscard(tr("The new data will replace your changes."), [this, bytes] {
        if (canEdit()) editBytes(bytes);
    });
}

void ZnodeEditor::confirmDiscard(const QString& consequence, const std::function<void()>& onConfirmed) {
    const QString text = saveStateOf(path()) == SaveState::Unsaved
                             ? tr("Your changes to %1 have not been saved. %2").arg(toQString(path()), consequence)
                             : tr("Your changes to %1 may already be saved. Discarding your text does not undo that.")
                                   .arg(toQString(path()));
    askToDiscard(*this, tr("Discard your changes?"), text, [this, promptedPath = path(), onConfirmed] {
        if (promptedPath == path()) onConfirmed();
    });
}

}  // namespace qs::views

#include "moc_znode_editor.cpp"
