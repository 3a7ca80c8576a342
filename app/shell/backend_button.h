// The button at the top right that says what runs, like "Lab: ZAB, 5 nodes". Its menu begins something else.
#pragma once

#include <QToolButton>

#include "app/model/run/run.h"
#include "app/shell/window_info.h"

namespace qs::app {

class RunFiles;

class BackendButton : public QToolButton {
    Q_OBJECT
public:
    BackendButton(const WindowInfo& info, const Run& run, RunFiles& files);

protected:
    bool event(QEvent* event) override;

private:
    /// The bug that is switched on in the Lab (base/protocol.h), as a sentence; empty: there is none.
    QString bugDescription() const;

    const WindowInfo& m_info;
    const Run& m_run;
};

}  // namespace qs::app
