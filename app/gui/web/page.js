// Loads the application, and gives it what only JavaScript can reach: the address, the history, uploads and downloads.
// main.cpp and browser_window.cpp use the global `page`.
"use strict";

const Texts = {
  downloading: ["Downloading. Later visits start faster.", "正在下载。下次访问会更快。"],
  starting: ["Starting...", "正在启动……"],
  oldBrowser: ["This browser is too old, or WebAssembly is turned off. Use a current version of Chrome, Edge or Firefox.",
               "此浏览器版本过旧，或已停用 WebAssembly。请使用最新版的 Chrome、Edge 或 Firefox。"],
  insecure: ["Quorumscope needs threads, which browsers allow only on https:// addresses and on localhost. " +
             "Ask the owner of this site for an https:// address.",
             "Quorumscope 需要线程，而浏览器只允许 https:// 地址和 localhost 使用线程。请向网站所有者索取 https:// 地址。"],
  framed: ["Quorumscope cannot run inside another page.", "Quorumscope 无法在其他页面内运行。"],
  noWorker: ["This browser has blocked the service worker that Quorumscope needs. " +
             "Allow this site to store data, or use a window that is not private.",
             "浏览器阻止了 Quorumscope 所需的 Service Worker。请允许此网站存储数据，或使用非隐私窗口。"],
  notLoaded: ["Quorumscope could not be downloaded. Check your connection, and reload the page.",
              "无法下载 Quorumscope。请检查网络连接，然后刷新页面。"],
  crashed: ["Quorumscope has stopped, because it ran out of memory or encountered an internal error. Your lesson progress is saved.",
            "Quorumscope 因内存不足或内部错误已停止。课程进度已保存。"],
  largeFile: ["This file is larger than 128 MB. Open it in the desktop application.", "此文件大于 128 MB。请在桌面版中打开。"],
  notCopied: ["The browser has blocked the clipboard, so nothing was copied. Copy this text yourself:",
              "浏览器阻止了对剪贴板的访问，因此没有复制任何内容。请手动复制以下文本："],
  newTab: ["Open it in a new tab", "在新标签页中打开"],
  restart: ["Start again", "重新开始"],
};
const MaxUploadBytes = 128 << 20;
const MaxLessonBytes = 1 << 20;
const MaxStoredChars = 2_000_000;  // This leaves room for the settings in localStorage.
const NoSpaceErrno = 51;

const buildUrl = new URL(".", document.currentScript.src).href;
const wantedLanguage = new URLSearchParams(location.search).get("lang");
const cover = document.getElementById("cover");
const progress = document.querySelector("progress");
let application;  // The Emscripten module.
let shown = {};   // The last argument of page.update().
let isEntryOpen = false;  // False if the user has gone to a history entry that the application has not opened.

document.documentElement.lang = (wantedLanguage ?? navigator.language).startsWith("zh") ? "zh" : "en";

function translated([english, chinese]) {
  return document.documentElement.lang.startsWith("zh") ? chinese : english;
}

function showStatus(status, action, link) {
  cover.hidden = false;
  progress.hidden = status !== Texts.downloading && status !== Texts.starting;
  document.getElementById("status").textContent = translated(status);
  if (action) Object.assign(document.getElementById("action"), link, {textContent: translated(action)});
}

function showCrash() {
  showStatus(Texts.crashed, Texts.restart, {href: page.siteUrl + location.search});
}

// Storage can be blocked or full. The application then works, but remembers less.
function withStorage(work) {
  try {
    return work();
  } catch (error) {
    console.warn(error);
  }
}

// Returns false if there is no room.
function store(key, text) {
  if (Object.values(localStorage).join("").length + text.length > MaxStoredChars) return false;
  localStorage.setItem(key, text);
  return true;
}

function download(name, bytes) {
  const href = URL.createObjectURL(new Blob([bytes], {type: "application/octet-stream"}));
  Object.assign(document.createElement("a"), {href, download: name}).click();
  setTimeout(URL.revokeObjectURL, 60_000, href);
}

