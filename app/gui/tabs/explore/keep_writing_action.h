// Keep writing, an item in the menu of the Write button. While it is checked, it repeats the action of that button, one
// write at a time.
#pragma once

#include <QAction>

#include "app/gui/views/playback/quick_write_controller.h"

namespace qs::tabs {

class KeepWritingAction : public QAction {
    Q_OBJECT
public:
    KeepWritingAction(const model::ViewContext& context, views::QuickWriteController& writer, QObject* parent);

private:
    bool isWriteDue() const;

    const model::ViewContext m_context;
    views::QuickWriteController& m_writer;
};

}  // namespace qs::tabs
