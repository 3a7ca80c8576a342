#include "app/gui/tabs/compare/deployment_editor.h"

#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include "app/gui/tabs/compare/deployment_edits.h"
#include "app/gui/tabs/compare/system_text.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/topology/site_map_editor.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;
using views::PlacedNode;
using views::SiteMapEditor;

namespace {

/// Returns a text such as "3 + 2". It leaves out the empty sites at the end.
QString voterSumText(const compare::Deployment& deployment) {
    QStringList terms;
    for (const int count : deployment.voters)
        terms << QString::number(count);
    while (terms.size() > 1 && terms.last() == u"0")
        terms.removeLast();
    return terms.join(u" + "_s);
}

}  // namespace

QString deploymentProtocolName(const compare::Deployment& deployment) {
    return systemName({deployment.config()});
}

DeploymentEditor::DeploymentEditor(const QString& letter, QWidget* parent)
    : QWidget(parent),
      m_protocol(ui::makeToolButton(u"deploymentProtocol"_s, {}, tr("Select the protocol"), this)),
      m_preset(ui::makeToolButton(u"deploymentPreset"_s, {}, tr("Select a common placement of the servers"), this)),
      m_addVoter(ui::named(new QPushButton(this), u"addVoter"_s)),
      m_addObserver(ui::named(new QPushButton(tr("Add observer"), this), u"addObserver"_s)),
      m_map(new SiteMapEditor(this)) {
    setObjectName(u"deployment"_s + letter);
    setAccessibleName(tr("Deployment %1").arg(letter));
    // Both editors get the same width, whatever their buttons say.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);

    auto* title = ui::withFont(new ui::Label(letter, this), ui::FontSize::Caption, QFont::Bold);

    for (QToolButton* button : {m_protocol, m_preset}) {
        ui::addMenuTo(*button);
        button->setAutoRaise(false);
    }
    for (QWidget* button : std::initializer_list<QWidget*>{m_protocol, m_preset, m_addVoter, m_addObserver})
        button->setFocusPolicy(Qt::TabFocus);

    QHBoxLayout* controls = ui::hbox({title, m_protocol, m_preset, ui::Stretch{1}, m_addVoter, m_addObserver});
    controls->setSpacing(4);
    ui::vbox(this, ui::NoMargins, {controls, {m_map, 1}})->setSpacing(8);

    const auto addServer = [this](PlacedNode::Kind kind) {
        emit changeRequested(withServer(m_deployment, {m_deployment.leaderSite, kind}));
    };
    connect(m_addVoter, &QPushButton::clicked, this, [addServer] { addServer(PlacedNode::Kind::Voter); });
    connect(m_addObserver, &QPushButton::clicked, this, [addServer] { addServer(PlacedNode::Kind::Observer); });
    connect(m_protocol->menu(), &QMenu::aboutToShow, this, &DeploymentEditor::fillProtocolMenu);
    connect(m_preset->menu(), &QMenu::aboutToShow, this, &DeploymentEditor::fillPresetMenu);
    connectMap();
}

void DeploymentEditor::connectMap() {
    connect(m_map, &SiteMapEditor::moveRequested, this, [this](PlacedNode server, std::size_t site) {
        emit changeRequested(withServerMoved(m_deployment, server, site));
    });
    connect(m_map, &SiteMapEditor::removeRequested, this,
            [this](PlacedNode server) { emit changeRequested(withoutServer(m_deployment, server)); });
    connect(m_map, &SiteMapEditor::menuAboutToShow, this, &DeploymentEditor::extendServerMenu);

    connect(m_map, &SiteMapEditor::roundTripRequested, this, [this](std::size_t pair, VirtualTime time) {
        compare::Deployment changed = m_deployment;
        changed.roundTrips[pair] = time;
        emit changeRequested(changed);
    });
}

void DeploymentEditor::extendServerMenu(QMenu* menu, PlacedNode server) {
    menu->addSeparator();

    const bool canLeadElsewhere = traitsOf(m_deployment.protocol).hasLeader && server.kind == PlacedNode::Kind::Voter &&
                                  server.site != m_deployment.leaderSite;
    if (canLeadElsewhere) {
        compare::Deployment changed = m_deployment;
        changed.leaderSite = server.site;
        menu->addAction(tr("Make leader"), this, [this, changed] { emit changeRequested(changed); })
            ->setObjectName(u"makeLeader"_s);
    }

    menu->addAction(tr("Remove"), this, [this, server] { emit changeRequested(withoutServer(m_deployment, server)); })
        ->setObjectName(u"removeServer"_s);
}

void DeploymentEditor::setDeployment(const compare::Deployment& deployment) {
    const bool hasVoters = traitsOf(deployment.protocol).hasLeader;
    m_protocol->setText(deploymentProtocolName(deployment));
    m_preset->setText(voterSumText(deployment));
    m_addVoter->setText(hasVoters ? tr("Add voter") : tr("Add server"));
    m_addObserver->setVisible(hasVoters);

    m_deployment = deployment;
    m_map->setPlacement(placementOf(deployment));
}

void DeploymentEditor::addChoice(QMenu& menu, const QString& text, const compare::Deployment& deployment) {
    ui::addCheckableAction(menu, text, deployment == m_deployment,
                           [this, deployment] { emit changeRequested(deployment); });
}

void DeploymentEditor::fillProtocolMenu() {
    QMenu& menu = *m_protocol->menu();
    menu.clear();
    for (const Protocol protocol : protocolsWith(&ProtocolTraits::hasZnodes)) {
        for (const bool isReadOnly : {false, true}) {
            const compare::Deployment choice = withProtocol(m_deployment, protocol, isReadOnly);
            if (choice.problem().empty()) addChoice(menu, deploymentProtocolName(choice), choice);
        }
    }
}

void DeploymentEditor::fillPresetMenu() {
    QMenu& menu = *m_preset->menu();
    menu.clear();
    for (const DeploymentPreset& preset : deploymentPresets())
        addChoice(menu, preset.title, withPreset(m_deployment, preset));
}

}  // namespace qs::tabs

#include "moc_deployment_editor.cpp"
