// Runs the quorumscope GUI on the Debug tab with the given arguments. Each line of standard input is the label of a
// button, which is clicked as soon as it is enabled. The window closes at the end of the input.
#include <QAbstractButton>
#include <QApplication>
#include <QFile>
#include <QSocketNotifier>
#include <QTest>

#include "app/shell/live_window.h"
#include "app/shell/main_window.h"
#include "app/ui/frame/window_frame.h"
#include "tests/support/temporary_settings.h"

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

constexpr int TimeoutMs = 60'000;

MainWindow& mainWindow() {
    for (QWidget* each : QApplication::topLevelWidgets())
        if (auto* window = each->findChild<MainWindow*>()) return *window;
    qFatal("no window is open");
}

QAbstractButton* findEnabledButton(const QString& label) {
    for (auto* each : mainWindow().findChild<QWidget*>(u"debugPage"_s)->findChildren<QAbstractButton*>())
        if (each->isEnabled() && each->text() == label) return each;
    return nullptr;
}

void press(const QString& label) {
    mainWindow().frame().open(u"debug"_s);
    if (!QTest::qWaitFor([&] { return findEnabledButton(label) != nullptr; }, TimeoutMs))
        qFatal("no enabled button is labeled: %s", qPrintable(label));
    QTest::mouseClick(findEnabledButton(label), Qt::LeftButton);
}

}  // namespace

int main(int argc, char** argv) {
    const QApplication application(argc, argv);
    const test::TemporarySettings settings;
    QFile input;
    if (!input.open(0, QIODevice::ReadOnly | QIODevice::Unbuffered)) return 2;
    QSocketNotifier typed(0, QSocketNotifier::Read);
    QObject::connect(&typed, &QSocketNotifier::activated, &typed, [&] {
        typed.setEnabled(false);
        const QString label = QString::fromUtf8(input.readLine()).trimmed();
        if (label.isEmpty()) return QCoreApplication::exit();
        press(label);
        typed.setEnabled(true);
    });
    return runGuiApplication(std::get<CommandLineOptions>(parseArguments(QCoreApplication::arguments())));
}
