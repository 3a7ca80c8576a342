// The state that all views of a window share: selections, the moment shown and the filter of messages. Views read and
// write it, and know nothing of each other.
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

/// The moment of the past that is shown: right after a record, or any time between two.
struct Cursor {
    VirtualTime time;
    quint64 record = 0;  ///< the record that the moment comes right after; 0: `moment` alone counts
    bool operator==(const Cursor&) const = default;
};

class ViewState : public QObject {
    Q_OBJECT
public:
    explicit ViewState(QObject* parent = nullptr);

    /// The selected node; none: no node is selected.
    NodeId selectedNode() const { return m_node; }
    /// Seq of the selected record; 0: no record is selected.
    quint64 selectedRecord() const { return m_record; }
    QString znodePath() const { return m_path; }
    /// The selected client, by the name that commands know; empty: no client is selected.
    const std::string& selectedClient() const { return m_client; }
    /// Path of the lock whose holders the timeline shows; empty: none.
    const std::string& selectedLock() const { return m_lock; }
    /// The moment of the past that is shown; none: the newest moment is shown, and followed as it moves.
    const std::optional<Cursor>& cursor() const { return m_cursor; }
    /// True: messages of this kind are drawn and listed one by one.
    bool isShown(MessageKind kind) const { return !m_hidden.test(static_cast<std::size_t>(kind)); }

    void selectLock(const std::string& path) { select(m_lock, path); }
    void selectNode(NodeId node) { select(m_node, node); }
    void selectRecord(quint64 seq) { select(m_record, seq); }
    void selectZnode(const QString& path) { select(m_path, path); }
    void selectClient(const std::string& name) { select(m_client, name); }
    /// Sets the cursor. Emits cursorChanged() if the cursor changes, and always if `cursor` is none. The selected
    /// record belongs to the moment that was looked at, so a return to the present deselects it.
    void setCursor(const std::optional<Cursor>& cursor);
    void setShown(MessageKind kind, bool shown);

signals:
    void changed();  ///< a selection changed
    void cursorChanged();
    void filterChanged();
    /// A view wants the panel of this name to be open.
    void panelRequested(const QString& panel);

private:
    template <class T>
    void select(T& selection, const T& value) {
        if (selection == value) return;
        selection = value;
        emit changed();
    }

    NodeId m_node;
    quint64 m_record = 0;
    QString m_path;
    std::string m_client;
    std::string m_lock;
    std::optional<Cursor> m_cursor;
    std::bitset<64> m_hidden;  ///< kinds of messages that are not shown, by MessageKind
};

}  // namespace qs::app
