/**
 * Compares the streams of two calls with the same idempotency key. A stream's content is unknown when its call begins,
 * so it is hashed while the action reads it, and the digest is added to the stored response afterwards.
 */
import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { finished } from "node:stream/promises";
import { inspect } from "node:util";
import type { Context } from "moleculer";
import type { Db } from "mongodb";
import { getField } from "../base/util/values/get-field.ts";
import { readResponse, responseCollection } from "./answer.ts";
import { KeyReusedError } from "./errors.ts";

const WHOLE_VALUE = { depth: null, maxArrayLength: null, maxStringLength: null };

export class StreamDigest {
  readonly #stream: Readable;
  readonly #hash = createHash("sha256");

  /** Starts to hash the call's stream, unless it has none, has begun to read it, or has parameters that identify it. */
  static watch(ctx: Context): StreamDigest | undefined {
    const attached = getField(ctx, "stream");
    const stream =
      attached && Object.keys(ctx.params ?? {}).length === 0 ? attached : ctx.params;
    return stream instanceof Readable && !stream.readableDidRead
      ? new StreamDigest(stream)
      : undefined;
  }

  private constructor(stream: Readable) {
    this.#stream = stream;
    // `push` is wrapped, because a "data" listener would let the stream flow before the action reads it.
    for (const chunk of getField(stream, "readableBuffer") as unknown[]) this.#add(chunk);
    const push = stream.push.bind(stream);
    stream.push = (chunk, encoding) => {
      this.#add(chunk);
      return push(chunk, encoding);
    };
  }

  #add(chunk: unknown): void {
    if (typeof chunk === "string" || chunk instanceof Uint8Array)
      this.#hash.update(chunk);
    else if (chunk != null) this.#hash.update(inspect(chunk, WHOLE_VALUE));
  }

  /**
   * Stores the digest, if the action has read the whole stream. It never rejects, because the action's change is
   * already committed.
   */
  async store(db: Db, _id: string): Promise<void> {
    if (!this.#stream.readableEnded) return;
    await responseCollection(db)
      .updateOne({ _id }, { $set: { streamDigest: this.#hash.copy().digest("hex") } })
      .catch(() => {});
  }

  /**
   * Reads the stream of a repeated call to its end.
   * @throws KeyReusedError if the first call's stream had another content
   */
  async compare(db: Db, _id: string): Promise<void> {
    const storedDigest = (await readResponse(db, _id))?.streamDigest;
    if (!storedDigest) return;
    await finished(this.#stream.resume(), { writable: false });
    if (this.#hash.copy().digest("hex") !== storedDigest) throw new KeyReusedError();
  }
}
