#include "app/gui/views/rules/invariant_row.h"

#include <QPushButton>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/model/text/rule_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

QColor stateColor(InvariantState state, const Theme& theme) {
    switch (state) {
        case InvariantState::NotExercised:
        case InvariantState::NotObservable:
            return theme.statusIdle;
        case InvariantState::Holds:
            return theme.statusOk;
        case InvariantState::Violated:
            return theme.statusError;
    }
    return {};
}

QString stateText(InvariantState state) {
    switch (state) {
        case InvariantState::NotExercised:
            return InvariantRow::tr("not tested yet");
        case InvariantState::NotObservable:
            return InvariantRow::tr("not observable");
        case InvariantState::Holds:
            return InvariantRow::tr("holds so far");
        case InvariantState::Violated:
            return InvariantRow::tr("violated");
    }
    return {};
}

QString checkCountText(const trace::CheckerStatus& status) {
    if (!status.isObservable)
        return InvariantRow::tr("This cannot be checked, because it needs events that the trace lacks.");
    if (status.exercisedCount == 0) return InvariantRow::tr("Nothing to check yet.");
    return InvariantRow::tr("Checks so far: %1.").arg(status.exercisedCount);
}

}  // namespace

InvariantState invariantState(const trace::CheckerStatus& status) {
    if (status.violationCount > 0) return InvariantState::Violated;
    if (!status.isObservable) return InvariantState::NotObservable;
    return status.exercisedCount > 0 ? InvariantState::Holds : InvariantState::NotExercised;
}

/// A status disc: a check mark if the invariant holds, a cross if it is violated, a dash if it is not observable, and
/// empty if it is untested.
class InvariantIcon : public QWidget {
public:
    explicit InvariantIcon(QWidget* parent) : QWidget(parent) { setFixedSize(18, 18); }

    void setState(InvariantState state) {
        m_state = state;
        update();
    }

private:
    void paintEvent(QPaintEvent* event) override;

    InvariantState m_state = InvariantState::NotExercised;
};

void InvariantIcon::paintEvent(QPaintEvent*) {
    const Theme theme = ui::themeOf(palette());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    const QRectF disc = QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5);
    const QColor color = stateColor(m_state, theme);
    ui::drawEllipse(painter, QPen(color, 1.5), isChecked(m_state) ? QBrush(color) : QBrush(Qt::NoBrush), disc);

    const QPointF c = disc.center();
    if (m_state == InvariantState::NotObservable) painter.drawLine(c - QPointF(3.5, 0), c + QPointF(3.5, 0));
    painter.setPen(QPen(theme.surface, 2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    if (m_state == InvariantState::Holds) {
        painter.drawPolyline(QPolygonF{c + QPointF(-3.5, 0.2), c + QPointF(-1, 2.8), c + QPointF(3.6, -2.8)});
    } else if (m_state == InvariantState::Violated) {
        painter.drawLine(c + QPointF(-2.8, -2.8), c + QPointF(2.8, 2.8));
        painter.drawLine(c + QPointF(2.8, -2.8), c + QPointF(-2.8, 2.8));
    }
}

InvariantRow::InvariantRow(std::string id, bool showsDescription, QWidget* parent)
    : QWidget(parent),
      m_id(std::move(id)),
      m_showsDescription(showsDescription),
      m_icon(new InvariantIcon(this)),
      m_name(new ui::WrappedLabel(this)),
      m_stateLabel(ui::named(new ui::Label(this), u"invariantState"_s)),
      m_messageLabel(ui::muted(ui::named(new ui::WrappedLabel(this), u"invariantMessage"_s))),
      m_jump(ui::named(new QPushButton(tr("Show"), this), u"invariantJump"_s)) {
    m_jump->setToolTip(tr("Select the violating record in the Events panel"));

    auto* heading = ui::hbox({{m_name, 1}, {m_stateLabel, 0, Qt::AlignTop}});
    heading->setSpacing(6);
    auto* textColumn = ui::vbox(nullptr, {heading, m_messageLabel, {m_jump, 0, Qt::AlignLeft}});
    textColumn->setSpacing(2);
    ui::hbox(this, ui::NoMargins, {{m_icon, 0, Qt::AlignTop}, {textColumn, 1}})->setSpacing(8);

    connect(m_jump, &QPushButton::clicked, this, [this] {
        if (m_violation) emit jumpToRecordRequested(m_violation->recordSeq);
    });
    refresh();
    ui::onEvent(this, QEvent::PaletteChange, [this] { refresh(); });
}

QString InvariantRow::name() const {
    return model::translatedInvariantText(m_status.name);
}

void InvariantRow::setStatus(const trace::CheckerStatus& status) {
    m_status = status;
    refresh();
}

void InvariantRow::setViolation(const trace::Violation& violation) {
    if (m_violation) return;
    m_violation = violation;
    refresh();
}

void InvariantRow::clearViolation() {
    if (std::exchange(m_violation, std::nullopt)) refresh();
}

void InvariantRow::refresh() {
    const Theme theme = ui::themeOf(palette());
    m_icon->setState(state());

    QFont font;  // Only the weight is set, so the size follows the application font.
    font.setBold(state() == InvariantState::Violated);
    m_name->setFont(font);
    m_name->setWrappedText(name());

    m_stateLabel->setText(stateText(state()));
    QPalette colored = palette();
    colored.setColor(QPalette::WindowText, isChecked(state()) ? stateColor(state(), theme) : theme.mutedText);
    m_stateLabel->setPalette(colored);

    const QString description = model::translatedInvariantText(m_status.description);
    const QString sentence = m_violation ? translated(m_violation->text) : description;
    m_messageLabel->setWrappedText(sentence);
    m_messageLabel->setVisible(m_violation || m_showsDescription);
    m_jump->setVisible(m_violation.has_value());

    setAccessibleName(tr("%1: %2").arg(m_name->text(), m_stateLabel->text()));
    setAccessibleDescription(sentence);
    const QString counts = tr("%1. Evaluated: %2, applicable: %3, violated: %4")
                               .arg(toQString(m_status.id))
                               .arg(m_status.evaluationCount)
                               .arg(m_status.exercisedCount)
                               .arg(m_status.violationCount);
    setToolTip(tr("%1 %2").arg(description, checkCountText(m_status)) + u"\n\n"_s + counts);
}

}  // namespace qs::views

#include "moc_invariant_row.cpp"
