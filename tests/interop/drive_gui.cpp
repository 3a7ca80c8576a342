// Runs the quorumscope GUI with the given arguments, and executes one command per line of standard input:
//   @tab NAME            opens a tab, or the Recipes view
//   @click OBJECT        clicks the button with this object name, as soon as it is visible and enabled
//   @choose OBJECT ITEM  selects the item with this object name from the menu of a button
//   @type OBJECT TEXT    replaces the text of a field
//   @path PATH           enters a path on the Recipes view
//   @width PIXELS        resizes the window, which is otherwise as small as the screen of a test
//   @close               closes the window, as the user would
//   @show                prints the visible text as one line of JSON, keyed by object name
// Any other line is the beginning of an item in the Debug tab's menu of faults, which is selected. The program exits at
// the end of the input.
#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QComboBox>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QSocketNotifier>
#include <QTest>
#include <QToolButton>

#include "app/gui/tabs/explore/recipes/recipe_canvas.h"
#include "app/gui/ui/frame/notice_bar.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/views/playback/playback_controller.h"
#include "app/gui/views/playback/speed_menu.h"
#include "app/gui/window/live_window_linux.h"
#include "app/gui/window/main_window.h"
#include "tests/support/debug_pages.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/waiting.h"

using namespace qs;
using namespace qs::cli;
using namespace qs::window;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

MainWindow& mainWindow() {
    for (QWidget* each : QApplication::topLevelWidgets())
        if (auto* window = qobject_cast<MainWindow*>(each)) return *window;
    qFatal("no window is open");
}

QAction* findEnabledFault(const QString& label) {
    for (QAction* each : test::child<QToolButton>(mainWindow(), "injectFault").menu()->actions())
        if (each->isEnabled() && each->text().startsWith(label)) return each;
    return nullptr;
}

void press(const QString& label) {
    test::openDebugPage(mainWindow(), "showPrograms");
    if (!test::eventually([&] { return findEnabledFault(label) != nullptr; }))
        qFatal("no enabled fault is labeled: %s", qPrintable(label));
    findEnabledFault(label)->trigger();
}

void click(const QString& name) {
    QAbstractButton* button = nullptr;
    const auto isReady = [&] {
        button = mainWindow().findChild<QAbstractButton*>(name);
        return button && button->isVisible() && button->isEnabled();
    };
    if (!test::eventually(isReady)) qFatal("no enabled button is named: %s", qPrintable(name));
    button->click();
}

void choose(const QString& button, const QString& item) {
    QAction* action = nullptr;
    const auto isReady = [&] {
        const auto* owner = mainWindow().findChild<QToolButton*>(button);
        if (!owner) return false;

        emit owner->menu()->aboutToShow();
        action = owner->menu()->findChild<QAction*>(item);
        return action && action->isEnabled();
    };
    if (!test::eventually(isReady)) qFatal("no enabled item is named: %s", qPrintable(item));
    action->trigger();
}

QJsonArray rowsOf(const QAbstractItemModel& model) {
    QJsonArray out;
    for (int row = 0; row < model.rowCount(); ++row) {
        QStringList cells;
        for (int column = 0; column < model.columnCount(); ++column)
            cells << model.index(row, column).data().toString();
        out << (cells << model.index(row, 0).data(Qt::AccessibleDescriptionRole).toString()).join(u'|');
    }
    return out;
}

/// Adds the heading, the cards and the number of arrowheads.
void addRecipeScene(const RecipeScene& scene, QJsonObject& out) {
    QJsonArray cards;
    for (const RecipeCard& card : scene.cards)
        cards << QStringList{card.title, card.znodeData, card.stateText}.join(u'|');
    out.insert(u"recipeCards", cards);
    out.insert(u"recipeHeading", scene.path + u": "_s + scene.subtitle + scene.placeholderText);
    out.insert(u"recipeArrows",
               static_cast<int>(std::ranges::count(scene.arrows, RecipeArrow::Style::Watch, &RecipeArrow::style)));
}

void enterPath(const QString& path) {
    QLineEdit* field = mainWindow().findChild<QComboBox*>(u"recipePaths"_s)->lineEdit();
    field->setText(path);
    QTest::keyClick(field, Qt::Key_Return);
}

void show() {
    QJsonObject out{{u"title"_s, mainWindow().windowTitle()},
                    {u"notice"_s, mainWindow().findChild<ui::NoticeBar*>()->notice()},
                    {u"speed"_s, views::speedLabel(mainWindow().playbackController().speedSetting())}};
    for (const QWidget* each : mainWindow().findChildren<QWidget*>()) {
        if (!each->isVisible() || each->objectName().isEmpty()) continue;
        const auto* view = qobject_cast<const QAbstractItemView*>(each);
        const QVariant text = each->property(each->property("plainText").isValid() ? "plainText" : "text");
        if (view && view->model()) out.insert(each->objectName(), rowsOf(*view->model()));
        if (const auto* canvas = qobject_cast<const RecipeCanvas*>(each)) addRecipeScene(canvas->scene(), out);
        if (each->inherits("qs::ui::Lanes"))
            out.insert(each->objectName(), QJsonArray::fromStringList(each->accessibleDescription().split(u'\n')));
        if (text.isValid()) out.insert(each->objectName(), text.toString());
    }
    std::puts(QJsonDocument(out).toJson(QJsonDocument::Compact).constData());
    std::fflush(stdout);
}

void execute(const QString& line) {
    const QString argument = line.section(u' ', 1, 1);
    if (line.startsWith(u"@tab")) return mainWindow().openPage(argument);
    if (line.startsWith(u"@click")) return click(argument);
    if (line.startsWith(u"@choose")) return choose(argument, line.section(u' ', 2));
    if (line.startsWith(u"@type")) return mainWindow().findChild<QLineEdit*>(argument)->setText(line.section(u' ', 2));
    if (line.startsWith(u"@path")) return enterPath(argument);
    if (line.startsWith(u"@width")) return mainWindow().resize(argument.toInt(), mainWindow().height());
    if (line == u"@close") return void(mainWindow().close());
    if (line == u"@show") return show();
    press(line);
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
        execute(label);
        typed.setEnabled(true);
    });
    return runGuiApplication(std::get<Invocation>(parseArguments(QCoreApplication::arguments())));
}
