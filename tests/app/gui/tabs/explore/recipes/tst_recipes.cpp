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
#include "app/gui/ui/style/fonts.h"
#include "app/model/text/caption_text.h"
#include "tests/support/runs.h"
#include "tests/support/widgets.h"

namespace tst_recipes {

using namespace qs;
using namespace qs::model;
using namespace qs::tabs;
using namespace Qt::StringLiterals;
using test::Time;

namespace {

/// Returns each card as "title: state".
QStringList cardsOf(const RecipeScene& scene) {
    QStringList out;
    for (const RecipeCard& card : scene.cards)
        out << card.title + u": "_s + card.stateText;
    return out;
}

qsizetype arrowCount(const RecipeScene& scene, RecipeArrow::Style style) {
    return std::ranges::count(scene.arrows, style, &RecipeArrow::style);
}

struct ShownRecipes : test::SimulatedRun {
    std::shared_ptr<RecipeSelection> shown = std::make_shared<RecipeSelection>();
    int resumed = 0;
    int hurried = 0;
    RecipePage page{context, shown, {[this] { ++resumed; }, [this](command::Recipe) { ++hurried; }}};
    RecipeButtonRow row{context, shown};

    ShownRecipes() { test::showWindow(page, {1360, 600}); }

    const RecipeScene& scene() {
        emit live.refreshRequested();
        return test::child<RecipeCanvas>(page).scene();
    }
    /// Lets `span` pass, refreshes the page, and returns the scene.
    const RecipeScene& after(Time span) {
        pass(span);
        return scene();
    }
    QStringList cardsAfter(Time span) { return cardsOf(after(span)); }
    void press(const QByteArray& name) {
        auto* button = page.findChild<QAbstractButton*>(QLatin1String(name));
        if (!button) button = row.findChild<QAbstractButton*>(QLatin1String(name));
        QVERIFY2(button, name.constData());
        QVERIFY2(button->isEnabled(), name.constData());
        button->click();
    }
    /// Lets bob take the lock from the frozen ada, which then writes and rejoins the queue behind cem.
    void rejectWriteOfThawedHolder() {
        execute("recipe lock /lock clients=3");
        after(2s);
        press("lockFreeze");
        after(8s);
        press("lockFreeze");
        QCOMPARE(arrowCount(after(1s), RecipeArrow::Style::RejectedWrite), 1);
    }
};

}  // namespace

class TestRecipes : public QObject {
    Q_OBJECT

private slots:
    /// The page builds its first scene after it is shown, so a paint event can arrive before that.
    void paintsCanvasWithoutScene() {
        RecipeCanvas canvas(nullptr);
        QVERIFY(!canvas.grab().isNull());
    }

    void showsQueueOfLock() {
        ShownRecipes recipes;
        recipes.press("lockAdd");
        QCOMPARE(recipes.submitted.last(), u"recipe lock /lock"_s);
        const RecipeScene& scene = recipes.after(2s);
        QCOMPARE(cardsOf(scene),
                 (QStringList{u"ada: holds the lock"_s, u"bob: waiting"_s, u"cem: waiting"_s, u"dan: waiting"_s}));
        QCOMPARE(arrowCount(scene, RecipeArrow::Style::Watch), 3);
        QCOMPARE(arrowCount(scene, RecipeArrow::Style::AcceptedWrite), 1);

        recipes.press("lockRelease");
        QCOMPARE(recipes.cardsAfter(2s).first(), u"bob: holds the lock"_s);
    }

    void expiredClientIsNotReportedAsHolder() {
        ShownRecipes recipes;
        recipes.execute("recipe lock /lock");
        recipes.pass(2s);
        recipes.execute("delay client bob 400ms");
        recipes.execute("release lock");
        recipes.pass(1800ms);  // the response that makes bob the holder is now in flight
        recipes.execute("expire client bob");
        recipes.pass(1s);
        QStringList titles;
        TraceIndex& index = recipes.index;
        for (const Caption& caption : index.captions().captions()) {
            index.seekToRecord(caption.record.seq);
            titles << captionText(caption, index, {}).title;
        }
        QVERIFY2(titles.contains(u"bob believes it holds the lock"_s), qPrintable(titles.join(u'\n')));
        QVERIFY(!titles.contains(u"bob holds the lock"_s));
    }

