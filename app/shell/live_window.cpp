#include "app/shell/live_window.h"

#include <QApplication>
#include <QIcon>
#include <QSettings>
#include <QTimer>
#include <memory>

#include "app/backend/net/port_block.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/cli/backend_options.h"
#include "app/cli/diagnostic.h"
#include "app/shell/language_choice.h"
#include "app/shell/live_session.h"
#include "app/shell/main_window.h"
#include "app/shell/opening.h"
#include "app/shell/preferences.h"
#include "app/shell/program_window.h"
#include "app/shell/theme_choice.h"
#include "app/workspaces/remote/attach_window.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// After server processes the next start shows the start page, as the first one does: an empty Lab at their ports would
/// look as if their data were lost.
void noteForNextStart(const World& world) {
    QSettings().setValue(u"window/started"_s, capabilitiesOf(world).inMemory);
}

/// Theme and language of the windows. Later choices are saved; values from the command line apply to this start only.
struct ChosenLooks {
    explicit ChosenLooks(const Options& options)
        : language(options.language.isEmpty() ? QSettings().value(u"window/language"_s).toString() : options.language) {
        QApplication::setWindowIcon(QIcon(u":/quorumscope.svg"_s));
        theme.choose(options.theme.isEmpty() ? QSettings().value(u"window/theme"_s).toString() : options.theme);
        QObject::connect(&theme, &ThemeChoice::themeChanged, &theme,
                         [this] { QSettings().setValue(u"window/theme"_s, theme.name()); });
        QObject::connect(&language, &LanguageChoice::languageChanged, &language,
                         [this] { QSettings().setValue(u"window/language"_s, language.name()); });
    }

    LanguageChoice language;
    ThemeChoice theme;
};

}  // namespace

int runWindow(const Options& options) {
    ChosenLooks looks(options);
    SimulatorBackendOptions simulator =
        simulatorOptions(options, options.clientPort.value_or(Preferences().clientPort()));
    if (!options.scenario.isEmpty()) {
        const auto futures = readFutures(options.scenario);
        if (!futures) return failWith(futures.error().message());
        simulator.scenario = futures->front();
        simulator.futures = futures->size();
        simulator.page = isLesson(*simulator.scenario) ? 1 : 0;
        const Text problem = roomProblem(simulator.clientPort, simulator.scenario->config.membership().all().size());
        if (options.clientPort && !problem.empty()) return failWith(problem.english);
    }
    const auto local = localOptions(options, simulator.clientPort);
    if (!local) return failWith(local.error().message());
    World world = *local ? World(takenUp(**local)) : World(simulator);
    std::optional<quint16> port = options.clientPort;  // until the user chooses another one
    ProgramWindow screen;
    std::unique_ptr<LiveSession> session;
    const LiveSession::Reopen reopen = [&](const Opening& what) {
        const auto* wanted = std::get_if<NewEnsemble>(&what);
        if (wanted && wanted->clientPort != 0 && wanted->clientPort != port) port.reset();
        world = worldOf(what, simulator);
        noteForNextStart(world);
        QTimer::singleShot(0, qApp, [&] {
            session->saveLayout();
            session->end();  // frees its ports for the next session
            session = std::make_unique<LiveSession>(world, screen, looks.theme, looks.language, reopen,
                                                    LiveSession::Begin::AtOnce, port);
        });
    };
    const bool beginsAtOnce = QSettings().value(u"window/started"_s).toBool();
    noteForNextStart(world);
    const bool chosen = options.ensembleChosen || simulator.scenario || *local;
    session = std::make_unique<LiveSession>(
        world, screen, looks.theme, looks.language, reopen,
        beginsAtOnce || chosen ? LiveSession::Begin::AtOnce : LiveSession::Begin::WhenNeeded, port);
    return QApplication::exec();
}

int runAttached(const Options& options) {
    const ChosenLooks looks(options);
    lookInto(options.connect);
    return QApplication::exec();
}

}  // namespace qs::app
