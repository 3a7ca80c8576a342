// Tests the Recipes view on a simulator: what each recipe's diagram shows, and what the buttons do.
#include <QAbstractButton>
#include <QComboBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QTest>
#include <algorithm>

#include "app/gui/tabs/explore/recipes/recipe_button_row.h"
#include "app/gui/tabs/explore/recipes/recipe_canvas.h"
#include "app/gui/tabs/explore/recipes/recipe_page.h"
#include "app/model/text/caption_text.h"
#include "tests/support/run_fixture.h"

namespace tst_recipes {

using namespace qs;
using namespace qs::model;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

struct Fixture : RunFixture {
    std::shared_ptr<RecipeSelection> shown = std::make_shared<RecipeSelection>();
    int resumed = 0;
    int hurried = 0;
    RecipePage page{context, shown, {[this] { ++resumed; }, [this](command::Recipe) { ++hurried; }}};
    RecipeButtonRow row{context, shown};

    Fixture() {
        page.resize(1360, 600);
        page.show();
        QCoreApplication::processEvents();
    }
    /// Advances virtual time by `millis` and returns the scene.
    const RecipeScene& after(int millis) {
        pass(millis);
        emit live.refreshRequested();
        return page.findChild<RecipeCanvas*>()->scene();
    }
    void press(const QByteArray& name) {
        auto* button = page.findChild<QAbstractButton*>(QLatin1String(name));
        if (!button) button = row.findChild<QAbstractButton*>(QLatin1String(name));
        QVERIFY2(button && button->isEnabled(), name.constData());
        button->click();
    }
    static QStringList cards(const RecipeScene& scene) {
        QStringList out;
        for (const RecipeCard& card : scene.cards)
            out << card.title + u": "_s + card.stateText;
        return out;
    }
    static qsizetype count(const RecipeScene& scene, RecipeArrow::Style style) {
        return std::ranges::count(scene.arrows, style, &RecipeArrow::style);
    }
};

}  // namespace

class TstRecipes : public QObject {
    Q_OBJECT

private slots:
    /// The page builds its first scene after it is shown, so a paint event can arrive before that.
    void paintsCanvasWithoutScene() {
        RecipeCanvas canvas(nullptr);
        QVERIFY(!canvas.grab().isNull());
    }

    void showsQueueOfLock() {
        Fixture b;
        b.press("lockAdd");
        QCOMPARE(b.lines.last(), u"recipe lock /lock"_s);
        const RecipeScene& scene = b.after(2000);
        QCOMPARE(Fixture::cards(scene),
                 (QStringList{u"ada: holds the lock"_s, u"bob: waiting"_s, u"cem: waiting"_s, u"dan: waiting"_s}));
        QCOMPARE(Fixture::count(scene, RecipeArrow::Style::Watch), 3);
        QCOMPARE(Fixture::count(scene, RecipeArrow::Style::AcceptedWrite), 1);
        b.press("lockRelease");
        QCOMPARE(Fixture::cards(b.after(2000)).first(), u"bob: holds the lock"_s);
    }

    void expiredClientIsNotReportedAsHolder() {
        Fixture b;
        b.executeCommand("recipe lock /lock");
        b.pass(2000);
        b.executeCommand("delay client bob 400ms");
        b.executeCommand("release lock");
        b.pass(1800);  // the response that makes bob the holder is now in flight
        b.executeCommand("expire client bob");
        b.pass(1000);
        QStringList titles;
        TraceIndex& index = b.run.index;
        for (const Caption& caption : index.captions().captions()) {
            index.seekToRecord(caption.record.seq);
            titles << captionText(caption, index, {}).title;
        }
        QVERIFY2(titles.contains(u"bob believes it holds the lock"_s), qPrintable(titles.join(u'\n')));
        QVERIFY(!titles.contains(u"bob holds the lock"_s));
    }

