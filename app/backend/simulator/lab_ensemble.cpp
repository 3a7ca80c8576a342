#include "app/backend/simulator/lab_ensemble.h"

#include <QThread>
#include <algorithm>
#include <span>
#include <utility>

#include "app/common/calm.h"
#include "app/common/supplied_scenarios.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::app {

namespace {

constexpr qint64 FrameUs = 16'000;         ///< shortest time between two batches that tick() sends up
constexpr qint64 QuietFrameUs = 250'000;   ///< the same for batches of heartbeats alone
constexpr std::size_t LargeBatch = 4'000;  ///< number of records from which on a batch goes up before FrameUs is over

/// The connection that a command of an outside client concerns; none for other commands.
ConnectionId connectionOf(const command::Command& command) {
    if (const auto* open = std::get_if<command::ConnectionOpen>(&command)) return open->connection;
    if (const auto* send = std::get_if<command::ConnectionSend>(&command)) return send->connection;
    if (const auto* close = std::get_if<command::ConnectionClose>(&command)) return close->connection;
    return {};
}

}  // namespace

trace::Setting settingOf(const LabEnsembleOptions& options) {
    return sim::Lab(configOf(options)).setting();
}
const sim::LabConfig& configOf(const LabEnsembleOptions& options) {
    return options.scenario ? options.scenario->config : options.lab;
}

LabEnsemble::LabEnsemble(const LabEnsembleOptions& options) : m_options(options), m_clock(configOf(options)) {
    m_clock.setPace(options.pace);
}

LabEnsemble::~LabEnsemble() = default;

void LabEnsemble::start() {
    if (m_run || m_ended) return;
    setCheckHook([this](const std::string& message) { return writeReport(message); });
    guarded([this] {
        if (m_options.scenario) {
            m_run.emplace(*m_options.scenario);
            if (m_options.repeat) m_run->limitReplay();
            if (m_options.page > 0) m_run->teach(m_options.page);
        } else {
            m_run.emplace(m_options.lab);
        }
        if (m_options.scenario && m_options.repeat) {
            m_goal = RunGoal{RunGoal::What::ScenarioEnd};
            m_clock.setPace(Pace{false, true, m_options.pace.speed});
        }
        if (!openPorts()) return;
        const bool isStory = m_options.scenario && !m_options.repeat && m_options.page == 0;
        if (isStory && m_clock.pace() == Pace{}) {
            m_run->passFirstElection();
            exchange();
        }
        m_timer = std::make_unique<QTimer>();
        m_timer->setTimerType(Qt::PreciseTimer);
        connect(m_timer.get(), &QTimer::timeout, this, &LabEnsemble::tick);
        m_timer->start(m_clock.pace().paused ? PausedTickMs : TickMs);
        m_wall.start();
        m_reported = m_clock.report(0);
        emit paceChanged(m_reported.speed, m_reported.why);
        collect();
        publish();
        reportLesson();
    });
}

bool LabEnsemble::openPorts() {
    m_gateway = std::make_unique<Gateway>(lab().membership().all().size(), m_options.listen);
    connect(m_gateway.get(), &Gateway::endpointsChanged, this, &Backend::endpointsChanged);
    connect(m_gateway.get(), &Gateway::clientsChanged, this, &Backend::clientsChanged);
    connect(m_gateway.get(), &Gateway::logged, this, &Backend::logged);
    connect(m_gateway.get(), &Gateway::commandsWaiting, this, &LabEnsemble::outsideWants);
    if (m_options.scenario) m_gateway->reserve(lastOutsideConnection(*m_options.scenario));
    const bool servesClients = lab().config().protocol != Protocol::Paxos;
    if (m_options.clientPort == 0 || !servesClients) return true;
    const int last = lab().membership().all().size() - 1;
    if (const Text problem = roomProblem(m_options.clientPort, last + 1); !problem.empty()) return noPorts(problem);
    const PortBlock block = m_gateway->listen(m_options.clientPort, m_options.whenBusy);
    if (block.first != 0) {
        if (block.busyPort != 0) {
            emit logged(qs::say<Phrase::ClientsConnectElsewhere>(block.busyPort, block.first, block.first + last));
        }
        return true;
    }
    return noPorts(busyWords(block, last + 1));
}

bool LabEnsemble::noPorts(const Text& words) {
    m_ended = m_options.whenBusy == WhenBusy::Refuse;
    if (m_ended) {
        emit portsBusy(words);
    } else {
        emit logged(qs::say<Phrase::NoOutsideClients>(words));
    }
    return !m_ended;
}

void LabEnsemble::stop() {
    if (m_timer) m_timer->stop();
    if (!std::exchange(m_ended, true) && m_run) {
        collect();
        publish();
    }
    m_gateway.reset();
    m_timer.reset();
    setCheckHook(nullptr);
}

void LabEnsemble::endWith(const Text& why) {
    m_ended = true;
    m_pumping = false;
    if (m_timer) m_timer->stop();
    if (m_gateway) m_gateway->closeAll();
    emit failed(why);
}

