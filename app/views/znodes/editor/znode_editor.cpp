#include "app/views/znodes/editor/znode_editor.h"

#include <QApplication>
#include <QComboBox>
#include <QFontDatabase>
#include <QHBoxLayout>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>
#include <utility>

#include "app/model/clients/window_client.h"
#include "app/ui/widgets/label.h"
#include "app/views/znodes/editor/aside.h"
#include "app/views/znodes/editor/discard_question.h"
#include "app/views/znodes/editor/text_find.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int LeastLines = 3;  ///< least height of the text

std::string bytesOf(const tree::Znode& znode) {
    return std::string(*znode.data);
}

}  // namespace

ZnodeEditor::ZnodeEditor(QWidget* parent)
    : QWidget(parent),
      m_empty(new Label(this)),
      m_formatBox(new QComboBox(this)),
      m_pretty(new QToolButton(this)),
      m_save(new QPushButton(tr("Save"), this)),
      m_noticeBar(new QWidget(this)),
      m_notice(new Label(m_noticeBar)),
      m_merge(new QPushButton(tr("Merge…"), m_noticeBar)),
      m_theirs(new QPushButton(tr("Discard mine…"), m_noticeBar)),
      m_create(new QPushButton(tr("Create it again"), m_noticeBar)),
      m_discard(new QPushButton(tr("Discard…"), m_noticeBar)),
      m_stack(new QStackedWidget(this)),
      m_text(new DataEdit(m_stack)),
      m_prettyText(new LongLineEdit(m_stack)),
      m_problem(new Label(this)) {
    makeHead();
    layOut();
    connectAll();
    clear();
}

void ZnodeEditor::makeHead() {
    m_empty->setObjectName(u"znodeTitle"_s);
    m_empty->setText(tr("Choose a znode to see its data."));
    m_empty->setWordWrap(true);
    m_formatBox->setObjectName(u"znodeFormat"_s);
    m_formatBox->setAccessibleName(tr("Show the data as"));
    m_formatBox->setToolTip(tr("Show the data in this form; remembered for this znode"));
    m_formatBox->addItems({tr("Text"), tr("JSON"), tr("XML"), tr("Hex")});
    m_formatBox->addItems({tr("Single bytes"), tr("Unpacked (gzip)"), tr("Decoded (base64)"), tr("Numbers")});
    m_pretty->setObjectName(u"znodePretty"_s);
    m_pretty->setText(tr("Pretty"));
    m_pretty->setCheckable(true);
    m_pretty->setFocusPolicy(Qt::TabFocus);
    m_pretty->setToolTip(tr("One value or element a line; what you do not touch is saved as it was"));
    m_save->setObjectName(u"znodeSave"_s);
    m_save->setAutoDefault(false);
    for (LongLineEdit* edit : std::initializer_list<LongLineEdit*>{m_text, m_prettyText}) {
        edit->setTabChangesFocus(true);
        edit->installEventFilter(this);
        edit->setMinimumHeight(LeastLines * fontMetrics().height());
        edit->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    }
    m_text->setObjectName(u"znodeData"_s);
    m_text->setAccessibleName(tr("Data of the znode"));
    m_prettyText->setObjectName(u"znodePrettyData"_s);
    m_prettyText->setAccessibleName(tr("Data of the znode, read-only"));
    m_prettyText->setReadOnly(true);
    m_problem->setObjectName(u"znodeProblem"_s);
    m_problem->setWordWrap(true);
    m_problem->setTextFormat(Qt::RichText);
    m_problem->setTextInteractionFlags(Qt::TextBrowserInteraction);
}

QWidget* ZnodeEditor::makeNotice() {
    m_notice->setObjectName(u"znodeNotice"_s);
    m_notice->setWordWrap(true);
    m_merge->setObjectName(u"znodeMerge"_s);
    m_merge->setToolTip(tr("Mine, theirs and what both began from, side by side"));
    m_theirs->setObjectName(u"znodeTheirs"_s);
    m_create->setObjectName(u"znodeCreateAgain"_s);
    m_create->setToolTip(tr("Create it again with this text and the ACL that it had"));
    m_discard->setObjectName(u"znodeDiscard"_s);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(m_merge);
    buttons->addWidget(m_theirs);
    buttons->addWidget(m_create);
    buttons->addWidget(m_discard);
    buttons->addStretch(1);
    auto* column = new QVBoxLayout(m_noticeBar);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_notice);
    column->addLayout(buttons);
    return m_noticeBar;
}