    /// Merely viewing a recipe must not write to the run.
    void runsExampleOnlyOnRequest() {
        Fixture b;
        b.press("recipe-registry");
        const RecipeScene offered = b.after(0);
        QVERIFY2(offered.showsStartButton && offered.placeholderText.contains(u"/services"_s),
                 qPrintable(offered.placeholderText));
        b.page.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&b.page));
        b.page.findChild<QWidget*>(u"recipeBegin"_s)->setFocus();
        b.press("recipeBegin");
        QCOMPARE(b.hurried, 1);
        QCOMPARE(b.lines, QStringList{u"recipe registry /services"_s});
        QVERIFY(!b.after(2000).showsStartButton);
        QCOMPARE(b.page.focusWidget(), b.page.findChild<RecipeCanvas*>());
    }

    void offersExampleWhileOtherClientsUseAnotherPath() {
        Fixture b;
        for (const char* command : {"client eve at 1", "client eve: create /a x", "client eve: get -w /a"}) {
            b.executeCommand(command);
            b.pass(1000);
        }
        b.press("recipe-config");
        QCOMPARE(b.after(0).path, u"/a"_s);
        QVERIFY(b.after(0).showsStartButton);

        b.press("recipeBegin");
        QCOMPARE(b.after(2000).path, u"/config"_s);
    }

    /// The holder freezes, loses the lock and thaws. Its write is then rejected by fencing.
    void fencingRejectsThawedHolder() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=3");
        b.after(2000);
        b.press("lockFreeze");
        const RecipeScene frozen = b.after(8000);
        QCOMPARE(frozen.cards.front().title, u"bob"_s);
        QCOMPARE(frozen.cards.back().style, RecipeCard::Style::Stale);
        QVERIFY2(frozen.cards.back().stateText.contains(u"Still believes it holds the lock"_s),
                 qPrintable(frozen.cards.back().stateText));
        b.press("lockFreeze");
        QCOMPARE(b.lines.last(), u"thaw client ada"_s);
        const RecipeScene thawed = b.after(1000);
        QCOMPARE(Fixture::count(thawed, RecipeArrow::Style::RejectedWrite), 1);
        QCOMPARE(Fixture::count(b.after(30'000), RecipeArrow::Style::RejectedWrite), 0);
    }

    /// The old holder thaws before the next client has been notified that the lock is free.
    void staleWriteBeforeNewHolderGoesUndetected() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=3");
        b.after(2000);
        b.press("lockFreeze");
        for (int ms = 0; ms < 8000 && b.after(1).cards.front().title == u"ada"_s; ++ms)
            ;
        QCOMPARE(Fixture::cards(b.after(0)).first(), u"bob: first, not notified"_s);
        QVERIFY(!b.row.findChild<QAbstractButton*>(u"lockCrash"_s)->isEnabled());
        b.press("lockFreeze");
        QCOMPARE(b.lines.last(), u"thaw client ada"_s);
        const RecipeScene& thawed = b.after(3000);
        QCOMPARE(Fixture::count(thawed, RecipeArrow::Style::StaleWrite), 1);
        QCOMPARE(thawed.cards.back().style, RecipeCard::Style::Stale);
        QVERIFY(thawed.cards.back().stateText.contains(u"had not written yet"_s));
    }

    void acceptsStaleWriteWithoutFencing() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=3");
        b.after(2000);
        b.press("lockFence");
        QCOMPARE(b.lines.last(), u"recipe lock /lock fence=off"_s);
        b.press("lockFreeze");
        b.after(8000);
        b.press("lockFreeze");
        const RecipeScene& thawed = b.after(1000);
        QCOMPARE(Fixture::count(thawed, RecipeArrow::Style::StaleWrite), 1);
        QVERIFY(thawed.cards.back().stateText.contains(u"overwrote"_s));
        b.press("lockFence");
        QCOMPARE(b.lines.last(), u"recipe lock /lock fence=on"_s);
    }

    /// A client that releases the lock or crashes is drawn as the holder until its znode is deleted.
    void releasingOrCrashedHolderKeepsHolderStyle() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=3");
        b.after(2000);
        b.press("lockRelease");
        QCOMPARE(Fixture::cards(b.after(1)).first(), u"ada: releasing the lock"_s);
        QCOMPARE(b.after(0).cards.front().style, RecipeCard::Style::Holder);
        b.after(2000);
        b.press("lockCrash");
        QCOMPARE(Fixture::cards(b.after(1)).first(), u"bob: crashed"_s);
        QCOMPARE(b.after(0).cards.front().style, RecipeCard::Style::Holder);
    }

    /// Like external clients, these clients do not report whether they believe they hold the lock.
    void externalClientStaysVisibleAfterLosingLock() {
        Fixture b;
        b.executeCommand("client zoe at 1");
        b.executeCommand("client zoe: create /jobs");
        b.executeCommand("client zoe: create -e -s /jobs/zoe-lock- \"zoe\"");
        b.executeCommand("client yan at 2");
        b.pass(1000);
        b.executeCommand("client yan: create -e -s /jobs/yan-lock- \"yan\"");
        b.after(2000);
        b.executeCommand("freeze client zoe");
        const RecipeScene& lost = b.after(8000);
        QCOMPARE(lost.cards.size(), std::size_t{2});
        QCOMPARE(lost.cards.front().title, u"yan"_s);
        QCOMPARE(lost.cards.back().style, RecipeCard::Style::Stale);
        QCOMPARE(lost.cards.back().title, u"zoe"_s);
        QCOMPARE(lost.subtitle, u"yan acquired the lock because zoe's session expired"_s);
        QVERIFY2(lost.cards.back().stateText.contains(u"has not been notified"_s),
                 qPrintable(lost.cards.back().stateText));
        b.press("lockAdd");  // joins the displayed queue
        QCOMPARE(b.lines.last(), u"recipe lock /jobs clients=1"_s);
        QVERIFY(b.after(2000).cards.at(1).title == u"ada"_s);
        QVERIFY(b.after(600'000).cards.back().style != RecipeCard::Style::Stale);
    }

    void isolatedHolderStaysVisibleWithEmptyQueue() {
        Fixture b;
        b.executeCommand("client zoe at 1");
        b.executeCommand("client zoe: create /jobs");
        b.executeCommand("client zoe: create -e -s /jobs/zoe-lock- \"zoe\"");
        b.after(1000);
        b.executeCommand("cut client zoe");
        const RecipeCard cut = b.after(1000).cards.at(0);
        QCOMPARE(cut.stateText, u"holder, isolated"_s);
        QVERIFY(cut.isExpiring && cut.remainingTimeoutFraction.value() < 1);
        const RecipeScene& lost = b.after(20'000);
        QCOMPARE(lost.path, u"/jobs"_s);
        QCOMPARE(lost.cards.at(0).style, RecipeCard::Style::Stale);
        QCOMPARE(b.run.viewState.selectedLock(), std::string("/jobs"));
        b.executeCommand("heal all");
        QVERIFY2(b.after(10'000).cards.at(0).stateText.contains(u"was notified at"_s),
                 qPrintable(b.after(0).cards.at(0).stateText));
    }

    void connectedClientHasNoSessionBar() {
        RecipeCard card;
        card.setSessionState({SessionLifetime::State::Renewed, VirtualTime::ofMs(6000), false, true}, 6000);
        QVERIFY(!card.remainingTimeoutFraction);
        QCOMPARE(card.sessionText, u"session timeout 6 s"_s);
    }

    void narrowPageUsesShortNames() {
        Fixture b;
        const auto* button = b.page.findChild<QAbstractButton*>(u"recipe-config"_s);
        b.page.setFixedWidth(800);
        QCOMPARE(button->text(), u"Config"_s);
        b.page.setFixedWidth(1200);
        QCOMPARE(button->text(), u"Config management"_s);
    }

    void buttonsKeepTheirWidthBesidePanel() {
        Fixture b;
        for (const int width : {820, 700, 560}) {
            b.page.setFixedWidth(width);
            for (const auto* button : b.page.findChild<QWidget*>(u"recipeHead"_s)->findChildren<QAbstractButton*>()) {
                QTRY_VERIFY(button->mapTo(&b.page, button->rect().topRight()).x() < width);
                QTRY_VERIFY(button->visibleRegion().boundingRect().width() >= button->sizeHint().width());
            }
        }
    }

    void sceneGrowsWithWindow() {
        Fixture b;
        b.page.resize(1840, 840);
        const auto* canvas = b.page.findChild<RecipeCanvas*>();
        QTRY_VERIFY(canvas->width() > 1.4 * canvas->sceneSize().width());
    }

    void herdPanelSwitchesWakeMode() {
        Fixture b;
        b.executeCommand("recipe lock /lock");
        b.after(2000);
        b.press("wakeAll");
        QCOMPARE(b.lines.last(), u"recipe lock /lock wake=all"_s);
        const RecipeScene herd = b.after(1000);
        QVERIFY(Fixture::count(herd, RecipeArrow::Style::Herd) >= 2);
        b.press("wakeMany");
        QCOMPARE(b.lines.last(), u"recipe lock /lock clients=50"_s);
        QCOMPARE(b.after(3000).overflowMarkers.size(), std::size_t{1});
        b.press("lockRelease");
        QVERIFY2(b.after(2000).subtitle.startsWith(u"49 "_s), qPrintable(b.after(0).subtitle));
    }

    /// A long queue omits some cards, but never the card of the user's own client.
    void longQueueKeepsUserClientVisible() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=12");
        b.after(2000);
        b.executeCommand("client zoe at 1");
        b.pass(100);
        b.executeCommand("client zoe: create -e -s /lock/zoe__lock__ zoe");
        const RecipeScene& scene = b.after(1000);
        QVERIFY(!scene.overflowMarkers.empty());
        QCOMPARE(scene.cards.back().title, u"zoe"_s);
        QCOMPARE(scene.cards.back().badge, u"position 13"_s);
    }

    /// At every window size, cards stay inside the canvas and do not overlap.
    void cardsFitWithoutOverlap_data() {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QByteArray>("recipe");
        for (const QSize size :
             {QSize(1360, 600), QSize(1200, 410), QSize(1000, 380), QSize(976, 320), QSize(560, 480), QSize(1840, 780)})
            for (const char* recipe :
                 {"lock /lock", "election /e", "registry /r", "config /c value=x", "names /n each=9"})
                QTest::newRow(qPrintable(u"%1x%2 %3"_s.arg(size.width()).arg(size.height()).arg(QLatin1String(recipe))))
                    << size << QByteArray(recipe);
    }
    void cardsFitWithoutOverlap() {
        QFETCH(QSize, size);
        QFETCH(QByteArray, recipe);
        Fixture b;
        b.page.setFixedSize(size);
        QCoreApplication::processEvents();
        b.press("recipe-" + recipe.left(recipe.indexOf(' ')));
        b.executeCommand("recipe " + recipe.toStdString() + " clients=20");
        b.after(2000);
        b.executeCommand(recipe.startsWith("registry") ? "freeze client web-1" : "freeze client ada");
        const RecipeScene scene = b.after(8000);
        const QRectF bounds({}, b.page.findChild<RecipeCanvas*>()->sceneSize());
        std::vector<QRectF> boxes;
        if (scene.resource) boxes.push_back(scene.resource->box);
        for (const RecipeOverflowMarker& rest : scene.overflowMarkers)
            boxes.push_back(rest.box);
        for (const RecipeCard& card : scene.cards)
            boxes.push_back(card.box);
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            QVERIFY2(bounds.contains(boxes[i]), qPrintable(QString::number(i)));
            for (std::size_t j = 0; j < i; ++j)
                QVERIFY2(!boxes[i].intersects(boxes[j]), qPrintable(u"%1 %2"_s.arg(i).arg(j)));
        }
    }

    void frozenLeaderStillBelievesItIsLeader() {
        Fixture b;
        b.press("recipe-election");
        b.executeCommand("recipe lock /lock clients=2");
        b.press("electionAdd");
        QCOMPARE(Fixture::cards(b.after(2000)).first(), u"cem: leader"_s);
        b.press("electionResign");
        QCOMPARE(Fixture::cards(b.after(2000)).first(), u"dan: leader"_s);
        b.press("electionFreeze");
        const RecipeScene& scene = b.after(8000);
        QCOMPARE(scene.cards.front().title, u"eve"_s);
        QVERIFY2(scene.cards.back().stateText.endsWith(u"believes it is the leader."_s),
                 qPrintable(scene.cards.back().stateText));
        b.press("recipe-lock");
        QCOMPARE(Fixture::cards(b.after(0)).first(), u"ada: holds the lock"_s);
    }

    /// web-1 and web-2 are the consumers.
    void crashedInstanceStaysRegisteredUntilExpiry() {
        Fixture b;
        b.press("recipe-registry");
        b.press("registryAdd");
        QCOMPARE(b.lines.last(), u"recipe registry /services"_s);
        QCOMPARE(Fixture::cards(b.after(2000)),
                 (QStringList{u"orders-1: registered"_s, u"orders-2: registered"_s, u"orders-3: registered"_s,
                              u"web-1: Up to date with 3 instance(s)."_s, u"web-2: Up to date with 3 instance(s)."_s}));
        b.press("registryCrash");
        QCOMPARE(Fixture::cards(b.after(2000)).at(2), u"orders-3: crashed, registered"_s);
        b.press("registryFreeze");
        QCOMPARE(b.lines.last(), u"freeze client web-2"_s);
        QCOMPARE(Fixture::cards(b.after(6000)),
                 (QStringList{u"orders-1: registered"_s, u"orders-2: registered"_s,
                              u"web-1: Up to date with 2 instance(s)."_s, u"web-2: Still sees orders-3 as up."_s}));
        b.press("registryFreeze");
        QCOMPARE(Fixture::cards(b.after(2000)).last(), u"web-2: Up to date with 2 instance(s)."_s);
    }

    /// These clients use a registry without running a built-in recipe.
    void detectsExternalRegistry() {
        Fixture b;
        b.press("recipe-registry");
        b.executeCommand("client zoe at 1");
        b.executeCommand("client zoe: create /apps");
        b.executeCommand("client zoe: create -e /apps/billing");
        b.executeCommand("client yan at 2");
        b.pass(500);
        b.executeCommand("client yan: ls -w /apps");
        QCOMPARE(Fixture::cards(b.after(500)),
                 (QStringList{u"billing: registered"_s, u"yan: Up to date with 1 instance(s)."_s}));
        QVERIFY(b.row.findChild<QAbstractButton*>(u"registryAdd"_s)->isEnabled());
    }

    void publishesBeforeEarlierValuesArrive() {
        Fixture b;
        b.press("recipe-config");
        b.executeCommand("recipe config /config value=v1");
        b.after(0);
        b.press("configPublish");
        b.press("configPublish");
        QCOMPARE(b.lines, (QStringList{u"recipe config /config value=v2"_s, u"recipe config /config value=v3"_s}));
        QVERIFY(Fixture::cards(b.after(2000)).contains(u"v3: cached by 3 client(s)"_s));
    }

    void showsSkippedConfigValues() {
        Fixture b;
        b.press("recipe-config");
        b.press("configAdd");
        QCOMPARE(Fixture::cards(b.after(2000)),
                 (QStringList{u"(empty): read, then replaced"_s, u"v1: cached by 3 client(s)"_s, u"bob: up to date"_s,
                              u"cem: up to date"_s, u"dan: up to date"_s}));
        b.press("configFreeze");
        b.press("configBurst");
        const QStringList cards = Fixture::cards(b.after(2000));
        QCOMPARE(cards.mid(2, 2), (QStringList{u"v3: never read"_s, u"v4: cached by 2 client(s)"_s}));
        QCOMPARE(cards.last(), u"dan: still has v1"_s);
    }

    void namesRepeatUnderRecreatedParent() {
        Fixture b;
        b.press("recipe-names");
        b.press("namesTake");
        QCOMPARE(b.after(2000).cards.size(), std::size_t{4});
        b.press("namesTake");
        const RecipeScene names = b.after(1000);
        QCOMPARE(names.cards.size(), std::size_t{8});
        QCOMPARE(names.cards.front().title, u"7"_s);
        b.press("namesDelete");
        QVERIFY(b.after(1000).frames.front().title.contains(u"restarts at 0"_s));
        b.press("namesTake");
        const RecipeScene& again = b.after(1000);
        QCOMPARE(again.cards.size(), std::size_t{12});
        QCOMPARE(std::ranges::count(again.cards, RecipeCard::Style::Error, &RecipeCard::style), 8);
    }

    void marksDeletedNames() {
        Fixture b;
        b.press("recipe-names");
        b.executeCommand("client zoe at 1");
        b.executeCommand("client zoe: create /names");
        b.executeCommand("client zoe: create -s /names/zoe-");
        b.executeCommand("client zoe: create -s /names/zoe-");
        b.pass(500);
        b.executeCommand("client zoe: delete /names/zoe-0000000000");
        QCOMPARE(Fixture::cards(b.after(500)), (QStringList{u"1: zoe-0000000001"_s, u"0: deleted"_s}));
    }

    void labelsEmptyValue() {
        Fixture b;
        b.press("recipe-config");
        b.executeCommand("recipe config /config clients=2");
        b.after(2000);
        b.executeCommand("freeze client bob");
        b.executeCommand("recipe config /config value=blue");
        QCOMPARE(Fixture::cards(b.after(1000)).last(), u"bob: still has (empty)"_s);
    }

    /// The herd effect panel also uses the terms of the displayed recipe.
    void electionUsesLeaderTerminology() {
        Fixture b;
        b.press("recipe-election");
        b.press("electionAdd");
        QVERIFY(b.after(2000).resource->note.contains(u"leader"_s));
        b.press("wakeAll");
        b.after(0);
        const auto* panel = b.page.findChild<QWidget*>(u"wakePanel"_s);
        QStringList texts;
        for (const QLabel* each : panel->findChildren<QLabel*>())
            texts << each->text();
        for (const QAbstractButton* each : panel->findChildren<QAbstractButton*>())
            texts << each->text() << each->accessibleDescription() << each->toolTip();
        QVERIFY2(texts.filter(u"leader"_s).size() == 2, qPrintable(texts.join(u'\n')));
        QVERIFY2(texts.filter(u"lock"_s).isEmpty() && texts.filter(u"holder"_s).isEmpty(),
                 qPrintable(texts.join(u'\n')));
    }

    /// New clients cannot connect while the simulation is paused.
    void showsPauseAndOffersResume() {
        Fixture b;
        b.live.setSpeedSetting({true});
        b.press("lockAdd");
        QVERIFY2(b.after(0).placeholderText.contains(u"4 client(s) still connecting"_s),
                 qPrintable(b.after(0).placeholderText));
        b.press("recipeGoOn");
        QCOMPARE(b.resumed, 1);
        b.live.setSpeedSetting({});
        QVERIFY(!b.after(2000).showsResumeButton);
        b.live.setSpeedSetting({true});
        QVERIFY(!b.after(0).showsResumeButton);
        b.press("lockAdd");
        QVERIFY2(b.after(0).subtitle.contains(u"1 client(s) still connecting"_s), qPrintable(b.after(0).subtitle));
    }

    void warnsAboutMixedLockLibraries() {
        Fixture b;
        b.executeCommand("recipe lock /lock clients=2");
        b.executeCommand("client zoe at 1");
        b.after(2000);
        QVERIFY(!b.after(0).isSubtitleWarning);
        b.executeCommand("client zoe: create -e -s /lock/_c_1-lock- zoe");
        const RecipeScene& scene = b.after(500);
        QVERIFY(scene.isSubtitleWarning && scene.subtitle.contains(u"are not mutually exclusive"_s));
        QCOMPARE(Fixture::cards(scene).last(), u"zoe: holds the lock"_s);
    }

    /// The sample code contains the client addresses. If no client port is open, the panel shows a note.
    void sampleCodeUsesOpenPorts() {
        Fixture b;
        b.press("showCode");
        const auto* note = b.page.findChild<QWidget*>(u"recipeNoPorts"_s);
        QVERIFY(note->isVisible());
        b.live.setEndpoints({{NodeId{1}, 4181}});
        QVERIFY(!note->isVisible());
        QVERIFY(b.page.findChild<QPlainTextEdit*>(u"recipeCode"_s)->toPlainText().contains(u"127.0.0.1:4181\""_s));
    }

    void selectsAnotherLock() {
        Fixture b;
        b.executeCommand("recipe lock /lock");
        b.executeCommand("client zoe at 1");
        b.executeCommand("client zoe: create /jobs");
        b.executeCommand("client zoe: create -e -s /jobs/zoe-lock- \"zoe\"");
        b.after(3000);
        auto* box = b.page.findChild<QComboBox*>(u"recipePaths"_s);
        QVERIFY(box->isVisible());
        QCOMPARE(box->currentText(), u"/lock"_s);
        box->setCurrentText(u"/jobs"_s);
        emit box->activated(box->currentIndex());
        const RecipeScene& scene = b.after(100);
        QCOMPARE(scene.cards.front().title, u"zoe"_s);
        QVERIFY(!scene.resource->representsResource);
        QVERIFY(!b.page.findChild<QAbstractButton*>(u"wakeAll"_s)->isEnabled());
        QVERIFY(!b.row.findChild<QAbstractButton*>(u"lockRelease"_s)->isEnabled());
    }
};

QTEST_MAIN(TstRecipes)

}  // namespace tst_recipes

#include "tst_recipes.moc"
