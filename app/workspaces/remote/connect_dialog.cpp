#include "app/workspaces/remote/connect_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPainter>
#include <QPushButton>

#include "app/model/store/text.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/file_dialog.h"
#include "app/ui/widgets/wrapped_label.h"
#include "app/workspaces/remote/connection_color.h"
#include "engine/client/session/connect_string.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int AddressWidthChars = 44;

/// Returns a color swatch, which is transparent for an invalid color.
QIcon swatch(const QColor& shade) {
    QPixmap out(16, 16);
    out.fill(Qt::transparent);
    QPainter(&out).fillRect(QRect(2, 2, 12, 12), shade.isValid() ? shade : QColor(Qt::transparent));
    return out;
}

}  // namespace

ConnectDialog::ConnectDialog(QWidget* parent)
    : QDialog(parent),
      m_saved(named(new QListWidget(this), u"attachSaved"_s)),
      m_address(named(new QLineEdit(this), u"attachAddress"_s)),
      m_name(named(new QLineEdit(this), u"attachName"_s)),
      m_color(named(new QComboBox(this), u"attachColor"_s)),
      m_encrypted(named(new QCheckBox(tr("Use &TLS"), this), u"attachEncrypted"_s)),
      m_errorLabel(named(new WrappedLabel(this), u"attachProblem"_s)) {
    setWindowTitle(tr("Connect to ZooKeeper"));
    auto* intro = new WrappedLabel(this);
    intro->setWrappedText(tr(
        "Enter the connect string: host:port,host:port/chroot. The connection is read-only until you allow changes."));
    m_address->setPlaceholderText(u"127.0.0.1:2181"_s);
    m_address->setMinimumWidth(AddressWidthChars * fontMetrics().averageCharWidth());
    m_name->setPlaceholderText(tr("Optional, e.g. Production"));
    const QStringList colorNames{tr("none"), tr("red"), tr("orange"), tr("green"), tr("blue"), tr("violet")};
    for (const SavedConnection::Color color : SavedConnection::Colors)
        m_color->addItem(swatch(backgroundColorOf(color)), colorNames.value(static_cast<int>(color)));
    m_encrypted->setToolTip(tr("The address must use each server's secureClientPort."));
    auto* form = new QFormLayout;
    form->addRow(tr("&Address"), m_address);
    form->addRow(tr("&Name"), m_name);
    form->addRow(tr("C&olor"), m_color);
    form->addRow({}, m_encrypted);
    QWidget* files = createTlsForm();  // created before the buttons to get the correct tab order
    QDialogButtonBox* buttons = makeDialogButtons(this);
    m_connect = named(buttons->addButton(tr("&Connect"), QDialogButtonBox::AcceptRole), u"attachConnect"_s);
    m_connect->setDefault(true);
    auto* right = vbox(nullptr, {intro, form, files, m_errorLabel, Spacer{1}});
    auto* both = hbox({createRecentList(), {right, 1}});
    vbox(this, {{both, 1}, buttons});
    for (const QLineEdit* field : findChildren<QLineEdit*>())
        connect(field, &QLineEdit::textChanged, this, &ConnectDialog::validate);
    connect(m_encrypted, &QCheckBox::toggled, files, &QWidget::setVisible);
    files->hide();
    populateRecentList();
    if (const QList<SavedConnection> saved = savedConnections(); !saved.isEmpty()) setConnection(saved.first());
    m_address->setFocus();
    m_address->selectAll();
    validate();
}

QWidget* ConnectDialog::createRecentList() {
    auto* container = named(new QWidget(this), u"attachSavedPart"_s);
    m_saved->setAccessibleName(tr("Recent connections"));
    m_saved->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_saved->setMinimumWidth(AddressWidthChars / 2 * fontMetrics().averageCharWidth());
    m_removeButton = named(new QPushButton(tr("&Remove from list"), container), u"attachForget"_s);
    m_removeButton->setAutoDefault(false);
    vbox(container, {0, 0, 8, 0}, {{m_saved, 1}, m_removeButton});
    connect(m_removeButton, &QPushButton::clicked, this, &ConnectDialog::removeSelected);
    connect(m_saved, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
        if (item) setConnection(connectionFor(item->data(Qt::UserRole).toString()));
    });
    connect(m_saved, &QListWidget::itemActivated, this, &ConnectDialog::accept);
    return container;
}