void ZnodeEditor::layOut() {
    m_stack->addWidget(m_text);
    m_stack->addWidget(m_prettyText);
    auto* head = new QHBoxLayout;
    head->addWidget(m_formatBox);
    head->addWidget(m_pretty);
    head->addStretch(1);
    head->addWidget(m_save);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 4, 0, 0);
    column->addWidget(m_empty);
    column->addLayout(head);
    column->addWidget(makeNotice());
    column->addWidget(m_stack, 1);
    column->addWidget(m_problem);
}

void ZnodeEditor::connectAll() {
    connect(m_save, &QPushButton::clicked, this, &ZnodeEditor::save);
    connect(m_formatBox, &QComboBox::currentIndexChanged, this, &ZnodeEditor::changeFormat);
    connect(m_pretty, &QToolButton::clicked, this, &ZnodeEditor::changePretty);
    connect(m_text, &DataEdit::changed, this, &ZnodeEditor::onText);
    connect(m_text, &DataEdit::checked, this, &ZnodeEditor::followText);
    connect(&m_unpacking, &QFutureWatcherBase::finished, this, &ZnodeEditor::showUnpacked);
    connect(&m_isBroken, &QFutureWatcherBase::finished, this, &ZnodeEditor::releaseSave);
    connect(m_merge, &QPushButton::clicked, this, &ZnodeEditor::openMerge);
    connect(m_theirs, &QPushButton::clicked, this,
            [this] { askToDiscardText(tr("Their version takes its place."), [this] { showAgain(); }); });
    connect(m_create, &QPushButton::clicked, this, &ZnodeEditor::createAgain);
    connect(m_discard, &QPushButton::clicked, this,
            [this] { askToDiscardText(tr("The znode stays as it is."), [this] { showAgain(); }); });
    connect(m_problem, &QLabel::linkActivated, this, &ZnodeEditor::goToProblem);
}

std::vector<std::string> ZnodeEditor::unsaved() const {
    std::vector<std::string> out;
    if (isDirty()) out.push_back(m_path);
    for (const auto& [path, draft] : m_drafts)
        out.push_back(path);
    return out;
}

void ZnodeEditor::onText() {
    if (m_isSaved || m_mayBreak) say({});
    followText();
}

void ZnodeEditor::followText() {
    if (m_base && !m_latest && !m_saving) return showGone();
    refreshState();
}

std::vector<std::string> ZnodeEditor::unsavedNow() const {
    m_text->settle();
    return unsaved();
}

void ZnodeEditor::clear() {
    m_path.clear();
    m_base.reset();
    m_latest.reset();
    m_glanced.reset();
    m_saving.reset();
    m_next.reset();
    m_isPast = false;
    m_reading.reset();
    m_text->showBytes({}, {});
    m_empty->show();
    say({});
    refreshState();
}

void ZnodeEditor::setZnode(const std::string& path, const tree::Znode* znode) {
    if (path != m_path || m_isPast) {
        keepDraft();
        clear();
    }
    m_path = path;
    m_empty->hide();
    if (znode && znode->acl) noteAcl(path, znode->acl);
    if (!znode) {
        if (!m_base) takeDraft(nullptr);
        if (m_latest || !m_base) showGone();
    } else if (!m_base) {
        if (!showBeginning(*znode) && !takeDraft(znode)) load(*znode);
    } else {
        refresh(*znode);
    }
}

void ZnodeEditor::noteAcl(const std::string& path, const tree::AclList& acl) {
    if (*acl == *tree::openAcl()) {
        m_acls.erase(path);
    } else {
        m_acls[path] = acl;
    }
}

void ZnodeEditor::showUnsavedText(const std::string& path) {
    if (path == m_path && m_base) return;
    keepDraft();
    clear();
    m_path = path;
    m_empty->hide();
    takeDraft(nullptr);
}

void ZnodeEditor::setPastZnode(const std::string& path, const tree::Znode* znode) {
    const bool isShown = m_isPast && path == m_path && m_latest.has_value() == (znode != nullptr) &&
                         (!znode || (m_latest->mzxid == znode->mzxid && m_latest->czxid == znode->czxid));
    if (isShown) return;
    keepDraft();
    clear();
    m_path = path;
    m_empty->hide();
    if (znode) load(*znode);
    if (!znode) showGone();
    if (m_drafts.contains(path)) say(tr("Your unsaved text waits in the present."));
    m_isPast = true;
    refreshState();
}

void ZnodeEditor::keepDraft() {
    if (m_isPast || !m_base) return;
    m_text->settle();
    if (isDirty() || m_saving) m_drafts[m_path] = {*m_base, m_saving, m_next, m_text->draft()};
}

