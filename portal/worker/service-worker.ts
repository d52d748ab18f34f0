/** Shows push messages, and keeps the portal's own files, so that it opens without a connection. Answers of the API are never stored. */
declare const self: ServiceWorkerGlobalScope;

const CACHE = "portal";
const START = "/app/";

self.addEventListener("install", (event) => {
  // The first visit has loaded the page without this worker. Its other files are in the browser's cache.
  event.waitUntil(fetchOrKept(new Request(START), START));
  void self.skipWaiting();
});

self.addEventListener("fetch", (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (origin !== self.location.origin) return;
  if (request.mode === "navigate") event.respondWith(fetchOrKept(request, START));
  else if (pathname.startsWith("/app/assets/"))
    event.respondWith(fetchOrKept(request, pathname));
});

self.addEventListener("push", (event) => {
  const { id, title, body, link } = event.data?.json() ?? {};
  event.waitUntil(
    self.registration.showNotification(title ?? "Residents", {
      body,
      tag: id,
      icon: "/app/assets/icon-192.png",
      data: link ?? START,
    }),
  );
});

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(self.clients.openWindow(event.notification.data));
});

async function fetchOrKept(request: Request, key: string): Promise<Response> {
  const cache = await caches.open(CACHE);
  const kept = await cache.match(key);
  const response = await fetch(request).catch(() => undefined);
  if (!response?.ok) return kept ?? response ?? Response.error();
  // Another start page means another build, which needs none of the kept files.
  if (key === START && kept && (await kept.text()) !== (await response.clone().text()))
    await Promise.all((await cache.keys()).map((old) => cache.delete(old)));
  await cache.put(key, response.clone());
  return response;
}

export {};
