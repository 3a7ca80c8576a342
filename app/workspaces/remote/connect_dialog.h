// Dialog that asks for an ensemble that others run: its address, a name and a colour for it, and the files for TLS. It
// offers the ensembles of the last times.
#pragma once

#include <QDialog>
#include <optional>

#include "app/backend/remote/connection.h"

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QListWidget;
class QPushButton;

namespace qs::app {

class WrappedLabel;

class ConnectDialog : public QDialog {
    Q_OBJECT
public:
    explicit ConnectDialog(QWidget* parent = nullptr);

    /// Fills the fields.
    void setConnection(const Connection& connection);
    Connection connection() const;
    /// The files that the connection names, as they were read. Requires: the dialog was accepted.
    const std::optional<Tls>& tls() const { return m_tls; }

public slots:
    /// Reads the files for TLS, and stays open if one of them is of no use.
    void accept() override;

private:
    QWidget* createRecentList();
    QWidget* createTlsForm();
    QLineEdit* addFileField(QFormLayout& form, const QString& label, const QString& name, const QString& hint);
    void populateRecentList();
    void removeSelected();
    void validate();

    QListWidget* m_saved;
    QLineEdit* m_address;
    QLineEdit* m_name;
    QComboBox* m_color;
    QCheckBox* m_encrypted;
    QLineEdit* m_authorities = nullptr;
    QLineEdit* m_certificate = nullptr;
    QLineEdit* m_key = nullptr;
    QLineEdit* m_passphrase = nullptr;
    QCheckBox* m_verifyHostName = nullptr;
    WrappedLabel* m_errorLabel;
    QPushButton* m_removeButton = nullptr;
    QPushButton* m_connect = nullptr;
    std::optional<Tls> m_tls;
};

}  // namespace qs::app
