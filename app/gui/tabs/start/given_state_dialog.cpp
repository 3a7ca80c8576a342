#include "app/gui/tabs/start/given_state_dialog.h"

#include <QCheckBox>
#include <QEvent>
#include <QGridLayout>
#include <QLineEdit>
#include <QMenu>
#include <QSpinBox>
#include <QToolButton>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/start/outlook_text.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/segmented_control.h"
#include "app/gui/ui/widgets/stable_scroll_area.h"
#include "app/gui/ui/widgets/window_placement.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "engine/simulation/simulator/given_fields.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;
using simulator::SimulatorConfig;

namespace {

/// In the order of the segments.
constexpr std::array GivenProtocols{Protocol::Raft, Protocol::Zab, Protocol::Paxos};
// In pixels at a font scale of 1.
constexpr int GivenDialogWidth = 840;
constexpr int NumberFieldWidth = 80;
constexpr int MinTextFieldWidth = 90;
constexpr int MinVerdictWidth = 150;
constexpr int VerdictStretch = 2;  ///< Relative to the log.

/// Asks for the height of all rows, and scrolls them if the screen is too small for that.
class GivenRowsArea : public ui::StableScrollArea {
public:
    explicit GivenRowsArea(QLayout* rows) {
        setHorizontalScrollBarPolicy(Qt::ScrollBarAsNeeded);
        setVerticalScrollBarPolicy(Qt::ScrollBarAsNeeded);

        auto* content = new QWidget;
        ui::vbox(content, ui::NoMargins, {rows, ui::Stretch{1}})->setSpacing(0);
        setWidget(content);
    }

    QSize sizeHint() const override {
        const int neededWidth = widget()->minimumSizeHint().width();
        const int height =
            std::max(widget()->heightForWidth(std::max(width(), neededWidth)), widget()->minimumSizeHint().height());
        return {neededWidth, height + (neededWidth > width() ? horizontalScrollBar()->sizeHint().height() : 0)};
    }
    QSize minimumSizeHint() const override { return StableScrollArea::minimumSizeHint().boundedTo(sizeHint()); }

protected:
    bool event(QEvent* event) override {
        if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize) updateGeometry();
        return StableScrollArea::event(event);
    }
};

SimulatorConfig emptyEnsembleOf(Protocol protocol) {
    if (!traitsOf(protocol).hasRequestLog) return {.protocol = protocol};
    return {.protocol = protocol, .variant = ProtocolVariant::basic(), .voterCount = 5};
}

SimulatorConfig raftWithLogs(const std::vector<std::string>& logs) {
    SimulatorConfig out = emptyEnsembleOf(Protocol::Raft);
    out.voterCount = static_cast<int>(logs.size());
    for (const NodeId node : out.membership().voters.nodes())
        out.given[node]["log"] = logs.at(node.value - 1U);
    return out;
}

QString titleOfField(const std::string& field) {
    const std::map<std::string, QString> titles{{"log", GivenStateDialog::tr("Log")},
                                                {"term", GivenStateDialog::tr("Current term")},
                                                {"vote", GivenStateDialog::tr("Voted for")},
                                                {"promised", GivenStateDialog::tr("Promised ballot")},
                                                {"accepted", GivenStateDialog::tr("Accepted ballot")},
                                                {"value", GivenStateDialog::tr("Accepted value")},
                                                {"round", GivenStateDialog::tr("Last round")},
                                                {"sent", GivenStateDialog::tr("Value in flight")},
                                                {"down", GivenStateDialog::tr("Down")}};
    return titles.contains(field) ? titles.at(field) : toQString(field);
}

bool isFreeText(const std::string& field) {
    return field == "log" || field == "value" || field == "sent";
}

QString hintFor(Protocol protocol) {
    if (traitsOf(protocol).hasRequestLog)
        return GivenStateDialog::tr("Enter the term of each entry, as in 1 1 2 2 4. Ten entries of term 3 are 3x10.");
    if (traitsOf(protocol).hasLeader)
        return GivenStateDialog::tr(
            "Enter the last zxid, such as 8, 2:8 or 0x200000008, or the whole log, as in 1:1-5 2:1.");
    return GivenStateDialog::tr(
        "Ballot 3.2 is round 3 of P2, and a round alone belongs to P1. Give concurrent ballots to different proposers, "
        "as in 10.1 and 11.2. A value in flight is an ACCEPT of the proposer's last round.");
}

