// The dialog for connecting to an external ensemble. It asks for the address, an optional name and color, and the TLS
// files, and lists recent connections.
#pragma once

#include <QDialog>
#include <optional>

#include "app/client/saved_connection.h"

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QListWidget;
class QPushButton;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::tabs {

class ConnectDialog : public QDialog {
    Q_OBJECT
public:
    explicit ConnectDialog(QWidget* parent = nullptr);

    void setConnection(const client::SavedConnection& connection);
    client::SavedConnection connection() const;
    /// Returns the loaded TLS files. Valid only after the dialog was accepted.
    const std::optional<net::TlsOptions>& tlsOptions() const { return m_tls; }

public slots:
    /// Loads the TLS files, and keeps the dialog open if any of them is invalid.
    void accept() override;

private:
    QWidget* createRecentList();
    QWidget* createTlsForm();
    QLineEdit* addFileField(QFormLayout& form, const QString& label, const QString& name, const QString& hint);
    void populateRecentList();
    void removeSelected();
    void validate();

    QListWidget* m_recent;
    QLineEdit* m_address;
    QLineEdit* m_name;
    QComboBox* m_color;
    QCheckBox* m_encrypted;
    QLineEdit* m_authorities = nullptr;
    QLineEdit* m_certificate = nullptr;
    QLineEdit* m_key = nullptr;
    QLineEdit* m_passphrase = nullptr;
    QCheckBox* m_verifyHostName = nullptr;
    ui::WrappedLabel* m_errorLabel;
    QPushButton* m_removeButton = nullptr;
    QPushButton* m_connect = nullptr;
    std::optional<net::TlsOptions> m_tls;
};

}  // namespace qs::tabs
