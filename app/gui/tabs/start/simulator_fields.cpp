#include "app/gui/tabs/start/simulator_fields.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QToolButton>
#include <limits>

#include "app/gui/ui/widgets/builders.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr quint32 MaxRandomSeed = 1'000'000;  ///< Keeps random seeds short enough to read aloud.

}  // namespace

SimulatorFields::SimulatorFields(FormPage& page) {
    using enum FormPage::Column;
    auto* dice = ui::makeToolButton(u"newSeedDice"_s, u"\u2684"_s, tr("Generate a random seed"), &page);
    dice->setAccessibleName(dice->toolTip());
    dice->setFocusPolicy(Qt::StrongFocus);

    m_seed = page.addLineEdit(
        Left,
        {tr("S&eed"), u"newSeed"_s,
         tr("Controls all randomness. The same seed and commands reproduce the same run. Scenario option: seed=")},
        {}, dice);
    QObject::connect(dice, &QToolButton::clicked, m_seed, [seed = m_seed] {
        seed->setText(QString::number(QRandomGenerator::global()->bounded(1U, MaxRandomSeed)));
    });

    m_paused = page.addCheckBox(Left, {tr("Start &paused"), u"newPaused"_s});
    m_latency = page.addDurationField(
        Right,
        {tr("&Link delay"), u"newLatency"_s,
         tr("One-way message delay. Each message takes 80% to 120% of this value. Scenario option: latency=")},
        simulator::bounds::DurationRange);
    m_fsync = page.addDurationField(
        Right,
        {tr("&fsync"), u"newFsync"_s,
         tr("Duration of a durable write. Each fsync takes 80% to 120% of this value. Scenario option: fsync=")},
        simulator::bounds::DurationRange);
}

void SimulatorFields::setOptions(const EnsembleOptions& value) {
    m_seed->setText(QString::number(value.simulatorConfig.seed));
    m_paused->setChecked(value.startsPaused);
    m_latency->setValue(value.simulatorConfig.latency);
    m_fsync->setValue(value.simulatorConfig.fsyncTime);
}

void SimulatorFields::readOptionsInto(EnsembleFormResult& out) const {
    out.readNumber(*m_seed, {0, std::numeric_limits<std::uint64_t>::max()}, out.options.simulatorConfig.seed);
    out.options.startsPaused = m_paused->isChecked();
    out.readDuration(*m_latency, out.options.simulatorConfig.latency);
    out.readDuration(*m_fsync, out.options.simulatorConfig.fsyncTime);
}

}  // namespace qs::tabs