/// A field that has text cannot show in gray what precedes its last zxid, so these sentences do.
QStringList assumedHistories(const SimulatorConfig& config, const simulator::GivenDisks& disks) {
    const auto fields = std::get<simulator::GivenFields>(simulator::readGivenFields(config));
    std::map<Epoch, Zxid> predecessors;
    for (const NodeId node : fields.withOnlyLastZxid.nodes()) {
        const std::vector<Zxid>& log = disks.at(node).log;
        const std::size_t earlierCount = log.size() - fields.disks.at(node).log.size();
        if (earlierCount > 0) predecessors[log.back().epoch()] = log[earlierCount - 1];
    }

    QStringList out;
    for (const auto& [epoch, predecessor] : predecessors)
        out << GivenStateDialog::tr("In the run, epoch %1 follows %2.").arg(epoch.value).arg(toQString(predecessor));
    return out;
}

}  // namespace

GivenStateDialog::GivenStateDialog(const SimulatorConfig& current, QWidget* parent)
    : FormDialog(tr("Set up a state"), {}, parent),
      m_protocol(new ui::SegmentedControl),
      m_countLabel(new ui::Label),
      m_count(ui::named(new QSpinBox, u"givenNodeCount"_s)),
      m_proposerCountLabel(new ui::Label(tr("Proposers"))),
      m_proposerCount(ui::named(new QSpinBox, u"givenProposerCount"_s)),
      m_fastBacktracking(ui::named(new QCheckBox(tr("Fast backtracking")), u"givenFastBacktracking"_s)),
      m_rows(new QGridLayout),
      m_hint(ui::muted(new ui::WrappedLabel)),
      m_message(ui::named(new ui::WrappedLabel, u"givenMessage"_s)),
      m_answers(ui::named(new QPushButton(tr("Who can win an election?")), u"givenAnswers"_s)) {
    setObjectName(u"givenStateDialog"_s);
    resize(std::min(ui::scaled(GivenDialogWidth), ui::maxSizeOnScreen(*this).width()), height());

    m_start = addAcceptButton(u"givenStart"_s, tr("Start"));
    m_buttons->addButton(m_answers, QDialogButtonBox::ResetRole);
    // The box passes the focus on to its first button, so the Tab key would be stuck while that button is hidden.
    m_buttons->setFocusProxy(nullptr);
    m_buttons->setFocusPolicy(Qt::NoFocus);
    m_answers->setCheckable(true);
    m_answers->setAutoDefault(false);
    connect(m_answers, &QPushButton::toggled, this, &GivenStateDialog::refresh);
    m_message->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_rows->setHorizontalSpacing(ui::scaled(10));
    m_rows->setVerticalSpacing(ui::scaled(4));
    auto* body = new QWidget;
    ui::vbox(body, ui::NoMargins, {createChoices(), m_hint, {new GivenRowsArea(m_rows), 1}, m_message})->setSpacing(10);
    m_form->addRow(body);

    const bool isOffered = std::ranges::contains(GivenProtocols, current.protocol);
    m_config = current.given.empty() ? emptyEnsembleOf(isOffered ? current.protocol : Protocol::Raft) : current;
    showState(m_config);
    m_rows->itemAtPosition(1, 1)->widget()->setFocus();
}

QLayout* GivenStateDialog::createChoices() {
    m_protocol->addSegment(u"givenRaft"_s, tr("Basic Raft"));
    m_protocol->addSegment(u"givenZab"_s, u"ZAB"_s);
    m_protocol->addSegment(u"givenPaxos"_s, u"Paxos"_s);
    connect(m_protocol, &ui::SegmentedControl::activated, this, [this](int segment) {
        const Protocol protocol = GivenProtocols.at(static_cast<std::size_t>(segment));
        if (protocol != m_config.protocol)
            showState(m_drafts.try_emplace(protocol, emptyEnsembleOf(protocol)).first->second);
    });

    m_countLabel->setBuddy(m_count);
    m_proposerCountLabel->setBuddy(m_proposerCount);
    for (QSpinBox* count : {m_count, m_proposerCount}) {
        count->setRange(1, simulator::bounds::VoterCountRange.max);
        connect(count, &QSpinBox::valueChanged, this, &GivenStateDialog::resizeEnsemble);
    }

    m_fastBacktracking->setToolTip(tr("After a rejection, the leader skips a whole term instead of one entry."));
    connect(m_fastBacktracking, &QCheckBox::clicked, this,
            [this](bool isOn) { m_config.variant.setBasic(true, isOn); });

    // Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm".
    QToolButton* presets = ui::makeToolButton(u"givenPresets"_s, tr("Examples"), {}, this);
    presets->setMenu(new QMenu(presets));
    ui::openMenuOnPress(*presets);
    const auto addPreset = [&](const QString& name, const QString& title, const std::vector<std::string>& logs) {
        ui::named(presets->menu()->addAction(title, this, [this, logs] { showState(raftWithLogs(logs)); }), name);
    };
    addPreset(u"figure7"_s, tr("Raft paper, figure 7"),
              {"1 1 1 4 4 5 5 6 6 6", "1 1 1 4 4 5 5 6 6", "1 1 1 4", "1 1 1 4 4 5 5 6 6 6 6",
               "1 1 1 4 4 5 5 6 6 6 7 7", "1 1 1 4 4 4 4", "1 1 1 2 2 2 3 3 3 3 3"});
    addPreset(u"figure8"_s, tr("Raft paper, figure 8 (c)"), {"1 2 4", "1 2", "1 2", "1", "1 3"});

    presets->menu()->addSeparator();
    presets->menu()->addAction(tr("Empty disks"), this, [this] { showState(emptyEnsembleOf(m_config.protocol)); });

    return ui::hbox({m_protocol, m_countLabel, m_count, m_proposerCountLabel, m_proposerCount, m_fastBacktracking,
                     ui::Stretch{1}, presets});
}

