#include "app/views/common/sites_dialog.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDoubleSpinBox>
#include <QFormLayout>
#include <QGridLayout>
#include <QRadioButton>

#include "app/model/text/site_text.h"
#include "app/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr double MicrosecondsPerMs = 1000;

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

/// Returns Sites::MaxCount sites without nodes. Those that `sites` lacks get unused default names.
std::vector<Site> allSiteNames(const Sites& sites) {
    std::vector<Site> out;
    out.reserve(sites.list.size());
    for (const Site& site : sites.list)
        out.push_back({site.name, {}});
    for (const std::string_view name : DefaultSiteNames)
        if (out.size() < Sites::MaxCount && !sites.find(name)) out.push_back({std::string(name), {}});
    return out;
}

}  // namespace

SitesDialog::SitesDialog(const Sites& current, NodeSet members, QWidget* parent)
    : QDialog(parent), m_form(new QFormLayout), m_count(ui::named(new QComboBox(this), u"siteCount"_s)) {
    setObjectName(u"sitesDialog"_s);
    setWindowTitle(tr("Sites"));
    const Sites shown = current.empty() ? splitInTwo(members) : current;
    m_sites = allSiteNames(shown);

    m_count->addItems({tr("No sites"), tr("One site"), tr("Two sites"), tr("Three sites")});
    m_count->setCurrentIndex(static_cast<int>(shown.list.size()));
    m_form->addRow(tr("&Data centers"), m_count);
    m_placement = makePlacement(shown, members);
    m_form->addRow(m_placement);
    addRoundTrips(shown);

    QDialogButtonBox* buttons = ui::makeDialogButtons(this);
    buttons->addButton(QDialogButtonBox::Ok);
    ui::vbox(this, {m_form, buttons})->setSizeConstraint(QLayout::SetFixedSize);

    connect(m_count, &QComboBox::currentIndexChanged, this, &SitesDialog::showSiteCount);
    showSiteCount();
}

/// Creates a grid of radio buttons with a row for each site and a column for each node.
QWidget* SitesDialog::makePlacement(const Sites& shown, NodeSet members) {
    auto* placement = new QWidget(this);
    auto* grid = new QGridLayout(placement);
    grid->setContentsMargins(ui::NoMargins);
    grid->addWidget(ui::muted(new ui::Label(tr("Node"))), 0, 0);
    for (std::size_t site = 0; site < m_sites.size(); ++site) {
        m_siteWidgets[site].push_back(new ui::Label(model::siteName(m_sites[site])));
        grid->addWidget(m_siteWidgets[site].back(), static_cast<int>(site) + 1, 0);
    }

    for (const NodeId node : members.nodes()) {
        const int column = grid->columnCount();
        grid->addWidget(new ui::Label(QString::number(node.value)), 0, column, Qt::AlignHCenter);
        QButtonGroup* group = m_choices[node] = new QButtonGroup(this);
        for (std::size_t site = 0; site < m_sites.size(); ++site) {
            auto* button = ui::named(new QRadioButton, u"node%1InSite%2"_s.arg(node.value).arg(site));
            button->setAccessibleName(tr("Node %1 in %2").arg(node.value).arg(model::siteName(m_sites[site])));
            button->setChecked(site == shown.siteOf(node));
            group->addButton(button, static_cast<int>(site));
            grid->addWidget(button, static_cast<int>(site) + 1, column, Qt::AlignHCenter);
            m_siteWidgets[site].push_back(button);
        }
    }
    return placement;
}

void SitesDialog::addRoundTrips(const Sites& shown) {
    for (std::size_t second = 1; second < m_sites.size(); ++second) {
        for (std::size_t first = 0; first < second; ++first) {
            const std::size_t pair = Sites::pairOf(first, second);
            QDoubleSpinBox* box = m_roundTrips[pair] = ui::named(new QDoubleSpinBox(this), u"roundTrip%1"_s.arg(pair));
            box->setDecimals(1);
            box->setRange(0, static_cast<double>(Sites::MaxRoundTrip.us) / MicrosecondsPerMs);
            box->setSingleStep(10);
            box->setSuffix(tr(" ms"));
            box->setValue(static_cast<double>(shown.roundTrips[pair].us) / MicrosecondsPerMs);

            const QString label =
                tr("Round trip %1 ↔ %2").arg(model::siteName(m_sites[first]), model::siteName(m_sites[second]));
            box->setAccessibleName(label);
            m_form->addRow(label, box);
        }
    }
}

std::size_t SitesDialog::siteCount() const {
    return static_cast<std::size_t>(m_count->currentIndex());
}

/// Hides the sites that are not in use, and moves their nodes to the first site.
void SitesDialog::showSiteCount() {
    m_form->setRowVisible(m_placement, siteCount() > 0);
    for (std::size_t site = 0; site < m_sites.size(); ++site) {
        for (QWidget* widget : m_siteWidgets[site])
            widget->setVisible(site < siteCount());
        for (std::size_t other = 0; other < site; ++other)
            m_form->setRowVisible(m_roundTrips[Sites::pairOf(other, site)], site < siteCount());
    }

    for (const auto& [node, group] : m_choices)
        if (siteCount() > 0 && group->checkedId() >= m_count->currentIndex()) group->button(0)->setChecked(true);
}

Sites SitesDialog::sites() const {
    if (siteCount() == 0) return {};

    Sites out;
    out.list = m_sites;
    for (const auto& [node, group] : m_choices)
        out.list.at(static_cast<std::size_t>(group->checkedId())).nodes.insert(node);
    out.list.resize(siteCount());

    for (std::size_t pair = 0; pair < m_roundTrips.size(); ++pair)
        if (!m_roundTrips[pair]->isHidden())
            out.roundTrips[pair] = VirtualTime{qRound64(m_roundTrips[pair]->value() * MicrosecondsPerMs)};
    return out;
}

void editSites(const model::ClusterState& state, model::CommandSink& sink, QWidget* parent) {
    auto* dialog = new SitesDialog(state.sites(), state.membership().allMembers(), parent);
    ui::openDialog(dialog, [dialog, &sink, before = state.sites()] {
        if (dialog->sites() != before) sink.submit(command::SetSites{dialog->sites()});
    });
}

}  // namespace qs::views

#include "moc_sites_dialog.cpp"
