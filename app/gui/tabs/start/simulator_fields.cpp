#include "app/gui/tabs/start/simulator_fields.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QToolButton>
#include <cstdint>

#include "app/gui/ui/widgets/builders.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr quint32 MaxRandomSeed = 1'000'000;  ///< Keeps random seeds short enough to read aloud.
constexpr simulator::Bounds<std::uint64_t> SeedRange{0, UINT64_MAX};

}  // namespace

SimulatorFields::SimulatorFields(FormPage& page) {
    using enum FormPage::Group;
    auto* dice = ui::makeToolButton(u"newSeedDice"_s, u"\u2684"_s, tr("Generate a random seed"), &page);
    dice->setAccessibleName(dice->toolTip());
    dice->setFocusPolicy(Qt::StrongFocus);

    m_seed = page.addLineEdit(
        RunGroup,
        {.label = tr("S&eed"),
         .objectName = u"newSeed"_s,
         .toolTip =
             tr("Controls all randomness. The same seed and commands reproduce the same run. Scenario option: seed=")},
        /*hint=*/{}, dice);
    QObject::connect(dice, &QToolButton::clicked, m_seed, [seed = m_seed] {
        seed->setText(QString::number(QRandomGenerator::global()->bounded(1U, MaxRandomSeed)));
    });

    m_paused = page.addCheckBox(RunGroup, {tr("Start &paused"), u"newPaused"_s});

    m_latency = page.addDurationField(
        TimingGroup,
        {.label = tr("&Link delay"),
         .objectName = u"newLatency"_s,
         .toolTip =
             tr("One-way message delay. Each message takes 80% to 120% of this value. Scenario option: latency=")},
        simulator::bounds::DurationRange);
    m_fsync = page.addDurationField(
        TimingGroup,
        {.label = tr("&fsync"),
         .objectName = u"newFsync"_s,
         .toolTip =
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
    out.readNumber(*m_seed, SeedRange, out.options.simulatorConfig.seed);
    out.options.startsPaused = m_paused->isChecked();
    out.readDuration(*m_latency, out.options.simulatorConfig.latency);
    out.readDuration(*m_fsync, out.options.simulatorConfig.fsyncTime);
}

}  // namespace qs::tabs
