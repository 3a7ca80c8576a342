// Row with the lamp of one checked safety property. It shows the state as shape, colour and word; if the property is
// violated, also a sentence and a button that goes to the record that violated it.
#pragma once

#include <QWidget>
#include <optional>

#include "app/ui/style/theme.h"
#include "engine/trace/record/batch.h"

class QLabel;
class QPushButton;

namespace qs::app {

class InvariantIcon;
class WrappedLabel;

enum class InvariantState { NotExercised, Holds, Violated };
InvariantState invariantState(const trace::CheckerStatus& status);

class InvariantRow : public QWidget {
    Q_OBJECT
public:
    explicit InvariantRow(QWidget* parent = nullptr);

    void setStatus(const trace::CheckerStatus& status);
    /// Shows the property as violated. Only the first finding is kept, because later ones may be its consequences.
    void setViolation(const trace::Violation& violation);
    void setTheme(const Theme& theme);
    InvariantState state() const { return m_violation ? InvariantState::Violated : invariantState(m_status); }

signals:
    void jumpRequested(std::uint64_t record);

private:
    void refresh();

    trace::CheckerStatus m_status;
    std::optional<trace::Violation> m_violation;
    Theme m_theme = lightTheme();
    InvariantIcon* m_icon;
    WrappedLabel* m_name;
    QLabel* m_stateLabel;
    WrappedLabel* m_messageLabel;
    QPushButton* m_jump;
};

}  // namespace qs::app
