// Edits one deployment. It has menus for the protocol and the presets, buttons that add servers, and the sites.
#pragma once

#include <QWidget>

#include "engine/simulation/compare/deployment.h"

class QMenu;
class QPushButton;
class QToolButton;

namespace qs::views {
class SiteMapEditor;
struct PlacedNode;
}  // namespace qs::views

namespace qs::tabs {

/// Returns the name of the deployment's protocol, such as "Raft" or "ZAB, read-only".
QString deploymentProtocolName(const compare::Deployment& deployment);

class DeploymentEditor : public QWidget {
    Q_OBJECT
public:
    /// `letter` names the deployment in the results.
    explicit DeploymentEditor(const QString& letter, QWidget* parent = nullptr);

    void setDeployment(const compare::Deployment& deployment);

signals:
    /// `deployment` may have a problem(). The editor changes only in setDeployment().
    void changeRequested(const qs::compare::Deployment& deployment);

private:
    void connectMap();
    void extendServerMenu(QMenu* menu, views::PlacedNode server);
    void fillProtocolMenu();
    void fillPresetMenu();
    /// Adds an item that is checked if `deployment` is the current one.
    void addChoice(QMenu& menu, const QString& text, const compare::Deployment& deployment);

    compare::Deployment m_deployment;
    QToolButton* m_protocol;
    QToolButton* m_preset;
    QPushButton* m_addVoter;
    QPushButton* m_addObserver;
    views::SiteMapEditor* m_map;
};

}  // namespace qs::tabs
