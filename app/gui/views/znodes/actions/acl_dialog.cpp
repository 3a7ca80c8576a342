#include "app/gui/views/znodes/actions/acl_dialog.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QMessageBox>
#include <QPushButton>
#include <QTableView>
#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/notice.h"
#include "app/gui/ui/widgets/second_click.h"
#include "app/gui/views/znodes/actions/acl_entry_dialog.h"
#include "app/gui/views/znodes/actions/sign_in_dialog.h"
#include "app/gui/views/znodes/editor/discard_prompt.h"
#include "app/model/clients/gui_client.h"
#include "app/model/znodes/client_text.h"
#include "engine/zookeeper/tree/acl.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

constexpr int AclRowHeight = 36;

AclDialog::AclDialog(const std::string& path, const tree::Znode& znode, QStringList identities, QWidget* parent)
    : RequestDialog(tr("ACL of %1").arg(abbreviated(toQString(path))),
                    tr("An ACL applies only to this znode and is not inherited. Deleting this znode requires the "
                       "Delete permission on its parent."),
                    parent),
      m_path(path),
      m_originalAcl(tree::formatAcl(*znode.acl)),
      m_aversion(znode.aversion),
      m_czxid(znode.czxid),
      m_model(new AclModel(*znode.acl, this)),
      m_table(ui::named(new QTableView, u"aclEntries"_s)),
      m_identities(std::move(identities)),
      m_signInStatus(ui::named(ui::muted(ui::wrappingLabel(this)), u"aclWho"_s)),
      m_signIn(ui::named(new QPushButton(this), u"aclSignIn"_s)),
      m_hint(new ui::Notice(u"aclHint"_s)),
      m_recursive(ui::named(new QCheckBox(this), u"aclBelow"_s)) {
    m_recursive->hide();
    setUpTable();

    auto* add = ui::named(new QPushButton(ui::lineIcon(ui::Icon::Add), tr("&Add entry...")), u"aclAdd"_s);
    add->setAutoDefault(false);
    connect(add, &QPushButton::clicked, this, [this] { promptForEntry({}); });

    auto* changePassword = ui::named(new QPushButton(tr("Change &password...")), u"aclChangePassword"_s);
    changePassword->setAutoDefault(false);
    const auto selectedUser = [this] { return m_table->currentIndex().data(AclModel::UserRole).toString(); };
    connect(changePassword, &QPushButton::clicked, this, [=, this] { promptForEntry(selectedUser()); });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [=] { changePassword->setEnabled(!selectedUser().isEmpty()); });

    m_signIn->setAutoDefault(false);
    connect(m_signIn, &QPushButton::clicked, this, &AclDialog::signIn);
    m_signInStatus->setAlignment(Qt::AlignRight | Qt::AlignVCenter);

    QLayout* buttons = ui::hbox({add, changePassword, {m_signInStatus, 1}, m_signIn});
    buttons->setSpacing(8);
    QLayout* column = ui::vbox(nullptr, ui::NoMargins, {{m_table, 1}, m_hint, buttons, m_recursive});
    column->setSpacing(12);
    m_form->addRow(column);
    m_save = addAcceptButton(u"aclSave"_s, tr("&Save"));

    addAction(QString(), QKeySequence::Save, m_save, &QPushButton::click);
    connect(m_model, &AclModel::edited, this, [this] { setError({}); });
    connect(m_model, &AclModel::edited, this, &AclDialog::refresh);
    connect(m_recursive, &QCheckBox::toggled, this, &AclDialog::refresh);
    refresh();

    m_table->setCurrentIndex(m_model->index(0, AclModel::Who));
    m_table->setFocus();

    // The table gives way to the notices, so that the buttons stay in place.
    const int rows = std::clamp(m_model->rowCount() + 3, 4, 18);
    setMinimumWidth(ui::scaled(640));
    setInitialSize({ui::scaled(rows < 8 ? 720 : 960), ui::scaled(240 + rows * AclRowHeight)});
}