    /// Merely viewing a recipe must not write to the run.
    void runsExampleOnlyOnRequest() {
        ShownRecipes recipes;
        recipes.press("recipe-registry");
        const RecipeScene offered = recipes.after(0ms);
        QVERIFY2(offered.showsStartButton && offered.placeholderText.contains(u"/services"_s),
                 qPrintable(offered.placeholderText));

        test::child(recipes.page, "recipeBegin").setFocus();
        recipes.press("recipeBegin");
        QCOMPARE(recipes.hurried, 1);
        QCOMPARE(recipes.submitted, QStringList{u"recipe registry /services"_s});
        QVERIFY(!recipes.after(2s).showsStartButton);
        QCOMPARE(recipes.page.focusWidget(), recipes.page.findChild<RecipeCanvas*>());
    }

    void offersExampleWhileOtherClientsUseAnotherPath() {
        ShownRecipes recipes;
        recipes.executeEach({"client eve at 1", "client eve: create /a x", "client eve: get -w /a"}, 1s);
        recipes.press("recipe-config");
        QCOMPARE(recipes.after(0ms).path, u"/a"_s);
        QVERIFY(recipes.after(0ms).showsStartButton);

        recipes.press("recipeBegin");
        QCOMPARE(recipes.after(2s).path, u"/config"_s);
    }

    /// The holder freezes, loses the lock and thaws. Its write is then rejected by fencing.
    void fencingRejectsThawedHolder() {
        ShownRecipes recipes;
        recipes.execute("recipe lock /lock clients=3");
        recipes.after(2s);
        recipes.press("lockFreeze");
        const RecipeScene frozen = recipes.after(8s);
        QCOMPARE(frozen.cards.front().title, u"bob"_s);
        QCOMPARE(frozen.cards.back().style, RecipeCard::Style::Stale);
        QVERIFY2(frozen.cards.back().stateText.contains(u"Still believes it holds the lock"_s),
                 qPrintable(frozen.cards.back().stateText));

        recipes.press("lockFreeze");
        QCOMPARE(recipes.submitted.last(), u"thaw client ada"_s);
        const RecipeScene thawed = recipes.after(1s);
        QCOMPARE(arrowCount(thawed, RecipeArrow::Style::RejectedWrite), 1);
        QCOMPARE(arrowCount(recipes.after(30s), RecipeArrow::Style::RejectedWrite), 0);
    }

    /// The old holder thaws before the next client has been notified that the lock is free.
    void staleWriteBeforeNewHolderGoesUndetected() {
        ShownRecipes recipes;
        recipes.execute("recipe lock /lock clients=3");
        recipes.after(2s);
        recipes.press("lockFreeze");
        QVERIFY(recipes.passUntil([&recipes] { return recipes.scene().cards.front().title != u"ada"_s; }, 8s));
        QCOMPARE(recipes.cardsAfter(0ms).first(), u"bob: first, not notified"_s);
        QVERIFY(!test::child<QAbstractButton>(recipes.row, "lockCrash").isEnabled());

        recipes.press("lockFreeze");
        QCOMPARE(recipes.submitted.last(), u"thaw client ada"_s);
        const RecipeScene& thawed = recipes.after(3s);
        QCOMPARE(arrowCount(thawed, RecipeArrow::Style::StaleWrite), 1);
        QCOMPARE(thawed.cards.back().style, RecipeCard::Style::Stale);
        QVERIFY(thawed.cards.back().stateText.contains(u"had not written yet"_s));
    }

