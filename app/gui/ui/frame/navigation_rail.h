// The sidebar at the right edge of the window. Each panel has a button with an icon, a label and an optional badge for
// items that need attention.
#pragma once

#include <QList>
#include <QWidget>

#include "app/gui/ui/frame/panel.h"

class QButtonGroup;

namespace qs::ui {

class RailButton;

class NavigationRail : public QWidget {
    Q_OBJECT
public:
    static constexpr int Width = 80;        ///< Unscaled pixels.
    static constexpr int NarrowWidth = 48;  ///< Width of the sidebar when its buttons have no labels.

    explicit NavigationRail(QWidget* parent);

    void setPanels(const QList<Panel>& panels);
    /// Highlights the buttons of the open panels.
    void highlightOpenPanels(const QStringList& names);
    /// Polls every panel for its badge count.
    void refreshBadges();
    /// If `showLabels` is true, buttons that are tall enough show their titles. Otherwise, they show only icons.
    void setShowLabels(bool showLabels);
    int preferredWidth() const;

signals:
    /// `stacked` is true if the panel should open below the current one.
    void panelClicked(const QString& name, bool stacked);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void updateLayout();

    QList<Panel> m_panels;
    QList<RailButton*> m_buttons;
    QButtonGroup* m_group;
    bool m_showLabels = true;
};

}  // namespace qs::ui
