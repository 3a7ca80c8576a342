// Fuzzes the znode editor. A simulated user types, saves and switches znodes at random, while other
// clients write and delete the same znodes and faults are injected. No typed word may be lost. Each must either have
// reached the ensemble, or still be in its znode's editor and trigger a prompt before the window closes.
//
// Environment variables: QS_TEXT_SEED is the first seed (default 1), QS_TEXT_SEEDS is the number of seeds (default 4),
// and QS_TEXT_STEPS is the number of steps per seed (default 400).
#include <QApplication>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTabWidget>
#include <QTest>
#include <QToolButton>
#include <QTreeView>

#include "app/gui/views/znodes/browser/znode_panel.h"
#include "app/gui/views/znodes/editor/znode_editor.h"
#include "engine/base/rng.h"
#include "tests/support/runs.h"
#include "tests/support/sliced_work.h"
#include "tests/support/widgets.h"

namespace tst_unsaved_edits {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;
using test::child;
using test::click;

namespace {

/// An ensemble that rejects currently impossible commands, as a real backend does.
struct RejectingEnsemble : test::SimulatedRun {
    void submit(const command::Command& command) override {
        const auto result = simulator.execute(command, trace::CommandSource::User);
        live.reportCommandResult(*command::parse(command::formatRedacted(command)), result.ok(),
                                 QString::fromStdString(result ? result->english : result.error().text.english));
    }
    QString disabledReason(const command::Command&) const override {
        return index.isLive() ? QString() : u"You are viewing history."_s;
    }
    void trySubmit(const std::string& line) { submit(command::parse(line).value()); }
};

/// A word that was typed into a znode.
struct Word {
    std::string path;
    std::string text;
};

class Typist {
public:
    explicit Typist(std::uint64_t seed) : m_rng(seed) {
        m_ensemble.trySubmit("client other at all");
        for (const auto& [path, data] : Znodes)
            m_ensemble.trySubmit("client other: create " + std::string(path) + " \"" + data + "\"");
        m_ensemble.pass(1s);
        open();
    }

    /// Performs one random action and returns its name.
    const char* act() {
        struct Action {
            int weight;
            const char* name;
            void (Typist::*run)();
        };
        static constexpr Action Actions[] = {
            {30, "types", &Typist::type},
            {16, "saves", &Typist::save},
            {12, "selects a znode", &Typist::selectZnode},
            {16, "waits", &Typist::wait},
            {8, "others write", &Typist::othersWrite},
            {4, "others delete", &Typist::othersDelete},
            {3, "types while others delete", &Typist::typeWhileOthersDelete},
            {3, "restores a value", &Typist::restore},
            {6, "injects a fault", &Typist::injectFault},
            {3, "changes the format", &Typist::changeFormat},
            {2, "changes the layout", &Typist::changePretty},
            {3, "undoes and redoes", &Typist::undoAndRedo},
            {3, "responds to a notice", &Typist::answerNotice},
            {2, "views history", &Typist::toggleHistory},
        };
        int all = 0;
        for (const Action& action : Actions)
            all += action.weight;

        int left = static_cast<int>(m_rng.uniformBelow(static_cast<std::uint64_t>(all)));
        const Action* chosen = Actions;
        while (left >= chosen->weight)
            left -= chosen++->weight;
        (this->*chosen->run)();
        return chosen->name;
    }

    /// Describes the first word that is neither saved nor reported as unsaved. Returns an empty string if there is
    /// none.
    QString lost() {
        forgetSaved();
        const std::vector<std::string> asked = editor().unsavedPaths();
        for (const Word& word : m_words) {
            if (!std::ranges::contains(asked, word.path) || m_panel->unsavedChangesText().isEmpty())
                return u"%1 in %2 is not reported as unsaved"_s.arg(QString::fromStdString(word.text), path(word));
            if (m_ensemble.index.isLive() && isShown(word.path) && !shows(word))
                return u"%1 is not in the text of %2, shown as %3: %4"_s.arg(
                    QString::fromStdString(word.text), path(word),
                    child<QComboBox>(*m_panel, "znodeFormat").currentText(), text().toPlainText());
        }
        return {};
    }

