// Sends hostile text through every source of external text into every window. No widget may interpret the text, and no
// window may grow. An Inspector hovers over everything that is visible and opens the context menus and dialogs.
#include <QAbstractButton>
#include <QApplication>
#include <QDialog>
#include <QHelpEvent>
#include <QMenu>
#include <QTemporaryDir>
#include <QTest>
#include <QTextDocument>
#include <QTimer>
#include <QToolTip>

#include "app/common/save_file.h"
#include "app/gui/tabs/clusters/new_cluster_dialog.h"
#include "app/gui/tabs/clusters/remote/connect_dialog.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/window/run_files.h"
#include "engine/trace/command/tokens.h"
#include "tests/support/attach_driver.h"
#include "tests/support/debug_pages.h"
#include "tests/support/fake_zookeeper_server.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/widgets.h"
#include "tests/support/window_pages.h"

namespace tst_external_text {

using namespace qs;
using namespace qs::client;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

constexpr QSize WindowSize(1280, 720);
constexpr QSize MaxPopupSize(900, 700);
/// Contains an HTML tag, a mnemonic and placeholders of QString::arg(). It is a valid znode name and file name.
constexpr const char* Markup = "<img src=x>R&Q[[%2%3]]";

std::string repeated(const char* text, int count) {
    return QByteArray(text).repeated(count).toStdString();
}

/// Collects display problems in all application windows.
class Inspector {
public:
    Inspector() {
        // Qt calls this function only if it renders the <img> tag.
        QTextDocument::setDefaultResourceProvider([this](const QUrl& url) {
            m_faults << u"HTML was rendered and loaded "_s + url.toString();
            return QVariant();
        });
        // Menus and message boxes may run their own event loops.
        QObject::connect(&m_timer, &QTimer::timeout, [this] { inspectAndClosePopup(); });
    }
    ~Inspector() { QTextDocument::setDefaultResourceProvider({}); }

    /// Inspects the visible page of a window that has the size WindowSize.
    void inspectPage(QWidget& window) {
        inspect(window, WindowSize);
        forEachPoint(window, {48, 14}, [](QWidget& target, QPoint at) {
            QHelpEvent hover(QEvent::ToolTip, at, target.mapToGlobal(at));
            QApplication::sendEvent(&target, &hover);
        });
    }

    /// Inspects the context menus of the visible page.
    void inspectMenus(QWidget& window) {
        inspectPopups([&] {
            forEachPoint(window, {160, 44}, [this](QWidget& target, QPoint at) {
                QContextMenuEvent click(QContextMenuEvent::Mouse, at, target.mapToGlobal(at));
                QApplication::sendEvent(&target, &click);
                inspectAndClosePopup();
            });
        });
    }

    /// Calls `open`, then inspects and closes the menus and dialogs that it opened. Returns their number.
    int inspectPopups(const std::function<void()>& open) {
        const int before = m_popups;
        m_timer.start(0);
        open();
        m_timer.stop();
        while (inspectAndClosePopup()) {
        }
        return m_popups - before;
    }

    void inspect(QWidget& window, QSize maxSize) {
        QApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        window.grab();
        const QSize size = window.size().expandedTo(window.minimumSize());
        if (size.width() > maxSize.width() || size.height() > maxSize.height())
            report(window, u"grew to %1x%2"_s.arg(size.width()).arg(size.height()));
        for (const QLabel* label : window.findChildren<QLabel*>()) {
            if (label->textFormat() != Qt::PlainText && label->text().contains(u"<img"))
                report(*label, u"renders HTML"_s);
            checkPlaceholders(*label, label->text());
        }
        for (const QAbstractButton* button : window.findChildren<QAbstractButton*>()) {
            if (button->text().contains(u"R&Q") && !button->shortcut().isEmpty()) report(*button, u"has a mnemonic"_s);
        }
        for (const QAction* action : window.findChildren<QAction*>() + window.actions()) {
            if (action->text().contains(u"R&Q")) report(window, u"has a mnemonic in "_s + action->text());
            checkPlaceholders(window, action->text());
        }
    }