/// Shows the path anew, with the unsaved text that belongs to it by now.
void ZnodeEditor::showAgain() {
    if (m_path.empty() || m_isPast) return;
    const std::string path = m_path;
    const std::optional<tree::Znode> latest = m_glanced ? m_glanced : m_latest;
    clear();
    setZnode(path, latest ? &*latest : nullptr);
}

void ZnodeEditor::takeDraftsOf(ZnodeEditor& before) {
    before.releaseSave();
    before.keepDraft();
    m_drafts = std::move(before.m_drafts);
    m_formats = std::move(before.m_formats);
    m_acls = std::move(before.m_acls);
    showAgain();
}

void ZnodeEditor::moveTexts(const std::string& from, const std::string& to) {
    keepDraft();
    std::map<std::string, Draft> moved;
    for (auto& [path, draft] : m_drafts) {
        const bool isBelow = path == from || path.starts_with(from + "/");
        if (isBelow) {  // the servers refuse what is on its way to the old path
            draft.saving.reset();
            draft.next.reset();
        }
        moved.insert_or_assign(isBelow ? to + path.substr(from.size()) : path, std::move(draft));
    }
    m_drafts = std::move(moved);
    showAgain();
}

void ZnodeEditor::showGone() {
    m_latest.reset();
    m_glanced.reset();
    m_saving.reset();
    m_next.reset();
    if (isDirty()) {
        const QString acl = m_acls.contains(m_path) ? tr("Created again, it has the ACL that was seen last.")
                                                    : tr("Created again, it is open to all.");
        say(tr("This znode was deleted. Your text is kept. %1").arg(acl), Offer::Create);
    } else {
        say(tr("This znode is gone on the chosen node."));
    }
    refreshState();
}

/// Brings the unsaved text of the shown path back. `znode`: its present state; null: it is gone.
bool ZnodeEditor::takeDraft(const tree::Znode* znode) {
    const auto draft = m_drafts.find(m_path);
    if (draft == m_drafts.end()) return false;
    const Draft kept = std::move(draft->second);
    m_drafts.erase(draft);
    m_glanced.reset();
    m_base = m_latest = kept.base;
    m_saving = kept.saving;
    m_next = kept.next;
    m_reading.reset();
    m_text->showDraft(kept.text);
    if (m_saving) {
        saySent();
    } else {
        say(tr("Your unsaved text is back."), Offer::Discard);
    }
    if (znode) refresh(*znode);
    refreshState();
    return true;
}

void ZnodeEditor::load(const tree::Znode& znode) {
    m_base = znode;
    m_latest = znode;
    m_glanced.reset();
    m_saving.reset();
    m_next.reset();
    const std::string bytes = bytesOf(znode);
    const auto chosen = m_formats.find(m_path);
    const bool isChosen = chosen != m_formats.end();
    const bool isEdited = isChosen && chosen->second < FirstReading;
    const DataView view = isEdited ? viewFor(bytes, static_cast<DataFormat>(chosen->second)) : viewFor(bytes);
    m_text->showBytes(bytes, view);
    m_reading.reset();
    if (isChosen) {
        showReading(bytes, chosen->second);
    } else if (view.format == DataFormat::Hex &&
               !showReading(bytes, FirstReading + static_cast<int>(Reading::Unpacked))) {
        showReading(bytes, static_cast<int>(DataFormat::Text));
    }
    say({});
    refreshState();
    if (!m_reading || !m_isUnpacking) selectNext(shownEdit(), std::exchange(m_sought, {}), 0);
}

void ZnodeEditor::refresh(const tree::Znode& znode) {
    if (m_latest && m_latest->mzxid == znode.mzxid && m_latest->czxid == znode.czxid) return;
    const bool wasConflict = !m_latest || m_latest->version != m_base->version || m_latest->czxid != m_base->czxid;
    m_latest = znode;
    const std::string now = bytesOf(znode);
    if (m_saving == now || m_text->bytes() == now) {
        takeSaved(znode);
    } else if (now == *m_base->data) {  // another ACL, or the same data again
        m_base = znode;
        if (wasConflict && !m_saving) say({});
    } else if (!isDirty()) {
        load(znode);
    } else {
        m_saving.reset();
        m_next.reset();
        sayChanged();
    }
    refreshState();
}

/// Whether the znode was deleted and created again since the text began. Its version does not tell.
bool ZnodeEditor::isAnother() const {
    return m_base && m_latest && m_base->czxid != m_latest->czxid;
}