    void acceptsStaleWriteWithoutFencing() {
        ShownRecipes recipes;
        recipes.execute("recipe lock /lock clients=3");
        recipes.after(2s);
        recipes.press("lockFence");
        QCOMPARE(recipes.submitted.last(), u"recipe lock /lock fence=off"_s);

        recipes.press("lockFreeze");
        recipes.after(8s);
        recipes.press("lockFreeze");
        const RecipeScene& thawed = recipes.after(1s);
        QCOMPARE(arrowCount(thawed, RecipeArrow::Style::StaleWrite), 1);
        QVERIFY(thawed.cards.back().stateText.contains(u"overwrote"_s));

        recipes.press("lockFence");
        QCOMPARE(recipes.submitted.last(), u"recipe lock /lock fence=on"_s);
    }

    void turningFencingOffReplacesRejectedWrite() {
        ShownRecipes recipes;
        recipes.rejectWriteOfThawedHolder();

        recipes.press("lockFence");
        QCOMPARE(arrowCount(recipes.after(100ms), RecipeArrow::Style::RejectedWrite), 0);
        const Caption* latest = recipes.index.captions().captionAt(recipes.index.shownState().seq());
        QCOMPARE(captionText(*latest, recipes.index, recipes.run.clients.requests).title, u"Fencing is off"_s);
    }

    void nextFrozenHolderReplacesEarlierLateWrite() {
        ShownRecipes recipes;
        recipes.rejectWriteOfThawedHolder();

        recipes.press("lockFreeze");
        QVERIFY(recipes.cardsAfter(8s).last().startsWith(u"bob: Frozen"_s));
    }

    void presentedLockFillsSpaceBesideLesson_data() {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<qreal>("fontScale");
        QTest::newRow("720p") << QSize(725, 540) << 1.25;
        QTest::newRow("1080p") << QSize(1260, 860) << 1.5;
    }
    void presentedLockFillsSpaceBesideLesson() {
        QFETCH(QSize, size);
        QFETCH(qreal, fontScale);
        ShownRecipes recipes;
        recipes.rejectWriteOfThawedHolder();

        const ui::ScopedFontScale largeFont(fontScale);
        recipes.viewState.setPresenting(true);
        test::child<QWidget>(recipes.page, "recipeHead").hide();
        recipes.page.setFixedSize(size);
        const auto& canvas = test::child<RecipeCanvas>(recipes.page);
        EVENTUALLY_COMPARE(canvas.size(), size);

        // The scene is not scaled down, and three clients span it.
        const RecipeScene& scene = canvas.scene();
        QVERIFY(canvas.width() >= canvas.sceneSize().width());
        QCOMPARE(cardsOf(scene).mid(1, 2), (QStringList{u"cem: waiting"_s, u"ada: waiting"_s}));
        QVERIFY(scene.cards[2].box.right() > 0.9 * canvas.sceneSize().width());
        QVERIFY(scene.arrows.back().boxedLabel.startsWith(u"rejected"_s));
    }

    void shortPageDropsHeaderOnlyWhilePresenting() {
        ShownRecipes recipes;
        recipes.page.setFixedSize(1280, 320);
        const auto& header = test::child<QWidget>(recipes.page, "recipeHead");

        recipes.viewState.setPresenting(true);
        EVENTUALLY_VERIFY(header.isHidden());
        recipes.viewState.setPresenting(false);
        QVERIFY(header.isVisible());
    }

    /// A client that releases the lock or crashes is drawn as the holder until its znode is deleted.
    void releasingOrCrashedHolderKeepsHolderStyle() {
        ShownRecipes recipes;
        recipes.execute("recipe lock /lock clients=3");
        recipes.after(2s);
        recipes.press("lockRelease");
        QCOMPARE(recipes.cardsAfter(1ms).first(), u"ada: releasing the lock"_s);
        QCOMPARE(recipes.after(0ms).cards.front().style, RecipeCard::Style::Holder);

        recipes.after(2s);
        recipes.press("lockCrash");
        QCOMPARE(recipes.cardsAfter(1ms).first(), u"bob: crashed"_s);
        QCOMPARE(recipes.after(0ms).cards.front().style, RecipeCard::Style::Holder);
    }