    QString faults() {
        m_faults.removeDuplicates();
        return m_faults.join(u'\n');
    }

private:
    template <class Send>
    void forEachPoint(QWidget& window, QSize step, Send send) {
        for (int y = step.height() / 2; y < window.height(); y += step.height()) {
            for (int x = step.width() / 2; x < window.width(); x += step.width()) {
                if (QWidget* target = window.childAt(x, y)) send(*target, target->mapFrom(&window, QPoint(x, y)));
                inspectToolTip();
            }
        }
    }

    void inspectToolTip() {
        if (!QToolTip::isVisible() || std::exchange(m_toolTip, QToolTip::text()) == QToolTip::text()) return;
        for (QWidget* tip : QApplication::topLevelWidgets()) {
            if (tip->windowType() != Qt::ToolTip || !tip->isVisible()) continue;
            inspect(*tip, MaxPopupSize);
            checkPlaceholders(*tip, m_toolTip);
        }
    }

    bool inspectAndClosePopup() {
        QWidget* popup = QApplication::activePopupWidget();
        for (QWidget* window : QApplication::topLevelWidgets()) {
            if (!popup && window->isVisible() && qobject_cast<QDialog*>(window)) popup = window;
        }
        if (!popup) return false;
        ++m_popups;
        inspect(*popup, MaxPopupSize);
        popup->hide();  // Unlike close(), hide() does not ask for confirmation.
        return true;
    }

    void checkPlaceholders(const QWidget& widget, const QString& text) {
        static const QRegularExpression replaced(uR"(\[\[(?!%2%3\]\])[^…]*\]\])"_s);
        if (text.contains(replaced)) report(widget, u"replaced a placeholder in "_s + text);
    }

    void report(const QWidget& widget, const QString& fault) {
        m_faults << u"%1 %2 (%3) %4"_s.arg(QLatin1String(widget.metaObject()->className()), widget.objectName(),
                                           widget.window()->windowTitle().left(20), fault.left(200));
    }

    QStringList m_faults;
    QString m_toolTip;
    QTimer m_timer;
    int m_popups = 0;
};

}  // namespace

