// Starts the next attempt at a challenge, and undoes a move. Both first fetch the moves of the current attempt from the
// backend, and then replace the run.
#pragma once

#include "app/backend/api/backend_handle.h"
#include "app/model/run/live_status.h"
#include "app/shell/open_request.h"

namespace qs::shell {

class ChallengeController : public QObject {
    Q_OBJECT
public:
    /// `reopen` replaces the run, and may delete this object. All references must outlive this object.
    ChallengeController(backend::BackendHandle& handle, model::LiveStatus& live, Challenge current,
                        std::function<void(const OpenRequest&)> reopen);

    /// Starts another attempt. The user can undo that, too.
    void startAttempt(const Challenge& next);

private:
    /// `run` is the scenario text of the current attempt.
    void startNextAttempt(const QString& run);
    void undoLastMove(const QString& run);

    backend::BackendHandle& m_handle;
    model::LiveStatus& m_live;
    const Challenge m_current;
    std::function<void(const OpenRequest&)> m_reopen;
    // What to do when the backend returns the scenario text of the current attempt.
    std::optional<Challenge> m_nextAttempt;
    bool m_isUndoPending = false;
};

}  // namespace qs::shell
