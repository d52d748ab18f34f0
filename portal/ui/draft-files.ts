/**
 * Stores the files that are attached to a form's draft. They are kept in IndexedDB. All tabs share that database, so
 * each tab uses random keys, which it keeps in `sessionStorage`.
 */
import { clear, del, delMany, get, keys, set } from "idb-keyval";

const PREFIX = "residents.files.";
/** Stored files are deleted after this time, because the browser doesn't tell us when their tab is closed for good. */
const RETENTION_MS = 86_400_000;

/**
 * Runs an IndexedDB operation and ignores its failure, which can happen in a private window or on a full disk. The form
 * then keeps its files only until a reload.
 */
async function ignoreErrors<T>(work: () => Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch {
    return undefined;
  }
}

export async function saveDraftFiles(
  draft: string,
  files: readonly File[],
): Promise<void> {
  if (files.length === 0) return dropDraftFiles(draft);
  const key = sessionStorage.getItem(PREFIX + draft) ?? `${Date.now()} ${Math.random()}`;
  sessionStorage.setItem(PREFIX + draft, key);
  await ignoreErrors(() => set(key, files));
}

export async function loadDraftFiles(draft: string): Promise<File[]> {
  const key = sessionStorage.getItem(PREFIX + draft);
  return (key && (await ignoreErrors(() => get<File[]>(key)))) || [];
}

export const hasDraftFiles = (draft: string): boolean =>
  sessionStorage.getItem(PREFIX + draft) !== null;

export function dropDraftFiles(draft: string): void {
  const key = sessionStorage.getItem(PREFIX + draft);
  sessionStorage.removeItem(PREFIX + draft);
  if (key) void ignoreErrors(() => del(key));
}

export const dropAllFiles = (): void => void ignoreErrors(clear);

/** Deletes the expired files, except those of this tab's drafts. */
export function dropExpiredFiles(): void {
  const ownKeys = Object.values(sessionStorage);
  const isExpired = (key: string): boolean =>
    !ownKeys.includes(key) && Number.parseInt(key, 10) < Date.now() - RETENTION_MS;
  void ignoreErrors(async () => delMany((await keys<string>()).filter(isExpired)));
}