std::string LabEnsemble::writeReport(const std::string& message) {
    const QString name =
        m_run ? m_run->log().writeReport(message) : CommandLog(configOf(m_options)).writeReport(message);
    if (name.isEmpty()) return "the seed and the commands could not be written to a file";
    return "seed and commands are in " + name.toStdString();
}

void LabEnsemble::execute(const command::Command& command, trace::CommandSource source) {
    const QString text = QString::fromStdString(command::recordText(command));
    if (const auto* close = std::get_if<command::ConnectionClose>(&command);
        close && source == trace::CommandSource::User) {
        const bool done = m_gateway && m_gateway->hangUp(close->connection);
        emit commandAnswered(text, done,
                             done ? qs::say<Phrase::ConnectionReset>() : qs::say<Phrase::NoSuchConnection>());
        return;
    }
    if (connectionOf(command) && source == trace::CommandSource::User) {
        emit commandAnswered(text, false, qs::say<Phrase::ConnIsReserved>());
        return;
    }
    if (const auto* named = std::get_if<command::NameClient>(&command); named && m_programs.keeps(named->name)) {
        emit commandAnswered(text, false, qs::say<Phrase::AnotherClient>(named->name));
        return;
    }
    Result<Text> answer = Error{{}, qs::say<Phrase::EnsembleDoesNotRun>()};
    guarded([&] {
        if (!m_run) return;
        if (repeating()) {
            answer = Error{{}, qs::say<Phrase::SavedRunIsRepeated>()};
            return;
        }
        pump();
        m_run->read();
        answer = run(command, source, false);
        exchange();
        settle();
    });
    emit commandAnswered(text, answer.ok(), answer.ok() ? answer.value() : answer.error().text);
}

void LabEnsemble::reportStatus() {
    QString text = QStringLiteral("the ensemble does not run");
    guarded([&] {
        if (m_run) text = QString::fromStdString(lab().status());
    });
    emit statusReported(text);
}

void LabEnsemble::tick() {
    guarded([this] {
        pump();
        if (!repeating()) m_gateway->tick(lab().now());
        const qint64 now = m_wall.nsecsElapsed() / 1000;
        if (consumerBehind()) return;
        collect();
        const bool quiet = isQuiet();
        const int interval = quiet && !m_goal ? QuietTickMs : TickMs;
        if (!m_clock.pace().paused && m_timer->interval() != interval) m_timer->setInterval(interval);
        const qint64 frame = quiet ? QuietFrameUs : FrameUs;
        if (now - m_lastPublishUs < frame && m_batch.records.size() < LargeBatch) return;
        reportPace(now - m_lastPublishUs);
        reportRate();
        reportWait();
        m_lastPublishUs = now;
        publish();
    });
}

/// Whether nothing has to be shown in a hurry: there is nothing but heartbeats and timers, and the heartbeats do not
/// glide, because time stands or is too fast for that.
bool LabEnsemble::isQuiet() {
    return !lab().activity().any() && (m_clock.speed() == 0 || m_clock.speed() >= 1) && m_batch.sayings.empty() &&
           std::ranges::all_of(m_batch.records, calm::isRoutine);
}

void LabEnsemble::outsideWants() {
    if (m_pumping || !m_run) return;
    if (!m_clock.pace().paused) {
        guarded([this] { pump(); });
        return;
    }
    if (m_clock.pace().byHand) {
        guarded([this] {
            takeOutsideCommands(QDeadlineTimer(QDeadlineTimer::Forever));
            exchange();
            settle();
        });
        return;
    }
    const int waiting = m_gateway->waiting();
    if (waiting > m_waitingSaid) {
        emit logged(waiting == 1 ? qs::say<Phrase::OneConnectionWaits>() : qs::say<Phrase::ConnectionsWait>(waiting));
    }
    m_waitingSaid = std::max(m_waitingSaid, waiting);
}

void LabEnsemble::reportRun(const BilingualText& name) {
    QString text;
    guarded([&] {
        if (!m_run) return;
        pump();
        text = QString::fromStdString(m_run->log().text(name, m_run->end()));
    });
    if (!text.isEmpty()) emit runReported(text);
}

void LabEnsemble::say(const QString& sentence) {
    guarded([&] {
        if (!m_run || repeating() || sentence.isEmpty()) return;
        pump();
        collect();
        m_run->logSaying(sentence.toStdString());
        m_batch.sayings.push_back({lab().now(), m_lastSeq, sentence.toStdString()});
        publish();
    });
}

void LabEnsemble::setRecording(bool on) {
    guarded([&] {
        if (m_run) m_run->log().setRecording(on);
    });
}

