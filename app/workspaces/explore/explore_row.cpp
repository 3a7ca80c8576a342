#include "app/workspaces/explore/explore_row.h"

#include <QAction>
#include <QMenu>

#include "app/ui/widgets/large_button.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Crashes the leader or, where nobody leads, the running node with the highest number.
const command::Command CrashLeader = command::Kill{{command::NodeSelector::leader()}};

}  // namespace

ExploreRow::ExploreRow(const Context& context, Writer& writer, QWidget* parent)
    : EnsembleRow(context, parent),
      m_writer(writer),
      m_write(add(Icon::Write, u"largeWrite"_s, tr("Write"))),
      m_crash(add(Icon::Fault, u"largeCrash"_s,
                  context.run.index.live().isLeaderless() ? tr("Crash a node") : tr("Crash leader"))),
      m_split(add(Icon::Split, u"largeSplit"_s, tr("Partition"))) {
    m_write->setPrimary(true);
    m_write->setMenu(makeWriteMenu());
    m_split->setMenu(makeSplitMenu());
    connect(m_write, &LargeButton::clicked, &m_writer, &Writer::writeNext);
    connect(m_crash, &LargeButton::clicked, this, [this] { m_context.sink.submit(CrashLeader); });
    connect(m_split, &LargeButton::clicked, this, [this] { split(NetworkShape::Split); });
    finish();
}

QMenu* ExploreRow::makeWriteMenu() {
    auto* menu = new QMenu(this);
    for (const auto& [id, node] : m_context.run.index.nodes())
        menu->addAction(tr("Via node &%1").arg(id.value), this, [this, node = id] { m_writer.writeNextAt(node); });
    menu->addSeparator();
    menu->addAction(tr("&Choose path and value..."), this, [this] { m_writer.showWriteDialog(); });
    return menu;
}

QMenu* ExploreRow::makeSplitMenu() {
    auto* menu = new QMenu(this);
    menu->setToolTipsVisible(true);
    for (const NetworkShape shape : NetworkShapes)
        m_shapes.append(menu->addAction(shapeName(shape), this, [this, shape] { split(shape); }));
    return menu;
}

void ExploreRow::split(NetworkShape shape) {
    const ShapePlan plan = planOf(shape, m_context.run.index, m_context.sink);
    if (plan.commands.empty()) return emit m_context.live.noticed(plan.why);
    m_context.sink.submitAll(plan.commands);
}

QString ExploreRow::writeTip() const {
    const QString path = QLatin1String(Writer::UsualPath);
    const NodeId node = m_writer.nextNode();
    return (node
                ? tr("Write the next value to %1 via node %2. Click the arrow to select a different node.")
                      .arg(path, QString::number(node.value))
                : tr("Write the next value to %1 via any available node. Click the arrow to select a node.").arg(path));
}

void ExploreRow::refreshButtons(const QString& past) {
    const TraceIndex& index = m_context.run.index;
    const bool isLeaderless = index.live().isLeaderless();
    const QString nobody = index.leader() || isLeaderless ? QString() : tr("There is no leader.");
    setPossible(*m_write, m_writer.whyNot(), writeTip());
    setPossible(*m_crash, past.isEmpty() ? nobody : past, commandText(CrashLeader));
    const ShapePlan plan = planOf(NetworkShape::Split, index, m_context.sink);
    setPossible(*m_split, plan.why, textOf(plan.commands));
    for (std::size_t i = 0; i < NetworkShapes.size(); ++i) {
        const ShapePlan each = planOf(NetworkShapes[i], index, m_context.sink);
        QAction* action = m_shapes.at(static_cast<qsizetype>(i));
        action->setEnabled(!each.commands.empty());
        action->setToolTip(each.commands.empty() ? each.why : textOf(each.commands));
    }
}

}  // namespace qs::app

#include "moc_explore_row.cpp"
