#include "app/cluster/daemon/daemon_protocol.h"

template class qs::trace::FrameCodec<qs::cluster::daemon_protocol::Message>;