void AclDialog::setUpTable() {
    m_table->setAccessibleName(tr("ACL entries"));
    m_table->setModel(m_model);
    ui::setUpPlainTable(*m_table, QAbstractItemView::SingleSelection);
    m_table->setTextElideMode(Qt::ElideMiddle);
    m_table->setProperty(ui::RuledProperty, true);
    m_table->verticalHeader()->setDefaultSectionSize(ui::scaled(AclRowHeight));

    QHeaderView* header = m_table->horizontalHeader();
    header->setDefaultSectionSize(ui::scaled(68));
    header->setSectionResizeMode(QHeaderView::Fixed);
    header->setSectionResizeMode(AclModel::Who, QHeaderView::Stretch);
    header->setSectionResizeMode(AclModel::Remove, QHeaderView::ResizeToContents);

    connect(m_table, &QTableView::clicked, this, [this](const QModelIndex& cell) {
        if (cell.column() != AclModel::Remove) return;
        ui::ignoreSecondClick();
        m_model->remove(cell.row());
    });
    QAction* remove = m_table->addAction(QString(), QKeySequence::Delete, this, [this] {
        if (m_table->selectionModel()->hasSelection()) m_model->remove(m_table->currentIndex().row());
    });
    remove->setShortcutContext(Qt::WidgetShortcut);
}

void AclDialog::promptForEntry(const QString& user) {
    auto* dialog = new AclEntryDialog(this, user);
    ui::openDialog(dialog, [=, this] {
        for (const tree::Acl& entry : dialog->typedAcl().entries) {
            if (user.isEmpty()) {
                m_table->setCurrentIndex(m_model->index(m_model->add(entry, dialog->hasPermissions()), AclModel::Who));
            } else {
                m_model->setId(m_table->currentIndex().row(), entry.id);
            }
        }
        m_table->setFocus();
    });
}

/// Reports whether the password matches the ACL. The dialog checks this itself, because a server accepts any password
/// at sign-in and compares its hash with ACLs only on later requests.
void AclDialog::signIn() {
    auto* dialog = new SignInDialog(userNamesOf(m_identities), SignInDialog::Sasl::Unavailable, this);
    connect(dialog, &SignInDialog::signOutRequested, this, [this] {
        m_identities.clear();
        emit signOutRequested();
        refresh();
    });

    ui::openDialog(dialog, [this, dialog] {
        const QString user = dialog->user();
        const std::string credentials = (user + u':' + dialog->password()).toStdString();
        emit signInRequested(credentials);
        model::addIdentity(m_identities, credentials);
        refresh();

        if (std::ranges::any_of(m_model->entries(), model::isMaskedEntry)) return;
        const auto namesUser = [prefix = user.toStdString() + ':'](const tree::Acl& entry) {
            return entry.scheme == "digest" && entry.id.starts_with(prefix);
        };
        if (std::ranges::contains(m_model->entries(), tree::digestIdentity(credentials), &tree::Acl::id)) {
            m_hint->setMessage(tr("The password for %1 matches the ACL.").arg(user), ui::Tone::Ok);
        } else if (std::ranges::any_of(m_model->entries(), namesUser)) {
            m_hint->setMessage(
                tr("The password for %1 does not match the ACL. Signing in succeeds even with a wrong password.")
                    .arg(user),
                ui::Tone::Warning);
        }
    });
}

