/** Follows the Overview's server-sent events. `EventSource` can't send a token, so this uses `fetch`. */
import { ApiError, isLoggedIn, stream } from "./api.js";
import { connection } from "./connection.js";

/** The gateway sends its health every 5 s, so this much silence means that the connection is dead. */
const SILENCE_MS = 15_000;
const RETRY_MS = 3_000;

/**
 * @typedef {object} Hearer
 * @property {(event: string, data: any) => void} hear
 * @property {(error: ApiError) => void} refused the server responds, but does not open the stream
 */

/**
 * Keeps the stream open while the view is visible.
 * @param {import("./shell.js").Visit} visit @param {string} path @param {Hearer} hearer
 */
export async function follow(visit, path, hearer) {
  let inMs = 0;
  while (await visit.pause(inMs)) {
    inMs = await listen(visit.left, path, hearer);
    if (!isLoggedIn()) return visit.reload();
  }
}

/**
 * @param {AbortSignal} left @param {string} path @param {Hearer} hearer
 * @returns {Promise<number>} milliseconds until the next connection
 */
async function listen(left, path, { hear, refused }) {
  const line = new AbortController();
  const signal = AbortSignal.any([left, line.signal]);
  const close = () => line.abort();
  document.addEventListener("visibilitychange", close, { signal });
  addEventListener("offline", close, { signal });
  let silence = setTimeout(close, SILENCE_MS);
  try {
    for await (const { event, data, retry } of framesOf(await stream(path, signal))) {
      clearTimeout(silence);
      silence = setTimeout(close, SILENCE_MS);
      if (event === "end") return Number(retry);
      if (event && data) hear(event, JSON.parse(data));
    }
    connection.lose();
  } catch (error) {
    if (left.aborted || document.hidden) return 0;
    if (error instanceof ApiError) refused(error);
    else connection.lose();
  } finally {
    clearTimeout(silence);
    close();
  }
  return RETRY_MS;
}

/** @param {Response} response @returns {AsyncGenerator<Record<string, string>>} the fields of each frame */
async function* framesOf({ body }) {
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  while (reader) {
    const { done, value } = await reader.read();
    if (done) return;
    const frames = (rest + value).split("\n\n");
    rest = frames.pop() ?? "";
    for (const frame of frames)
      yield Object.fromEntries(frame.split("\n").map((line) => line.split(/: (.*)/s)));
  }
}
