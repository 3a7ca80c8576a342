// A button that starts an ensemble and shows a diagram of its nodes.
#pragma once

#include "app/ui/widgets/page_button.h"

namespace qs::app {

struct Theme;

class EnsembleButton : public PageButton {
    Q_OBJECT
public:
    static constexpr int PaxosDiagram = -1;

    /// `voters` is the number of nodes to draw. Pass PaxosDiagram for three columns of nodes.
    EnsembleButton(const QString& label, int voters, QWidget* parent = nullptr);

protected:
    void paintIllustration(QPainter& painter, const QRectF& bounds) const override;

private:
    static void paintRoles(QPainter& painter, QPointF center, qreal side, const Theme& theme, const QColor& foreground);

    const int m_voters;
};

}  // namespace qs::app
