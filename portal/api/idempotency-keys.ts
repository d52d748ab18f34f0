/**
 * Stores idempotency keys in `sessionStorage`. A user's action can consist of several requests. Each request keeps its
 * key until the whole action has succeeded, even across a reload. So if the user tries again after a lost response, the
 * server executes no request twice.
 */
const STORAGE_KEY = "residents.keys";

const readKeys = (): Record<string, string> =>
  JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "{}");

/**
 * Hashes a request with FNV-1a. `crypto.subtle` is not used because it needs HTTPS.
 */
function digest(text: string): string {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++)
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return String(hash >>> 0);
}

/** For each user action that is running, the hashes of the requests that it has sent. */
const runningActions = new Set<Set<string>>();

const newRandomId = (): string => crypto.getRandomValues(new Uint32Array(4)).join("-");

/**
 * The random values that are stored in place of the hashes of requests with a secret, because a password could be
 * guessed from its hash. They are kept only in memory, so such a request gets a new key after a reload.
 */
const aliasesByHash: Record<string, string> = {};

export function getIdempotencyKey(request: string, hasSecret: boolean): string {
  const keys = readKeys();
  const hash = digest(request);
  if (hasSecret) aliasesByHash[hash] ??= newRandomId();
  const requestHash = aliasesByHash[hash] ?? hash;
  keys[requestHash] ??= newRandomId();
  if (runningActions.size === 0) return keys[requestHash];
  for (const hashes of runningActions) hashes.add(requestHash);
  sessionStorage.setItem(STORAGE_KEY, JSON.stringify(keys));
  return keys[requestHash];
}

/**
 * Runs a user's action. If it succeeds, the idempotency keys of its requests are deleted, so that identical requests
 * get new keys afterwards.
 */
export async function runUserAction<T>(work: () => Promise<T>): Promise<T> {
  const hashes = new Set<string>();
  runningActions.add(hashes);
  const result = await work().finally(() => runningActions.delete(hashes));
  const remainingKeys = Object.entries(readKeys()).filter(([hash]) => !hashes.has(hash));
  sessionStorage.setItem(STORAGE_KEY, JSON.stringify(Object.fromEntries(remainingKeys)));
  return result;
}