    /// Visits each znode and describes the first word that is missing from its editor. Returns an empty string if there
    /// is none.
    QString missing() {
        goLive();
        const std::vector<Word> words = m_words;
        for (const Word& word : words) {
            if (!isShown(word.path)) goTo(word.path);
            if (!isShown(word.path)) return u"cannot navigate to %1"_s.arg(path(word));
            forgetSaved();
            const bool isLeft = std::ranges::contains(m_words, word.text, &Word::text);
            if (isLeft && !shows(word))
                return u"%1 is not restored in %2"_s.arg(QString::fromStdString(word.text), path(word));
        }
        return {};
    }

    /// Lets the ensemble recover, saves every text, and describes the first word that still has not reached the
    /// ensemble.
    QString unsaved() {
        goLive();
        m_ensemble.trySubmit("restart all");
        m_ensemble.trySubmit("heal all");
        for (int tries = 0; tries < 6 && !m_words.empty(); ++tries) {
            const std::vector<Word> words = m_words;
            for (const Word& word : words) {
                goTo(word.path);
                pass(4s);
                auto& again = child<QPushButton>(*m_panel, "znodeCreateAgain");
                auto& overwrite = child<QPushButton>(*m_panel, "znodeOverwrite");
                if (again.isVisible()) {
                    click(again);
                } else if (overwrite.isVisible() && overwrite.isEnabled()) {
                    click(overwrite);
                } else {
                    save();
                    save();  // invalid JSON is saved on the second click
                }
                pass(4s);
            }
            forgetSaved();
        }

        if (m_words.empty()) return {};
        return u"%1 in %2 cannot be saved: %3"_s.arg(QString::fromStdString(m_words.front().text),
                                                     path(m_words.front()),
                                                     child<QLabel>(*m_panel, "znodeNotice").text());
    }

    int typed() const { return m_typed; }

private:
    static constexpr std::pair<const char*, const char*> Znodes[] = {
        {"/text", "one\\ntwo\\n"},
        {"/json", "{\\\"a\\\":[1,2]}"},
        {"/dos", "one\\x0d\\ntwo\\x0d\\n"},
        {"/bytes", "\\x00\\xff\\x10"},
        {"/empty", ""},
    };

    static QString path(const Word& word) { return QString::fromStdString(word.path); }
    QPlainTextEdit& text() const { return child<QPlainTextEdit>(*m_panel, "znodeData"); }
    std::string anyPath() { return Znodes[m_rng.uniformBelow(std::size(Znodes))].first; }

    void open() {
        m_panel =
            std::make_unique<ZnodePanel>(m_ensemble.index, m_ensemble.viewState, m_ensemble.run.clients, m_ensemble);
        m_panel->resize(500, 760);
        QObject::connect(&m_ensemble.live, &LiveStatus::commandFinished, m_panel.get(),
                         &ZnodePanel::handleCommandResult);
        child<QToolButton>(*m_panel, "znodeEdit").setChecked(true);
        m_panel->show();
        m_panel->refreshNow();
    }

    void pass(test::Time span) {
        m_ensemble.pass(span);
        noteSaved();
        m_panel->refreshNow();
        QCoreApplication::processEvents();
    }
    void wait() { pass(m_rng.uniformBelow(700) * 1ms); }

    /// Records all data that the ensemble has applied.
    void noteSaved() {
        const RecordStore& records = m_ensemble.index.records();
        for (; m_read < records.lastSeq(); ++m_read) {
            const auto* applied = trace::as<trace::Applied>(records.at(m_read + 1));
            if (applied) note(records.tables().txn(applied->txn)->body);
        }
    }
    void note(const tree::TxnBody& body) {
        if (const auto* create = std::get_if<tree::CreateTxn>(&body))
            m_savedData[create->path] += std::string(*create->data);
        if (const auto* set = std::get_if<tree::SetDataTxn>(&body)) m_savedData[set->path] += std::string(*set->data);
    }
    void forgetSaved() {
        std::erase_if(m_words, [this](const Word& word) { return m_savedData[word.path].contains(word.text); });
    }

