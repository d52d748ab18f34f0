/**
 * The service worker. It shows push notifications, and caches the portal's own files so that the portal opens offline.
 * API responses are never cached.
 */
declare const self: ServiceWorkerGlobalScope;

const CACHE_NAME = "portal";
const START_URL = "/app/";

self.addEventListener("install", (event) => {
  // Cache the start page now, because the first visit loaded it without this worker. The page's other files are already
  // in the browser's HTTP cache.
  event.waitUntil(fetchWithCacheFallback(new Request(START_URL), START_URL));
  void self.skipWaiting();
});

self.addEventListener("fetch", (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (origin !== self.location.origin) return;
  if (request.mode === "navigate")
    event.respondWith(fetchWithCacheFallback(request, START_URL));
  else if (pathname.startsWith("/app/assets/"))
    event.respondWith(fetchWithCacheFallback(request, pathname));
});

self.addEventListener("push", (event) => {
  const { id, title, body, link } = event.data?.json() ?? {};
  event.waitUntil(
    self.registration.showNotification(title ?? "Residents", {
      body,
      tag: id,
      icon: "/app/assets/icon-192.png",
      data: link ?? START_URL,
    }),
  );
});

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(self.clients.openWindow(event.notification.data));
});

async function fetchWithCacheFallback(request: Request, key: string): Promise<Response> {
  const cache = await caches.open(CACHE_NAME);
  const cachedResponse = await cache.match(key);
  const response = await fetch(request).catch(() => undefined);
  if (!response?.ok) return cachedResponse ?? response ?? Response.error();
  // If the start page has changed, a new build was deployed, so the cached files of the old build are deleted.
  if (
    key === START_URL &&
    cachedResponse &&
    (await cachedResponse.text()) !== (await response.clone().text())
  )
    await Promise.all((await cache.keys()).map((oldRequest) => cache.delete(oldRequest)));
  await cache.put(key, response.clone());
  return response;
}

export {};
