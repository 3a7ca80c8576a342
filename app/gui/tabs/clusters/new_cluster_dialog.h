// The dialog that creates a local cluster. It stays open and shows the error if the cluster cannot be created.
#pragma once

#include <QDialog>
#include <set>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;

namespace qs::ui {
class CodeSnippetBox;
class WrappedLabel;
}  // namespace qs::ui

namespace qs::tabs {

class NewClusterDialog : public QDialog {
    Q_OBJECT
public:
    /// The ports in `closing` count as free, because the current run releases them before the cluster starts.
    NewClusterDialog(quint16 preferredPort, std::set<quint16> closing, QWidget* parent = nullptr);

    QString clusterName() const;
    /// Returns the arguments of the `quorumscope cluster` command.
    QStringList arguments() const;
    /// Creates the cluster, and closes the dialog if that succeeds.
    void accept() override;

private:
    void createForm();
    /// Returns a row with `field` and a button that fills it with a folder, or with a file if `picksFile` is true.
    QLayout* withBrowseButton(QLineEdit* field, const QString& buttonText, const QString& title,
                              bool picksFile = false);
    bool usesApache() const;
    QString validationError() const;
    void refresh();

    const std::set<quint16> m_closing;
    QLineEdit* m_name;
    QComboBox* m_protocol;
    QLineEdit* m_apacheHome;
    QSpinBox* m_voters;
    QSpinBox* m_observers;
    QSpinBox* m_port;
    QPlainTextEdit* m_settings;
    QCheckBox* m_production;
    QLineEdit* m_backup;
    QLineEdit* m_backupZxid;
    QLineEdit* m_existing;
    QCheckBox* m_background;
    ui::CodeSnippetBox* m_command;
    ui::WrappedLabel* m_error;
    QPushButton* m_create = nullptr;
    QFormLayout* m_form = nullptr;
    QLayout* m_apacheRow = nullptr;
    bool m_isCreating = false;
};

}  // namespace qs::tabs
