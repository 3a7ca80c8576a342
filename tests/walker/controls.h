// Finds what a user can do in the window right now, and does it with the pointer or the keyboard. Controls are found
// by their widget types, so a new button or dialog needs no change here.
#pragma once

#include <QStringList>
#include <QWidget>
#include <functional>
#include <vector>

namespace qs::walker {

enum class Device { Pointer, Keyboard };

struct Control {
    /// Identifies the control among those on offer, such as `button Write` or `node 3`.
    QString name;
    /// What the user reads on a button, a menu item or a shortcut's menu item. Empty for other controls.
    QString label = {};
    int weight = 10;  ///< How likely the walker is to choose it. The controls of the stage and of lessons weigh most.
    bool isButton = false;
    /// Performs the action. A control that has only one device ignores the argument.
    std::function<void(Device)> use;
};

/// Returns the open menu or dialog that a user would deal with next, or else `window`.
QWidget& frontWindow(QWidget& window);

/// Returns the enabled and visible controls of frontWindow(). It leaves out those that reach beyond the window: they
/// open files, other programs or network connections, or change the language. With `keepsEnsemble`, it also leaves out
/// those that replace the ensemble. The names of all these are added to `excluded`.
std::vector<Control> controlsOf(QWidget& window, bool keepsEnsemble, QSet<QString>& excluded);

}  // namespace qs::walker
