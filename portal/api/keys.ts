/**
 * Idempotency keys. The same request has the same key until the person's action has succeeded as a whole, also after a
 * reload. So trying again after a lost answer repeats none of its steps.
 */
const STORE = "residents.keys";

const read = (): Record<string, string> =>
  JSON.parse(sessionStorage.getItem(STORE) ?? "{}");

/** Requests hold passwords, so only a digest is stored (FNV-1a; `crypto.subtle` needs https). */
function digest(text: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++)
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return String(hash >>> 0);
}

/** The requests of each action that is running. */
const running = new Set<Set<string>>();

export function keyOf(request: string): string {
  const keys = read();
  const name = digest(request);
  keys[name] ??= crypto.getRandomValues(new Uint32Array(4)).join("-");
  if (running.size === 0) return keys[name];
  for (const names of running) names.add(name);
  sessionStorage.setItem(STORE, JSON.stringify(keys));
  return keys[name];
}

/** Runs what a person has asked for. After its success, the same requests are new ones. */
export async function asOneAction<T>(work: () => Promise<T>): Promise<T> {
  const names = new Set<string>();
  running.add(names);
  const result = await work().finally(() => running.delete(names));
  const others = Object.entries(read()).filter(([name]) => !names.has(name));
  sessionStorage.setItem(STORE, JSON.stringify(Object.fromEntries(others)));
  return result;
}