    /// Like external clients, these clients do not report whether they believe they hold the lock.
    void externalClientStaysVisibleAfterLosingLock() {
        ShownRecipes recipes;
        recipes.execute("client zoe at 1");
        recipes.execute("client zoe: create /jobs");
        recipes.execute("client zoe: create -e -s /jobs/zoe-lock- \"zoe\"");
        recipes.execute("client yan at 2");
        recipes.pass(1s);
        recipes.execute("client yan: create -e -s /jobs/yan-lock- \"yan\"");
        recipes.after(2s);
        recipes.execute("freeze client zoe");
        const RecipeScene& lost = recipes.after(8s);
        QCOMPARE(lost.cards.size(), 2UZ);
        QCOMPARE(lost.cards.front().title, u"yan"_s);
        QCOMPARE(lost.cards.back().style, RecipeCard::Style::Stale);
        QCOMPARE(lost.cards.back().title, u"zoe"_s);
        QCOMPARE(lost.subtitle, u"yan acquired the lock because zoe's session expired"_s);
        QVERIFY2(lost.cards.back().stateText.contains(u"has not been notified"_s),
                 qPrintable(lost.cards.back().stateText));

        recipes.press("lockAdd");  // joins the displayed queue
        QCOMPARE(recipes.submitted.last(), u"recipe lock /jobs clients=1"_s);
        QCOMPARE(recipes.after(2s).cards.at(1).title, u"ada"_s);
        QVERIFY(recipes.after(600s).cards.back().style != RecipeCard::Style::Stale);
    }

    void isolatedHolderStaysVisibleWithEmptyQueue() {
        ShownRecipes recipes;
        recipes.execute("client zoe at 1");
        recipes.execute("client zoe: create /jobs");
        recipes.execute("client zoe: create -e -s /jobs/zoe-lock- \"zoe\"");
        recipes.after(1s);
        recipes.execute("cut client zoe");
        const RecipeCard cut = recipes.after(1s).cards.at(0);
        QCOMPARE(cut.stateText, u"holder, isolated"_s);
        QVERIFY(cut.isExpiring);
        QVERIFY(cut.remainingTimeoutFraction.value() < 1);

        const RecipeScene& lost = recipes.after(20s);
        QCOMPARE(lost.path, u"/jobs"_s);
        QCOMPARE(lost.cards.at(0).style, RecipeCard::Style::Stale);
        QCOMPARE(recipes.viewState.selectedLock(), std::string("/jobs"));

        recipes.execute("heal all");
        QVERIFY2(recipes.after(10s).cards.at(0).stateText.contains(u"was notified at"_s),
                 qPrintable(recipes.after(0ms).cards.at(0).stateText));
    }

    void connectedClientHasNoSessionBar() {
        RecipeCard card;
        card.setSessionState({SessionLifetime::State::Renewed, Time(6s), false, true}, 6000);
        QVERIFY(!card.remainingTimeoutFraction);
        QCOMPARE(card.sessionText, u"session timeout 6 s"_s);
    }

    void narrowPageUsesShortNames() {
        ShownRecipes recipes;
        const auto& button = test::child<QAbstractButton>(recipes.page, "recipe-config");
        recipes.page.setFixedWidth(800);
        QCOMPARE(button.text(), u"Config"_s);
        recipes.page.setFixedWidth(1200);
        QCOMPARE(button.text(), u"Config management"_s);
    }

    void buttonsKeepTheirWidthBesidePanel() {
        ShownRecipes recipes;
        for (const int width : {820, 700, 560}) {
            recipes.page.setFixedWidth(width);
            for (const auto* button : test::child(recipes.page, "recipeHead").findChildren<QAbstractButton*>()) {
                EVENTUALLY_VERIFY(button->mapTo(&recipes.page, button->rect().topRight()).x() < width);
                EVENTUALLY_VERIFY(button->visibleRegion().boundingRect().width() >= button->sizeHint().width());
            }
        }
    }

    void sceneGrowsWithWindow() {
        ShownRecipes recipes;
        recipes.page.resize(1840, 840);
        const auto& canvas = test::child<RecipeCanvas>(recipes.page);
        EVENTUALLY_VERIFY(canvas.width() > 1.4 * canvas.sceneSize().width());
    }

