#include "app/views/history/charts/charts_bar.h"

#include <QAction>
#include <QComboBox>
#include <QMenu>
#include <QToolButton>

#include "app/ui/widgets/builders.h"
#include "app/views/history/charts/plot_view.h"

namespace qs::views {

using namespace Qt::StringLiterals;

ChartsBar::ChartsBar(const QList<ChartKind>& kinds, QWidget* parent)
    : QWidget(parent),
      m_chips(makeChips(kinds)),
      m_chooser(makeMenuButton(u"chartsChooser"_s, tr("Charts"))),
      m_mode(ui::named(new QComboBox(this), u"chartsMode"_s)),
      m_pause(ui::named(new QToolButton(this), u"chartsPause"_s)) {
    for (const auto& [kind, action] : m_chartActions)
        m_chooser->menu()->addAction(action);
    auto* row = ui::hbox(this, ui::NoMargins, {m_chips, m_chooser, ui::Spacer{}, m_mode, m_pause, makeMoreButton()});
    row->setSpacing(4);
    // Disable the size constraint. Otherwise, the layout could reserve space for the chart toggle buttons even while
    // they are hidden.
    row->setSizeConstraint(QLayout::SetNoConstraint);
    m_mode->setAccessibleName(tr("Time range"));
    m_mode->addItem(tr("Last minute"), int(TimeWindow::Mode::LastMinute));
    m_mode->addItem(tr("Whole run"), int(TimeWindow::Mode::WholeRun));
    m_mode->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_mode->setToolTip(tr("The range of virtual time to show. Drag or scroll in a chart to zoom in."));
    m_pause->setText(tr("Freeze"));
    m_pause->setCheckable(true);
    m_pause->setToolTip(tr("Stop updating the charts while the run continues"));
    m_chooser->hide();
    connect(m_mode, &QComboBox::activated, this,
            [this](int index) { emit modeSelected(TimeWindow::Mode(m_mode->itemData(index).toInt())); });
    connect(m_pause, &QToolButton::toggled, this, &ChartsBar::freezeToggled);
}

QWidget* ChartsBar::makeChips(const QList<ChartKind>& kinds) {
    auto* chips = new QWidget(this);
    auto* row = ui::hbox(chips, ui::NoMargins, {});
    row->setSpacing(4);
    for (const ChartKind kind : kinds) {
        const ChartDescriptor chart = ChartText::descriptor(kind);
        auto* action = new QAction(chart.title, this);
        action->setCheckable(true);
        action->setToolTip(chart.description);
        connect(action, &QAction::triggered, this, [this, kind](bool on) { emit chartToggled(kind, on); });
        m_chartActions.emplace(kind, action);
        auto* chip = ui::named(new QToolButton(chips), u"chip_%1"_s.arg(chart.id));
        chip->setDefaultAction(action);
        chip->setAutoRaise(true);  // Show a frame only while the button is checked or hovered.
        row->addWidget(chip);
    }
    return chips;
}

QToolButton* ChartsBar::makeMenuButton(const QString& name, const QString& title) {
    auto* button = ui::named(new QToolButton(this), name);
    button->setText(title);
    ui::openMenuOnPress(*button);
    button->setMenu(new QMenu(button));
    return button;
}

QToolButton* ChartsBar::makeMoreButton() {
    QToolButton* button = makeMenuButton(u"chartsMore"_s, tr("More"));
    QMenu* menu = button->menu();
    menu->addAction(tr("Zoom &in"), this, [this] { emit zoomRequested(PlotView::ZoomStep); });
    menu->addAction(tr("Zoom &out"), this, [this] { emit zoomRequested(1 / PlotView::ZoomStep); });
    menu->addAction(tr("&Reset zoom"), this, &ChartsBar::zoomResetRequested);
    menu->addSeparator();
    menu->addAction(tr("Save as &PNG..."), this, &ChartsBar::exportPngRequested);
    return button;
}

void ChartsBar::setSelectedCharts(const QList<ChartKind>& kinds) {
    for (const auto& [kind, action] : m_chartActions)
        action->setChecked(kinds.contains(kind));
}

QSize ChartsBar::minimumSizeHint() const {
    const QSize whole = QWidget::minimumSizeHint();
    const int chips = m_chips->isHidden() ? 0 : m_chips->minimumSizeHint().width();
    const int chooser = m_chooser->isHidden() ? 0 : m_chooser->minimumSizeHint().width();
    return {whole.width() - chips - chooser + m_chooser->minimumSizeHint().width(), whole.height()};
}

void ChartsBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const int others = minimumSizeHint().width() - m_chooser->minimumSizeHint().width();
    const bool fits = others + m_chips->minimumSizeHint().width() <= width();
    m_chips->setVisible(fits);
    m_chooser->setVisible(!fits);
}

/// Selects `mode` in the time range combo box. The "Zoomed" item exists only while the charts are zoomed.
void ChartsBar::setMode(TimeWindow::Mode mode) {
    const int zoomed = m_mode->findData(int(TimeWindow::Mode::Zoomed));
    if (mode == TimeWindow::Mode::Zoomed) {
        if (zoomed < 0) m_mode->addItem(tr("Zoomed"), int(mode));
    } else if (zoomed >= 0) {
        m_mode->removeItem(zoomed);
    }
    m_mode->setCurrentIndex(m_mode->findData(int(mode)));
}

}  // namespace qs::views

#include "moc_charts_bar.cpp"
