// The Keep writing check box. While it is checked, it repeats the action of the Write button, one write at a time.
#pragma once

#include <QCheckBox>

#include "app/gui/views/playback/quick_write_controller.h"

namespace qs::tabs {

class KeepWritingBox : public QCheckBox {
    Q_OBJECT
public:
    KeepWritingBox(const model::ViewContext& context, views::QuickWriteController& writer, QWidget* parent);

private:
    bool isWriteDue() const;

    const model::ViewContext m_context;
    views::QuickWriteController& m_writer;
};

}  // namespace qs::tabs