    void herdPanelSwitchesWakeMode() {
        ShownRecipes recipes;
        recipes.execute("recipe lock /lock");
        recipes.after(2s);
        recipes.press("wakeAll");
        QCOMPARE(recipes.submitted.last(), u"recipe lock /lock wake=all"_s);

        const RecipeScene herd = recipes.after(1s);
        QVERIFY(arrowCount(herd, RecipeArrow::Style::Herd) >= 2);

        recipes.press("wakeMany");
        QCOMPARE(recipes.submitted.last(), u"recipe lock /lock clients=50"_s);
        QCOMPARE(recipes.after(3s).overflowMarkers.size(), 1UZ);

        recipes.press("lockRelease");
        QVERIFY2(recipes.after(2s).subtitle.startsWith(u"49 "_s), qPrintable(recipes.after(0ms).subtitle));
    }

    /// A long queue omits some cards, but never the card of the user's own client.
    void longQueueKeepsUserClientVisible() {
        ShownRecipes recipes;
        recipes.execute("recipe lock /lock clients=12");
        recipes.after(2s);
        recipes.execute("client zoe at 1");
        recipes.pass(100ms);
        recipes.execute("client zoe: create -e -s /lock/zoe__lock__ zoe");
        const RecipeScene& scene = recipes.after(1s);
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
        ShownRecipes recipes;
        recipes.page.setFixedSize(size);
        QCoreApplication::processEvents();
        recipes.press("recipe-" + recipe.left(recipe.indexOf(' ')));
        recipes.execute("recipe " + recipe.toStdString() + " clients=20");
        recipes.after(2s);
        recipes.execute(recipe.startsWith("registry") ? "freeze client web-1" : "freeze client ada");
        const RecipeScene scene = recipes.after(8s);
        const QRectF bounds({}, test::child<RecipeCanvas>(recipes.page).sceneSize());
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
        ShownRecipes recipes;
        recipes.press("recipe-election");
        recipes.execute("recipe lock /lock clients=2");
        recipes.press("electionAdd");
        QCOMPARE(recipes.cardsAfter(2s).first(), u"cem: leader"_s);

        recipes.press("electionResign");
        QCOMPARE(recipes.cardsAfter(2s).first(), u"dan: leader"_s);

        recipes.press("electionFreeze");
        const RecipeScene& scene = recipes.after(8s);
        QCOMPARE(scene.cards.front().title, u"eve"_s);
        QVERIFY2(scene.cards.back().stateText.endsWith(u"believes it is the leader."_s),
                 qPrintable(scene.cards.back().stateText));

        recipes.press("recipe-lock");
        QCOMPARE(recipes.cardsAfter(0ms).first(), u"ada: holds the lock"_s);
    }

    /// web-1 and web-2 are the consumers.
    void crashedInstanceStaysRegisteredUntilExpiry() {
        ShownRecipes recipes;
        recipes.press("recipe-registry");
        recipes.press("registryAdd");
        QCOMPARE(recipes.submitted.last(), u"recipe registry /services"_s);
        QCOMPARE(recipes.cardsAfter(2s),
                 (QStringList{u"orders-1: registered"_s, u"orders-2: registered"_s, u"orders-3: registered"_s,
                              u"web-1: Up to date with 3 instance(s)."_s, u"web-2: Up to date with 3 instance(s)."_s}));

        recipes.press("registryCrash");
        QCOMPARE(recipes.cardsAfter(2s).at(2), u"orders-3: crashed, registered"_s);

        recipes.press("registryFreeze");
        QCOMPARE(recipes.submitted.last(), u"freeze client web-2"_s);
        QCOMPARE(recipes.cardsAfter(6s),
                 (QStringList{u"orders-1: registered"_s, u"orders-2: registered"_s,
                              u"web-1: Up to date with 2 instance(s)."_s, u"web-2: Still sees orders-3 as up."_s}));

        recipes.press("registryFreeze");
        QCOMPARE(recipes.cardsAfter(2s).last(), u"web-2: Up to date with 2 instance(s)."_s);
    }

