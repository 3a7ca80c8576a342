// The entry point of the browser version, and the functions that page.js calls.
#include <emscripten/bind.h>
#include <emscripten/wget.h>

#include <QApplication>
#include <QMenu>
#include <QThreadPool>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/web_site.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/web/browser_window.h"
#include "app/gui/window/guide_page.h"
#include "app/gui/window/presenter_mode.h"
#include "app/gui/window/recent_files.h"

namespace {

using namespace qs;
using namespace qs::backend;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::web;
using namespace Qt::StringLiterals;
using emscripten::val;

/// Temporary files are in memory too, so the two limits add up.
constexpr HistoryLimits BrowserHistoryLimits{150, 48};

BrowserWindow* browserWindow = nullptr;
FileCallback pendingUpload;

QString textOf(const val& value) {
    return QString::fromEcmaString(value);
}

/// Runs `work` as an event. Outside of one, QObject::deleteLater() would have no effect.
void post(const std::function<void()>& work) {
    QMetaObject::invokeMethod(qApp, work, Qt::QueuedConnection);
}

/// page.js downloads every file that is saved in the current directory.
void transferFile(QWidget* parent, const FileRequest& request, const FileCallback& onChosen) {
    if (request.kind == FileRequest::Save) return onChosen(request.suggestedName);

    pendingUpload = [parent = QPointer(parent), onChosen](const QString& path) {
        if (parent) onChosen(path);
    };
    val::global("page").call<void>("upload");
}

void downloadPicture(const QString& fileName, QObject* context, const GuidePage::PictureCallback& onLoaded) {
    struct Download {
        QPointer<QObject> context;
        GuidePage::PictureCallback onLoaded;
    };
    const auto finish = [](void* argument, void* bytes, int size) {
        const std::unique_ptr<Download> download(static_cast<Download*>(argument));
        if (download->context) download->onLoaded(QImage::fromData(static_cast<uchar*>(bytes), size));
    };
    const auto fail = [](void* argument) { delete static_cast<Download*>(argument); };
    emscripten_async_wget_data(qPrintable(u"pictures/"_s + fileName), new Download{context, onLoaded}, finish, fail);
}

void finishUpload(const val& path) {
    post(std::bind_front(pendingUpload, textOf(path)));
}

void navigate(const val& address, const val& resume) {
    post(std::bind_front(&BrowserWindow::navigate, browserWindow, textOf(address), textOf(resume)));
}

void keepRun() {
    browserWindow->keepRun();
}

void leavePresenterMode() {
    post([] { browserWindow->window().presenterMode().setPresenting(false); });
}

/// For tests/web: see traceHashesOf().
std::string traceHashes(const val& file) {
    return backend::traceHashesOf(textOf(file));
}

/// For tests/web: returns the name, text, position and focus of each enabled widget and menu item that is visible. A
/// browser sees only a canvas.
val visibleControls() {
    val out = val::array();
    for (const QWidget* widget : QApplication::allWidgets()) {
        const bool isOnScreen = widget->isVisible() && !widget->window()->testAttribute(Qt::WA_DontShowOnScreen);
        if (!isOnScreen || !widget->isEnabled()) continue;

        const auto add = [&](const QObject& object, const QRect& box) {
            val item = QRectF(widget->mapToGlobal(box.topLeft()), box.size()).toDOMRect().call<val>("toJSON");
            item.set("type", std::string(object.metaObject()->className()));
            item.set("name", object.objectName().toStdString());
            const QString text = object.property("text").toString() + object.property("plainText").toString();
            item.set("text", QString(text).remove(u'&').toStdString());
            item.set("hasFocus", &object == QApplication::focusWidget());
            if (!box.isEmpty()) out.call<void>("push", item);
        };

        add(*widget, widget->rect());
        if (const auto* menu = qobject_cast<const QMenu*>(widget))
            for (QAction* action : menu->actions())
                add(*action, menu->actionGeometry(action));
    }
    return out;
}

}  // namespace

EMSCRIPTEN_BINDINGS(quorumscope) {
    emscripten::function("finishUpload", &finishUpload);
    emscripten::function("keepRun", &keepRun);
    emscripten::function("navigate", &navigate);
    emscripten::function("leavePresenterMode", &leavePresenterMode);
    emscripten::function("traceHashes", &traceHashes);
    emscripten::function("visibleControls", &visibleControls);
}

/// The browser runs the event loop after main() has returned, so nothing can be on the stack.
int main(int argc, char** argv) {
    static int argumentCount = argc;
    new QApplication(argumentCount, argv);
    QApplication::setApplicationName(u"quorumscope"_s);
    QApplication::setOrganizationName(u"Quorumscope"_s);

    // The default of 12 points would enlarge the interface.
    QApplication::setFont(QFont(QApplication::font().family(), 10));
    QThreadPool::globalInstance()->setMaxThreadCount(1);  // See QT_WASM_PTHREAD_POOL_SIZE.

    const val page = val::global("page");
    qputenv(WebUrlEnvVar, textOf(page["siteUrl"]).toUtf8());
    page.call<void>("connectFiles", val::module_property("FS"), keptRunsFolder().toStdString());
    setFileChooser(transferFile);
    GuidePage::setPictureLoader(downloadPicture);
    if (Preferences().historyLimits().diskMiB == HistoryLimits().diskMiB)
        Preferences().setHistoryLimits(BrowserHistoryLimits);

    post([page] {
        browserWindow =
            new BrowserWindow(textOf(page["address"]), textOf(page["resumeLink"]), textOf(page["language"]));
        page.call<void>("showApplication");
    });
}
