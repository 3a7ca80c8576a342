// Uses the site as a student would, from a plain static server.
//
// usage: tests/web/run [--test-name-pattern=PATTERN] site_test.js BROWSER
import assert from "node:assert/strict";
import {execFileSync} from "node:child_process";
import fs from "node:fs";
import {afterEach, beforeEach, test} from "node:test";
import {deflateSync} from "node:zlib";
import {PNG} from "pngjs";
import {Tab, differenceOf, serveStatically, shareOf, startServer, waitFor} from "./browser.js";

const root = process.env.QS_ROOT;
const site = `${root}/build/site`;
const program = process.argv[2];
let server;
let tab;

beforeEach(async () => {
  server = await serveStatically(site);
  tab = await Tab.launch(program);
});

afterEach(async context => {
  if (!context.passed) await tab.page.screenshot({path: `${program} ${context.name}.png`}).catch(console.warn);
  await tab.close();
  await server.stop();
  assert.deepEqual(tab.errors, []);
});

// Colors of the light theme.
const isLeaderOrange = (red, green, blue) => red > 150 && green > 60 && green < 130 && blue < 30;
const isCorrectGreen = (red, green, blue) => green > red + 60 && green > blue + 15;

/** Returns the horizontal center of the leader's color as a share of the width, or null if there is no leader. */
function leaderPositionIn(image) {
  const share = shareOf(image, isLeaderOrange);
  return share < 0.001 ? null : shareOf(image, (r, g, b, i) => isLeaderOrange(r, g, b) * (i / 4 % image.width)) / share / image.width;
}

const findLeader = () => waitFor("a leader", async () => leaderPositionIn(await tab.pixelsOf("picture")));
const waitForStatus = text => tab.waitUntil(`document.getElementById("status").textContent.includes("${text}")`);

async function answerStep(step, count) {
  await tab.find(new RegExp(`step ${step} of ${count}`));
  assert.equal(shareOf(await tab.pixelsOf("lessonChoice2"), isCorrectGreen), 0);
  await tab.click("lessonChoice2");
  await tab.click(/^(Do it for me|Show solution|Next)$/);
  await tab.find(/^(Correct\.|Not quite\.)/);
  await waitFor("the mark of the correct answer", async () => shareOf(await tab.pixelsOf("lessonColumn"), isCorrectGreen) > 0.001);
  await tab.click("lessonNext");
}

test("the download is at most 12 MB", async () => {
  const build = fs.readdirSync(site).find(name => name.startsWith("app-"));
  const bytes = fs.readdirSync(`${site}/${build}`).reduce((sum, name) => sum + fs.statSync(`${site}/${build}/${name}`).size, 0);
  assert.ok(bytes <= 12e6, `${bytes} bytes`);
});

test("every scenario has the same trace as on the desktop", async () => {
  await tab.open(server.url + "#clusters");
  const names = fs.readdirSync(`${root}/resources/scenarios`).filter(name => name.endsWith(".scenario"));
  const hashes = new Set();
  for (const name of names) {
    const expected = execFileSync(`${root}/build/release/tests/trace_hashes`, [`${root}/resources/scenarios/${name}`]).toString();
    assert.match(expected, /^([0-9a-f]{16} \d{2,}\n)+$/, name);
    assert.equal(await tab.page.evaluate(`application.traceHashes(":/scenarios/${name}")`), expected, name);
    hashes.add(expected);
  }
  assert.ok(hashes.size === names.length && hashes.size > 50);
});

test("a lesson can be finished by mouse, across a reload", async () => {
  await tab.open(server.url);
  await tab.click("startLesson");
  await tab.waitUntil("location.hash === '#what_zookeeper_is_for'");
  await answerStep(1, 4);
  await tab.waitUntil("page.resumeLink === 'what_zookeeper_is_for/2'");
  await tab.reload();
  for (let step = 2; step <= 4; ++step) await answerStep(step, 4);
  await tab.find(/You answered \d of 4 correctly/);
  await tab.waitUntil("page.resumeLink === 'what_zookeeper_is_for/5'");
  await tab.reload();
  await tab.find(/You answered \d of 4 correctly/);
  await tab.page.evaluate("history.back()");
  await tab.find(/Start lesson 2/);
  await tab.open(server.url);
  await tab.find(/Start lesson 2/);
});

