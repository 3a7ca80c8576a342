// A dialog for the name, data, mode and ACL of a new znode. Names that ZooKeeper would reject are caught before a
// request is sent.
#pragma once

#include <optional>
#include <string>

#include "app/gui/views/znodes/actions/pending_dialog_tracker.h"
#include "app/model/clients/gui_client.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;

namespace qs::views {

class ZnodeDataEdit;

class CreateZnodeDialog : public RequestDialog {
    Q_OBJECT
public:
    explicit CreateZnodeDialog(const std::string& parentPath, QWidget* parent = nullptr);

    /// Returns the full path as entered. For a sequential znode, the leader appends the sequence number.
    std::string path() const;
    bool isSequential() const;
    command::ClientRequest request() const override;
    void showFailure(const RequestFailure& failure) override;
    void reject() override;

private:
    void fillModes();
    void validate();
    QString validationError() const;
    model::CreateMode mode() const;
    std::optional<std::string> data() const;

    std::string m_parentPath;
    QLineEdit* m_name;
    QComboBox* m_mode;
    QSpinBox* m_ttl;
    ZnodeDataEdit* m_data;
    QCheckBox* m_hex;
    QLineEdit* m_acl;
    QLabel* m_hint;
    QPushButton* m_create = nullptr;
    /// The button that hides the dialog without discarding its input after a request has failed.
    QPushButton* m_later;
};

}  // namespace qs::views
