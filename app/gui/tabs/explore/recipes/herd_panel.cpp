#include "app/gui/tabs/explore/recipes/herd_panel.h"

#include <QAbstractButton>
#include <QToolButton>
#include <algorithm>

#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/segmented_control.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

/// Two bars that compare the number of notifications per release.
class NotificationChart : public QWidget {
public:
    /// `untried` is shown for a mode that has not been measured yet.
    NotificationChart(const QString& next, const QString& all, const QString& untried, QWidget* parent)
        : QWidget(parent), m_labels{next, all}, m_untried(untried) {}
    QSize minimumSizeHint() const override { return {0, 2 * ui::scaled(RowHeight)}; }

    /// Sets the notification count of a bar. Row 0 is for waking the next waiter, and row 1 is for waking all waiters.
    void setCount(std::size_t row, int number) {
        if (std::exchange(m_numbers[row], number) != number) update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const Theme theme = ui::themeOf(palette());
        const int maxCount = std::max({m_numbers[0], m_numbers[1], 1});
        p.setFont(ui::uiFont(ui::FontSize::Body));

        const int labelWidth =
            std::max(p.fontMetrics().horizontalAdvance(m_labels[0]), p.fontMetrics().horizontalAdvance(m_labels[1])) +
            ui::scaled(14);

        for (int row = 0; row < 2; ++row) {
            const int number = m_numbers[row];
            const QRect line(0, row * ui::scaled(RowHeight), width(), ui::scaled(RowHeight));
            p.setPen(theme.mutedText);
            p.drawText(line, Qt::AlignLeft | Qt::AlignVCenter, m_labels[row]);
            p.setPen(number == 0 ? theme.mutedText : theme.text);
            p.drawText(line, Qt::AlignRight | Qt::AlignVCenter, number == 0 ? m_untried : QString::number(number));
            if (number == 0) continue;

            const int barSpace = width() - labelWidth - ui::scaled(34);
            const QRect bar(labelWidth, line.center().y() - ui::scaled(6), std::max(4, barSpace * number / maxCount),
                            ui::scaled(13));
            p.fillRect(bar, row == 0 ? theme.statusOk : theme.statusWarning);
        }
    }

private:
    static constexpr int RowHeight = 28;
    const QString m_labels[2];
    const QString m_untried;
    int m_numbers[2] = {0, 0};  ///< Notification count for each watch mode, or 0 if not measured yet.
};