void LabEnsemble::takeOutsideCommands(const QDeadlineTimer& enough) {
    const auto commands = m_gateway->takeCommands();
    bool opened = false;  // the command before has opened a connection; its first bytes follow at once
    for (const OutsideCommand& each : commands) {
        if (opened) nameOutside(std::get<command::ConnectionSend>(each.command));
        const auto answer = run(each.command, trace::CommandSource::OutsideClient, each.keepAlive);
        if (!answer.ok()) m_gateway->refused(connectionOf(each.command), answer.error().text);
        opened = answer.ok() && std::holds_alternative<command::ConnectionOpen>(each.command);
    }
    if (!commands.empty()) workUntil(lab().now(), enough);
}

void LabEnsemble::nameOutside(const command::ConnectionSend& first) {
    constexpr std::size_t LengthBytes = 4;
    const auto request = codec::decodeConnectRequest(first.bytes.substr(LengthBytes));
    if (!request || lab().namesSession(request->session)) return;
    const std::string name = m_programs.choose(m_gateway->programOf(first.connection),
                                               [this](const std::string& each) { return lab().useOf(each); });
    (void)run(command::NameClient{first.connection, name}, trace::CommandSource::OutsideClient, false);
}

Result<Text> LabEnsemble::run(const command::Command& command, trace::CommandSource source, bool keepAlive) {
    return m_run->execute(command, source, keepAlive);
}

void LabEnsemble::exchange() {
    for (const command::NameClient& named : m_run->takeRenamings()) {
        // The name before is the one that the process has just left free; its fault has gone with the new one.
        const auto useOf = [this](const std::string& each) {
            return command::NameUse{false, lab().useOf(each).isHeld, {}};
        };
        m_programs.rename(m_programs.earlierName(m_gateway->programOf(named.connection).process, useOf), named.name);
    }
    syncNodes();
    const auto outputs = lab().takeClientOutput();
    if (!outputs.empty()) m_gateway->deliver(outputs, lab().now());
    logAnswers();
    reportLesson();
    const NodeId leader = lab().leader();
    if (leader != m_leader) {
        m_leader = leader;
        emit leaderChanged(leader);
    }
    if (m_goal) {
        meetGoal();
    } else if (m_clock.pace().stopsAtSentences && !m_clock.pace().paused) {
        tellNews();
    }
}

void LabEnsemble::tellNews() {
    const std::size_t before = m_batch.records.size();
    collect();
    const auto news = m_batch.records.begin() + static_cast<std::ptrdiff_t>(before);
    if (std::all_of(news, m_batch.records.end(), calm::isRoutine)) return;
    m_unread = m_lastSeq;
    publish();
}

void LabEnsemble::reportLesson() {
    if (m_run->place() == m_lesson) return;
    m_lesson = m_run->place();
    emit lessonMoved(m_lesson);
}

void LabEnsemble::syncNodes() {
    for (const NodeId node : lab().membership().all().nodes()) {
        m_gateway->setNode(node, lab().alive(node), lab().frozen(node) || lab().poweredOff(node));
    }
    m_gateway->heedCuts([this](ConnectionId client) { return lab().isCutOff(client); });
}

void LabEnsemble::logAnswers() {
    for (const client::NamedAnswer& answer : m_run->takeAnswers())
        emit logged(client::line(answer));
}

void LabEnsemble::collect() {
    const std::size_t before = m_batch.records.size();
    append(m_batch, m_run->takeBatch());
    m_clock.see(std::span(m_batch.records).subspan(before));
    if (!thread()->isInterruptionRequested()) {  // A canceled scenario has no result.
        if ((m_run->failure() || m_run->isTakenOver()) && !std::exchange(m_endTold, true)) tellEnd();
        if (m_run->report() && !std::exchange(m_reportTold, true)) emit scenarioEnded(*m_run->report());
    }
    m_rateRecords += m_batch.records.size() - before;
    if (!m_batch.records.empty()) m_lastSeq = m_batch.records.back().seq;
}

/// Tells that the scenario ended early: as a line of the log, and not as the last sentence of the story. A lesson says
/// so beside its question; the author of one that is not supplied needs the line, too.
void LabEnsemble::tellEnd() {
    const Error failure = m_run->failure().value_or(Error());
    std::erase_if(m_batch.sayings, [&](const trace::Saying& saying) { return saying.words.text == failure.message(); });
    if (m_run->isTakenOver()) return emit takenOver();
    const LessonPlace::Stage stage = m_run->place().stage;
    if (stage == LessonPlace::Stage::Over) return;
    const bool isSupplied = QFileInfo(QString::fromStdString(m_options.scenario->file)).path() == suppliedScenarios();
    if (stage != LessonPlace::Stage::Failed || !isSupplied) emit logged(failure.message());
}

void LabEnsemble::publish() {
    const bool nothing = m_batch.records.empty() && m_batch.sayings.empty() && m_batch.upTo == m_publishedUpTo;
    if (m_published && nothing) return;
    m_published = true;
    m_publishedUpTo = m_batch.upTo;
    sendUp(std::make_shared<const trace::Batch>(std::exchange(m_batch, {})));
}

}  // namespace qs::app

#include "moc_lab_ensemble.cpp"
