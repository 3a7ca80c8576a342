// Positions message labels in the topology view. A label stays fixed beside its link while the message moves, because
// moving text is unreadable. It never covers a node, other text or another label, and avoids other lines where
// possible.
#pragma once

#include <QRectF>
#include <optional>
#include <vector>

#include "app/views/topology/scene.h"

namespace qs::app {

class LabelPlacer {
public:
    struct Label {
        DirectedLink link;  ///< The link that the label describes.
        QRectF box;         ///< In scene coordinates.
    };
    static constexpr std::size_t MaxLabels = 100;  ///< More labels per frame would be unreadable.

    /// Starts a new frame and clears all labels. New labels avoid the nodes, `occupied` and `overlay`. `connectors` are
    /// the lines from nodes to client cards. The arguments must outlive all calls to add().
    void beginFrame(const Scene& scene, const Layout& layout, const std::vector<QRectF>& occupied,
                    const QRectF& overlay, const std::vector<QLineF>& connectors);
    /// Places a label of the given size (in scene coordinates) beside the link, as close to the midpoint as possible.
    /// `isRepeated` means that the same text already appears elsewhere, in which case the label may not cover another
    /// line. Returns nullopt if the label does not fit.
    std::optional<QRectF> add(DirectedLink link, QSizeF size, bool isRepeated);
    /// Returns the labels placed so far. They never overlap.
    const std::vector<Label>& labels() const { return m_labels; }

private:
    bool isFree(const QRectF& box) const;
    bool isOnOtherLine(const QRectF& box, DirectedLink link) const;

    const Scene* m_scene = nullptr;
    const Layout* m_layout = nullptr;
    const std::vector<QRectF>* m_occupied = nullptr;
    QRectF m_overlay;
    std::vector<QLineF> m_lines;  ///< The scene's links in order, followed by the connectors.
    std::vector<Label> m_labels;
    std::size_t m_attempts = 0;
};

}  // namespace qs::app
