// A button that shows the diagram, the name and the summary of a protocol. Its lengths follow its font.
#pragma once

#include <QAbstractButton>

#include "app/gui/tabs/start/protocol_choices.h"

namespace qs::tabs {

class ProtocolTile : public QAbstractButton {
public:
    explicit ProtocolTile(const ProtocolChoice& choice);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const ProtocolChoice m_choice;
};

}  // namespace qs::tabs
