#include "app/gui/views/faults/fault_palette.h"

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

#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/disconnect_children.h"
#include "app/gui/views/common/fault_icon.h"
#include "app/model/text/fault_text.h"
#include "engine/base/containers.h"
#include "engine/base/result.h"

namespace qs::views {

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

FaultPalette::FaultPalette(const model::TraceIndex& index, const model::ViewState& view, model::CommandSink& sink,
                           QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_view(view),
      m_sink(sink),
      m_tools(new QButtonGroup(this)),
      m_form(new QFormLayout),
      m_nodes(makeNodeComboBox(u"faultNodes"_s, tr("Nodes"), u"leader"_s)),
      m_from(makeNodeComboBox(u"faultFrom"_s, tr("From"), u"leader"_s)),
      m_to(makeNodeComboBox(u"faultTo"_s, tr("To"), u"followers"_s)),
      m_bothWays(ui::named(new QCheckBox(tr("&Both ways"), this), u"faultBothWays"_s)),
      m_distribution(ui::named(new QComboBox(this), u"faultSpread"_s)),
      m_preview(ui::named(ui::wrappingLabel(this), u"faultText"_s)),
      m_apply(ui::named(new QPushButton(this), u"faultApply"_s)) {
    setObjectName(u"faultPalette"_s);
    m_preview->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_preview->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_apply->setFocusPolicy(Qt::TabFocus);

    makeForm();
    m_form->setVerticalSpacing(8);
    ui::vbox(this, ui::NoMargins, {makeTools(), m_form, m_preview, m_apply})->setSpacing(8);

    connect(m_apply, &QPushButton::clicked, this, &FaultPalette::apply);
    connect(&m_view, &model::ViewState::selectionChanged, this, &FaultPalette::syncSelection);
    selectTool(FaultCategory::Cut);
}

FaultPalette::~FaultPalette() {
    ui::disconnectChildren(*this);
}

// --- Tools ---------------------------------------------------------------------------------------------------------

QWidget* FaultPalette::makeTools() {
    auto* row = new QWidget(this);
    auto* grid = new QGridLayout(row);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(8);

    const QList<QToolButton*> tools{
        addTool(FaultCategory::Cut, tr("Cut"), tr("Cut a link. Messages are queued until the link heals.")),
        addTool(FaultCategory::Crash, tr("Crash"), tr("Crash a node")),
        addTool(FaultCategory::Freeze, tr("Freeze"), tr("Freeze a node. Its connections stay open.")),
        addTool(FaultCategory::Slow, tr("Slow"), tr("Delay messages or slow down a node")),
        addTool(FaultCategory::Disk, tr("Disk"), tr("Inject a disk fault")),
        addTool(FaultCategory::Clock, tr("Clock"), tr("Inject clock skew or drift")),
    };

    for (int i = 0; i < tools.size(); ++i)
        grid->addWidget(tools[i], i / ToolsPerRow, i % ToolsPerRow);
    connect(m_tools, &QButtonGroup::idClicked, this, [this](int id) { selectTool(static_cast<FaultCategory>(id)); });
    return row;
}

QToolButton* FaultPalette::addTool(FaultCategory tool, const QString& name, const QString& toolTipText) {
    auto* button = ui::makeToolButton(u"faultTool"_s, name, toolTipText, this);
    button->setIcon(ui::lineIcon(iconOf(tool)));
    button->setIconSize({20, 20});
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setCheckable(true);
    button->setAutoRaise(true);
    button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_tools->addButton(button, static_cast<int>(tool));
    return button;
}

void FaultPalette::selectTool(FaultCategory tool) {
    m_tool = tool;
    m_tools->button(static_cast<int>(tool))->setChecked(true);
    updateVisibleRows();
    refresh();
}

// --- Arguments -----------------------------------------------------------------------------------------------------

QComboBox* FaultPalette::makeNodeComboBox(const QString& name, const QString& accessible, const QString& initial) {
    auto* box = ui::named(new QComboBox(this), name);
    box->setAccessibleName(accessible);
    box->setEditable(true);
    box->setInsertPolicy(QComboBox::NoInsert);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    box->setToolTip(tr("Enter node IDs separated by commas, or select from the list"));

    const bool hasRoles = m_index.traits().hasRoles;
    if (hasRoles) {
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
            box->addItem(m_index.nameOf(id), m_index.nameOf(id));
        box->setCurrentText(text);
    };
    listNodes();
    connect(&m_index, &model::TraceIndex::membershipChanged, box, listNodes);

    const QString firstNode = m_index.nameOf(m_index.nodes().begin()->first);
    const QString withoutLeader = initial == u"leader" ? firstNode : u"all"_s;
    setNodes(box, hasRoles ? withoutLeader : initial);

    connect(box, &QComboBox::currentTextChanged, this, &FaultPalette::refresh);
    connect(box->lineEdit(), &QLineEdit::returnPressed, this, &FaultPalette::apply);
    return box;
}

/// Link faults come first in each tool.
std::vector<FaultPalette::Choice> FaultPalette::makeChoices() {
    std::vector<Choice> out{{tr("process crash"), FaultCategory::Crash, "kill"},
                            {tr("power loss (silent)"), FaultCategory::Crash, "poweroff"}};

    for (const FaultScope scope : {FaultScope::Link, FaultScope::Node})
        for (const FaultType& type : allFaultTypes())
            if (type.scope == scope && *type.texts.choice != 0)
                out.push_back({model::faultTableText(type.texts.choice), type.category, type.syntax.keyword,
                               type.syntax.word, &type});

    out.push_back({tr("complete the held sync"), FaultCategory::Disk, "disk", "sync"});
    out.push_back({tr("healthy"), FaultCategory::Disk, "disk", "ok"});
    return out;
}

const FaultPalette::Choice& FaultPalette::currentChoice() const {
    return m_choices.at(m_choiceLists.at(m_tool)->currentData().toUInt());
}

void FaultPalette::addRow(const QString& label, QWidget* field) {
    if (field->accessibleName().isEmpty()) field->setAccessibleName(QString(label).remove(u'&'));
    m_form->addRow(label, field);
}

void FaultPalette::addChoices(FaultCategory tool, const QString& name, const QString& label,
                              const QString& accessibleName) {
    QComboBox* box = m_choiceLists[tool] = ui::named(new QComboBox(this), name);
    box->setAccessibleName(accessibleName);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    for (uint i = 0; i < m_choices.size(); ++i)
        if (m_choices[i].tool == tool) box->addItem(m_choices[i].label, i);
    connect(box, &QComboBox::currentIndexChanged, this, [this] { selectTool(m_tool); });
    addRow(label, box);
}

void FaultPalette::addEditor(const FaultType& type) {
    using enum FaultParameter::Type;
    const FaultParameter& parameter = type.parameter;
    if (parameter.type == None || m_editors.contains(parameter.label)) return;

    QWidget*& editor = m_editors[parameter.label];
    if (parameter.type == PerMille) {
        auto* box = new QSpinBox(this);
        box->setRange(static_cast<int>(parameter.min), static_cast<int>(parameter.max));
        box->setValue(toQString(parameter.example).toInt());
        connect(box, &QSpinBox::valueChanged, this, &FaultPalette::refresh);
        editor = box;
    } else {
        auto* line = new QLineEdit(toQString(parameter.example), this);
        line->setToolTip(parameter.type == Offset ? tr("3s sets the clock ahead, -3s sets it back, 0ms resets it")
                                                  : tr("For example 40us, 200ms or 3s"));
        connect(line, &QLineEdit::textChanged, this, &FaultPalette::refresh);
        connect(line, &QLineEdit::returnPressed, this, &FaultPalette::apply);
        editor = line;
    }

    addRow(model::faultTableText(parameter.label), ui::named(editor, u"faultArgument-"_s + toQString(type.name)));
}

void FaultPalette::makeForm() {
    addChoices(FaultCategory::Cut, u"faultCut"_s, tr("Type"), {});
    addChoices(FaultCategory::Freeze, u"faultFreeze"_s, tr("Type"), {});
    addChoices(FaultCategory::Slow, u"faultSlow"_s, tr("Type"), tr("Slowdown type"));

    addRow(tr("No&des"), m_nodes);
    addRow(tr("&From"), m_from);
    addRow(tr("To"), m_to);
    m_bothWays->setChecked(true);
    connect(m_bothWays, &QCheckBox::toggled, this, &FaultPalette::refresh);
    m_form->addRow(QString(), m_bothWays);

    addChoices(FaultCategory::Crash, u"faultEnd"_s, tr("Mode"), tr("Crash type"));
    addChoices(FaultCategory::Disk, u"faultDisk"_s, tr("Disk"), tr("Disk fault"));
    addChoices(FaultCategory::Clock, u"faultClock"_s, tr("Clock"), tr("Clock fault"));
    for (const Choice& choice : m_choices)
        if (choice.type) addEditor(*choice.type);

    m_distribution->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_distribution->addItem(tr("constant"), QString());
    m_distribution->addItem(tr("exponential"), u"exp"_s);
    m_distribution->addItem(tr("long tail (Pareto)"), u"pareto"_s);
    connect(m_distribution, &QComboBox::currentIndexChanged, this, &FaultPalette::refresh);
    addRow(tr("Distribution"), m_distribution);

    // The Tab key follows the rows.
    for (int row = 1; row < m_form->rowCount(); ++row)
        setTabOrder(m_form->itemAt(row - 1, QFormLayout::FieldRole)->widget(),
                    m_form->itemAt(row, QFormLayout::FieldRole)->widget());
    setTabOrder(m_distribution, m_apply);
}

/// Shows only the arguments of the selected tool.
void FaultPalette::updateVisibleRows() {
    const FaultType* type = currentChoice().type;
    const bool isLink = type && type->scope == FaultScope::Link;

    for (const auto& [tool, box] : m_choiceLists)
        m_form->setRowVisible(box, tool == m_tool && box->count() > 1);
    m_form->setRowVisible(m_nodes, !isLink);
    for (QWidget* field : std::initializer_list<QWidget*>{m_from, m_to, m_bothWays})
        m_form->setRowVisible(field, isLink);
    for (const auto& [label, editor] : m_editors)
        m_form->setRowVisible(editor, type && label == type->parameter.label);
    m_form->setRowVisible(m_distribution,
                          m_distribution->count() > 1 && type && type->parameter.type == FaultParameter::Type::Latency);
}

/// Uses the selected replica as the target node and as the source of the link. Skips fields that the user is editing.
void FaultPalette::syncSelection() {
    const NodeId node = m_view.selectedNode();
    if (!node) return;

    const QString number = m_index.nameOf(node);
    if (nodeSelectorOf(m_nodes) == number) return;

    if (!m_nodes->lineEdit()->hasFocus()) setNodes(m_nodes, number);

    if (m_from->lineEdit()->hasFocus() || m_to->lineEdit()->hasFocus()) return;
    setNodes(m_from, number);
    if (nodeSelectorOf(m_to) == number || nodeSelectorOf(m_to) == u"followers") setNodes(m_to, u"all"_s);
}

std::string FaultPalette::commandLine(const Choice& choice) const {
    const QString link = nodeSelectorOf(m_from) + (m_bothWays->isChecked() ? u"<->"_s : u"->"_s) + nodeSelectorOf(m_to);
    const bool isLink = choice.type && choice.type->scope == FaultScope::Link;
    QStringList words{toQString(choice.keyword), isLink ? link : nodeSelectorOf(m_nodes), toQString(choice.word)};

    auto* editor = findValue(m_editors, choice.type ? choice.type->parameter.label : "");
    if (editor) {
        const auto* box = qobject_cast<QSpinBox*>(*editor);
        words << (box ? QString::number(box->value()) : (*editor)->property("text").toString().trimmed());
        if (choice.type->parameter.type == FaultParameter::Type::Latency)
            words << m_distribution->currentData().toString();
    }

    words.removeAll(QString());
    return words.join(u' ').toStdString();
}

void FaultPalette::refresh() {
    if (!m_tools->button(0)) return;  // The constructor has not added the tools yet.

    const auto parsed = command::parse(commandLine(currentChoice()));
    m_preview->setText(toQString(parsed ? command::format(*parsed) : commandLine(currentChoice())));
    m_apply->setText(m_tools->button(static_cast<int>(m_tool))->text());

    const QString disabledReason = parsed ? m_sink.disabledReason(*parsed) : translated(parsed.error());
    ui::setAvailability(*m_apply, disabledReason, m_preview->text());
}

void FaultPalette::apply() {
    const auto parsed = command::parse(commandLine(currentChoice()));
    if (parsed && m_sink.disabledReason(*parsed).isEmpty()) m_sink.submit(*parsed);
}

/// While the sink accepts commands at all, it rejects only those that the backend never supports.
void FaultPalette::removeUnsupportedChoices() {
    const bool acceptsCommands = m_sink.disabledReason(command::HealAll{}).isEmpty();
    if (!acceptsCommands || std::exchange(m_hasCheckedSupport, true)) return;

    const auto isRejected = [this](const std::string& line) {
        const auto parsed = command::parse(line);
        return parsed && !m_sink.disabledReason(*parsed).isEmpty();
    };
    if (isRejected("delay all<->all 1ms exp")) m_distribution->setMaxCount(1);

    for (const auto& [tool, box] : m_choiceLists) {
        const QSignalBlocker blocker(box);
        for (int row = box->count() - 1; row >= 0; --row)
            if (isRejected(commandLine(m_choices.at(box->itemData(row).toUInt())))) box->removeItem(row);
        m_tools->button(static_cast<int>(tool))->setVisible(box->count() > 0);
    }

    selectTool(m_choiceLists.at(m_tool)->count() > 0 ? m_tool : FaultCategory::Cut);
}

void FaultPalette::refreshNow() {
    removeUnsupportedChoices();
    refresh();
}

}  // namespace qs::views

#include "moc_fault_palette.cpp"
