#include "app/gui/tabs/clusters/remote/connect_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPainter>
#include <QPushButton>

#include "app/common/strings/translation.h"
#include "app/gui/tabs/clusters/remote/connection_color.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "engine/client/session/connect_string.h"

namespace qs::tabs {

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
      m_recent(ui::named(new QListWidget(this), u"attachSaved"_s)),
      m_address(ui::named(new QLineEdit(this), u"attachAddress"_s)),
      m_name(ui::named(new QLineEdit(this), u"attachName"_s)),
      m_color(ui::named(new QComboBox(this), u"attachColor"_s)),
      m_encrypted(ui::named(new QCheckBox(tr("Use &TLS"), this), u"attachEncrypted"_s)),
      m_errorLabel(ui::named(new ui::WrappedLabel(this), u"attachProblem"_s)) {
    setWindowTitle(tr("Connect to ZooKeeper"));
    auto* intro = new ui::WrappedLabel(this);
    intro->setWrappedText(tr(
        "Enter the connect string: host:port,host:port/chroot. The connection is read-only until you allow changes."));

    m_address->setPlaceholderText(u"127.0.0.1:2181"_s);
    m_address->setMinimumWidth(AddressWidthChars * fontMetrics().averageCharWidth());
    m_name->setPlaceholderText(tr("Optional, e.g. Production"));
    const QStringList colorNames{tr("none"), tr("red"), tr("orange"), tr("green"), tr("blue"), tr("violet")};
    for (const client::SavedConnection::Color color : client::SavedConnection::Colors)
        m_color->addItem(swatch(backgroundColorOf(color)), colorNames.value(static_cast<int>(color)));
    m_encrypted->setToolTip(tr("The address must use each server's secureClientPort."));

    auto* form = new QFormLayout;
    form->addRow(tr("&Address"), m_address);
    form->addRow(tr("&Name"), m_name);
    form->addRow(tr("C&olor"), m_color);
    form->addRow({}, m_encrypted);

    QWidget* files = createTlsForm();  // created before the buttons to get the correct tab order
    QDialogButtonBox* buttons = ui::makeDialogButtons(this);
    m_connect = ui::named(buttons->addButton(tr("&Connect"), QDialogButtonBox::AcceptRole), u"attachConnect"_s);
    m_connect->setDefault(true);

    auto* right = ui::vbox(nullptr, {intro, form, files, m_errorLabel, ui::Stretch{1}});
    auto* both = ui::hbox({createRecentList(), {right, 1}});
    ui::vbox(this, {{both, 1}, buttons});

    for (const QLineEdit* field : findChildren<QLineEdit*>())
        connect(field, &QLineEdit::textChanged, this, &ConnectDialog::validate);
    connect(m_encrypted, &QCheckBox::toggled, files, &QWidget::setVisible);

    files->hide();
    populateRecentList();
    if (const QList<client::SavedConnection> saved = client::savedConnections(); !saved.isEmpty())
        setConnection(saved.first());
    m_address->setFocus();
    m_address->selectAll();
    validate();
}

QWidget* ConnectDialog::createRecentList() {
    auto* container = ui::named(new QWidget(this), u"attachSavedPart"_s);
    m_recent->setAccessibleName(tr("Recent connections"));
    m_recent->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_recent->setMinimumWidth(AddressWidthChars / 2 * fontMetrics().averageCharWidth());

    m_removeButton = ui::named(new QPushButton(tr("&Remove from list"), container), u"attachForget"_s);
    m_removeButton->setAutoDefault(false);
    ui::vbox(container, {0, 0, 8, 0}, {{m_recent, 1}, m_removeButton});

    connect(m_removeButton, &QPushButton::clicked, this, &ConnectDialog::removeSelected);
    connect(m_recent, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
        if (item) setConnection(client::connectionFor(item->data(Qt::UserRole).toString()));
    });
    connect(m_recent, &QListWidget::itemActivated, this, &ConnectDialog::accept);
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

    m_passphrase = ui::named(new QLineEdit(container), u"attachPassphrase"_s);
    m_passphrase->setEchoMode(QLineEdit::Password);
    m_passphrase->setPlaceholderText(tr("Never saved"));
    form->addRow(tr("&Passphrase"), m_passphrase);

    m_verifyHostName = ui::named(new QCheckBox(tr("Verify server &host names"), container), u"attachNames"_s);
    m_verifyHostName->setChecked(true);
    form->addRow({}, m_verifyHostName);
    return container;
}

QLineEdit* ConnectDialog::addFileField(QFormLayout& form, const QString& label, const QString& name,
                                       const QString& hint) {
    auto* field = ui::named(new QLineEdit(this), name);
    field->setPlaceholderText(hint);
    auto* browse = new QPushButton(tr("Browse..."), this);
    browse->setAutoDefault(false);

    auto* row = ui::hbox({{field, 1}, browse});
    form.addRow(label, row);
    qobject_cast<QLabel*>(form.labelForField(row))->setBuddy(field);

    connect(browse, &QPushButton::clicked, this, [this, field, label] {
        ui::chooseFile(this, {ui::FileRequest::Open, QString(label).remove(u'&')},
                       std::bind_front(&QLineEdit::setText, field));
    });
    return field;
}

void ConnectDialog::populateRecentList() {
    const QSignalBlocker blocker(m_recent);
    m_recent->clear();

    const QList<client::SavedConnection> saved = client::savedConnections();
    for (const client::SavedConnection& each : saved) {
        auto* item = new QListWidgetItem(swatch(backgroundColorOf(each.color)), each.title(), m_recent);
        item->setToolTip(each.address);
        item->setData(Qt::UserRole, each.address);
    }

    findChild<QWidget*>(u"attachSavedPart"_s)->setVisible(!saved.isEmpty());
}

void ConnectDialog::removeSelected() {
    client::forgetConnection(m_address->text().trimmed());
    populateRecentList();
    validate();
}

void ConnectDialog::setConnection(const client::SavedConnection& connection) {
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

client::SavedConnection ConnectDialog::connection() const {
    return {m_address->text().trimmed(),
            m_name->text().trimmed(),
            static_cast<client::SavedConnection::Color>(m_color->currentIndex()),
            {m_encrypted->isChecked(), m_authorities->text().trimmed(), m_certificate->text().trimmed(),
             m_key->text().trimmed(), m_verifyHostName->isChecked()}};
}

void ConnectDialog::validate() {
    const QString address = m_address->text().trimmed();
    const auto parsed = client::parseConnectString(address.toStdString());
    m_connect->setEnabled(parsed.ok());
    m_errorLabel->setWrappedText(parsed.ok() || address.isEmpty() ? QString() : translated(parsed.error()));

    int row = -1;
    for (int i = 0; i < m_recent->count(); ++i)
        if (m_recent->item(i)->data(Qt::UserRole).toString() == address) row = i;

    const QSignalBlocker blocker(m_recent);
    m_recent->setCurrentRow(row);
    m_removeButton->setEnabled(row >= 0);
}

void ConnectDialog::accept() {
    if (!m_connect->isEnabled()) return;

    const client::SavedConnection chosen = connection();
    m_tls.reset();
    if (chosen.tls.enabled) {
        const client::TlsLoadResult loaded = client::loadTls(chosen.tls, m_passphrase->text());
        m_errorLabel->setWrappedText(loaded.error);
        if (!loaded.error.isEmpty()) return;
        m_tls = loaded.tls;
    }

    client::saveConnection(chosen);
    QDialog::accept();
}

}  // namespace qs::tabs

#include "moc_connect_dialog.cpp"