    ZnodeEditor& editor() const { return child<ZnodeEditor>(*m_panel); }
    bool isShown(const std::string& path) const { return editor().path() == path; }
    /// Returns true if the editor contains the word as text or as hex.
    bool shows(const Word& word) const {
        QString shown = text().toPlainText();
        if (shown.contains(QString::fromStdString(word.text))) return true;
        shown.remove(u' ').remove(u'\n');
        return shown.contains(QString::fromLatin1(QByteArray::fromStdString(word.text).toHex()));
    }

    void goTo(const std::string& path) {
        auto& line = child<QLineEdit>(*m_panel, "znodePath");
        line.setText(QString::fromStdString(path));
        QTest::keyClick(&line, Qt::Key_Return);
    }
    void selectZnode() { goTo(anyPath()); }

    void type() {
        typeAround([] {});
    }
    /// Types a word and calls `meanwhile` partway through. The remaining keys go to whichever widget has focus.
    void typeAround(const std::function<void()>& meanwhile) {
        QPlainTextEdit& edit = text();
        if (!edit.isEnabled() || edit.isReadOnly() || !edit.isVisible()) return;

        const std::string word = "w" + std::to_string(++m_count) + ".";
        static constexpr QTextCursor::MoveOperation Places[] = {QTextCursor::Start, QTextCursor::End,
                                                                QTextCursor::EndOfBlock};
        const bool isHex = child<QComboBox>(*m_panel, "znodeFormat").currentText() == u"Hex"_s;
        // A line of hex can end within a word.
        edit.moveCursor(Places[m_rng.uniformBelow(isHex ? 2 : std::size(Places))]);
        const QString keys =
            isHex ? QString::fromLatin1(QByteArray::fromStdString(word).toHex()) : QString::fromStdString(word);
        m_words.push_back({editor().path(), word});
        ++m_typed;

        edit.setFocus();
        QTest::keyClicks(&edit, u' ' + keys.first(2));
        meanwhile();
        QTest::keyClicks(m_panel->focusWidget(), keys.sliced(2) + u' ');
    }
    void typeWhileOthersDelete() {
        typeAround([this] {
            m_ensemble.trySubmit("client other: delete " + editor().path());
            pass(300ms);
        });
    }
    /// Loads a value from the history into the editor. Words may be discarded only if the user confirms.
    void restore() {
        auto& tabs = child<QTabWidget>(*m_panel, "znodeDetails");
        auto& history = child<QTreeView>(*m_panel, "znodeHistory");
        tabs.setCurrentIndex(2);
        test::finishSlicedWork();
        history.setCurrentIndex(history.model()->index(static_cast<int>(m_rng.uniformBelow(2)), 0));
        child<QPushButton>(*m_panel, "historyTake").click();
        tabs.setCurrentIndex(0);
        answerQuestion();
    }
    void answerQuestion() {
        auto* question = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
        if (!question) return;
        const bool agrees = m_rng.withProbability(1, 3);
        if (agrees) std::erase_if(m_words, [this](const Word& word) { return isShown(word.path); });
        question->button(agrees ? QMessageBox::Discard : QMessageBox::Cancel)->click();
    }
    void save() {
        auto& button = child<QPushButton>(*m_panel, "znodeSave");
        if (button.isEnabled()) click(button);
    }

    void othersWrite() {
        const std::string path = anyPath();
        const std::string data = " \"theirs " + std::to_string(++m_count) + "\"";
        m_ensemble.trySubmit("client other: " + std::string(m_rng.withProbability(1, 2) ? "set " : "create ") + path +
                             data);
    }
    void othersDelete() { m_ensemble.trySubmit("client other: delete " + anyPath()); }
    void injectFault() {
        static constexpr const char* Faults[] = {"reset client you",       "kill leader", "restart all",
                                                 "cut leader<->followers", "heal all",    "kill 1",
                                                 "freeze leader",          "thaw all",    "kill all"};
        m_ensemble.trySubmit(Faults[m_rng.uniformBelow(std::size(Faults))]);
        if (m_rng.withProbability(1, 2)) return;

        pass(m_rng.uniformBelow(9000) * 1ms);
        m_ensemble.trySubmit("restart all");
        m_ensemble.trySubmit("thaw all");
        m_ensemble.trySubmit("heal all");
    }

