// The rail at the right edge of the window: a button with icon and word for each panel, and a badge where something
// waits.
#pragma once

#include <QList>
#include <QWidget>

#include "app/ui/frame/panel.h"

class QButtonGroup;

namespace qs::app {

class RailButton;

class Rail : public QWidget {
    Q_OBJECT
public:
    static constexpr int Width = 76;        ///< in pixels, to be scaled
    static constexpr int NarrowWidth = 48;  ///< width without the words

    explicit Rail(QWidget* parent);

    void setPanels(const QList<Panel>& panels);
    /// Marks the panels that are open.
    void setOpen(const QStringList& names);
    /// Asks every panel for its badge.
    void refreshBadges();
    /// `words`: the buttons show their titles, if they are high enough; otherwise only their icons.
    void setShowLabels(bool showLabels);
    int preferredWidth() const;

signals:
    /// `second`: the panel is wanted below the one that is open.
    void panelClicked(const QString& name, bool stacked);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void updateLayout();

    QList<Panel> m_panels;
    QList<RailButton*> m_buttons;
    QButtonGroup* m_group;
    bool m_showLabels = true;
};

}  // namespace qs::app
