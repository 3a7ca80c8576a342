// A panel that tails the log of a server process. It has a filter and a button that opens the log folder.
#pragma once

#include <QTimer>
#include <QWidget>
#include <deque>
#include <map>

#include "app/model/store/view_state.h"
#include "app/ui/widgets/searchable.h"

class QComboBox;
class QLineEdit;
class QPlainTextEdit;

namespace qs::app {

class ServerLogPanel : public QWidget, public Searchable {
    Q_OBJECT
public:
    /// Maximum number of lines kept in memory for filtering.
    static constexpr std::size_t MaxLines = 5000;

    /// `logs` maps each server to its log file. The panel shows the server chosen in its combo box or selected in
    /// `state`.
    ServerLogPanel(std::map<NodeId, QString> logs, ViewState& state, QWidget* parent = nullptr);

    /// Does nothing if the panel already has the server.
    void addServer(NodeId server, const QString& log);

    void focusSearchField() override;
    /// Reads any new log output. A visible panel does this automatically twice per second.
    void readNewLogOutput();

private:
    void followSelection();
    void showServer(NodeId server);
    void rebuildView();
    void appendLine(const QString& line);
    bool matchesFilter(const QString& line) const;
    NodeId currentServer() const;

    std::map<NodeId, QString> m_logs;
    ViewState& m_state;
    NodeId m_selected;
    QComboBox* m_server;
    QLineEdit* m_filter;
    QPlainTextEdit* m_view;
    QTimer m_timer;
    QString m_path;
    qint64 m_offset = 0;   ///< Number of bytes of the file that have been read or skipped.
    QByteArray m_partial;  ///< An incomplete last line.
    std::deque<QString> m_lines;
};

}  // namespace qs::app
