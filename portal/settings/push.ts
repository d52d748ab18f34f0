/** Turns push notifications on and off for this browser. */
import { api } from "../api/api.ts";

export const canPush = (): boolean =>
  "serviceWorker" in navigator && "PushManager" in window;

export const getSubscription = async (): Promise<PushSubscription | null> =>
  (await (
    await navigator.serviceWorker?.getRegistration("/app/")
  )?.pushManager?.getSubscription()) ?? null;

/**
 * Returns whether the subscription was created for this public key of the server.
 * @param key the key in base64url
 */
function hasKey({ options }: PushSubscription, key: string): boolean {
  const subscribedKey = String.fromCharCode(
    ...new Uint8Array(options.applicationServerKey ?? new ArrayBuffer(0)),
  );
  return subscribedKey === atob(key.replaceAll("-", "+").replaceAll("_", "/"));
}

/** Subscribes this browser to push notifications. Returns false if the user or the browser denies it. */
export async function startPush(applicationServerKey: string): Promise<boolean> {
  if (
    Notification.permission !== "granted" &&
    (await Notification.requestPermission()) !== "granted"
  )
    return false;
  const oldSubscription = await getSubscription();
  // A browser holds only one subscription, so one that was made for another server key must be removed first.
  if (oldSubscription && !hasKey(oldSubscription, applicationServerKey)) await stopPush();
  const registration = await navigator.serviceWorker.getRegistration("/app/");
  const newSubscription = await registration?.pushManager
    .subscribe({ userVisibleOnly: true, applicationServerKey })
    .catch(() => undefined);
  if (!newSubscription) return false;
  await api.post("/push-subscriptions", { body: newSubscription.toJSON() as object });
  return true;
}

export async function stopPush(): Promise<void> {
  const subscription = await getSubscription();
  if (!subscription) return;
  await subscription.unsubscribe();
  const { items } = await api.get("/push-subscriptions");
  const storedSubscription = items.find(
    ({ endpoint }) => endpoint === subscription.endpoint,
  );
  if (storedSubscription)
    await api.delete("/push-subscriptions/{id}", { path: { id: storedSubscription.id } });
}

/**
 * Subscribes again if the server's key has changed, because a subscription works only with the key for which it was
 * created. Returns false if that fails, so that the user has to turn push notifications on again.
 */
export async function renewPush(): Promise<boolean> {
  const subscription = await getSubscription();
  if (!subscription) return true;
  const { publicKey } = await api.get("/push-subscriptions/key");
  if (!publicKey || hasKey(subscription, publicKey)) return true;
  const { items } = await api.get("/push-subscriptions");
  // The subscription isn't among this user's, so another user has turned push on in this browser. Leave it alone.
  if (!items.some(({ endpoint }) => endpoint === subscription.endpoint)) return true;
  return startPush(publicKey).catch(() => false);
}
