// The merged logs of a cluster and its servers, with filters by server, level and text.
#pragma once

#include <QWidget>

#include "app/cluster/directory/cluster_log.h"
#include "app/gui/ui/widgets/searchable.h"

class QComboBox;
class QLineEdit;
class QPlainTextEdit;

namespace qs::tabs {

class ClusterLogView : public QWidget, public ui::Searchable {
    Q_OBJECT
public:
    static constexpr int MaxEntries = 5'000;

    ClusterLogView();

    /// Empties the view. The caller supplies the entries with append().
    void reset();
    void append(const QList<cluster::LogEntry>& entries);
    void focusSearchField() override;

private:
    /// Adds the server to the list of sources if it is missing.
    void listServer(NodeId server);
    void showMatching(const QList<cluster::LogEntry>& entries);
    void refilter();

    bool m_isAtEnd = true;
    QList<cluster::LogEntry> m_entries;
    QComboBox* m_source;
    QComboBox* m_level;
    QLineEdit* m_search;
    QPlainTextEdit* m_text;
};

}  // namespace qs::tabs
