// A row that shows the status of one invariant as an icon, a color and a label. For a violated invariant, it also shows
// the violation message and a button that jumps to the offending record.
#pragma once

#include <QWidget>
#include <optional>

#include "engine/trace/record/batch.h"

class QLabel;
class QPushButton;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::views {

class InvariantIcon;

enum class InvariantState { NotExercised, NotObservable, Holds, Violated };
InvariantState invariantState(const trace::CheckerStatus& status);
inline bool isChecked(InvariantState state) {
    return state == InvariantState::Holds || state == InvariantState::Violated;
}

class InvariantRow : public QWidget {
    Q_OBJECT
public:
    /// If `showsDescription` is false, only the tooltip describes the invariant.
    InvariantRow(std::string id, bool showsDescription, QWidget* parent = nullptr);

    std::string_view id() const { return m_id; }
    QString name() const;
    void setStatus(const trace::CheckerStatus& status);
    /// Marks the invariant as violated. Only the first violation is kept, because later violations may be consequences
    /// of the first.
    void setViolation(const trace::Violation& violation);
    void clearViolation();
    InvariantState state() const { return m_violation ? InvariantState::Violated : invariantState(m_status); }

signals:
    void jumpToRecordRequested(std::uint64_t record);

private:
    void refresh();

    const std::string m_id;
    const bool m_showsDescription;
    trace::CheckerStatus m_status;
    std::optional<trace::Violation> m_violation;
    InvariantIcon* m_icon;
    ui::WrappedLabel* m_name;
    QLabel* m_stateLabel;
    ui::WrappedLabel* m_messageLabel;
    QPushButton* m_jump;
};

}  // namespace qs::views
