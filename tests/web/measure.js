// Reports the startup time, the frame rate and the memory of the site. The figures inform; they do not gate a change.
//
// usage: tests/web/run measure.js BROWSER MINUTES [SITE]
import {execFileSync} from "node:child_process";
import {setTimeout as sleep} from "node:timers/promises";
import {Tab, serveStatically} from "./browser.js";

const [program, minutes, site = `${process.env.QS_ROOT}/build/site`] = process.argv.slice(2);
const server = await serveStatically(site);
const tab = await Tab.launch(program);

/** Counts the browser frames in which the application paints. Runs in the page. */
async function framesPerSecond(seconds) {
  const {prototype} = CanvasRenderingContext2D;
  const paint = prototype.putImageData;
  const frames = new Set();
  prototype.putImageData = function(...args) {
    requestAnimationFrame(time => frames.add(time));
    paint.apply(this, args);
  };
  await new Promise(resolve => setTimeout(resolve, 1000 * seconds));
  prototype.putImageData = paint;
  return Math.round(frames.size / seconds);
}

/** Returns the resident set size of the largest content process, which includes the browser's own code. */
function residentMegabytes() {
  const lines = execFileSync("ps", ["-ww", "-o", "rss=,args=", "--sid", tab.browser.process().pid]).toString().split("\n");
  return Math.round(Math.max(...lines.filter(line => /--type=renderer|-contentproc/.test(line)).map(parseFloat)) * 1024 / 1e6);
}

async function press(digit) {
  await tab.page.keyboard.down("Control");
  await tab.page.keyboard.press(digit);
  await tab.page.keyboard.up("Control");
}

/** Clicks those of the controls that are enabled, at the pace of a student. */
async function use(...names) {
  for (const name of names) {
    await sleep(4000);
    const [control] = await tab.findAll(name);
    if (control) await tab.page.mouse.click(control.x + 10, control.y + 10);
  }
}

await sleep(3000);  // The browser itself is still starting.
const start = Date.now();
await tab.open(server.url);
console.log(`first frame: ${Date.now() - start} ms`);

await tab.click("start-zab");
for (const [width, height, deviceScaleFactor] of [[1440, 800, 2], [1920, 1080, 1], [1280, 720, 1]]) {
  await tab.page.setViewport({width, height, deviceScaleFactor});
  await sleep(7000);
  await tab.click("largeWrite");
  await sleep(500);
  console.log(`a write at ${width}x${height}, scale ${deviceScaleFactor}: ${await tab.page.evaluate(framesPerSecond, 2)} frames/s`);
}

// In the first half, the student keeps opening lessons. In the second half, one run grows.
const elapsedMinutes = () => (Date.now() - start) / 60_000;
while (elapsedMinutes() < minutes) {
  if (elapsedMinutes() < minutes / 2) {
    await press("1");
    await use("startLesson", "lessonChoice1", ...Array(6).fill("lessonNext"));
    await press("1");
    await use("start-zab", "largeWrite");
  }
  await press("3");
  const openPanel = title => ["mainMenu", /^View$/, /^Panels/, title];
  await use("largeWrite", ...openPanel(/Events$/), "largeCrash", "showSequence", ...openPanel(/Charts$/),
            "largeHeal", "showTopology", "largeWrite");
  await press("4");
  await use("compareStart", /^Partition/, /^Heal/);
  await press("5");
  await use("lockRelease", "lockRelease");
  console.log(`after ${Math.round(elapsedMinutes())} min: ${residentMegabytes()} MB`, ...tab.errors);
}
await tab.close();
await server.stop();
