#include "app/gui/views/topology/sites_dialog.h"

#include <QComboBox>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/topology/site_map_editor.h"
#include "app/model/text/site_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

// In unscaled pixels. The numbers of 27 nodes fit into one site.
constexpr int SitesMapWidth = 620;
constexpr int SitesMapRowHeight = 115;

/// Returns two sites, of which the first has the larger half of the nodes.
Sites splitInTwo(NodeSet members) {
    Sites out;
    out.list = {{std::string(DefaultSiteNames[0]), {}}, {std::string(DefaultSiteNames[1]), {}}};
    for (const NodeId node : members.nodes()) {
        const bool isFirstFull = 2 * out.list[0].nodes.size() >= members.size();
        out.list[isFirstFull ? 1 : 0].nodes.insert(node);
    }
    return out;
}

}  // namespace

SitesDialog::SitesDialog(const Sites& current, const Membership& membership, QWidget* parent)
    : FormDialog(tr("Sites"),
                 tr("Drag a node to another site. Messages between two sites take half of their round-trip time."),
                 parent),
      m_membership(membership),
      m_sites(current.empty() ? splitInTwo(membership.allMembers()) : current),
      m_count(ui::named(new QComboBox(this), u"siteCount"_s)),
      m_map(new SiteMapEditor(this)) {
    setObjectName(u"sitesDialog"_s);
    m_count->addItems({tr("No sites"), tr("One site"), tr("Two sites"), tr("Three sites")});
    m_count->setCurrentIndex(static_cast<int>(m_sites.list.size()));

    for (const std::string_view name : DefaultSiteNames) {
        const bool isMissing = m_sites.list.size() < Sites::MaxCount && !m_sites.find(name);
        if (isMissing) m_sites.list.push_back({std::string(name), {}});
    }

    m_form->addRow(tr("&Data centers"), m_count);
    m_form->addRow(m_map);
    addAcceptButton(u"applySites"_s, tr("&Apply"));

    connect(m_count, &QComboBox::currentIndexChanged, this, &SitesDialog::refresh);
    connect(m_map, &SiteMapEditor::moveRequested, this, [this](PlacedNode node, std::size_t site) {
        m_sites = m_sites.withNodeIn(node.id, site);
        refresh();
    });
    connect(m_map, &SiteMapEditor::roundTripRequested, this,
            [this](std::size_t pair, VirtualTime time) { m_sites.roundTrips[pair] = time; });
    refresh();
}

/// The nodes of a site that is not in use are in the first site.
Sites SitesDialog::sites() const {
    const auto count = static_cast<std::size_t>(m_count->currentIndex());
    Sites out{.list = m_sites.list};
    out.list.resize(count);

    const std::size_t pairCount = count * (count - 1) / 2;
    std::copy_n(m_sites.roundTrips.begin(), pairCount, out.roundTrips.begin());
    return out.forMembers(m_membership.allMembers());
}

void SitesDialog::refresh() {
    const Sites shown = sites();
    Placement placement;
    placement.roundTrips = shown.roundTrips;

    for (std::size_t site = 0; site < shown.list.size(); ++site) {
        placement.sites.push_back({model::siteName(shown.list[site])});
        for (const NodeId node : shown.list[site].nodes.nodes()) {
            const bool isObserver = m_membership.observers.contains(node);
            placement.nodes.push_back({site, isObserver ? PlacedNode::Kind::Observer : PlacedNode::Kind::Voter, node});
        }
    }

    m_map->setPlacement(placement);
    m_form->setRowVisible(m_map, !shown.empty());
    const int rowCount = shown.list.size() == Sites::MaxCount ? 2 : 1;
    m_map->setFixedSize(ui::scaled(SitesMapWidth), ui::scaled(rowCount * SitesMapRowHeight));
}

void editSites(const model::ClusterState& state, model::CommandSink& sink, QWidget* parent) {
    auto* dialog = new SitesDialog(state.sites(), state.membership(), parent);
    ui::openDialog(dialog, [dialog, &sink, before = state.sites()] {
        if (dialog->sites() != before) sink.submit(command::SetSites{dialog->sites()});
    });
}

}  // namespace qs::views

#include "moc_sites_dialog.cpp"
