// The line below the sessions that tells of a lock: of its present holder, and then of one that lost it lately. Its
// button leads to the picture of that lock. The line is hidden while there is no lock.
#pragma once

#include <QWidget>
#include <functional>

#include "app/model/run/context.h"

namespace qs::app {

class WrappedLabel;

class LockStatusBar : public QWidget {
    Q_OBJECT
public:
    /// `show`: opens the picture of the lock at that path.
    LockStatusBar(const Context& context, const std::function<void(const std::string&)>& show,
                  QWidget* parent = nullptr);

    /// Selects a lock that was lost, too, so that the timeline shows its holders.
    void refresh();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Context m_context;
    WrappedLabel* m_label;
    std::string m_path;           ///< parent of the znodes of the lock
    bool m_showsWarning = false;  ///< a client has lost the lock, and may not know it
};

}  // namespace qs::app