void AclDialog::accept() {
    const bool locksOut = TypedAcl{m_model->entries()}.locksOut(m_identities);
    QStringList warnings;
    if (locksOut)
        warnings << tr(
            "Only the users listed in the ACL will have access to this znode, and you are not signed in as one of "
            "them. A mistyped password cannot be corrected later.");
    if (isRecursive() && m_descendantCount) {
        warnings << tr(
            "This replaces the ACL of %n descendant(s), even if the existing ACL is stricter. Znodes are "
            "updated one at a time, and the operation stops at the first error. This cannot be undone.",
            nullptr, *m_descendantCount);
    } else if (isRecursive()) {
        warnings << tr(
            "This replaces the ACL of all descendants, even if the existing ACL is stricter. Znodes are "
            "updated one at a time, and the operation stops at the first error. This cannot be undone.");
    }
    if (warnings.isEmpty()) return QDialog::accept();

    auto* box =
        new QMessageBox(QMessageBox::Question, locksOut ? tr("Lock yourself out?") : tr("Replace ACLs recursively?"),
                        warnings.join(u"\n\n"_s), QMessageBox::Save | QMessageBox::Cancel, this);
    connect(box, &QDialog::finished, this, [this](int button) {
        if (button == QMessageBox::Save) QDialog::accept();
    });
    ui::openConfirmation(box);
}

void AclDialog::reject() {
    if (acl() == m_originalAcl) return QDialog::reject();

    askToDiscard(*this, tr("Discard your changes to the ACL?"), tr("The ACL will not be changed."),
                 [this] { QDialog::reject(); });
}

std::string AclDialog::acl() const {
    return tree::formatAcl(m_model->entries());
}

command::ClientRequest AclDialog::request() const {
    return model::setAclRequest(m_path, acl(), m_aversion);
}

void AclDialog::showFailure(const RequestFailure& failure) {
    QString message =
        (failure.isOutcomeKnown ? tr("Not saved: %1.") : tr("May not have been saved: %1.")).arg(failure.reason);

    const tree::Znode* current = failure.current;
    const bool hasAclChanged = current && (current->aversion != m_aversion || current->czxid != m_czxid);
    if (hasAclChanged) {
        m_czxid = current->czxid;
        m_aversion = current->aversion;
        m_originalAcl = tree::formatAcl(*current->acl);
        message = tr("%1 Saving again will replace the current ACL: %2")
                      .arg(message, toQString(tree::formatAcl(*current->acl, ", ")));
    }

    setError(message);
    refresh();
}

QString AclDialog::znodeMismatchError(const tree::Znode* current) const {
    return current && current->czxid != m_czxid ? tr("the znode has since been deleted and recreated") : QString();
}

void AclDialog::updateStoredAcl(const std::string& path, const tree::Znode& znode) {
    if (path != m_path || std::ranges::none_of(m_model->entries(), model::isMaskedEntry)) return;

    if (znode.aversion == m_aversion) m_originalAcl = tree::formatAcl(*znode.acl);
    m_model->revealHashes(*znode.acl);
    refresh();
}

void AclDialog::enableRecursiveOption(std::optional<int> count) {
    m_descendantCount = count;
    m_recursive->setText(!count ? tr("Apply to the whole su&btree")
                                : tr("Apply to the whole su&btree (%n descendant(s))", nullptr, *count));
    m_recursive->show();
}

bool AclDialog::isRecursive() const {
    return m_recursive->isChecked();
}

void AclDialog::refresh() {
    m_signInStatus->setText(m_identities.isEmpty()
                                ? tr("Not signed in.")
                                : tr("You are signed in as %1.").arg(userNamesOf(m_identities).join(u", "_s)));
    m_signIn->setText(m_identities.isEmpty() ? tr("S&ign in...") : tr("S&ign in or out..."));

    const TypedAcl edited{m_model->entries()};
    QString obstacle;
    if (edited.entries.empty()) obstacle = tr("An ACL needs at least one entry.");
    if (std::ranges::any_of(edited.entries, model::isMaskedEntry))
        obstacle = tr("To change this ACL, sign in with the correct password of a user who has Admin permission.");
    m_hint->setMessage(obstacle.isEmpty() ? edited.warningFor(m_identities) : obstacle, ui::Tone::Warning);

    m_save->setEnabled(obstacle.isEmpty() && (acl() != m_originalAcl || isRecursive()));
    m_save->setToolTip(obstacle.isEmpty() ? model::GuiClient::requestPreviewText(request()) : QString());
}

}  // namespace qs::views

#include "moc_acl_dialog.cpp"
