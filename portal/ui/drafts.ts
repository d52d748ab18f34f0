/**
 * Stores drafts: what the user has typed into a form but not sent. A draft stays in its tab through a reload, a lost
 * connection and a new login.
 */
import { dropAllSubmissions, openSubmission, setSteps } from "../api/submissions.ts";
import { dropAllFiles, dropDraftFiles } from "./draft-files.ts";
import type { Edits } from "./edits.ts";

const PREFIX = "residents.draft.";
/**
 * A draft stores two values for a field: the user's input under the field's key, and the value before the edit under
 * this prefix plus the key.
 */
const BASE_PREFIX = "~";

export function saveDraft(name: string, edits: Edits): void {
  const pairs = [...edits].flatMap(([key, { value, base }]) => [
    [key, value],
    [BASE_PREFIX + key, base],
  ]);
  if (pairs.length === 0) sessionStorage.removeItem(PREFIX + name);
  else sessionStorage.setItem(PREFIX + name, String(new URLSearchParams(pairs)));
}

export function loadDraft(name: string): Edits {
  const storedFields = new URLSearchParams(sessionStorage.getItem(PREFIX + name) ?? "");
  return new Map(
    [...storedFields]
      .filter(([key]) => !key.startsWith(BASE_PREFIX))
      .map(([key, value]) => [
        key,
        { value, base: storedFields.get(BASE_PREFIX + key) ?? "" },
      ]),
  );
}

export function dropDraft(name: string): void {
  sessionStorage.removeItem(PREFIX + name);
  dropDraftFiles(name);
}

/** Drops a draft whose record turns out to exist, and ends its submission, so that the next one has a new key. */
export function endDraft(name: string): void {
  dropDraft(name);
  setSteps(openSubmission(name), []);
}

export function dropAllDrafts(): void {
  dropAllSubmissions();
  sessionStorage.clear();
  dropAllFiles();
}

/**
 * Records which user owns this tab's drafts. If they belonged to another user, they are deleted, so that the new user
 * can't see them.
 */
export function setDraftOwner(userId: string): void {
  const owner = sessionStorage.getItem(PREFIX);
  // A request that was on its way during a logout has stored its submission again.
  if (owner === null) dropAllSubmissions();
  else if (owner !== userId) dropAllDrafts();
  sessionStorage.setItem(PREFIX, userId);
}