    /// These clients use a registry without running a built-in recipe.
    void detectsExternalRegistry() {
        ShownRecipes recipes;
        recipes.press("recipe-registry");
        recipes.execute("client zoe at 1");
        recipes.execute("client zoe: create /apps");
        recipes.execute("client zoe: create -e /apps/billing");
        recipes.execute("client yan at 2");
        recipes.pass(500ms);
        recipes.execute("client yan: ls -w /apps");
        QCOMPARE(recipes.cardsAfter(500ms),
                 (QStringList{u"billing: registered"_s, u"yan: Up to date with 1 instance(s)."_s}));
        QVERIFY(test::child<QAbstractButton>(recipes.row, "registryAdd").isEnabled());
    }

    void publishesBeforeEarlierValuesArrive() {
        ShownRecipes recipes;
        recipes.press("recipe-config");
        recipes.execute("recipe config /config value=v1");
        recipes.after(0ms);
        recipes.press("configPublish");
        recipes.press("configPublish");
        QCOMPARE(recipes.submitted,
                 (QStringList{u"recipe config /config value=v2"_s, u"recipe config /config value=v3"_s}));
        QVERIFY(recipes.cardsAfter(2s).contains(u"v3: cached by 3 client(s)"_s));
    }

    void showsSkippedConfigValues() {
        ShownRecipes recipes;
        recipes.press("recipe-config");
        recipes.press("configAdd");
        QCOMPARE(recipes.cardsAfter(2s),
                 (QStringList{u"(empty): read, then replaced"_s, u"v1: cached by 3 client(s)"_s, u"bob: up to date"_s,
                              u"cem: up to date"_s, u"dan: up to date"_s}));

        recipes.press("configFreeze");
        recipes.press("configBurst");
        const QStringList cards = recipes.cardsAfter(2s);
        QCOMPARE(cards.mid(2, 2), (QStringList{u"v3: never read"_s, u"v4: cached by 2 client(s)"_s}));
        QCOMPARE(cards.last(), u"dan: still has v1"_s);
    }

    void namesRepeatUnderRecreatedParent() {
        ShownRecipes recipes;
        recipes.press("recipe-names");
        recipes.press("namesTake");
        QCOMPARE(recipes.after(2s).cards.size(), 4UZ);

        recipes.press("namesTake");
        const RecipeScene names = recipes.after(1s);
        QCOMPARE(names.cards.size(), 8UZ);
        QCOMPARE(names.cards.front().title, u"7"_s);

        recipes.press("namesDelete");
        QVERIFY(recipes.after(1s).frames.front().title.contains(u"restarts at 0"_s));

        recipes.press("namesTake");
        const RecipeScene& again = recipes.after(1s);
        QCOMPARE(again.cards.size(), 12UZ);
        QCOMPARE(std::ranges::count(again.cards, RecipeCard::Style::Error, &RecipeCard::style), 8);
    }

    void marksDeletedNames() {
        ShownRecipes recipes;
        recipes.press("recipe-names");
        recipes.execute("client zoe at 1");
        recipes.execute("client zoe: create /names");
        recipes.execute("client zoe: create -s /names/zoe-");
        recipes.execute("client zoe: create -s /names/zoe-");
        recipes.pass(500ms);
        recipes.execute("client zoe: delete /names/zoe-0000000000");
        QCOMPARE(recipes.cardsAfter(500ms), (QStringList{u"1: zoe-0000000001"_s, u"0: deleted"_s}));
    }

    void labelsEmptyValue() {
        ShownRecipes recipes;
        recipes.press("recipe-config");
        recipes.execute("recipe config /config clients=2");
        recipes.after(2s);
        recipes.execute("freeze client bob");
        recipes.execute("recipe config /config value=blue");
        QCOMPARE(recipes.cardsAfter(1s).last(), u"bob: still has (empty)"_s);
    }

