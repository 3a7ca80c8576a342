// The Debug tab. Lets users connect their own program to the ensemble and inject faults into its connections.
#pragma once

#include "app/ui/frame/workspace.h"
#include "app/workspaces/debug/debug_page.h"

namespace qs::workspaces {

class FaultTestSession;

/// Services that the main window provides to the tab's second page.
struct FaultTestHooks {
    std::shared_ptr<FaultTestSession> session;
    std::function<void(const QString&)> openFile;
    std::function<void(bool)> setEnsembleShown;  ///< See WindowFrame::setEnsembleShown().
};

ui::Workspace debugWorkspace(const model::ViewContext& context, const DebugHooks& hooks,
                             const FaultTestHooks& faultTest);
/// Creates a placeholder Debug tab for ensembles that do not use ZAB. It explains why the live page is unavailable and
/// offers a button that calls `startZab` to start a ZAB ensemble.
ui::Workspace debugPlaceholderWorkspace(const std::function<void()>& startZab, FaultTestHooks faultTest);
/// Requires: `debugTab` is the view of one of these workspaces, and is open.
void showFaultTestPage(QWidget& debugTab);

}  // namespace qs::workspaces
