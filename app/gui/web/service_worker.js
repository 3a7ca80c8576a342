// Lets the site work offline, and adds the headers without which browsers do not allow threads. A static host usually
// cannot send them. page.js fills the cache.
"use strict";

const NetworkTimeoutMs = 3000;

async function load(request) {
  const cached = await caches.match(request, {ignoreSearch: true, ignoreVary: true}).catch(() => undefined);
  if (!cached) return fetch(request);
  // Only the pages can change. The other files are in a directory that is named after their contents.
  if (request.url.startsWith(registration.scope + "app-")) return cached;
  const timeout = new Promise(resolve => setTimeout(resolve, NetworkTimeoutMs, cached));
  const fresh = fetch(request.url, {cache: "no-cache", redirect: "manual"});
  return Promise.race([fresh.then(response => response.status < 500 ? response : cached, () => cached), timeout]);
}

function isolate(response) {
  if (response.status === 0) return response;  // A redirect cannot be changed.
  const headers = new Headers(response.headers);
  headers.set("Cross-Origin-Opener-Policy", "same-origin");
  headers.set("Cross-Origin-Embedder-Policy", "require-corp");
  return new Response(response.body, {status: response.status, headers});
}

// Other pages in the same directory are left alone, because the headers would block the content that they embed.
function isOurs(url) {
  return url.startsWith(registration.scope) &&
         /^(app-\w+\/.*|(index|about)\.html|)([?#]|$)/.test(url.slice(registration.scope.length));
}

addEventListener("install", () => skipWaiting());
addEventListener("fetch", event => {
  if (isOurs(event.request.url)) event.respondWith(load(event.request).then(isolate));
});
