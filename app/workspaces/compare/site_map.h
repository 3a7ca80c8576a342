// Draws the three sites of a deployment with their servers, and the round-trip times between them. SiteMapEditor adds
// the input.
#pragma once

#include <QCoreApplication>
#include <QWidget>

#include "app/workspaces/compare/deployment_edits.h"

namespace qs::workspaces {

/// Returns the translated name of one of the DefaultSiteNames.
QString siteTitle(std::size_t site);

/// The positions of everything in a SiteMap.
struct SiteMapLayout {
    SiteMapLayout(const compare::Deployment& deployment, QSizeF size);

    /// Returns the site at this point, or nullopt if there is none.
    std::optional<std::size_t> siteAt(QPointF point) const;
    /// Returns an index into `servers`, or nullopt if no server is at this point.
    std::optional<std::size_t> serverAt(QPointF point) const;

    std::array<QRectF, Sites::MaxCount> sites;
    std::array<QPointF, Sites::MaxCount> roundTripCenters;  ///< In the order of Sites::RoundTrips.
    std::vector<QRectF> servers;                            ///< In the order of serversOf().
};

class SiteMap : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(SiteMap)
public:
    explicit SiteMap(QWidget* parent = nullptr);

    virtual void setDeployment(const compare::Deployment& deployment);
    const compare::Deployment& deployment() const { return m_deployment; }
    SiteMapLayout mapLayout() const { return {m_deployment, size()}; }

    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    /// Paints the links and the sites, without the round-trip times and the servers.
    void paintSites(QPainter& p, const QString& emptySiteText) const;
    void paintServer(QPainter& p, PlacedServer::Kind kind, const QRectF& box) const;

private:
    /// Returns a text such as "3 voters, 1 observer".
    QString serverCountText(std::size_t site) const;

    compare::Deployment m_deployment;
};

}  // namespace qs::workspaces
