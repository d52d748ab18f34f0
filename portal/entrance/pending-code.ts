/** Keeps a unit's join code while the person who entered it registers and logs in. */

const CODE_KEY = "residents.code";
const EXPIRY_KEY = "residents.code.expiry";
/** The code expires, so that it isn't offered to a later user of a shared computer. */
const LIFETIME_MS = 3_600_000;

export function savePendingCode(code: string): void {
  localStorage.setItem(CODE_KEY, code);
  localStorage.setItem(EXPIRY_KEY, String(Date.now() + LIFETIME_MS));
}

export function dropPendingCode(): void {
  for (const key of [CODE_KEY, EXPIRY_KEY]) localStorage.removeItem(key);
}

/** Returns the waiting code, or an empty string. An expired code is deleted. */
export function loadPendingCode(): string {
  if (Number(localStorage.getItem(EXPIRY_KEY)) < Date.now()) dropPendingCode();
  return localStorage.getItem(CODE_KEY) ?? "";
}