test("a run with a crash and a branch can be exported, reloaded and shared", async () => {
  await tab.open(server.url);
  await tab.click("start-zab");
  await tab.find("largeCrash");
  const first = await findLeader();
  await tab.click("largeCrash");
  await waitFor("another leader", async () => Math.abs(await findLeader() - first) > 0.15);
  await tab.find("largeCrash");
  await tab.click("showOptions", /^Branch from here/);
  await tab.find(/^Branch B/);
  const end = await tab.pixelsOf("picture");
  await tab.click(...Array(3).fill("timePrevious"));
  const time = (await tab.find("timeShown")).text;

  await tab.click("mainMenu", /^File$/, "exportView", "exportSave");
  const slide = PNG.sync.read(fs.readFileSync(await tab.download(".png")));
  assert.deepEqual([slide.width, slide.height], [1920, 1080]);
  assert.ok(shareOf(slide, (red, green) => green < 128) > 0.005);

  await tab.click("mainMenu", /^File$/, "copyLink");
  const link = await tab.waitUntil("navigator.clipboard.readText()");
  assert.ok(link.startsWith(server.url + "#run/"), link);
  const moment = await tab.pixelsOf("picture");
  assert.ok(differenceOf(moment, end) > 0.005);
  const expectSameMoment = async () => {
    await tab.find(/^Branch B/);
    await waitFor("the same time", async () => (await tab.find("timeShown")).text === time);
    await waitFor("the same picture", async () => differenceOf(await tab.pixelsOf("picture"), moment) === 0);
  };
  await tab.waitUntil(`page.resumeLink === "${new URL(link).hash.slice(1)}"`);
  await tab.reload();
  await expectSameMoment();

  assert.deepEqual(tab.errors, []);
  await tab.close();
  tab = await Tab.launch(program);
  await tab.open(link);
  await expectSameMoment();
});

test("a homework question can be entered and answered", async () => {
  await tab.open(server.url + "#learn");
  await tab.click("learnSetUpState", "givenZab");
  for (const [node, zxid] of [[1, "8"], [2, "7"], [3, "8"]]) {
    await tab.click(`given-${node}-log`);
    await tab.page.keyboard.type(zxid);
  }
  await tab.click("given-3-down", "givenAnswers");
  await tab.find(/^Depends\. With the gray values, can win, with votes from 1, 2$/);
  await tab.click("givenStart");
  await tab.find(/^Node 3 crashed/);
});

test("the guide downloads a picture when it shows it", async () => {
  const picturesSoFar = "performance.getEntriesByType('resource').filter(each => each.name.includes('/pictures/')).length";
  await tab.open(server.url);
  await tab.click("mainMenu", /^Help$/, /^Guide$/, "SearchField");
  assert.equal(await tab.page.evaluate(picturesSoFar), 0);
  await tab.page.keyboard.type("follow a write and a failover\n");

  const page = await tab.find("guidePage");
  await tab.page.mouse.move(page.x + 10, page.y + 10);
  await waitFor("the picture", async () => {
    await tab.page.mouse.wheel({deltaY: -500});
    return shareOf(await tab.pixelsOf("guidePage"), isLeaderOrange) > 0.001;
  });
});

test("a saved run can be opened again", async () => {
  await tab.open(server.url);
  await tab.click("start-multipaxos", "largeCrash", "mainMenu", /^File$/, /^Save run/);
  const file = await tab.download(".scenario");
  await tab.open(server.url);
  const chooser = tab.page.waitForFileChooser();
  await tab.click("startOpen");
  await (await chooser).accept([file]);
  await tab.find(/^Multi-Paxos$/);
  await tab.find("largeHeal");
});