void GivenStateDialog::showState(const SimulatorConfig& config) {
    m_drafts[m_config.protocol] = m_config;
    m_config = config;

    const bool hasRoles = traitsOf(m_config.protocol).hasRoles;
    const QSignalBlocker countBlocker(m_count);
    const QSignalBlocker proposerCountBlocker(m_proposerCount);
    m_protocol->setCurrentIndex(
        static_cast<int>(std::ranges::find(GivenProtocols, m_config.protocol) - GivenProtocols.begin()));
    m_countLabel->setText(hasRoles ? tr("Acceptors") : tr("Nodes"));
    m_count->setValue(m_config.membership().voters.size());
    m_proposerCount->setValue(m_config.paxosSettings.rules.proposers.size());
    m_proposerCountLabel->setVisible(hasRoles);
    m_proposerCount->setVisible(hasRoles);
    m_fastBacktracking->setVisible(m_config.variant.isBasic());
    m_fastBacktracking->setChecked(m_config.variant.hasFastBacktracking());
    m_answers->setVisible(!hasRoles);
    m_hint->setWrappedText(joinSentences({hintFor(m_config.protocol), tr("Gray values are assumed.")}));
    createRows();
}

/// The rows keep their texts by name, because more proposers change the numbers of the acceptors.
void GivenStateDialog::resizeEnsemble() {
    auto& typed = m_typedRows[m_config.protocol];
    for (const auto& [node, fields] : m_config.given)
        typed[m_config.nameOf(node)] = fields;

    SimulatorConfig resized = emptyEnsembleOf(m_config.protocol);
    if (m_config.variant.isBasic()) resized.variant = m_config.variant;
    resized.voterCount = m_count->value();
    resized.paxosSettings.rules = PaxosRules::withSeparateRoles(m_proposerCount->value(), m_count->value(), 1);
    for (const NodeId node : resized.membership().allMembers().nodes())
        resized.given[node] = typed[resized.nameOf(node)];
    showState(resized);
}

void GivenStateDialog::createRows() {
    m_fields.clear();
    m_down.clear();
    m_verdicts.clear();
    while (const std::unique_ptr<QLayoutItem> item{m_rows->takeAt(0)})
        delete item->widget();
    for (int column = 0; column < m_rows->columnCount(); ++column) {
        m_rows->setColumnStretch(column, 0);
        m_rows->setColumnMinimumWidth(column, 0);
    }

    std::vector<std::string> columns;
    QWidget* previous = m_proposerCount;
    for (const NodeId node : m_config.membership().allMembers().nodes()) {
        const std::vector<std::string> fields = simulator::givenFieldsOf(m_config, node);
        const QString name = toQString(m_config.nameOf(node));
        const QString title = traitsOf(m_config.protocol).hasRoles ? name : tr("Node %1").arg(name);
        if (!fields.empty()) m_rows->addWidget(new ui::Label(title), node.value, 0);

        for (const std::string& field : fields) {
            const int column = 1 + static_cast<int>(std::ranges::find(columns, field) - columns.begin());
            if (column > std::ssize(columns)) {
                columns.push_back(field);
                m_rows->addWidget(ui::muted(new ui::Label(titleOfField(field))), 0, column);
            }

            QWidget* input = ui::named(createInput(node, field), u"given-%1-%2"_s.arg(name, toQString(field)));
            input->setAccessibleName(tr("%1, %2").arg(title, titleOfField(field)));
            m_rows->addWidget(input, node.value, column);
            if (isFreeText(field)) m_rows->setColumnStretch(column, 1);
            m_rows->setColumnMinimumWidth(column, input->minimumWidth());
            if (field != "down") setTabOrder(std::exchange(previous, input), input);
        }

        if (!traitsOf(m_config.protocol).hasLeader) continue;

        // The other columns stand still while the verdicts change.
        QLabel* verdict = m_verdicts[node] = ui::named(ui::wrappingLabel(nullptr), u"given-%1-verdict"_s.arg(name));
        verdict->setMinimumWidth(ui::scaled(MinVerdictWidth));
        QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        policy.setHorizontalStretch(VerdictStretch);
        policy.setHeightForWidth(true);
        verdict->setSizePolicy(policy);
        m_rows->addWidget(verdict, node.value, 1 + static_cast<int>(fields.size()));
    }
    for (const auto& [node, box] : m_down)
        setTabOrder(std::exchange(previous, box), box);
    refresh();
}

