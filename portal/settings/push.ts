/** Push messages to this browser. */
import { api } from "../api/api.ts";

export const canPush = (): boolean =>
  "serviceWorker" in navigator && "PushManager" in window;

export const subscription = async (): Promise<PushSubscription | null> =>
  (await (
    await navigator.serviceWorker?.getRegistration("/app/")
  )?.pushManager?.getSubscription()) ?? null;

/** @param key in base64url */
function hasKey({ options }: PushSubscription, key: string): boolean {
  const own = String.fromCharCode(
    ...new Uint8Array(options.applicationServerKey ?? new ArrayBuffer(0)),
  );
  return own === atob(key.replaceAll("-", "+").replaceAll("_", "/"));
}

/** @returns false if the person or the browser has refused */
export async function startPush(applicationServerKey: string): Promise<boolean> {
  if (
    Notification.permission !== "granted" &&
    (await Notification.requestPermission()) !== "granted"
  )
    return false;
  const own = await subscription();
  // A browser holds one subscription, and refuses another key while it has it.
  if (own && !hasKey(own, applicationServerKey)) await stopPush();
  const registration = await navigator.serviceWorker.getRegistration("/app/");
  const made = await registration?.pushManager
    .subscribe({ userVisibleOnly: true, applicationServerKey })
    .catch(() => undefined);
  if (!made) return false;
  await api.post("/push-subscriptions", { body: made.toJSON() as object });
  return true;
}

export async function stopPush(): Promise<void> {
  const own = await subscription();
  if (!own) return;
  await own.unsubscribe();
  const { items } = await api.get("/push-subscriptions");
  const known = items.find(({ endpoint }) => endpoint === own.endpoint);
  if (known) await api.delete("/push-subscriptions/{id}", { path: { id: known.id } });
}

/** A subscription works only with the server's key for which it was made. @returns false if the person must turn it on again */
export async function renewPush(): Promise<boolean> {
  const own = await subscription();
  if (!own) return true;
  const { publicKey } = await api.get("/push-subscriptions/key");
  if (!publicKey || hasKey(own, publicKey)) return true;
  const { items } = await api.get("/push-subscriptions");
  // Somebody else has turned it on in this browser.
  if (!items.some(({ endpoint }) => endpoint === own.endpoint)) return true;
  return startPush(publicKey).catch(() => false);
}
