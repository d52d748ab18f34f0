/** The files of a draft. They lie in IndexedDB, which all tabs share, under a key that only this tab knows. */
import { clear, del, delMany, get, keys, set } from "idb-keyval";

const PREFIX = "residents.files.";
/** Nobody tells us when a tab is closed for good, so its files expire. */
const KEPT_MS = 7 * 86_400_000;

/** A private window or a full disk may refuse. The form still has its files until a reload. */
async function ifPossible<T>(work: () => Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch {
    return undefined;
  }
}

export async function keepFiles(draft: string, files: readonly File[]): Promise<void> {
  if (files.length === 0) return dropFiles(draft);
  const key = sessionStorage.getItem(PREFIX + draft) ?? `${Date.now()} ${Math.random()}`;
  sessionStorage.setItem(PREFIX + draft, key);
  await ifPossible(() => set(key, files));
}

export async function loadFiles(draft: string): Promise<File[]> {
  const key = sessionStorage.getItem(PREFIX + draft);
  return (key && (await ifPossible(() => get<File[]>(key)))) || [];
}

export function dropFiles(draft: string): void {
  const key = sessionStorage.getItem(PREFIX + draft);
  sessionStorage.removeItem(PREFIX + draft);
  if (key) void ifPossible(() => del(key));
}

export const dropAllFiles = (): void => void ifPossible(clear);

export function dropExpiredFiles(): void {
  const isExpired = (key: string): boolean =>
    Number.parseInt(key, 10) < Date.now() - KEPT_MS;
  void ifPossible(async () => delMany((await keys<string>()).filter(isExpired)));
}
