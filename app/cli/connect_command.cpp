#include "app/cli/connect_command.h"

#include "app/cli/option_values.h"
#include "app/cli/usage.h"
#include "app/common/strings/to_qstring.h"
#include "engine/client/session/connect_string.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

ConnectParser::ConnectParser(Command program, DisplayOptions& display)
    : m_command(program.addCommand("connect", "Inspect a running ZooKeeper ensemble in a window",
                                   "Examples:\n  quorumscope connect zk1:2181,zk2:2181/app")) {
    m_command
        .addOption("ADDRESS", "",
                   "HOST:PORT[,...][/CHROOT], which is read-only until you allow changes, or a local cluster",
                   anyText(m_options.connectString))
        .required();
    addThemeOption(m_command, display);
    addLanguageOption(m_command, display);
}

ConnectOptions ConnectParser::finish() const {
    const auto address = client::parseConnectString(m_options.connectString.toStdString());
    if (address) return m_options;
    throw UsageError{u"'%1': %2"_s.arg(m_options.connectString, toQString(address.error().message()))};
}

}  // namespace qs::cli
