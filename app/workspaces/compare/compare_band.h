// The story of a comparison in one band: above the cuts, and below them for each system the servers that answered. The
// whole run is in view, and a click shows one of its moments.
#pragma once

#include <QWidget>

#include "app/ui/style/theme.h"
#include "app/workspaces/compare/compared_moment.h"

namespace qs::app {

class CompareBand : public QWidget {
    Q_OBJECT
public:
    explicit CompareBand(QWidget* parent = nullptr);

    void showMoment(const ComparedMomentPtr& moment);

signals:
    void momentAsked(qs::VirtualTime moment);

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    /// A bar with its words.
    struct Bar {
        VirtualTime from;
        VirtualTime until;
        QString words;
        QString brief;  ///< shorter words, for little room
        QColor colour;
        QColor fill;
        bool isDashed = false;
    };
    int lineHeight() const;
    /// Width of the column with the names of the systems.
    int namesWidth() const;
    double pixelOf(VirtualTime moment) const;
    /// All bars of a line: 0 for the cuts, then one for each system.
    std::vector<Bar> barsOf(int line, const Theme& theme) const;
    void paintName(QPainter& p, int line, const QString& name) const;
    void paintBar(QPainter& p, int line, const Bar& bar) const;

    ComparedMomentPtr m_moment;
};

}  // namespace qs::app