void ZnodeEditor::sayChanged() {
    const QString words =
        isAnother() ? tr("This znode was deleted and created again meanwhile, with other data. Your text is kept.")
                    : tr("Somebody saved version %1 meanwhile; your text began from version %2 and is kept.")
                          .arg(m_latest->version)
                          .arg(m_base->version);
    say(words, Offer::Merge);
}

/// The znode has the data that were sent, or the present text. The text stays as it stands there, with its cursor: the
/// user may be typing.
void ZnodeEditor::takeSaved(const tree::Znode& znode) {
    const std::string now = bytesOf(znode);
    const auto next = std::exchange(m_next, std::nullopt);
    const bool wasDirty = isDirty() || m_saving;
    m_saving.reset();
    m_base = znode;
    if (m_text->bytes() == now) {
        m_text->noteSaved(now);
        say(wasDirty ? tr("Saved as version %1.").arg(znode.version) : QString());
        m_isSaved = wasDirty;
    } else {
        say(tr("Version %1 has the text that you had sent, without your later changes.").arg(znode.version));
        m_isSaved = true;
        if (next) saveAgainst(*next, znode);
    }
}

void ZnodeEditor::answered(const std::string& path, const std::string& bytes, const QString& problem, bool isKnown) {
    if (const auto kept = m_drafts.find(path); kept != m_drafts.end()) {
        Draft& draft = kept->second;
        if (draft.saving != bytes) return;
        if (!problem.isEmpty()) {
            draft.saving.reset();
            draft.next.reset();
        } else if (draft.next) {
            draft.base.data = tree::Data(bytes);
            ++draft.base.version;  // by the save that has succeeded
            draft.saving = std::exchange(draft.next, std::nullopt);
            emit saveRequested(path, std::string(*draft.saving), draft.base.version, draft.base.czxid);
        } else if (draft.text.bytes == bytes) {
            m_drafts.erase(kept);
        }
        return;
    }
    // Saved bytes of the shown znode are noticed once the chosen replica has them.
    if (path != m_path || m_saving != bytes || problem.isEmpty()) return;
    m_saving.reset();
    m_next.reset();
    const bool conflict = isAnother() || (m_latest && m_base && m_latest->version != m_base->version);
    say((isKnown ? tr("Not saved: %1") : tr("Perhaps not saved: %1")).arg(problem), !m_latest  ? Offer::Create
                                                                                    : conflict ? Offer::Merge
                                                                                               : Offer::None);
    refreshState();
}

void ZnodeEditor::setReadOnly(const QString& why) {
    if (why == m_readOnly) return;
    if (!m_readOnly.isEmpty() && m_notice->text() == m_readOnly) say({});
    m_readOnly = why;
    refreshState();
}

void ZnodeEditor::setWait(const QString& why) {
    if (std::exchange(m_wait, why) != why && m_isSent) saySent();
}

bool ZnodeEditor::isDirty() const {
    if (!m_base || m_isPast) return false;
    return !m_text->isSettled() || !m_text->bytes() || *m_text->bytes() != *m_base->data;
}

bool ZnodeEditor::canSave() const {
    if (m_glanced) return m_readOnly.isEmpty() && m_drafts.contains(m_path);
    if (!canEdit() || !isDirty() || isTooLong()) return false;
    return !m_text->isSettled() || (m_text->bytes() && m_text->bytes() != m_saving);
}

/// Saves the text, or notes that it is to be saved next, since the version of the znode is not known before the save
/// that is under way has ended.
void ZnodeEditor::save() {
    if (canSave()) showAll();
    const std::optional<std::string> bytes = m_text->bytes();
    if (!canSave()) return refreshState();
    if (isAnother()) return sayChanged();
    const bool isSlowToCheck = !m_text->isChecked() && m_text->view().format == DataFormat::Xml;
    if (isSlowToCheck && !m_saving && !m_mayBreak) return holdSave(*bytes);
    if (isHeldBackAsBroken()) return;
    if (!m_saving) return saveAgainst(*bytes, *m_base);
    m_next = bytes;
    say(tr("Your last changes are saved next."));
}

/// Whether the text has a syntax error of which the user has not been warned yet. Gives that warning.
bool ZnodeEditor::isHeldBackAsBroken() {
    if (!m_text->mistake()) return false;
    // A double click is one press: nobody has read the warning in between.
    if (m_mayBreak) return m_warned.elapsed() < QApplication::doubleClickInterval();
    warnOfMistake();
    return true;
}

void ZnodeEditor::warnOfMistake() {
    say(tr("The text has a syntax error, see below. Save again to save it all the same."),
        m_latest ? Offer::None : Offer::Create);
    m_mayBreak = true;
    m_warned.start();
}

