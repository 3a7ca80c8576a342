#include "app/shell/screenshot.h"

#include <QFile>
#include <QPixmap>

#include "app/cli/diagnostic.h"
#include "app/common/save_file.h"
#include "app/shell/still_window.h"

namespace qs::app {

int renderScreenshot(const Options& options) {
    const auto scene = StillWindow::open({options.scenario, options.at, options.theme, options.language, options.size});
    if (!scene) return failWith(scene.error().message());
    const QPixmap picture = (*scene)->window().grab();
    const QString problem = saveFile(options.screenshot, [&picture](QIODevice& out) { picture.save(&out, "PNG"); });
    return problem.isEmpty() ? 0 : failWith(problem.toStdString(), 1);
}

}  // namespace qs::app