globalThis.page = {
  siteUrl: new URL(".", location).href,
  language: wantedLanguage ? document.documentElement.lang.replace("zh", "zh_CN") : "",
  get address() { return location.hash.slice(1); },
  get resumeLink() { return history.state?.resumeLink ?? ""; },

  showApplication() {
    document.querySelector("#screen > div").shadowRoot.append(document.getElementById("frames").content);
    requestAnimationFrame(() => {
      cover.hidden = true;
      performance.mark("first frame");
    });
    addEventListener("popstate", () => {
      isEntryOpen = false;
      application.navigate(page.address, page.resumeLink);
    });
    addEventListener("pagehide", () => application.keepRun());
  },

  update(state) {
    // The address of a link that could not be opened stays until the user moves on, so that a reload tries it again.
    if (state.address !== (shown.address ?? state.address)) {
      page.useHistoryEntry(!isEntryOpen);
      history.replaceState(history.state, "", location.pathname + location.search + (state.address && "#" + state.address));
    }
    if (isEntryOpen && state.resumeLink !== page.resumeLink) history.replaceState({resumeLink: state.resumeLink}, "");
    if (state.isPresenting && !shown.isPresenting) document.documentElement.requestFullscreen?.().catch(console.warn);
    if (!state.isPresenting && document.fullscreenElement) document.exitFullscreen();
    if (state.title !== shown.title) document.title = state.title;
    if (state.language !== shown.language) document.documentElement.lang = state.language;
    document.documentElement.style.colorScheme = state.isDark ? "dark" : "light";
    // Qt leaves the keyboard focus nowhere when it hides a submenu.
    if (cover.hidden && document.activeElement === document.body) document.querySelector("body > input").focus();
    shown = state;
  },

  // The language of the address would override the one that the user has just selected.
  restart() {
    const url = new URL(location);
    url.searchParams.delete("lang");
    history.replaceState(history.state, "", url);
    location.reload();
  },

  useHistoryEntry(isNew) {
    if (isNew) history.pushState(null, "");
    isEntryOpen = true;
  },

  // The application's files are in memory. It completes every save by renaming a temporary file. A file that appears
  // in the current directory is downloaded, and one in `keptFolder` is copied to localStorage.
  connectFiles(files, keptFolder) {
    for (const folder of ["/downloads", "/uploads", keptFolder]) files.mkdirTree(folder);
    files.chdir("/downloads");
    const restore = (path, text) => text && path.startsWith(keptFolder) && files.writeFile(path, text);
    withStorage(() => Object.entries(localStorage).forEach(entry => restore(...entry)));
    addEventListener("storage", event => restore(event.key, event.newValue));  // Another tab has kept a run.

    const {rename, stat, unlink} = files;
    files.rename = (from, to) => {
      if (to.startsWith(keptFolder) && !withStorage(() => store(to, files.readFile(from, {encoding: "utf8"}))))
        throw new files.ErrnoError(NoSpaceErrno);
      rename(from, to);
      const {path, node} = files.lookupPath(to);
      if (!path.startsWith("/downloads/")) return;
      download(node.name, files.readFile(path));
      files.truncate(path, 0);
    };
    // Emscripten implements fstat() with the path of the open file, which fails once that file is unlinked.
    files.stat = (file, ...rest) => file.node_ops?.getattr(file) ?? stat(file, ...rest);
    files.unlink = path => {
      unlink(path);
      for (const stream of files.streams)
        if (stream?.path === path) stream.path = stream.node;
      withStorage(() => localStorage.removeItem(path));
    };
  },

  upload() {
    const input = Object.assign(document.createElement("input"), {type: "file"});
    input.onchange = async () => {
      const [file] = input.files;
      if (file.size > MaxUploadBytes) return alert(translated(Texts.largeFile));
      const bytes = new Uint8Array(await file.arrayBuffer());
      // A recording stays readable while it is open. A lesson is small, and is read again for each step back.
      for (const [name, node] of Object.entries(application.FS.lookupPath("/uploads").node.contents))
        if (name === file.name || node.usedBytes > MaxLessonBytes) application.FS.unlink("/uploads/" + name);
      application.FS.writeFile("/uploads/" + file.name, bytes, {canOwn: true});
      application.finishUpload("/uploads/" + file.name);
    };
    input.click();
  },
};

// Qt does not wait for the clipboard, so the application reports a copy even if the browser then refuses it.
function offerUncopiedText(method, textOf) {
  const write = navigator.clipboard?.[method]?.bind(navigator.clipboard);
  if (!write) return;
  navigator.clipboard[method] = data => write(data).catch(async error => {
    const text = await textOf(data);
    if (text) prompt(translated(Texts.notCopied), text);
    throw error;
  });
}
offerUncopiedText("writeText", text => text);
offerUncopiedText("write", async ([item]) => item.types.includes("text/plain") && (await item.getType("text/plain")).text());

