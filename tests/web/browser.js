// Drives the site in Chromium or Firefox with real mouse and key events.
import assert from "node:assert/strict";
import {execFileSync, spawn} from "node:child_process";
import {once} from "node:events";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import {setTimeout as sleep} from "node:timers/promises";
import {PNG} from "pngjs";
import puppeteer from "puppeteer-core";

const TimeoutMs = Number(process.env.QS_WEB_TIMEOUT_MS ?? 120_000);

/** Returns the first result of `probe` that is not false. Exceptions count as false, because the page may be loading. */
export async function waitFor(what, probe) {
  let failure = "";
  for (const deadline = Date.now() + TimeoutMs; Date.now() < deadline; await sleep(100)) {
    try {
      const result = await probe();
      if (result) return result;
    } catch (error) {
      failure = error.message;
    }
  }
  assert.fail(`timed out waiting for ${what} ${failure}`);
}

/** Runs a Python server that prints its port. */
export async function startServer(...args) {
  const server = spawn("python3", ["-u", ...args], {stdio: ["ignore", "pipe", "ignore"]});
  let output = "";
  server.stdout.on("data", data => output += data);
  const [, port] = await waitFor("the server", () => /:(\d+)\//.exec(output));
  return {port, stop: () => server.kill() && once(server, "exit")};
}

/** Serves the site from a subdirectory and without special headers, as GitHub Pages does. */
export async function serveStatically(site) {
  const server = await startServer("-m", "http.server", "0", "--bind", "127.0.0.1", "--directory", path.dirname(site));
  return {...server, url: `http://localhost:${server.port}/${path.basename(site)}/`};
}

/** Returns the share of an image's pixels for which `test(red, green, blue, offset)` is true. */
export function shareOf({data}, test) {
  let count = 0;
  for (let i = 0; i < data.length; i += 4) count += test(data[i], data[i + 1], data[i + 2], i);
  return 4 * count / data.length;
}

export function differenceOf(first, second) {
  assert.deepEqual([first.width, first.height], [second.width, second.height]);
  return shareOf(first, (red, green, blue, i) => [red, green, blue].some((value, j) => Math.abs(value - second.data[i + j]) > 16));
}

export class Tab {
  /** Starts a browser with a new profile, in which the host classroom.test is this computer. */
  static async launch(program, options = {}) {
    const tab = new Tab();
    const isFirefox = program.startsWith("firefox");
    tab.downloads = fs.mkdtempSync(path.join(os.tmpdir(), "quorumscope-web-"));
    tab.browser = await puppeteer.launch({
      browser: isFirefox ? "firefox" : "chrome",
      executablePath: execFileSync("which", [program]).toString().trim(),
      args: isFirefox ? [] : ["--disable-gpu", "--host-resolver-rules=MAP classroom.test 127.0.0.1",
                              ...process.getuid() === 0 ? ["--no-sandbox"] : []],
      extraPrefsFirefox: {"browser.download.folderList": 2, "browser.download.dir": tab.downloads,
                          "browser.download.alwaysOpenPanel": false, "dom.events.testing.asyncClipboard": true,
                          "network.dns.localDomains": "classroom.test"},
      downloadBehavior: isFirefox ? undefined : {policy: "allow", downloadPath: tab.downloads},
      defaultViewport: {width: 1280, height: 720},
      ...options,
    });
    if (!isFirefox) {
      const session = await tab.browser.target().createCDPSession();
      await session.send("Browser.grantPermissions", {permissions: ["clipboardReadWrite", "clipboardSanitizedWrite"]});
    }
    tab.page = await tab.browser.newPage();
    tab.errors = [];
    tab.page.on("pageerror", error => tab.errors.push(error.message));
    return tab;
  }

  async close() {
    await this.browser.close();
    fs.rmSync(this.downloads, {recursive: true});
  }

  /** Navigates without waiting, because the page reloads itself on the first visit. */
  async visit(url) {
    await this.page.goto("about:blank");
    await this.page.evaluate(target => void setTimeout(() => location.assign(target)), url);
  }

  async open(url) {
    await this.visit(url);
    await this.waitForFirstFrame();
  }

  async reload() {
    await this.page.evaluate("performance.clearMarks(); setTimeout(() => location.reload())");
    await this.waitForFirstFrame();
  }

  waitForFirstFrame() { return this.waitUntil("performance.getEntriesByName('first frame').length"); }

  waitUntil(expression) { return waitFor(expression, () => this.page.evaluate(expression)); }

  async controls() { return JSON.parse(await this.page.evaluate("JSON.stringify(application.visibleControls())")); }

  /** Waits until a control that findAll() returns for `key` has the keyboard focus. */
  findFocused(key) {
    return waitFor(`the focus in ${key}`, async () => {
      const found = (await this.findAll(key)).find(each => each.hasFocus);
      assert.ok(found, `instead of ${JSON.stringify((await this.controls()).find(each => each.hasFocus))}`);
      return found;
    });
  }

  /** Returns the enabled controls with this object name or class name, or with a text that matches this pattern. */
  async findAll(key) {
    const all = await this.controls();
    return all.filter(each => key.test?.(each.text) ?? [each.name, each.type.replace(/^.*::/, "")].includes(key))
        .sort((a, b) => a.y - b.y || a.x - b.x);
  }

  /** Waits for a control to appear and to stop moving. */
  find(key) {
    let previous;
    return waitFor(key, async () => {
      const [before, [found]] = [previous, await this.findAll(key)];
      previous = JSON.stringify(found);
      return previous === before && found;
    });
  }

  async click(...keys) {
    for (const key of keys) {
      const {x, y, width, height} = await this.find(key);
      await this.page.mouse.click(Math.round(x + width / 2), Math.round(y + height / 2));
    }
  }

  async pixelsOf(key) {
    const {x, y, width, height} = await this.find(key);
    const out = new PNG({width, height});
    PNG.bitblt(PNG.sync.read(Buffer.from(await this.page.screenshot())), out, x, y, width, height);
    return out;
  }

  /** Waits for a download, and returns its path. */
  download(extension) {
    return waitFor(`a ${extension} file`, () => {
      const files = fs.readdirSync(this.downloads).map(name => path.join(this.downloads, name));
      return !files.some(file => /\.(part|crdownload)$/.test(file)) &&
             files.find(file => file.endsWith(extension) && fs.statSync(file).size > 0);
    });
  }
}