    /// The herd effect panel also uses the terms of the displayed recipe.
    void electionUsesLeaderTerminology() {
        ShownRecipes recipes;
        recipes.press("recipe-election");
        recipes.press("electionAdd");
        QVERIFY(recipes.after(2s).resource->note.contains(u"leader"_s));

        recipes.press("wakeAll");
        recipes.after(0ms);
        const auto& panel = test::child(recipes.page, "wakePanel");
        QStringList texts;
        for (const QLabel* each : panel.findChildren<QLabel*>())
            texts << each->text();
        for (const QAbstractButton* each : panel.findChildren<QAbstractButton*>())
            texts << each->text() << each->accessibleDescription() << each->toolTip();
        QVERIFY2(texts.filter(u"leader"_s).size() == 2, qPrintable(texts.join(u'\n')));
        QVERIFY2(texts.filter(u"lock"_s).isEmpty() && texts.filter(u"holder"_s).isEmpty(),
                 qPrintable(texts.join(u'\n')));
    }

    /// New clients cannot connect while the simulation is paused.
    void showsPauseAndOffersResume() {
        ShownRecipes recipes;
        recipes.live.setSpeedSetting({true});
        recipes.press("lockAdd");
        QVERIFY2(recipes.after(0ms).placeholderText.contains(u"4 client(s) still connecting"_s),
                 qPrintable(recipes.after(0ms).placeholderText));

        recipes.press("recipeGoOn");
        QCOMPARE(recipes.resumed, 1);

        recipes.live.setSpeedSetting({});
        QVERIFY(!recipes.after(2s).showsResumeButton);

        recipes.live.setSpeedSetting({true});
        QVERIFY(!recipes.after(0ms).showsResumeButton);

        recipes.press("lockAdd");
        QVERIFY2(recipes.after(0ms).subtitle.contains(u"1 client(s) still connecting"_s),
                 qPrintable(recipes.after(0ms).subtitle));
    }

    void warnsAboutMixedLockLibraries() {
        ShownRecipes recipes;
        recipes.execute("recipe lock /lock clients=2");
        recipes.execute("client zoe at 1");
        recipes.after(2s);
        QVERIFY(!recipes.after(0ms).isSubtitleWarning);
        recipes.execute("client zoe: create -e -s /lock/_c_1-lock- zoe");
        const RecipeScene& scene = recipes.after(500ms);
        QVERIFY(scene.isSubtitleWarning);
        QVERIFY(scene.subtitle.contains(u"are not mutually exclusive"_s));
        QCOMPARE(cardsOf(scene).last(), u"zoe: holds the lock"_s);
    }

    /// The sample code contains the client addresses. If no client port is open, the panel shows a note.
    void sampleCodeUsesOpenPorts() {
        ShownRecipes recipes;
        recipes.press("showCode");
        const auto& note = test::child(recipes.page, "recipeNoPorts");
        QVERIFY(note.isVisible());
        recipes.live.setEndpoints({{NodeId{1}, 4181}});
        QVERIFY(!note.isVisible());
        QVERIFY(test::child<QPlainTextEdit>(recipes.page, "recipeCode").toPlainText().contains(u"127.0.0.1:4181\""_s));
    }

    void selectsAnotherLock() {
        ShownRecipes recipes;
        recipes.execute("recipe lock /lock");
        recipes.execute("client zoe at 1");
        recipes.execute("client zoe: create /jobs");
        recipes.execute("client zoe: create -e -s /jobs/zoe-lock- \"zoe\"");
        recipes.after(3s);
        auto& box = test::child<QComboBox>(recipes.page, "recipePaths");
        QVERIFY(box.isVisible());
        QCOMPARE(box.currentText(), u"/lock"_s);

        box.setCurrentText(u"/jobs"_s);
        emit box.activated(box.currentIndex());
        const RecipeScene& scene = recipes.after(100ms);
        QCOMPARE(scene.cards.front().title, u"zoe"_s);
        QVERIFY(!scene.resource->representsResource);
        QVERIFY(!test::child<QAbstractButton>(recipes.page, "wakeAll").isEnabled());
        QVERIFY(!test::child<QAbstractButton>(recipes.row, "lockRelease").isEnabled());
    }
};

QTEST_MAIN(TestRecipes)

}  // namespace tst_recipes

#include "tst_recipes.moc"
