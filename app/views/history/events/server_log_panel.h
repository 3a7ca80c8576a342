// Panel that shows the end of a server process's log as it grows, with a filter and a button that opens the folder of
// the log.
#pragma once

#include <QTimer>
#include <QWidget>
#include <deque>
#include <map>

#include "app/model/store/view_state.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/searchable.h"

class QComboBox;
class QLineEdit;
class QPlainTextEdit;

namespace qs::app {

class ServerLogPanel : public QWidget, public Searchable {
    Q_OBJECT
public:
    /// Number of lines that are kept and can be filtered.
    static constexpr std::size_t MaxLines = 5000;

    /// `logs`: path of each server's log file. The user chooses the server in the panel, or by selecting it in `state`.
    ServerLogPanel(std::map<NodeId, QString> logs, ViewState& state, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    void find() override;
    /// Reads what was added to the log; a visible panel does so by itself twice a second.
    void readNow();

private:
    void followSelection();
    void showServer(NodeId server);
    void rebuildView();
    void appendLine(const QString& line);
    bool matchesFilter(const QString& line) const;
    NodeId currentServer() const;

    const std::map<NodeId, QString> m_logs;
    ViewState& m_state;
    NodeId m_selected;
    Theme m_theme;
    QComboBox* m_server;
    QLineEdit* m_filter;
    QPlainTextEdit* m_view;
    QTimer m_timer;
    QString m_path;
    qint64 m_offset = 0;   ///< position in the file, in bytes, up to which it has been read or skipped
    QByteArray m_partial;  ///< beginning of a line whose end is not written yet
    std::deque<QString> m_lines;
};

}  // namespace qs::app
