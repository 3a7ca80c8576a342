// The speed of virtual time in the Lab, as a value that window and ensemble pass each other.
#pragma once

#include <QMetaType>

namespace qs::app {

/// The speed of virtual time in the Lab. Server processes run in real time and ignore it.
struct Speed {
    bool paused = false;
    bool automatic = true;  ///< calm: each message is long enough on its way to be seen; real time between messages
    double factor = 1.0;    ///< virtual time per wall time when not automatic; > 0
    /// Each message waits for the user to deliver it. Requires: paused. Virtual time stands, so no timer runs out; but
    /// disks, connections and clients finish at once what they are at.
    bool manualDelivery = false;
    bool pausesAtCaptions = false;  ///< the window pauses the run whenever it has a new sentence to say
    bool operator==(const Speed&) const = default;
};

}  // namespace qs::app

Q_DECLARE_METATYPE(qs::app::Speed)
