#include "app/workspaces/recipes/herd_panel.h"

#include <QAbstractButton>
#include <QToolButton>
#include <algorithm>

#include "app/ui/style/flat_style.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/painting.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/wrapped_label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

/// A radio button for one watch mode, with the number of clients that it wakes.
class WatchModeButton : public QAbstractButton {
public:
    WatchModeButton(const QString& name, const QString& title, QWidget* parent) : QAbstractButton(parent) {
        setObjectName(name);
        setText(title);
        setCheckable(true);
        setAutoExclusive(true);
        setFocusPolicy(Qt::TabFocus);
        setAttribute(Qt::WA_Hover);
    }
    /// Sets the secondary text, which briefly describes what the clients do in this watch mode.
    void setNote(const QString& note) {
        m_note = note;
        setAccessibleDescription(note);
        update();
    }
    void setWakeCount(std::size_t number) {
        if (std::exchange(m_number, number) != number) update();
    }
    QSize sizeHint() const override { return {scaled(200), scaled(64)}; }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        p.setRenderHint(QPainter::Antialiasing);
        const Theme theme = themeOf(palette());
        const QColor foreground = isEnabled() ? theme.text : palette().color(QPalette::Disabled, QPalette::ButtonText);
        const QColor mark = isEnabled() ? theme.accent : theme.controlBorder;
        const bool marked = isChecked() || hasFocus();
        paintRoundedBox(p, rect(), isChecked() ? theme.selectionBackground : theme.surface,
                        marked ? mark : theme.controlBorder, marked ? 2 : 1);
        const QRectF inside = QRectF(rect()).adjusted(scaled(14), scaled(9), -scaled(14), -scaled(9));
        const qreal side = scaled(14);
        const QRectF ring(inside.left(), inside.top() + scaled(3), side, side);
        drawEllipse(p, QPen(isChecked() ? mark : theme.mutedText, 1.5), Qt::NoBrush, ring);
        p.setPen(Qt::NoPen);
        p.setBrush(mark);
        if (isChecked()) p.drawEllipse(ring.adjusted(3.5, 3.5, -3.5, -3.5));
        drawText(p, uiFont(FontSize::Heading, true), foreground, inside, Qt::AlignRight | Qt::AlignTop,
                 QString::number(m_number));
        const QRectF textRect = inside.adjusted(side + scaled(10), 0, 0, 0);
        p.setFont(uiFont(FontSize::Body, true));
        p.drawText(textRect, Qt::AlignLeft | Qt::AlignTop, text());
        p.setFont(uiFont(FontSize::Table));
        p.setPen(theme.mutedText);
        const QString note = p.fontMetrics().elidedText(m_note, Qt::ElideRight, static_cast<int>(textRect.width()));
        p.drawText(textRect, Qt::AlignLeft | Qt::AlignBottom, note);
    }

private:
    QString m_note;
    std::size_t m_number = 0;
};

/// Two bars that compare the number of notifications per release.
class NotificationChart : public QWidget {
public:
    /// `untried` is shown for a mode that has not been measured yet.
    NotificationChart(const QString& next, const QString& all, const QString& untried, QWidget* parent)
        : QWidget(parent), m_labels{next, all}, m_untried(untried) {
        setMinimumHeight(2 * scaled(RowHeight));
    }

    /// Sets the notification count of a bar. Row 0 is for waking the next waiter, and row 1 is for waking all waiters.
    void setCount(std::size_t row, int number) {
        if (std::exchange(m_numbers[row], number) != number) update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const Theme theme = themeOf(palette());
        const int maxCount = std::max({m_numbers[0], m_numbers[1], 1});
        p.setFont(uiFont(FontSize::Body));
        const int label =
            std::max(p.fontMetrics().horizontalAdvance(m_labels[0]), p.fontMetrics().horizontalAdvance(m_labels[1])) +
            scaled(14);
        for (int row = 0; row < 2; ++row) {
            const int number = m_numbers[row];
            const QRect line(0, row * scaled(RowHeight), width(), scaled(RowHeight));
            p.setPen(theme.mutedText);
            p.drawText(line, Qt::AlignLeft | Qt::AlignVCenter, m_labels[row]);
            p.setPen(number == 0 ? theme.mutedText : theme.text);
            p.drawText(line, Qt::AlignRight | Qt::AlignVCenter, number == 0 ? m_untried : QString::number(number));
            if (number == 0) continue;
            const int barSpace = width() - label - scaled(34);
            const QRect bar(label, line.center().y() - scaled(6), std::max(4, barSpace * number / maxCount),
                            scaled(13));
            p.fillRect(bar, row == 0 ? theme.statusOk : theme.statusWarning);
        }
    }

private:
    static constexpr int RowHeight = 28;
    const QString m_labels[2];
    const QString m_untried;
    int m_numbers[2] = {0, 0};  ///< Notification count for each watch mode, or 0 if not measured yet.
};

