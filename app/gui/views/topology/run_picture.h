// Draws the topology view of a run that no window shows, at any magnification.
#pragma once

#include "app/gui/views/topology/topology_canvas.h"
#include "app/model/run/run.h"

namespace qs::views {

struct RunPicture {
    explicit RunPicture(const trace::EnsembleSettings& settings) : run(settings) {
        canvas.setRequestTracker(run.clients.requests);
    }
    /// Lays out the view for `sceneSize`, which is in pixels at font scale 1. Returns an image that is `width` pixels
    /// wide.
    QImage draw(QSize sceneSize, qreal width, const Theme& theme);

    model::Run run;
    model::ReadOnlySink sink;
    TopologyCanvas canvas{run.index, run.viewState, sink};
};

}  // namespace qs::views
