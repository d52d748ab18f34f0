/**
 * Reads the API's stream of changes (server-sent events) as an async iterable. After a lost connection, it reconnects
 * automatically and gets the changes that it has missed.
 */
import { createParser, type EventSourceMessage } from "eventsource-parser";
import type { ClientOptions } from "./index.ts";
import type { StreamEvent } from "./schema.ts";

/**
 * A change, or a `gap`. A gap means that the server can't resend some of the changes that were missed, so you should
 * reload the data that you show.
 */
export type Change = StreamEvent | { type: "gap" };

export interface Changes extends ClientOptions {
  topics?: readonly StreamEvent["topic"][];
  /** Abort this signal to end the stream. */
  signal?: AbortSignal;
  /** Continues an earlier stream after this event id. Pass the last value that `onPosition` has reported. */
  lastEventId?: string;
  /**
   * Called with the event id whenever the stream's position advances. Store the id, and pass it as `lastEventId` at the
   * next start.
   */
  onPosition?: (lastEventId: string) => void;
}

interface StreamState {
  lastEventId: string | undefined;
  retryMs: number;
}

const MAX_RECONNECT_DELAY_MS = 30_000;

/**
 * Opens the stream of changes, and resolves when it is open. The returned iterable yields every later change, even if
 * the connection is interrupted in between.
 * @throws Error if the server rejects the request, or if the connection is lost before the stream is open
 */
export async function changes(options: Changes): Promise<AsyncGenerator<Change>> {
  const state: StreamState = { lastEventId: options.lastEventId, retryMs: 1_000 };
  const messages = readMessages(requireBody(await requestStream(options, state)), state);
  // The first message has the position from which a later connection continues. It is read now, because a body that
  // waits for the caller can be lost: Node.js cancels it when the response is garbage-collected.
  const ready = await messages.next();
  if (ready.done) throw new Error("The stream has ended before it was open.");
  advancePosition(ready.value, options, state);
  return readWithReconnects(messages, options, state);
}

async function* readWithReconnects(
  firstMessages: AsyncIterable<EventSourceMessage>,
  options: Changes,
  state: StreamState,
): AsyncGenerator<Change> {
  yield* readChanges(firstMessages, options, state);
  for (let failures = 0; !options.signal?.aborted; failures++) {
    await sleep(
      Math.min(state.retryMs * 2 ** failures, MAX_RECONNECT_DELAY_MS),
      options.signal,
    );
    const response = await requestStream(options, state).catch(() => undefined);
    // Network errors, server errors and rate limits are temporary, so the request is retried. Any other error status
    // ends the stream with an exception.
    if (!response || response.status >= 500 || response.status === 429) continue;
    failures = 0;
    yield* readChanges(readMessages(requireBody(response), state), options, state);
  }
}

function requireBody({ ok, status, body }: Response): ReadableStream<Uint8Array> {
  if (!ok || !body) throw new Error(`The stream was refused with status ${status}.`);
  return body;
}

async function requestStream(
  { url, token, topics, signal }: Changes,
  { lastEventId }: StreamState,
): Promise<Response> {
  const address = new URL("/api/v1/stream", url);
  if (topics) address.searchParams.set("topics", topics.join(","));
  const headers = new Headers({
    accept: "text/event-stream",
    authorization: `Bearer ${(await token?.()) ?? ""}`,
  });
  if (lastEventId !== undefined) headers.set("last-event-id", lastEventId);
  return fetch(address, { headers, ...(signal && { signal }) });
}

async function* readChanges(
  messages: AsyncIterable<EventSourceMessage>,
  options: Changes,
  state: StreamState,
): AsyncGenerator<Change> {
  try {
    for await (const message of messages) {
      const change = parseChange(message);
      if (change) yield change;
      // The position advances only after the caller has processed the change, so that the server sends an unprocessed
      // change again.
      advancePosition(message, options, state);
    }
  } catch {
    // The error of a lost connection is ignored, because the calling function reconnects when this generator ends.
  }
}

function advancePosition(
  { id }: EventSourceMessage,
  { onPosition }: Changes,
  state: StreamState,
): void {
  if (id === undefined) return;
  state.lastEventId = id;
  onPosition?.(id);
}

async function* readMessages(
  body: ReadableStream<Uint8Array>,
  state: StreamState,
): AsyncGenerator<EventSourceMessage> {
  const messages: EventSourceMessage[] = [];
  const parser = createParser({
    onEvent: (message) => messages.push(message),
    onRetry: (ms) => {
      state.retryMs = ms;
    },
  });
  const reader = body
    .pipeThrough(new TextDecoderStream() as ReadableWritablePair<string, Uint8Array>)
    .getReader();
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return;
      parser.feed(value);
      yield* messages.splice(0);
    }
  } finally {
    await reader.cancel().catch(() => {});
  }
}

/**
 * Converts a server-sent event to a change. Returns undefined for the events `ready` and `end`, which only control the
 * connection.
 */
function parseChange({ event, data }: EventSourceMessage): Change | undefined {
  if (event === "gap") return { type: "gap" };
  if (event === "ready" || event === "end") return undefined;
  return JSON.parse(data) as StreamEvent;
}

const sleep = (ms: number, signal: AbortSignal | undefined): Promise<void> =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    signal?.addEventListener("abort", () => {
      clearTimeout(timer);
      resolve();
    });
  });