HerdPanel::HerdPanel(const ViewContext& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_question(named(new WrappedLabel(this), u"wakeQuestion"_s)),
      m_next(new WatchModeButton(u"wakeNext"_s, tr("Only the next in line"), this)),
      m_all(new WatchModeButton(u"wakeAll"_s, tr("All waiters"), this)),
      m_chartTitle(new WrappedLabel(this)),
      m_bars(new NotificationChart(tr("next in line"), tr("all waiters"), tr("not tried yet"), this)),
      m_explanation(muted(new WrappedLabel(this))),
      m_many(named(new QToolButton(this), u"wakeMany"_s)) {
    setObjectName(u"wakePanel"_s);
    m_many->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_many->setIcon(lineIcon(Icon::Resume));
    auto* column = vbox(this, {24, 16, 24, 16}, {m_question, m_next, m_all});
    column->setSpacing(10);
    column->addSpacing(14);
    column->addWidget(m_chartTitle);
    column->addWidget(m_bars);
    column->addWidget(m_explanation);
    column->addStretch(1);
    column->addWidget(m_many, 0, Qt::AlignLeft);
    connect(m_next, &QAbstractButton::clicked, this, [this] { setWatchMode(false); });
    connect(m_all, &QAbstractButton::clicked, this, [this] { setWatchMode(true); });
    connect(m_many, &QToolButton::clicked, this, &HerdPanel::toggleClientCount);
    updateTexts();
    applyStyle();
    onFontChange(this, [this] { applyStyle(); });
}

/// Sets the text that differs between locks and elections.
void HerdPanel::updateTexts() {
    const bool isElection = m_recipe == command::Recipe::Election;
    m_next->setNote(tr("each watches its predecessor"));
    m_all->setNote(isElection ? tr("all watch the leader, then retry") : tr("all watch the holder, then retry"));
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

void HerdPanel::showLock(const LockState& lock, command::Recipe recipe) {
    if (std::exchange(m_recipe, recipe) != recipe) {
        m_bars->setCount(0, 0);
        m_bars->setCount(1, 0);
        m_staleCount = lock.notifiedClientCount;
        updateTexts();
    }
    const bool isBuiltIn = group() && m_context.run.index.tables().text(group()->path) == lock.path;
    const QString historyReason = m_context.sink.disabledReason(command::RunRecipe{recipe, lock.path});
    const bool isElection = recipe == command::Recipe::Election;
    const QString foreign =
        isElection ? tr("This election belongs to another program.") : tr("This lock belongs to another program.");
    const QString other = lock.queue.empty() ? tr("The queue is empty.") : foreign;
    const QString why = !historyReason.isEmpty() ? historyReason : isBuiltIn ? QString() : other;
    const std::size_t waiting = std::max<std::size_t>(lock.queueLength, 1) - 1;
    const bool herd = isBuiltIn ? group()->wakesAll : lock.hasHerdEffect;
    m_next->setWakeCount(std::min<std::size_t>(waiting, 1));
    m_all->setWakeCount(waiting);
    (herd ? m_all : m_next)->setChecked(true);
    recordNotifications(lock, herd);
    for (QAbstractButton* each : std::initializer_list<QAbstractButton*>{m_next, m_all, m_many}) {
        each->setEnabled(why.isEmpty());
        each->setToolTip(why);
    }
    const bool isMany = isBuiltIn && group()->clients >= LargeClientCount;
    const QString text = isElection ? (isMany ? tr("Back to %1 candidates") : tr("Run with %1 candidates"))
                                    : (isMany ? tr("Back to %1 clients") : tr("Run with %1 clients"));
    m_many->setText(text.arg(isMany ? SmallClientCount : LargeClientCount));
}

/// Records how many clients the last lock release woke. Ignores a count that was measured in the previous watch mode.
void HerdPanel::recordNotifications(const LockState& lock, bool herd) {
    if (std::exchange(m_isHerd, herd) != herd) m_staleCount = lock.notifiedClientCount;
    if (lock.notifiedClientCount != m_staleCount) m_staleCount = 0;
    if (lock.notifiedClientCount > 0 && m_staleCount == 0) m_bars->setCount(herd ? 1 : 0, lock.notifiedClientCount);
}

void HerdPanel::applyStyle() {
    m_question->setFont(uiFont(FontSize::Caption, true));
    m_chartTitle->setFont(uiFont(FontSize::Body, true));
    setFixedWidth(scaled(PanelWidth));
}

void HerdPanel::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = themeOf(palette());
    p.fillRect(rect(), theme.background);
    p.fillRect(0, 0, 1, height(), theme.border);
}

}  // namespace qs::app

#include "moc_herd_panel.cpp"
