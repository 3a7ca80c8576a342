// A small picture of one moment of a built-in scenario. The scenario plays on another thread when the picture is first
// painted.
#pragma once

#include <QFuture>
#include <QWidget>

#include "app/backend/simulator/scenario_file.h"

namespace qs::tabs {

class ScenarioThumbnail : public QWidget {
public:
    /// `name` is the scenario's name in order.txt.
    ScenarioThumbnail(const QString& name, VirtualTime time, int width);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    using Playback = Result<backend::ScenarioPlaybackResult>;

    const QString m_file;
    const VirtualTime m_time;
    std::optional<QFuture<std::shared_ptr<const Playback>>> m_playback;
    QImage m_image;  ///< Null until the scenario has played, and after the theme has changed.
};

}  // namespace qs::tabs
