/** A server-sent events client that records the events received and the last event id. */
import type { Rest } from "./product.ts";
import { waitFor } from "./waits.ts";

export interface ReceivedEvent {
  id: string;
  event: string;
  /** The value of `performance.now()` when the event arrived. */
  heardAt: number;
  // biome-ignore lint/suspicious/noExplicitAny: the server may send any JSON
  data: any;
}

export class EventStreamClient {
  readonly heard: ReceivedEvent[] = [];
  readonly #abort = new AbortController();
  /** The id of the last frame that had an id. A browser would send it as `Last-Event-ID` when it reconnects. */
  lastId = "";
  isEnded = false;

  /**
   * Opens the stream, and waits for the server's `ready` event.
   * @throws Error with the response's status and body if the server does not open a stream
   */
  static async open(
    rest: Rest,
    token: string,
    { path = "/stream", query = "", lastId = "" } = {},
  ): Promise<EventStreamClient> {
    const client = new EventStreamClient();
    const response = await fetch(`${rest.url}/api/v1${path}${query}`, {
      headers: {
        authorization: `Bearer ${token}`,
        ...(lastId && { "last-event-id": lastId }),
      },
      signal: client.#abort.signal,
    });
    if (response.status !== 200 || !response.body)
      throw new Error(`${response.status}: ${await response.text()}`);
    void client.#read(response.body).catch(() => {});
    await client.hears(({ event }) => event === "ready");
    return client;
  }

  async #read(body: ReadableStream<Uint8Array>): Promise<void> {
    const decoder = new TextDecoder();
    let partialFrame = "";
    try {
      for await (const chunk of body) {
        const frames = (partialFrame + decoder.decode(chunk, { stream: true })).split(
          "\n\n",
        );
        partialFrame = frames.pop() ?? "";
        for (const frame of frames) this.#handleFrame(frame);
      }
    } finally {
      this.isEnded = true;
    }
  }

  #handleFrame(frame: string): void {
    const fields = Object.fromEntries(
      frame.split("\n").map((line) => line.split(/: (.*)/s)),
    );
    if (fields.id) this.lastId = fields.id;
    if (!fields.data) return;
    const receivedAt = performance.now();
    this.heard.push({
      id: this.lastId,
      event: fields.event,
      heardAt: receivedAt,
      data: JSON.parse(fields.data),
    });
  }

  /** The type and the subject's id of each event received so far. Control events such as `ready` are left out. */
  get events(): [string, string][] {
    return this.heard.flatMap(({ event, data }) =>
      data.subject ? [[event, data.subject.id] as [string, string]] : [],
    );
  }

  hears(
    predicate: (event: ReceivedEvent) => boolean,
    message = "an event",
  ): Promise<ReceivedEvent> {
    return waitFor(async () => this.heard.find(predicate), { message });
  }

  ends(message = "the end of the stream"): Promise<boolean> {
    return waitFor(async () => this.isEnded, { message });
  }

  close(): void {
    this.#abort.abort();
  }
}