class TestExternalText : public QObject, test::AttachDriver {
    Q_OBJECT
private slots:
    /// `text` is used wherever any bytes are accepted. `name` is used where the product accepts only printable UTF-8.
    void initTestCase_data() {
        QTest::addColumn<std::string>("text");
        QTest::addColumn<std::string>("name");
        const auto add = [](const char* row, const std::string& text) { QTest::newRow(row) << text << text; };
        add("markup", Markup);
        add("long word", repeated("W", 3000));
        add("many words", repeated("word ", 600) + "end");
        QTest::newRow("invalid UTF-8 and controls")
            << repeated("\xff\xc3\x1b\t\n", 100) << std::string("\u202ename\u2028");
    }
    void init() {
        QFETCH_GLOBAL(std::string, text);
        QFETCH_GLOBAL(std::string, name);
        // The offscreen platform warns about every tooltip and menu.
        qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString& message) {
            if (!message.startsWith(u"This plugin")) std::fprintf(stderr, "%s\n", qPrintable(message));
        });
        m_text = text;
        m_name = name;
        m_settings.emplace();
        m_inspector.emplace();
        applyTheme(lightTheme());
    }
    void cleanup() {
        delete std::exchange(m_window, nullptr);
        m_inspector.reset();
    }

    /// The sources are the scenario's texts, client names, znode paths, data, ACLs, recipe settings and server logs.
    void scenarioInMainWindow() {
        QVERIFY(QDir(m_directory.path()).mkpath(u"1"_s));
        const QString log = m_directory.filePath(u"1/log"_s);
        QVERIFY(saveFile(log, m_text + '\n').ok());
        const auto scene = openScenario(R"(
client CLIENT at 1,2,3
client CLIENT: create PATH TEXT
client CLIENT: create -e EPHEMERAL TEXT
client CLIENT: get -w PATH
client CLIENT: set PATH TEXT
client CLIENT: setacl PATH ACL
client CLIENT: addwatch -r PATH
client CLIENT: create PATH
wait 3s
say NAME
recipe config RECIPE SETTING
recipe lock LOCK
wait 2s
hold PROPOSAL all->all
client CLIENT: set PATH TEXT
wait 1s
)",
                                        {{}, VirtualTime::ofMs(6000), {}, {}, WindowSize, m_directory.path()});
        QVERIFY(scene);

        MainWindow& window = scene->window();
        window.frame().panelColumn().open(u"znodes"_s);
        scene->waitForStableLayout();
        auto& tree = test::child<QTreeView>(window, "znodeTree");
        const QModelIndexList rows = tree.model()->match(tree.model()->index(0, 0), Qt::DisplayRole, u"0"_s, 1,
                                                         Qt::MatchStartsWith | Qt::MatchRecursive);
        QCOMPARE(rows.size(), 1);

        tree.setCurrentIndex(rows.first());
        test::child<QAction>(window, "znodeEditAction").trigger();
        for (const char* action : {"znodeCreate", "znodeAcl", "znodeDelete"})
            QVERIFY2(m_inspector->inspectPopups([&] { test::child<QAction>(window, action).trigger(); }) > 0, action);
        const QString text = QString::fromStdString(m_text);
        scene->liveStatus().reportCommandResult(command::Propose{{}, m_text}, false, text);
        scene->liveStatus().appendConsoleLine(text);
        emit scene->liveStatus().noticePosted(text);
        inspectMainWindow(*scene);
        QVERIFY2(m_inspector->faults().isEmpty(), qPrintable(m_inspector->faults()));
    }

    void paxosValues() {
        const auto scene = openScenario("ensemble paxos\npropose P1 VALUE\nwait 1s\npropose P2 VALUE\nwait 15ms\n",
                                        {{}, VirtualTime::ofMs(1015), {}, {}, WindowSize});
        QVERIFY(scene);
        inspectMainWindow(*scene);
        QVERIFY2(m_inspector->faults().isEmpty(), qPrintable(m_inspector->faults()));
    }

    void lesson() {
        using enum LessonPosition::Stage;
        for (const auto stage : {Question, Task, Explanation}) {
            const auto scene = openScenario(
                "ask NAME\n  wrong NAME because NAME\n  right NAME\ntask NAME\n  kill 1\nexpect role 1 down\nexplain "
                "NAME\n",
                {{}, {}, {}, {}, WindowSize, {}, {1, stage}});
            QVERIFY(scene);
            m_inspector->inspectPage(scene->window());
        }
        QVERIFY2(m_inspector->faults().isEmpty(), qPrintable(m_inspector->faults()));
    }

    /// The sources are file names, errors that quote a file, branch names and saved connections.
    void filesAndSettings() {
        const QString name = QString::fromStdString(m_name);
        const QString file = m_directory.filePath(name.left(240) + u".scenario"_s);
        saveConnection({u"127.0.0.1:1"_s, name});
        const auto scene = openScenario("wait 1s\n", {{}, {}, {}, {}, WindowSize});
        QVERIFY(scene);

        RunFiles& files = scene->window().runFiles();
        for (const std::string& content :
             {m_text, scenarioText("branch NAME\n  kill 1\nbranch \"other\"\n  kill 2\n")}) {
            QVERIFY(saveFile(file, content).ok());
            QCOMPARE(m_inspector->inspectPopups([&] { files.openScenarioFile(file, false); }), 1);
        }

        files.addRecentFile(file, false);
        QCOMPARE(m_inspector->inspectPopups([&] { test::child<QMenu>(scene->window(), "recentFiles").popup({}); }), 1);
        QCOMPARE(m_inspector->inspectPopups([&] { emit scene->window().runFiles().connectDialogRequested(); }), 1);

        NewClusterDialog dialog(2181, {});
        test::child<QLineEdit>(dialog, "clusterName").setText(name);
        QCOMPARE(m_inspector->inspectPopups([&] { dialog.show(); }), 1);

        scene->window().frame().open(u"start"_s);
        scene->waitForStableLayout();
        m_inspector->inspectPage(scene->window());
        scene->window().frame().open(u"clusters"_s);
        EVENTUALLY_VERIFY(test::child(scene->window(), "openConnection").isVisible());

        scene->waitForStableLayout();
        m_inspector->inspectPage(scene->window());
        QVERIFY2(m_inspector->faults().isEmpty(), qPrintable(m_inspector->faults()));
    }

    /// The sources are the connection's name, a user name, and all responses of a remote server.
    void connectWindow() {
        test::FakeZooKeeperServer server(m_text);
        server.setNames({m_text});
        open(SavedConnection{server.address(), QString::fromStdString(m_name)});
        m_window->resize(WindowSize);
        EVENTUALLY_VERIFY(rowOf("/folder").isValid());
        const int treeWidth = m_tree->width();
        m_tree->expand(rowOf("/folder"));
        EVENTUALLY_COMPARE(childNamesOf("/folder").size(), 1);

        allowChanges();
        signIn(QString::fromStdString(m_name), u"password"_s);
        selectZnode("/folder/" + m_text);
        EVENTUALLY_VERIFY(part<QAction>("attachChangeAcl")->isEnabled());

        showSessions();
        EVENTUALLY_COMPARE(columnOf("attachSessions", 0).size(), 1);
        showTab(ZnodesTab);
        for (const char* action : {"attachCreate", "attachChangeAcl", "attachWho"})
            QVERIFY2(m_inspector->inspectPopups([&] { part<QAction>(action)->trigger(); }) > 0, action);
        for (QTabWidget* tabs : m_window->findChildren<QTabWidget*>()) {
            for (int page = tabs->count() - 1; page >= 0; --page) {
                tabs->setCurrentIndex(page);
                m_inspector->inspectPage(*m_window);
                m_inspector->inspectMenus(*m_window);
            }
        }
        QVERIFY2(m_inspector->faults().isEmpty(), qPrintable(m_inspector->faults()));
        QCOMPARE(m_tree->width(), treeWidth);
    }

