/** What people have typed but not sent. It stays in this tab through a reload, a lost connection and a new login. */
import { dropAllFiles, dropExpiredFiles, dropFiles } from "./draft-files.ts";
import type { Edits } from "./edits.ts";

const PREFIX = "residents.draft.";
/** Before the key of a field, it names the value that the person has replaced. */
const BASE = "~";

export function keepDraft(name: string, edits: Edits): void {
  const pairs = [...edits].flatMap(([key, { value, base }]) => [
    [key, value],
    [BASE + key, base],
  ]);
  if (pairs.length === 0) sessionStorage.removeItem(PREFIX + name);
  else sessionStorage.setItem(PREFIX + name, String(new URLSearchParams(pairs)));
}

export function loadDraft(name: string): Edits {
  const kept = new URLSearchParams(sessionStorage.getItem(PREFIX + name) ?? "");
  return new Map(
    [...kept]
      .filter(([key]) => !key.startsWith(BASE))
      .map(([key, value]) => [key, { value, base: kept.get(BASE + key) ?? "" }]),
  );
}

export function dropDraft(name: string): void {
  sessionStorage.removeItem(PREFIX + name);
  dropFiles(name);
}

export function dropAllDrafts(): void {
  sessionStorage.clear();
  dropAllFiles();
}

/** Another person in this tab must not see the drafts of the one before. */
export function draftsBelongTo(userId: string): void {
  const owner = sessionStorage.getItem(PREFIX);
  if (owner !== null && owner !== userId) dropAllDrafts();
  dropExpiredFiles();
  sessionStorage.setItem(PREFIX, userId);
}
