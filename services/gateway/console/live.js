/**
 * Receives the server-sent events for the Overview page. It uses `fetch`, because `EventSource` can't send an access
 * token.
 */
import { ApiError, isLoggedIn, openStream } from "./api.js";
import { connection } from "./connection.js";
import { createParser } from "./eventsource-parser/parse.js";

/** The gateway sends its health status every 5 s, so a connection that is silent for this long is treated as dead. */
const SILENCE_TIMEOUT_MS = 15_000;
const RETRY_MS = 3_000;

/**
 * The callbacks for a stream.
 * @typedef {object} StreamListener
 * @property {(event: string, data: any) => void} hear called for each event
 * @property {(error: ApiError) => void} refused called if the server responds with an error instead of opening the
 * stream
 */

/**
 * Keeps the stream open while the page is visible, and reconnects whenever it ends.
 * @param {import("./shell.js").Visit} visit
 * @param {string} path
 * @param {StreamListener} listener
 */
export async function followStream(visit, path, listener) {
  let delayMs = 0;
  while (await visit.pause(delayMs)) {
    delayMs = await readStream(visit.left, path, listener);
    if (!isLoggedIn()) return visit.reload();
  }
}

/**
 * Opens the stream, and passes its events to the listener until it ends.
 * @param {AbortSignal} pageLeftSignal aborted when the user leaves the page
 * @param {string} path
 * @param {StreamListener} listener
 * @returns {Promise<number>} the milliseconds to wait before reconnecting
 */
async function readStream(pageLeftSignal, path, { hear, refused }) {
  const controller = new AbortController();
  const { signal } = controller;
  const close = () => controller.abort();
  // `AbortSignal.any` would need Safari 17.4.
  pageLeftSignal.addEventListener("abort", close, { signal });
  if (pageLeftSignal.aborted) close();
  document.addEventListener("visibilitychange", close, { signal });
  addEventListener("offline", close, { signal });
  let silenceTimer = setTimeout(close, SILENCE_TIMEOUT_MS);
  let [isEnded, retryMs] = [false, RETRY_MS];
  const parser = createParser({
    onRetry(ms) {
      retryMs = ms;
    },
    onEvent({ event, data }) {
      if (event === "end") isEnded = true;
      else if (event) hear(event, JSON.parse(data));
    },
  });
  try {
    const { body } = await openStream(path, signal);
    const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
    while (reader) {
      const { done, value } = await reader.read();
      if (done) break;
      clearTimeout(silenceTimer);
      silenceTimer = setTimeout(close, SILENCE_TIMEOUT_MS);
      parser.feed(value);
      if (isEnded) return retryMs;
    }
    connection.lose();
  } catch (error) {
    if (pageLeftSignal.aborted || document.hidden) return 0;
    if (error instanceof ApiError) refused(error);
    else connection.lose();
  } finally {
    clearTimeout(silenceTimer);
    close();
  }
  return RETRY_MS;
}
