// The state shared by all views in a window: the selections, the cursor and the message filter. Views communicate only
// through this state.
#pragma once

#include <QObject>
#include <QString>
#include <bitset>
#include <optional>
#include <string>

#include "engine/base/ids.h"
#include "engine/base/message_kind.h"
#include "engine/base/virtual_time.h"

namespace qs::app {

/// A position in history, either just after a record or at a time between two records.
struct Cursor {
    VirtualTime time;
    /// Sequence number of the record just before the cursor, or 0 if only `time` defines the position.
    quint64 recordSeq = 0;
    bool operator==(const Cursor&) const = default;
};

class ViewState : public QObject {
    Q_OBJECT
public:
    explicit ViewState(QObject* parent = nullptr);

    /// Returns the selected node, or a null ID.
    NodeId selectedNode() const { return m_node; }
    /// Returns the sequence number of the selected record, or 0.
    quint64 selectedRecord() const { return m_record; }
    QString selectedZnode() const { return m_path; }
    /// Returns the selected client's name as used in commands, or an empty string.
    const std::string& selectedClient() const { return m_client; }
    /// Returns the path of the lock whose holders the timeline shows, or an empty string.
    const std::string& selectedLock() const { return m_lock; }
    /// Returns the position in history, or nullopt if the view is live.
    const std::optional<Cursor>& cursor() const { return m_cursor; }
    /// Returns whether messages of this kind are drawn and listed individually.
    bool isMessageKindShown(MessageKind kind) const { return !m_hidden.test(static_cast<std::size_t>(kind)); }

    void selectLock(const std::string& path) { select(m_lock, path); }
    void selectNode(NodeId node) { select(m_node, node); }
    void selectRecord(quint64 seq) { select(m_record, seq); }
    void selectZnode(const QString& path) { select(m_path, path); }
    void selectClient(const std::string& name) { select(m_client, name); }
    /// Sets the cursor and emits cursorChanged() if it changed. Passing nullopt returns to the live view, clears the
    /// selected record, and always emits the signal.
    void setCursor(const std::optional<Cursor>& cursor);
    void setMessageKindShown(MessageKind kind, bool shown);

signals:
    void selectionChanged();  ///< Emitted when a selection changes.
    void cursorChanged();
    void messageFilterChanged();
    /// Emitted to open the panel with the given name.
    void panelRequested(const QString& panel);

private:
    template <class T>
    void select(T& selection, const T& value) {
        if (selection == value) return;
        selection = value;
        emit selectionChanged();
    }

    NodeId m_node;
    quint64 m_record = 0;
    QString m_path;
    std::string m_client;
    std::string m_lock;
    std::optional<Cursor> m_cursor;
    std::bitset<64> m_hidden;  ///< Hidden message kinds, indexed by MessageKind.
};

}  // namespace qs::app
