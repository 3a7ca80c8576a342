#include "app/workspaces/debug/debug.h"

#include <QCoreApplication>

#include "app/ui/widgets/unavailable_page.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int DebugTabNumber = 6;

struct Debug {
    Q_DECLARE_TR_FUNCTIONS(Debug)
};

}  // namespace

Workspace debugPlaceholderWorkspace(const std::function<void()>& startZab) {
    const UnavailablePageContent reason{Debug::tr("This ensemble has no sessions or znodes"),
                                        Debug::tr("The Debug tab shows how your program uses ZooKeeper and lets you "
                                                  "inject faults into its connections. It requires a ZAB ensemble."),
                                        Debug::tr("Start a 3-node ZAB ensemble"), u"debugBegin"_s};
    const auto createPage = [reason, startZab] { return makeUnavailablePage(reason, startZab); };
    return {u"debug"_s, Debug::tr("Debug"), DebugTabNumber, createPage, {}, false, false};
}

Workspace debugWorkspace(const ViewContext& context, const DebugHooks& hooks) {
    const auto createPage = [context, hooks] { return new DebugPage(context, hooks); };
    return {u"debug"_s, Debug::tr("Debug"), DebugTabNumber, createPage, {}, false, true, true};
}

}  // namespace qs::app