/// Checks the text aside before it is sent, as reading long XML takes longer than a key may take.
void ZnodeEditor::holdSave(const std::string& bytes) {
    releaseSave();
    m_held = {m_path, bytes, *m_base};
    m_isBroken.setFuture(
        runAside([text = m_text->draft().text] { return problemIn(text, DataFormat::Xml).has_value(); }));
    m_saving = bytes;
    saySent();
    refreshState();
}

/// Sends the held save, or takes it back if its text is broken; a later save then takes its place. Waits for the check.
void ZnodeEditor::releaseSave() {
    const std::optional<HeldSave> held = std::exchange(m_held, std::nullopt);
    if (!held) return;
    if (!m_isBroken.result()) return emit saveRequested(held->path, held->bytes, held->base.version, held->base.czxid);
    const bool isShown = held->path == m_path && m_saving == held->bytes;
    if (isShown && m_next) return saveAgainst(*std::exchange(m_next, std::nullopt), held->base);
    answered(held->path, held->bytes, tr("the text has a syntax error"));
    if (!isShown)
        return emit said(tr("%1 is not saved: its text has a syntax error.").arg(QString::fromStdString(held->path)));
    if (m_text->bytes() == held->bytes) warnOfMistake();
}

void ZnodeEditor::putBytes(const std::string& bytes) {
    m_reading.reset();
    m_text->putBytes(bytes, viewFor(bytes));
    m_text->setFocus();
    say(tr("Not saved yet. Ctrl+Z takes this back while you stay at this znode."));
}

void ZnodeEditor::offerBytes(const std::string& bytes) {
    showAll();
    if (!canEdit()) return;
    m_text->settle();
    if (!isDirty()) return putBytes(bytes);
    askToDiscardText(tr("The other value takes its place."), [this, bytes] {
        if (canEdit()) putBytes(bytes);
    });
}

/// Calls `then` if the user agrees, and the same znode is still shown.
void ZnodeEditor::askToDiscardText(const QString& words, const std::function<void()>& then) {
    askToDiscard(*this, tr("Discard your text?"),
                 tr("Your text for %1 is not saved. %2").arg(QString::fromStdString(m_path), words),
                 [this, path = m_path, then] {
                     if (path == m_path) then();
                 });
}

void ZnodeEditor::createAgain() {
    const std::optional<std::string> bytes = m_text->bytes();
    if (!bytes || m_latest || isHeldBackAsBroken()) return;
    m_saving = bytes;
    saySent();
    const auto acl = m_acls.find(m_path);
    emit createRequested(m_path, *bytes, acl == m_acls.end() ? std::string() : tree::formatAcl(*acl->second));
}

void ZnodeEditor::saveAgainst(const std::string& bytes, const tree::Znode& base) {
    m_saving = bytes;
    saySent();
    refreshState();
    emit saveRequested(m_path, bytes, base.version, base.czxid);
}

void ZnodeEditor::refreshState() {
    const bool open = m_base.has_value() && m_latest.has_value();
    const bool holdsText = open || isInUse();  // also after the znode was deleted
    m_text->setReadOnly(!holdsText || m_isPast || !m_readOnly.isEmpty());
    m_text->setEnabled(holdsText);
    m_formatBox->setEnabled(open);
    m_save->setEnabled(canSave());
    m_theirs->setEnabled(open);
    m_merge->setEnabled(open && m_readOnly.isEmpty() && (!m_text->isSettled() || m_text->bytes()));
    const QString command = open ? WindowClient::text(setRequest(m_path, "DATA", m_base->version)) : QString();
    m_save->setToolTip(!m_readOnly.isEmpty() ? m_readOnly
                       : open                ? tr("Save (Ctrl+S): %1").arg(command)
                                             : tr("Save (Ctrl+S)"));
    showFormat();
    showProblem();
    showPretty();
    emit stateChanged();
}

void ZnodeEditor::say(const QString& notice, Offer offer) {
    m_isSaved = false;
    m_isSent = false;
    m_mayBreak = false;
    m_notice->setText(notice);
    m_noticeBar->setVisible(!notice.isEmpty());
    m_merge->setVisible(offer == Offer::Merge);
    m_theirs->setVisible(offer == Offer::Merge);
    m_create->setVisible(offer == Offer::Create);
    m_discard->setVisible(offer == Offer::Create || offer == Offer::Discard);
}

void ZnodeEditor::saySent() {
    say(m_wait.isEmpty() ? tr("Sent to the ensemble; saved once a quorum has it.") : m_wait);
    m_isSent = true;
}

}  // namespace qs::app

#include "moc_znode_editor.cpp"