test("Compare and Recipes work offline, in Chinese and in the dark theme", async () => {
  await tab.open(server.url);
  await tab.click("mainMenu", /^Edit$/, /^Settings/, "settingsTheme");
  for (const key of ["End", "Enter"]) await tab.page.keyboard.press(key);
  await tab.waitUntil("caches.match(page.siteUrl).then(Boolean)");
  await server.stop();
  await tab.open(server.url + "?lang=zh#compare");
  await tab.find(/^分区期间/);
  await tab.click("showDeployments");
  await tab.find(/\bA\b.*\bB\b/);  // The conclusions appear once every cell has been measured.
  await tab.click("showPartition");
  const before = await tab.pixelsOf("metrics");
  assert.ok(shareOf(before, (red, green) => green < 80) > 0.8);
  await tab.click("compareCut");
  await waitFor("the metrics", async () => differenceOf(await tab.pixelsOf("metrics"), before) > 0.005);
  await tab.open(server.url + "#recipes");
  await tab.click("recipeBegin");
  await waitFor("a lock holder", async () => shareOf(await tab.pixelsOf("recipeCanvas"), isCorrectGreen) > 0.001);
});

test("a bad link is explained", async () => {
  await tab.open(server.url + "#run/0.0.1/eJwrzs");
  await tab.find(/link is damaged/);
  await tab.click(/^OK$/, "start-zab");
  await findLeader();
  await tab.page.evaluate("location.hash = 'run/999.0/AAAA'");
  await tab.find(/needs Quorumscope 999\.0/);
  await tab.click(/^OK$/);
  await findLeader();
  await tab.reload();
  await tab.find(/needs Quorumscope 999\.0/);
});

test("a run is kept when the user goes back on the first visit", async () => {
  await tab.open(server.url);
  await tab.click("start-multipaxos", "largeCrash");
  await tab.find("largeHeal");
  await tab.find("largeCrash");
  await tab.page.evaluate("history.back()");
  await tab.click("startContinue1");
  await tab.find(/^Multi-Paxos$/);
  await tab.find("largeHeal");
});

test("a long run keeps its whole history", async () => {
  const text = "ensemble zab replicas=5\nwait 2000s\nview at 1500ms\n";
  await tab.open(`${server.url}#run/0/${deflateSync(text).toString("base64url")}`);
  await tab.find(/^1\.500 s/);
  await tab.click("mainMenu", /^File$/, "saveRecording");
  const report = execFileSync(`${root}/build/release/bin/quorumscope-sim`, ["history", "check", await tab.download(".qsrec")]);
  assert.match(report.toString(), /\nok: \d{6,} records/);
});

test("menus, lists and detached panels work", async () => {
  await tab.page.setViewport({width: 1366, height: 630});
  await tab.open(server.url + "#explore");
  await tab.click("mainMenu", /^View$/, /^Panels/);
  await tab.find(/1 +Znodes/);
  await waitFor("the menus to close", async () => {
    await tab.page.keyboard.press("Escape");
    return (await tab.findAll("QMenu")).length === 0;
  });
  const rows = await tab.find("znodeTree");
  await tab.page.mouse.click(rows.x + 60, rows.y + 35);
  await tab.click("znodeEdit");
  const [tree, editor, caption] = [await tab.find("znodeTree"), await tab.find("znodeData"), await tab.find("sentenceBar")];
  assert.ok(editor.y + 20 < caption.y);
  await tab.page.mouse.click(tree.x + 60, tree.y + 35, {button: "right"});
  await tab.click("znodeCopyPath", "showOptions", "panelWindow");
  await waitFor("a window", async () => (await tab.find("panel_znodes")).width === 640);
  await tab.open(server.url + "#exercise_paxos_adopt_value");
  await tab.find(/^Paxos without "Adopted value"/);
  await tab.click("mainMenu", /^File$/, "exportView", "exportFormat");
  for (const key of ["ArrowDown", "Enter"]) await tab.page.keyboard.press(key);
  await tab.click("exportSave");
  await tab.download(".svg");
});

test("a frame and plain HTTP are explained, and a trainer's HTTPS server works", async () => {
  await tab.page.goto(server.url + "licenses/");
  await tab.page.evaluate("document.body.innerHTML = '<iframe src=..></iframe>'");
  await tab.waitUntil("frames[0].document.body.innerText.includes('Open it in a new tab')");
  await tab.visit(server.url.replace("localhost", "classroom.test"));
  await waitForStatus("https://");

  await Promise.all([tab.close(), server.stop()]);
  server = await startServer(`${site}/serve.py`, "--lan", "--port", "0");
  tab = await Tab.launch(program, {acceptInsecureCerts: true});
  await tab.open(`http://classroom.test:${server.port}/#explore`);
  await findLeader();
});