HerdPanel::HerdPanel(const model::ViewContext& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_question(ui::named(new ui::WrappedLabel(this), u"wakeQuestion"_s)),
      m_modes(new ui::SegmentedControl(this)),
      m_note(ui::muted(new ui::WrappedLabel(this))),
      m_chartTitle(new ui::WrappedLabel(this)),
      m_bars(new NotificationChart(tr("next in line"), tr("all waiters"), tr("not tried yet"), this)),
      m_explanation(ui::muted(new ui::WrappedLabel(this))),
      m_clientCountButton(ui::named(new QToolButton(this), u"wakeMany"_s)) {
    setObjectName(u"wakePanel"_s);
    m_clientCountButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_clientCountButton->setIcon(ui::lineIcon(ui::Icon::Resume));

    auto* column = ui::vbox(this, {24, 16, 24, 16}, {m_question, m_modes, m_note});
    column->setSpacing(10);
    column->addSpacing(14);
    column->addWidget(m_chartTitle);
    column->addWidget(m_bars);
    column->addWidget(m_explanation);
    column->addStretch(1);
    column->addWidget(m_clientCountButton, 0, Qt::AlignLeft);

    m_modes->addSegment(u"wakeNext"_s, tr("Next in line"));
    m_modes->addSegment(u"wakeAll"_s, tr("All waiters"));
    connect(m_modes, &ui::SegmentedControl::activated, this, [this](int mode) { setWatchMode(mode == 1); });
    connect(m_clientCountButton, &QToolButton::clicked, this, &HerdPanel::toggleClientCount);

    updateTexts();
    ui::followFont(this, [this] {
        m_question->setFont(ui::boldFont(ui::FontSize::Caption));
        m_chartTitle->setFont(ui::boldFont(ui::FontSize::Body));
        setFixedWidth(ui::scaled(PanelWidth));
    });
    ui::addEdgeLine(this, Qt::LeftEdge, QPalette::Window);
}

/// Sets the text that differs between locks and elections.
void HerdPanel::updateTexts() {
    const bool isElection = m_recipe == command::Recipe::Election;
    m_question->setWrappedText(isElection ? tr("Who wakes on resignation?") : tr("Who wakes on release?"));
    m_chartTitle->setWrappedText(isElection ? tr("Notifications per resignation") : tr("Notifications per release"));
    m_explanation->setWrappedText(
        isElection
            ? tr("Have the leader resign in each mode and compare. Waking all waiters is called the \"herd effect\".")
            : tr("Release the lock in each mode and compare. Waking all waiters is called the \"herd effect\"."));
}

/// Returns a RunRecipe command that keeps the running recipe's current settings. group() must not be null.
command::RunRecipe HerdPanel::baseCommand() const {
    return {m_recipe, m_context.run.index.tables().text(group()->path)};
}

void HerdPanel::setWatchMode(bool wakesAll) {
    if (!group() || group()->wakesAll == wakesAll) return;

    command::RunRecipe wanted = baseCommand();
    wanted.wakesAllWaiters = wakesAll;
    m_context.sink.submit(wanted);
}

void HerdPanel::toggleClientCount() {
    if (!group()) return;

    command::RunRecipe wanted = baseCommand();
    wanted.clientCount = group()->clients < LargeClientCount ? LargeClientCount : SmallClientCount;
    m_context.sink.submit(wanted);
}

void HerdPanel::showLock(const model::LockState& lock, command::Recipe recipe) {
    if (std::exchange(m_recipe, recipe) != recipe) {
        m_bars->setCount(0, 0);
        m_bars->setCount(1, 0);
        m_staleCount = lock.notifiedClientCount;
        updateTexts();
    }

    const bool isBuiltIn = group() && m_context.run.index.tables().text(group()->path) == lock.path;
    const bool isElection = recipe == command::Recipe::Election;
    QString disabledReason = m_context.sink.disabledReason(command::RunRecipe{recipe, lock.path});
    if (disabledReason.isEmpty() && !isBuiltIn) {
        const QString externalReason =
            isElection ? tr("This election belongs to another program.") : tr("This lock belongs to another program.");
        disabledReason = lock.queue.empty() ? tr("The queue is empty.") : externalReason;
    }

    const bool isHerd = isBuiltIn ? group()->wakesAll : lock.hasHerdEffect;
    m_modes->setCurrentIndex(isHerd);
    const QString herdNote =
        isElection ? tr("All watch the leader, then retry.") : tr("All watch the holder, then retry.");
    m_note->setWrappedText(isHerd ? herdNote : tr("Each waiter watches its predecessor."));
    recordNotifications(lock, isHerd);

    for (QWidget* each : std::initializer_list<QWidget*>{m_modes, m_clientCountButton})
        ui::setAvailability(*each, disabledReason);

    const bool isMany = isBuiltIn && group()->clients >= LargeClientCount;
    const QString fewer = isElection ? tr("Back to %1 candidates") : tr("Back to %1 clients");
    const QString more = isElection ? tr("Run with %1 candidates") : tr("Run with %1 clients");
    m_clientCountButton->setText(isMany ? fewer.arg(SmallClientCount) : more.arg(LargeClientCount));
}

/// Records how many clients the last lock release woke. Ignores a count that was measured in the previous watch mode.
void HerdPanel::recordNotifications(const model::LockState& lock, bool isHerd) {
    if (std::exchange(m_isHerd, isHerd) != isHerd) m_staleCount = lock.notifiedClientCount;
    if (lock.notifiedClientCount != m_staleCount) m_staleCount = 0;
    if (lock.notifiedClientCount > 0 && m_staleCount == 0) m_bars->setCount(isHerd ? 1 : 0, lock.notifiedClientCount);
}

}  // namespace qs::tabs

#include "moc_herd_panel.cpp"
