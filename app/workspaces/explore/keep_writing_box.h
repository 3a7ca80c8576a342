// The Keep writing check box. While it is checked, it repeats the action of the Write button, one write at a time.
#pragma once

#include <QCheckBox>

#include "app/views/playback/quick_write_controller.h"

namespace qs::app {

class KeepWritingBox : public QCheckBox {
    Q_OBJECT
public:
    KeepWritingBox(const ViewContext& context, QuickWriteController& writer, QWidget* parent);

private:
    bool isWriteDue() const;

    const ViewContext m_context;
    QuickWriteController& m_writer;
};

}  // namespace qs::app
