#include "engine/server/control/control_command.h"

namespace qs::control {

QS_DEFINE_SPECIAL_MEMBERS(ControlCommand);

}  // namespace qs::control

template class qs::trace::FrameCodec<qs::control::ControlCommand>;