    void changeFormat() {
        auto& box = child<QComboBox>(*m_panel, "znodeFormat");
        if (box.isEnabled())
            box.setCurrentIndex(static_cast<int>(m_rng.uniformBelow(static_cast<std::uint64_t>(box.count()))));
    }
    void changePretty() {
        auto& pretty = child<QToolButton>(*m_panel, "znodePretty");
        if (pretty.isVisible() && pretty.isEnabled()) pretty.click();
    }
    void undoAndRedo() {
        const QString before = text().toPlainText();
        const std::uint64_t maxSteps = 1 + m_rng.uniformBelow(5);
        std::uint64_t steps = 0;
        for (; steps < maxSteps && text().document()->isUndoAvailable(); ++steps)
            text().undo();
        for (; steps > 0; --steps)
            text().redo();
        if (text().toPlainText() != before) qWarning("redo produced different text");
    }

    void answerNotice() {
        auto& again = child<QPushButton>(*m_panel, "znodeCreateAgain");
        if (again.isVisible()) return click(again);

        auto& overwrite = child<QPushButton>(*m_panel, "znodeOverwrite");
        if (!overwrite.isVisible() || !overwrite.isEnabled()) return;
        if (m_rng.withProbability(1, 2)) return click(overwrite);
        click(child<QPushButton>(*m_panel, "znodeTheirs"));
        answerQuestion();
    }

    /// Moves the cursor to a random time in history, or goes live if already viewing history.
    void toggleHistory() {
        TraceIndex& index = m_ensemble.index;
        if (!index.isLive()) return goLive();
        const std::int64_t now = index.now().us;
        index.seekToTime(VirtualTime{m_rng.uniformBetween(now / 2, now)});
        m_panel->refreshNow();
    }
    void goLive() {
        m_ensemble.index.goLive();
        m_panel->refreshNow();
    }

    Rng m_rng;
    RejectingEnsemble m_ensemble;
    std::unique_ptr<ZnodePanel> m_panel;
    std::vector<Word> m_words;                       ///< words that have not reached the ensemble yet
    std::map<std::string, std::string> m_savedData;  ///< all data ever written to each znode
    std::uint64_t m_read = 0;
    int m_count = 0;
    int m_typed = 0;
};

std::uint64_t numberFrom(const char* name, std::uint64_t fallback) {
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariable(name).toULongLong() : fallback;
}

}  // namespace

class TestUnsavedEdits : public QObject {
    Q_OBJECT

private slots:
    void noTypedWordIsLost() {
        QApplication::setDoubleClickInterval(0);  // two quick clicks are intentional
        const std::uint64_t first = numberFrom("QS_TEXT_SEED", 1);
        const std::uint64_t seeds = numberFrom("QS_TEXT_SEEDS", 4);
        const std::uint64_t steps = numberFrom("QS_TEXT_STEPS", 400);
        constexpr std::uint64_t CheckInterval = 100;
        for (std::uint64_t seed = first; seed < first + seeds; ++seed) {
            Typist typist(seed);
            QStringList last;
            const auto check = [&](const QString& problem) {
                const QString message = u"QS_TEXT_SEED=%1 QS_TEXT_SEEDS=1, after %2: %3"_s.arg(seed).arg(
                    last.mid(std::max<qsizetype>(0, last.size() - 12)).join(u", "_s), problem);
                QVERIFY2(problem.isEmpty(), qPrintable(message));
            };
            for (std::uint64_t step = 1; step <= steps; ++step) {
                last << QString::fromLatin1(typist.act());
                check(typist.lost());
                if (step % CheckInterval == 0) check(typist.missing());
                if (QTest::currentTestFailed()) return;
            }
            check(typist.unsaved());
            if (QTest::currentTestFailed()) return;
            qInfo("QS_TEXT_SEED=%llu: %llu steps, all of %d words found", static_cast<unsigned long long>(seed),
                  static_cast<unsigned long long>(steps), typist.typed());
        }
    }
};

QTEST_MAIN(TestUnsavedEdits)

}  // namespace tst_unsaved_edits

#include "tst_unsaved_edits.moc"