private:
    /// Returns a scenario with the given steps. Replaces each uppercase word by the hostile text in a suitable form.
    std::string scenarioText(const char* steps) const {
        const std::string shortText = m_text.substr(0, 100);
        const std::map<QString, std::string> values{
            {u"NAME"_s, command::quote(m_name)},
            {u"TEXT"_s, command::quote(m_text)},
            {u"VALUE"_s, command::quote(shortText)},
            {u"SETTING"_s, command::quote("value=" + shortText)},
            {u"PATH"_s, command::quote("/0" + m_name)},
            {u"EPHEMERAL"_s, command::quote("/1" + m_name)},
            {u"RECIPE"_s, command::quote("/2" + m_name)},
            {u"LOCK"_s, command::quote("/3" + m_name)},
            {u"ACL"_s, command::quote("world:anyone:cdrwa,digest:" + m_name + ":x:r")},
            {u"CLIENT"_s, std::string(m_name.size(), 'W')},
        };
        QString out;
        for (const QString& word :
             (u"scenario NAME\nquestion NAME\n"_s + QLatin1String(steps)).split(QRegularExpression(u"\\b"_s)))
            out += values.contains(word) ? QString::fromStdString(values.at(word)) : word;
        return out.toStdString();
    }

    std::unique_ptr<SnapshotWindow> openScenario(const char* steps, SnapshotWindow::Settings setting) const {
        setting.scenarioPath = m_directory.filePath(u"hostile.scenario"_s);
        if (!saveFile(setting.scenarioPath, scenarioText(steps)).ok()) return nullptr;
        auto opened = SnapshotWindow::open(setting);
        if (opened) return std::move(opened).value();
        qWarning("%.300s", opened.error().message().c_str());
        return nullptr;
    }

    void inspectMainWindow(SnapshotWindow& scene) {
        MainWindow& window = scene.window();
        m_inspector->inspectPage(window);
        m_inspector->inspectMenus(window);
        test::eachPage(scene, [&] {
            m_inspector->inspect(window, WindowSize);
            m_inspector->inspectPage(window.frame().panelColumn());
            m_inspector->inspectMenus(window.frame().panelColumn());
        });
        for (const char* tab : {"recipes", "debug", "learn"}) {
            window.openPage(QLatin1String(tab));
            scene.waitForStableLayout();
            m_inspector->inspectPage(window);
            m_inspector->inspectMenus(window);
        }
        test::openDebugPage(window, "showPrograms");
        scene.waitForStableLayout();
        m_inspector->inspectPage(window);
        m_inspector->inspectMenus(window);
    }

    std::string m_text;
    std::string m_name;
    QTemporaryDir m_directory;
    std::optional<test::TemporarySettings> m_settings;
    std::optional<Inspector> m_inspector;
};

QTEST_MAIN(TestExternalText)

}  // namespace tst_external_text

#include "tst_external_text.moc"