QWidget* ConnectDialog::createTlsForm() {
    auto* container = new QWidget(this);
    auto* form = new QFormLayout(container);
    form->setContentsMargins(0, 0, 0, 0);
    m_authorities = addFileField(*form, tr("CA certi&ficates"), u"attachAuthorities"_s, tr("PEM; default: system CAs"));
    m_certificate =
        addFileField(*form, tr("C&lient certificate"), u"attachCertificate"_s, tr("PEM or PKCS #12; optional"));
    m_key = addFileField(*form, tr("Private &key"), u"attachKey"_s, tr("PEM; default: certificate file"));
    m_passphrase = named(new QLineEdit(container), u"attachPassphrase"_s);
    m_passphrase->setEchoMode(QLineEdit::Password);
    m_passphrase->setPlaceholderText(tr("Never saved"));
    form->addRow(tr("&Passphrase"), m_passphrase);
    m_verifyHostName = named(new QCheckBox(tr("Verify server &host names"), container), u"attachNames"_s);
    m_verifyHostName->setChecked(true);
    form->addRow({}, m_verifyHostName);
    return container;
}

QLineEdit* ConnectDialog::addFileField(QFormLayout& form, const QString& label, const QString& name,
                                       const QString& hint) {
    auto* field = named(new QLineEdit(this), name);
    field->setPlaceholderText(hint);
    auto* browse = new QPushButton(tr("Browse..."), this);
    browse->setAutoDefault(false);
    auto* row = hbox({{field, 1}, browse});
    form.addRow(label, row);
    qobject_cast<QLabel*>(form.labelForField(row))->setBuddy(field);
    connect(browse, &QPushButton::clicked, this, [this, field, label] {
        chooseFile(this, {FileRequest::Open, QString(label).remove(u'&')}, std::bind_front(&QLineEdit::setText, field));
    });
    return field;
}

void ConnectDialog::populateRecentList() {
    const QSignalBlocker quiet(m_saved);
    m_saved->clear();
    const QList<SavedConnection> saved = savedConnections();
    for (const SavedConnection& each : saved) {
        auto* item = new QListWidgetItem(swatch(backgroundColorOf(each.color)), each.title(), m_saved);
        item->setToolTip(each.address);
        item->setData(Qt::UserRole, each.address);
    }
    findChild<QWidget*>(u"attachSavedPart"_s)->setVisible(!saved.isEmpty());
}

void ConnectDialog::removeSelected() {
    forgetConnection(m_address->text().trimmed());
    populateRecentList();
    validate();
}

void ConnectDialog::setConnection(const SavedConnection& connection) {
    m_address->setText(connection.address);
    m_name->setText(connection.name);
    m_color->setCurrentIndex(static_cast<int>(connection.color));
    m_encrypted->setChecked(connection.tls.enabled);
    m_authorities->setText(connection.tls.caCertificatesPath);
    m_certificate->setText(connection.tls.certificatePath);
    m_key->setText(connection.tls.keyPath);
    m_verifyHostName->setChecked(connection.tls.verifyHostname);
    m_passphrase->clear();
}

SavedConnection ConnectDialog::connection() const {
    return {m_address->text().trimmed(),
            m_name->text().trimmed(),
            static_cast<SavedConnection::Color>(m_color->currentIndex()),
            {m_encrypted->isChecked(), m_authorities->text().trimmed(), m_certificate->text().trimmed(),
             m_key->text().trimmed(), m_verifyHostName->isChecked()}};
}

void ConnectDialog::validate() {
    const QString address = m_address->text().trimmed();
    const auto parsed = client::parseConnectString(address.toStdString());
    m_connect->setEnabled(parsed.ok());
    m_errorLabel->setWrappedText(parsed.ok() || address.isEmpty() ? QString() : translated(parsed.error()));
    int row = -1;
    for (int i = 0; i < m_saved->count(); ++i)
        if (m_saved->item(i)->data(Qt::UserRole).toString() == address) row = i;
    const QSignalBlocker quiet(m_saved);
    m_saved->setCurrentRow(row);
    m_removeButton->setEnabled(row >= 0);
}

void ConnectDialog::accept() {
    if (!m_connect->isEnabled()) return;
    const SavedConnection chosen = connection();
    m_tls.reset();
    if (chosen.tls.enabled) {
        const TlsLoadResult loaded = loadTls(chosen.tls, m_passphrase->text());
        m_errorLabel->setWrappedText(loaded.error);
        if (!loaded.error.isEmpty()) return;
        m_tls = loaded.tls;
    }
    saveConnection(chosen);
    QDialog::accept();
}

}  // namespace qs::app

#include "moc_connect_dialog.cpp"
