// Shows the history of the selected znode, newest change first. Activating a change selects the record of its proposal.
// The data written by a change can be compared with the current data or loaded into the editor.
#pragma once

#include <QWidget>
#include <string>

#include "app/gui/views/znodes/browser/history_model.h"
#include "app/model/clients/client_info.h"
#include "app/model/store/view_state.h"

class QCheckBox;
class QLabel;
class QPushButton;
class QTreeView;

namespace qs::views {

class HistoryView : public QWidget {
    Q_OBJECT
public:
    HistoryView(const model::TraceIndex& index, const model::ClientInfo& clients, model::ViewState& state,
                QWidget* parent = nullptr);

    void refresh(const std::string& path, trace::TxnRef head);
    /// As soon as the change made by transaction `zxid` is listed, selects the change and its proposal. If
    /// `isChildChange` is true, also enables listing changes to children.
    void selectChange(Zxid zxid, bool isChildChange);

signals:
    /// Requests that earlier data be loaded into the editor, where it can be saved again.
    void editRequested(const std::string& bytes);
    /// Requests a comparison of earlier data with the current data. `title` describes the earlier data.
    void comparisonRequested(const QString& title, const std::string& bytes);

private:
    void updateControls();
    /// Returns the data written by the selected change, or null if it wrote none.
    const tree::Data* selectedData() const;
    void goToProposal();

    const model::RecordStore& m_records;
    const model::ClientInfo& m_clients;
    model::ViewState& m_state;
    HistoryModel* m_model;
    QLabel* m_summary;
    QTreeView* m_view;
    QCheckBox* m_children;
    QPushButton* m_compare;
    QPushButton* m_editButton;
    QPushButton* m_goToButton;
    std::string m_path;
    Zxid m_pendingZxid;  ///< The transaction to select once it is listed, or 0.
};

}  // namespace qs::views
