/** A server-sent events client that records the events received and the last event id. */
import type { Rest } from "./product.ts";
import { waitFor } from "./waits.ts";

export interface Heard {
  id: string;
  event: string;
  /** `performance.now()` */
  heardAt: number;
  // biome-ignore lint/suspicious/noExplicitAny: whatever the server said
  data: any;
}

export class Listener {
  readonly heard: Heard[] = [];
  readonly #abort = new AbortController();
  /** The id of the last frame that had one, as a browser keeps it. */
  lastId = "";
  isEnded = false;

  /** @throws Error with the response if it is not a stream */
  static async open(
    rest: Rest,
    token: string,
    { path = "/stream", query = "", lastId = "" } = {},
  ): Promise<Listener> {
    const listener = new Listener();
    const response = await fetch(`${rest.url}/api/v1${path}${query}`, {
      headers: {
        authorization: `Bearer ${token}`,
        ...(lastId && { "last-event-id": lastId }),
      },
      signal: listener.#abort.signal,
    });
    if (response.status !== 200 || !response.body)
      throw new Error(`${response.status}: ${await response.text()}`);
    void listener.#read(response.body).catch(() => {});
    await listener.hears(({ event }) => event === "ready");
    return listener;
  }

  async #read(body: ReadableStream<Uint8Array>): Promise<void> {
    const decoder = new TextDecoder();
    let rest = "";
    try {
      for await (const chunk of body) {
        const frames = (rest + decoder.decode(chunk, { stream: true })).split("\n\n");
        rest = frames.pop() ?? "";
        for (const frame of frames) this.#take(frame);
      }
    } finally {
      this.isEnded = true;
    }
  }

  #take(frame: string): void {
    const fields = Object.fromEntries(
      frame.split("\n").map((line) => line.split(/: (.*)/s)),
    );
    if (fields.id) this.lastId = fields.id;
    if (!fields.data) return;
    const heardAt = performance.now();
    this.heard.push({
      id: this.lastId,
      event: fields.event,
      heardAt,
      data: JSON.parse(fields.data),
    });
  }

  /** Types and subjects of the events so far, without those of the stream itself. */
  get events(): [string, string][] {
    return this.heard.flatMap(({ event, data }) =>
      data.subject ? [[event, data.subject.id] as [string, string]] : [],
    );
  }

  hears(wanted: (heard: Heard) => boolean, message = "an event"): Promise<Heard> {
    return waitFor(async () => this.heard.find(wanted), { message });
  }

  ends(message = "the end of the stream"): Promise<boolean> {
    return waitFor(async () => this.isEnded, { message });
  }

  close(): void {
    this.#abort.abort();
  }
}
