#include "app/views/faults/fault_palette.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QComboBox>
#include <QFontDatabase>
#include <QFormLayout>
#include <QGridLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QToolButton>

#include "app/model/store/text.h"
#include "app/model/text/paxos_text.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/disconnect_children.h"
#include "app/views/faults/network_shapes.h"
#include "engine/base/result.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int ToolsPerRow = 3;  ///< Kept small because the panel is narrow.

/// Returns the node selector of the current item, or the typed text if it matches no item.
QString nodeSelectorOf(const QComboBox* box) {
    const QString text = box->currentText().trimmed();
    const int entry = box->findText(text);
    return entry < 0 ? text : box->itemData(entry).toString();
}

/// Selects the item whose node selector is `word`.
void setNodes(QComboBox* box, const QString& word) {
    box->setCurrentText(box->itemText(box->findData(word)));
}

}  // namespace

FaultPalette::FaultPalette(const TraceIndex& index, const ViewState& view, CommandSink& sink, QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_view(view),
      m_sink(sink),
      m_tools(new QButtonGroup(this)),
      m_form(new QFormLayout),
      m_nodes(makeNodeComboBox(u"faultNodes"_s, tr("Nodes"), u"leader"_s)),
      m_from(makeNodeComboBox(u"faultFrom"_s, tr("From"), u"leader"_s)),
      m_to(makeNodeComboBox(u"faultTo"_s, tr("To"), u"followers"_s)),
      m_bothWays(named(new QCheckBox(tr("&Both ways"), this), u"faultBothWays"_s)),
      m_crashKind(makeComboBox(u"faultEnd"_s, tr("Crash type"),
                               {{tr("process crash"), "kill"}, {tr("power loss (silent)"), "poweroff"}})),
      m_slowKind(makeComboBox(u"faultSlow"_s, tr("Slowdown type"),
                              {{tr("delay messages on a link"), "delay"},
                               {tr("stall a link temporarily"), "clog"},
                               {tr("slow down a node"), "slow"}})),
      m_time(named(new QLineEdit(u"200ms"_s, this), u"faultTime"_s)),
      m_distribution(
          makeComboBox(u"faultSpread"_s, tr("Distribution"),
                       {{tr("constant"), ""}, {tr("exponential"), " exp"}, {tr("long tail (Pareto)"), " pareto"}})),
      m_disk(makeComboBox(u"faultDisk"_s, tr("Disk fault"),
                          {{tr("full"), "full"},
                           {tr("next sync fails"), "failing"},
                           {tr("slow syncs"), "slow"},
                           {tr("hold syncs"), "hold"},
                           {tr("complete the held sync"), "sync"},
                           {tr("short writes"), "short"},
                           {tr("out of descriptors"), "nofiles"},
                           {tr("healthy"), "ok"}})),
      m_factor(named(new QSpinBox(this), u"faultFactor"_s)),
      m_clock(makeComboBox(u"faultClock"_s, tr("Clock fault"),
                           {{tr("skew (wrong time)"), "skew"}, {tr("drift (wrong rate)"), "drift"}})),
      m_skew(named(new QLineEdit(u"-3s"_s, this), u"faultAhead"_s)),
      m_perMille(named(new QSpinBox(this), u"faultPerMille"_s)),
      m_preview(named(wrappingLabel(this), u"faultText"_s)),
      m_apply(named(new QPushButton(this), u"faultApply"_s)) {
    setObjectName(u"faultPalette"_s);
    m_preview->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_preview->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_apply->setFocusPolicy(Qt::TabFocus);
    makeForm();
    m_form->setVerticalSpacing(8);
    vbox(this, NoMargins, {makeTools(), m_form, m_preview, m_apply, makeShapeButtons()})->setSpacing(8);
    connect(m_apply, &QPushButton::clicked, this, &FaultPalette::apply);
    connect(&m_view, &ViewState::selectionChanged, this, &FaultPalette::syncSelection);
    selectTool(FaultTool::Cut);
    refreshShapes();
}

FaultPalette::~FaultPalette() {
    disconnectChildren(*this);
}

// --- Tools ---------------------------------------------------------------------------------------------------------

QWidget* FaultPalette::makeTools() {
    auto* row = new QWidget(this);
    auto* grid = new QGridLayout(row);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(8);
    const QList<QToolButton*> tools{
        addTool(FaultTool::Cut, Icon::Partition, tr("Cut"),
                tr("Cut a link. Messages are queued until the link heals.")),
        addTool(FaultTool::Crash, Icon::Fault, tr("Crash"), tr("Crash a node")),
        addTool(FaultTool::Freeze, Icon::Freeze, tr("Freeze"), tr("Freeze a node. Its connections stay open.")),
        addTool(FaultTool::Slow, Icon::Slow, tr("Slow"), tr("Delay messages or slow down a node")),
        addTool(FaultTool::Disk, Icon::Disk, tr("Disk"), tr("Inject a disk fault")),
        addTool(FaultTool::Clock, Icon::Clock, tr("Clock"), tr("Inject clock skew or drift")),
    };
    for (int i = 0; i < tools.size(); ++i)
        grid->addWidget(tools[i], i / ToolsPerRow, i % ToolsPerRow);
    connect(m_tools, &QButtonGroup::idClicked, this, [this](int id) { selectTool(static_cast<FaultTool>(id)); });
    return row;
}

QToolButton* FaultPalette::addTool(FaultTool tool, Icon icon, const QString& name, const QString& toolTipText) {
    auto* button = makeToolButton(u"faultTool"_s, name, toolTipText, this);
    button->setIcon(lineIcon(icon));
    button->setIconSize({20, 20});
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setCheckable(true);
    button->setAutoRaise(true);
    button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_tools->addButton(button, static_cast<int>(tool));
    return button;
}

void FaultPalette::selectTool(FaultTool tool) {
    m_tool = tool;
    m_tools->button(static_cast<int>(tool))->setChecked(true);
    updateVisibleRows();
    refresh();
}

// --- Arguments -----------------------------------------------------------------------------------------------------

QComboBox* FaultPalette::makeNodeComboBox(const QString& name, const QString& accessible, const QString& first) {
    auto* box = named(new QComboBox(this), name);
    box->setAccessibleName(accessible);
    box->setEditable(true);
    box->setInsertPolicy(QComboBox::NoInsert);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    box->setToolTip(tr("Enter node IDs separated by commas, or select from the list"));
    const bool isPaxos = m_index.settings().protocol == Protocol::Paxos;
    if (isPaxos) {
        box->addItem(tr("proposers"), u"proposers"_s);
        box->addItem(tr("acceptors"), u"acceptors"_s);
        box->addItem(tr("learners"), u"learners"_s);
    } else {
        box->addItem(tr("leader"), u"leader"_s);
        box->addItem(tr("follower"), u"follower"_s);
        box->addItem(tr("followers"), u"followers"_s);
        if (m_index.membership().observers.size() > 0) box->addItem(tr("observers"), u"observers"_s);
        box->addItem(tr("minority"), u"minority"_s);
        box->addItem(tr("majority"), u"majority"_s);
    }
    box->addItem(tr("all"), u"all"_s);
    const auto listNodes = [this, box, roleCount = box->count()] {
        const QString text = box->currentText();
        box->model()->removeRows(roleCount, box->count() - roleCount);
        for (const auto& [id, node] : m_index.nodes())
            box->addItem(nodeDisplayName(id, m_index.tables()), nodeDisplayName(id, m_index.tables()));
        box->setCurrentText(text);
    };
    listNodes();
    connect(&m_index, &TraceIndex::membershipChanged, box, listNodes);
    const QString firstNode = nodeDisplayName(m_index.nodes().begin()->first, m_index.tables());
    setNodes(box, !isPaxos ? first : first == u"leader" ? firstNode : u"all"_s);
    connect(box, &QComboBox::currentTextChanged, this, &FaultPalette::refresh);
    connect(box->lineEdit(), &QLineEdit::returnPressed, this, &FaultPalette::apply);
    return box;
}

QComboBox* FaultPalette::makeComboBox(const QString& name, const QString& accessible,
                                      std::initializer_list<std::pair<QString, const char*>> choices) {
    auto* box = named(new QComboBox(this), name);
    box->setAccessibleName(accessible);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    for (const auto& [label, word] : choices)
        box->addItem(label, fromLatin1(word));
    connect(box, &QComboBox::currentIndexChanged, this, [this] {
        updateVisibleRows();
        refresh();
    });
    return box;
}

void FaultPalette::makeForm() {
    m_bothWays->setChecked(true);
    m_time->setToolTip(tr("For example 40us, 200ms or 3s"));
    m_skew->setToolTip(tr("3s sets the clock ahead, -3s sets it back, 0ms resets it"));
    m_factor->setRange(2, 1000);
    m_factor->setValue(10);
    m_perMille->setRange(500, 2000);
    m_perMille->setValue(1100);
    const auto row = [this](const QString& label, QWidget* field) {
        if (field->accessibleName().isEmpty()) field->setAccessibleName(QString(label).remove(u'&'));
        m_form->addRow(label, field);
    };
    row(tr("Type"), m_slowKind);
    row(tr("No&des"), m_nodes);
    row(tr("Fro&m"), m_from);
    row(tr("To"), m_to);
    m_form->addRow(QString(), m_bothWays);
    row(tr("Mode"), m_crashKind);
    row(tr("De&lay"), m_time);
    row(tr("Distribution"), m_distribution);
    row(tr("Disk"), m_disk);
    row(tr("Slowdown factor"), m_factor);
    row(tr("Clock"), m_clock);
    row(tr("&Ahead by"), m_skew);
    row(tr("Rate (per mille)"), m_perMille);
    connect(m_bothWays, &QCheckBox::toggled, this, &FaultPalette::refresh);
    for (QLineEdit* line : {m_time, m_skew}) {
        connect(line, &QLineEdit::textChanged, this, &FaultPalette::refresh);
        connect(line, &QLineEdit::returnPressed, this, &FaultPalette::apply);
    }
    for (QSpinBox* box : {m_factor, m_perMille})
        connect(box, &QSpinBox::valueChanged, this, &FaultPalette::refresh);
}

/// Shows only the arguments of the selected tool.
void FaultPalette::updateVisibleRows() {
    if (!m_tools->button(0)) return;
    const QString slow = m_slowKind->currentData().toString();
    const bool isSlowTool = m_tool == FaultTool::Slow;
    const bool link = m_tool == FaultTool::Cut || (isSlowTool && slow != u"slow");
    const auto set = [this](QWidget* field, bool shown) { m_form->setRowVisible(field, shown); };
    set(m_slowKind, isSlowTool);
    set(m_nodes, !link);
    set(m_from, link);
    set(m_to, link);
    set(m_bothWays, link);
    set(m_crashKind, m_tool == FaultTool::Crash);
    set(m_time, isSlowTool);
    set(m_distribution, isSlowTool && slow == u"delay");
    set(m_disk, m_tool == FaultTool::Disk);
    set(m_factor, m_tool == FaultTool::Disk && m_disk->currentData().toString() == u"slow");
    set(m_clock, m_tool == FaultTool::Clock);
    const bool skew = m_clock->currentData().toString() == u"skew";
    set(m_skew, m_tool == FaultTool::Clock && skew);
    set(m_perMille, m_tool == FaultTool::Clock && !skew);
}

/// Uses the selected replica as the target node and as the source of the link. Skips fields that the user is editing.
void FaultPalette::syncSelection() {
    const NodeId node = m_view.selectedNode();
    const QString number = node ? nodeDisplayName(node, m_index.tables()) : QString();
    if (!node || nodeSelectorOf(m_nodes) == number) return;
    if (!m_nodes->lineEdit()->hasFocus()) setNodes(m_nodes, number);
    if (m_from->lineEdit()->hasFocus() || m_to->lineEdit()->hasFocus()) return;
    setNodes(m_from, number);
    if (nodeSelectorOf(m_to) == number || nodeSelectorOf(m_to) == u"followers") setNodes(m_to, u"all"_s);
}

std::string FaultPalette::commandLine() const {
    const auto text = [](const QComboBox* box) { return nodeSelectorOf(box).toStdString(); };
    const auto word = [](const QComboBox* box) { return box->currentData().toString().toStdString(); };
    const std::string nodes = text(m_nodes);
    const std::string link = text(m_from) + (m_bothWays->isChecked() ? "<->" : "->") + text(m_to);
    const std::string time = m_time->text().trimmed().toStdString();
    switch (m_tool) {
        case FaultTool::Cut:
            return "cut " + link;
        case FaultTool::Crash:
            return word(m_crashKind) + " " + nodes;
        case FaultTool::Freeze:
            return "freeze " + nodes;
        case FaultTool::Slow: {
            const std::string what = word(m_slowKind);
            return what + " " + (what == "slow" ? nodes : link) + " " + time +
                   (what == "delay" ? word(m_distribution) : "");
        }
        case FaultTool::Disk: {
            const std::string what = word(m_disk);
            return "disk " + nodes + " " + what + (what == "slow" ? " " + std::to_string(m_factor->value()) : "");
        }
        case FaultTool::Clock:
            if (word(m_clock) == "skew") return "skew " + nodes + " " + m_skew->text().trimmed().toStdString();
            return "drift " + nodes + " " + std::to_string(m_perMille->value());
    }
    return {};
}

void FaultPalette::refresh() {
    if (!m_tools->button(0)) return;
    const auto parsed = command::parse(commandLine());
    m_preview->setText(QString::fromStdString(parsed ? command::format(*parsed) : commandLine()));
    m_apply->setText(m_tools->button(static_cast<int>(m_tool))->text());
    const QString disabledReason = parsed ? m_sink.disabledReason(*parsed) : translated(parsed.error());
    m_apply->setEnabled(disabledReason.isEmpty());
    m_apply->setToolTip(disabledReason.isEmpty() ? m_preview->text() : disabledReason);
}

void FaultPalette::apply() {
    const auto parsed = command::parse(commandLine());
    if (parsed && m_sink.disabledReason(*parsed).isEmpty()) m_sink.submit(*parsed);
}

// --- Shapes --------------------------------------------------------------------------------------------------------

QGridLayout* FaultPalette::makeShapeButtons() {
    auto* grid = new QGridLayout;
    grid->setSpacing(8);
    for (const NetworkShape shape : NetworkShapes) {
        auto* button = makeToolButton(u"networkShape"_s, networkShapeName(shape), {}, this);
        button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        button->setAccessibleDescription(networkShapeDescription(shape));
        // The first two partition shapes have long names, so their buttons fill one row. The remaining three buttons
        // share the next row.
        const int position = static_cast<int>(m_shapes.size());
        if (position < 2) {
            grid->addWidget(button, 0, 3 * position, 1, 3);
        } else {
            grid->addWidget(button, 1, 2 * (position - 2), 1, 2);
        }
        m_shapes.append(button);
        connect(button, &QToolButton::clicked, this, [this, shape] {
            const NetworkShapePlan plan = planNetworkShape(shape, m_index, m_sink);
            if (!plan.commands.empty()) m_sink.submitAll(plan.commands);
        });
    }
    return grid;
}

void FaultPalette::refreshNow() {
    refreshShapes();
    refresh();
}

void FaultPalette::refreshShapes() {
    for (std::size_t i = 0; i < NetworkShapes.size(); ++i) {
        const NetworkShapePlan plan = planNetworkShape(NetworkShapes[i], m_index, m_sink);
        QStringList lines{networkShapeDescription(NetworkShapes[i])};
        for (const command::Command& each : plan.commands)
            lines.append(commandText(each));
        QToolButton* button = m_shapes[static_cast<qsizetype>(i)];
        if (!plan.disabledReason.isEmpty()) lines.append(plan.disabledReason);
        button->setEnabled(plan.disabledReason.isEmpty());
        button->setToolTip(lines.join(u'\n'));
    }
}

}  // namespace qs::app

#include "moc_fault_palette.cpp"
