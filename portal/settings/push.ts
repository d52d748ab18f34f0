/** Push messages to this browser. */
import { api } from "../api/api.ts";

export const canPush = (): boolean =>
  "serviceWorker" in navigator && "PushManager" in window;

export const subscription = async (): Promise<PushSubscription | null> =>
  (await (
    await navigator.serviceWorker?.getRegistration("/app/")
  )?.pushManager?.getSubscription()) ?? null;

/** @returns false if the person or the browser has refused */
export async function startPush(applicationServerKey: string): Promise<boolean> {
  if ((await Notification.requestPermission()) !== "granted") return false;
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