QWidget* GivenStateDialog::createInput(NodeId node, const std::string& field) {
    const std::string& text = m_config.given[node][field];
    if (field == "down") {
        QCheckBox* box = m_down[node] = new QCheckBox;
        box->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
        box->setChecked(text == "on");
        connect(box, &QCheckBox::toggled, this, &GivenStateDialog::refresh);
        return box;
    }

    QLineEdit* edit = m_fields[{node, field}] = new QLineEdit(toQString(text));
    edit->setMinimumWidth(ui::scaled(isFreeText(field) ? MinTextFieldWidth : NumberFieldWidth));
    edit->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    connect(edit, &QLineEdit::textChanged, this, &GivenStateDialog::refresh);
    return edit;
}

void GivenStateDialog::refresh() {
    m_config.given.clear();
    for (const auto& [place, edit] : m_fields) {
        std::map<std::string, std::string>& fields = m_config.given[place.first];
        if (const QString text = edit->text().trimmed(); !text.isEmpty()) fields[place.second] = text.toStdString();
    }
    for (const auto& [node, box] : m_down)
        if (box->isChecked()) m_config.given[node]["down"] = "on";

    const auto resolved = simulator::resolveGivenState(m_config);
    const auto* problem = std::get_if<simulator::GivenProblem>(&resolved);
    m_start->setEnabled(!problem);
    for (const auto& [node, verdict] : m_verdicts) {
        verdict->clear();
        verdict->setVisible(m_answers->isChecked());
    }

    QPalette errorColors = palette();
    for (const QPalette::ColorRole role : {QPalette::WindowText, QPalette::Text})
        errorColors.setColor(role, ui::themeOf(palette()).statusError);
    m_message->setPalette(problem ? errorColors : QPalette());
    for (const auto& [place, edit] : m_fields) {
        const auto& [node, field] = place;
        const bool isWrong = problem && problem->node == node && problem->field == field;
        edit->setPalette(isWrong ? errorColors : QPalette());
        edit->setPlaceholderText(
            problem ? QString()
                    : toQString(simulator::formatGivenField(std::get<simulator::GivenDisks>(resolved).at(node), field,
                                                            m_config.protocol)));
    }
    if (problem) return m_message->setWrappedText(asSentence(translated(problem->text)));

    QStringList sentences = assumedHistories(m_config, std::get<simulator::GivenDisks>(resolved));
    const bool isEmpty = std::ranges::all_of(m_config.given, [](const auto& each) { return each.second.empty(); });
    if (m_answers->isChecked() && traitsOf(m_config.protocol).hasLeader) {
        const simulator::ElectionOutlook outlook = simulator::outlookOf(m_config);
        showVerdicts(outlook);
        sentences << OutlookText::summary(outlook, m_config.protocol);
    } else {
        sentences << (isEmpty ? u" "_s
                              : tr("The state passes the checks. That does not prove that a run can reach it."));
    }
    m_message->setWrappedText(joinSentences(sentences));
}

void GivenStateDialog::showVerdicts(const simulator::ElectionOutlook& outlook) {
    for (const auto& [node, candidacy] : outlook.candidacies) {
        m_verdicts.at(node)->setText(OutlookText::verdict(candidacy, m_config.protocol));
        m_verdicts.at(node)->setForegroundRole(candidacy.winsEventually ? QPalette::WindowText
                                                                        : QPalette::PlaceholderText);
    }
}

}  // namespace qs::tabs

#include "moc_given_state_dialog.cpp"
