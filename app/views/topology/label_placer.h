// Places for the labels of messages on the topology canvas. A label stands still beside its link while its message
// passes, because moving text cannot be read. It covers no node, no other text and no other label, and keeps off the
// other lines if it can.
#pragma once

#include <QRectF>
#include <optional>
#include <vector>

#include "app/views/topology/scene.h"

namespace qs::app {

class LabelPlacer {
public:
    struct Label {
        DirectedLink link;  ///< the link of its messages
        QRectF box;         ///< in scene coordinates
    };
    static constexpr std::size_t MaxLabels = 100;  ///< number of labels in a picture; nobody can read more

    /// Forgets all labels. `taken` and `covered`: boxes that no label may cover, beside the nodes. `ties`: the lines
    /// between nodes and the cards of their clients. Requires: the arguments outlive the calls of add().
    void begin(const Scene& scene, const Layout& layout, const std::vector<QRectF>& occupied, const QRectF& overlay,
               const std::vector<QLineF>& connectors);
    /// The place of a label of this size for messages on the link: on the side of its direction, and as near to the
    /// middle of the link as there is room. All lengths are in scene coordinates. `isDuplicate`: the same words stand
    /// elsewhere, so that no place is better than one on another line. nullopt: there is no room.
    std::optional<QRectF> add(DirectedLink link, QSizeF size, bool isRepeated);
    /// The labels that have found a place. No two overlap.
    const std::vector<Label>& labels() const { return m_labels; }

private:
    bool isFree(const QRectF& box) const;
    bool isOnOtherLine(const QRectF& box, DirectedLink link) const;

    const Scene* m_scene = nullptr;
    const Layout* m_layout = nullptr;
    const std::vector<QRectF>* m_occupied = nullptr;
    QRectF m_overlay;
    std::vector<QLineF> m_lines;  ///< the links of the scene, in their order, then the ties
    std::vector<Label> m_labels;
    std::size_t m_attempts = 0;
};

}  // namespace qs::app