// A new run creates /hello within its first second.
const waitForExampleTree = () => waitFor("the first second", async () => parseFloat((await tab.findAll("timeShown"))[0].text) >= 1);

const selectZnode = async () => {
  const rows = await tab.find("znodeTree");
  await tab.page.mouse.click(rows.x + 60, rows.y + 35);
  return rows;
};

const openZnodeMenu = async () => {
  const rows = await selectZnode();
  await tab.page.mouse.click(rows.x + 60, rows.y + 35, {button: "right"});
};

test("every dialog can be typed into without a click", async () => {
  await tab.open(server.url + "#explore");
  await waitForExampleTree();
  await tab.click("showOptions", /^Branch from here/);

  // Each row has the clicks that open a dialog, the control that must have the focus, and whether that is a text field.
  const dialogs = [
    [["mainMenu", /^File$/, /^New ensemble/], "newVoters"],
    [["mainMenu", /^File$/, "setUpState"], "given-1-log", true],
    [["mainMenu", /^File$/, "exportView"], "exportSave"],
    [["mainMenu", /^Edit$/, /^Settings/], /^Close$/],
    [["mainMenu", /^Ensemble$/, "transportRunUntil"], "untilWhat"],
    [["mainMenu", /^Ensemble$/, "addCaption"], "QLineEdit", true],
    [["mainMenu", /^Help$/, /^Keyboard shortcuts/], "shortcutSearch", true],
    [["mainMenu", /^Help$/, /^About/], /^OK$/],
    [["timeBranch", /^Rename/], "QLineEdit", true],
    [["timeBranch", /^Delete/], /^Cancel$/],
    [[openZnodeMenu, "znodeCreate"], "newZnodeName", true],
    [[openZnodeMenu, "znodeDelete"], /^Cancel$/],
    [[openZnodeMenu, "znodeAcl"], "aclEntries"],
    [[openZnodeMenu, "znodeAcl", "aclAdd"], "aclUser", true],
    [[openZnodeMenu, "znodeAcl", "aclSignIn"], "signInUser", true],
  ];
  for (const [steps, control, takesText] of dialogs) {
    for (const step of steps) await (step instanceof Function ? step() : tab.click(step));
    await tab.findFocused(control);
    if (takesText) {
      await tab.page.keyboard.type("test");
      await waitFor(`the text in ${control}`, async () => (await tab.findFocused(control)).text === "test");
      for (let count = 0; count < "test".length; ++count) await tab.page.keyboard.press("Backspace");
    }
    await waitFor("the dialogs to close", async () => {
      await tab.page.keyboard.press("Escape");
      return !(await tab.controls()).some(each => /Dialog|MessageBox/.test(each.type));
    });
  }

  await tab.click("timeBranch", /^Delete/);
  await tab.findFocused(/^Cancel$/);
  await tab.page.keyboard.press("Enter");
  await waitFor("the question to close", async () => (await tab.findAll("deleteBranch")).length === 0);
  await tab.click("timeBranch", /^A\b/);
  await tab.find(/^Branch A/);
});

test("typing does not change the read-only editor", async () => {
  await tab.open(server.url + "#explore");
  await waitForExampleTree();
  await selectZnode();
  await tab.click("znodeEdit", "largeWrite");
  await waitFor("the new value", async () => (await tab.find("znodeData")).text === "b");
  await tab.click("timePrevious");
  await tab.find("timeLive");
  await tab.click("znodeData");
  const before = (await tab.findFocused("znodeData")).text;

  await tab.page.keyboard.type("test");
  await tab.page.keyboard.sendCharacter("试");
  await tab.find("timeLive");
  assert.equal((await tab.findFocused("znodeData")).text, before);
});

test("a new language applies after a restart", async () => {
  await tab.open(server.url + "?lang=en#explore");
  await tab.click("mainMenu", /^Edit$/, /^Settings/, "settingsLanguage");
  for (const key of ["End", "Enter"]) await tab.page.keyboard.press(key);
  await tab.click("settingsRestart");
  await tab.find(/^写入/);
});
