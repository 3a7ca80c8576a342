// The simulator's speed settings, as a value type that the GUI passes to the backend.
#pragma once

#include <QMetaType>

namespace qs {

/// Local clusters always run in real time. For them, these settings affect only the playback of their history.
struct SpeedSettings {
    bool paused = false;
    bool autoSlowMotion = true;  ///< slow motion while messages are in flight, and real time otherwise
    /// Virtual time per unit of real time; must be positive; ignored if `autoSlowMotion` is set.
    double factor = 1.0;
    /// Each message waits for the user to deliver it. Requires `paused`. Virtual time is stopped, so no timer expires.
    /// Disks, connections and clients complete their work immediately.
    bool manualDelivery = false;
    bool pausesAtCaptions = false;  ///< the GUI pauses the run at each new caption
    /// The GUI replays the user's actions on a local cluster, and its elections, in slow motion.
    bool replaysActions = true;
    bool operator==(const SpeedSettings&) const = default;
};

}  // namespace qs

Q_DECLARE_METATYPE(qs::SpeedSettings)
