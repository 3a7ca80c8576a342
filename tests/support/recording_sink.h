// Command sink for tests that only records the submitted commands as text.
#pragma once

#include <QStringList>

#include "app/model/store/command_sink.h"

namespace qs {

class RecordingSink : public model::CommandSink {
public:
    void submit(const command::Command& command) override {
        lines.append(QString::fromStdString(command::format(command)));
    }
    QStringList lines;
};

}  // namespace qs
