// A workspace: a tab of the window with one large picture.
#pragma once

#include <QString>
#include <functional>

class QWidget;

namespace qs::app {

struct Workspace {
    QString name;  ///< name in settings and in code, such as "explore"
    QString title;
    int number = 0;                        ///< Ctrl and this digit open the workspace
    std::function<QWidget*()> createView;  ///< makes the picture at the first opening
    std::function<QWidget*()>
        createButtonRow;     ///< makes the row of large buttons at the first opening; empty: there is none
    bool hasRail = true;     ///< rail and panels stand beside the picture
    bool hasTimeBar = true;  ///< the sentence and the row of time stand below the picture
    /// The picture is of the ensemble: the corner of the tabs names it, and the menus act on what the picture shows.
    bool showsEnsemble = hasRail;
};

}  // namespace qs::app