// Reloading, zooming and the browser's own function keys work as on any page.
addEventListener("keydown", event => {
  const keys = event.ctrlKey || event.metaKey ? ["r", "R", "+", "=", "-", "0", "F5"] : event.shiftKey ? [] : ["F5", "F11", "F12"];
  if (keys.includes(event.key)) event.stopImmediatePropagation();
}, {capture: true});
// The back/forward cache can restore the page as it was before enableThreads() reloaded it.
addEventListener("pageshow", event => event.persisted && location.reload());
addEventListener("beforeunload", event => shown.hasUnsavedWork && event.preventDefault());
addEventListener("fullscreenchange", () => document.fullscreenElement || application.leavePresenterMode());

// Returns true if threads are available. Otherwise, reloads the page through the service worker, or says why not.
async function enableThreads() {
  const registered = navigator.serviceWorker?.register("service_worker.js").catch(console.warn);
  const hasReloaded = history.state?.hasReloaded;
  history.replaceState({resumeLink: page.resumeLink}, "");
  if (crossOriginIsolated) return true;
  if (window !== top) return showStatus(Texts.framed, Texts.newTab, {href: location.href, target: "_blank"});
  if (!isSecureContext || location.protocol === "file:") return showStatus(Texts.insecure);
  if (hasReloaded || navigator.serviceWorker?.controller || !await registered) return showStatus(Texts.noWorker);
  await navigator.serviceWorker.ready;
  history.replaceState({resumeLink: page.resumeLink, hasReloaded: true}, "");
  location.reload();
}

// The module is compressed in advance, because many static hosts would not compress it.
function compile(response) {
  if (!response.ok) throw new Error(`${response.url}: status ${response.status}`);
  const count = new TransformStream({
    transform(chunk, controller) {
      progress.value += chunk.length;
      controller.enqueue(chunk);
    },
  });
  const body = response.body.pipeThrough(count).pipeThrough(new DecompressionStream("gzip"));
  return WebAssembly.compileStreaming(new Response(body, {headers: {"Content-Type": "application/wasm"}}));
}

// The page is stored last, and older builds are deleted after that, so the cache always has a complete build.
async function storeForOffline(wasm) {
  const cache = await caches.open(buildUrl);
  if (await cache.match(page.siteUrl)) return wasm.body.cancel();
  await cache.put(buildUrl + "quorumscope.wasmz", wasm);
  await cache.addAll(["page.js", "quorumscope.js", "quorumscope.svg"].map(name => buildUrl + name));
  const html = await fetch("index.html", {cache: "no-cache"});
  if (!(await html.clone().text()).includes(buildUrl.slice(page.siteUrl.length))) return;  // There is a newer build.
  await cache.add("about.html");
  await cache.put("index.html", html.clone());
  await cache.put(page.siteUrl, html);
  for (const name of await caches.keys())
    if (name.startsWith(page.siteUrl + "app-") && name !== buildUrl) await caches.delete(name);
}

async function start() {
  if (!globalThis.WebAssembly?.Exception || !globalThis.DecompressionStream) return showStatus(Texts.oldBrowser);
  if (!await enableThreads()) return;
  showStatus(Texts.downloading);
  const script = new Promise((onload, onerror) => document.head.append(
      Object.assign(document.createElement("script"), {src: buildUrl + "quorumscope.js", onload, onerror})));
  const response = await fetch(buildUrl + "quorumscope.wasmz");
  const [module] = await Promise.all([compile(response.clone()), script]);
  showStatus(Texts.starting);
  addEventListener("error", ({error}) => {
    if ([WebAssembly.RuntimeError, WebAssembly.Exception, RangeError].some(type => error instanceof type)) showCrash();
  });
  application = await quorumscope_entry({
    qtContainerElements: [document.getElementById("screen")],
    onAbort: showCrash,
    instantiateWasm(imports, done) {
      WebAssembly.instantiate(module, imports).then(instance => done(instance, module), showCrash);
      return {};
    },
  });
  storeForOffline(response).catch(console.warn);
}

start().catch(error => {
  console.error(error);
  showStatus(error instanceof WebAssembly.CompileError ? Texts.oldBrowser : Texts.notLoaded);
});
