/**
 * Tracks an idempotent action between its commit and its end. In that time the stored response is provisional, because
 * the action may still return something else, or fail. The action increases a heartbeat counter meanwhile, so that a
 * repeated call can tell a running action from a crashed one without comparing clocks.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Db } from "mongodb";
import {
  ERASED_RESPONSE,
  type ResponseDoc,
  type ResponseJson,
  readResponse,
  responseCollection,
} from "./answer.ts";
import { KeyInUseError } from "./errors.ts";
import { markFinished } from "./mark-finished.ts";

const HEARTBEAT_MS = 1_000;
const POLL_MS = 50;
/**
 * How often a call that reuses an idempotency key polls for a heartbeat of the first call, before assuming a crash.
 * That takes about 5 seconds. Successful reads are counted instead of time, because an outage of MongoDB stops the
 * heartbeats too.
 */
const MAX_POLLS = 100;

/**
 * Failures to record the progress are ignored, because the action's change is already committed, so the action must not
 * appear to have failed.
 */
const ignoreError = (): void => {};

/**
 * Sends heartbeats from an action's commit until its end, and then records how the action has ended. Its methods never
 * reject.
 */
export class ActionProgress {
  readonly #db: Db;
  readonly #id: string;
  readonly #stored: ResponseJson;
  readonly #heartbeat: NodeJS.Timeout;

  /**
   * Starts the heartbeats.
   * @param stored the provisional response that the transaction has stored
   */
  constructor(db: Db, _id: string, stored: ResponseJson) {
    this.#db = db;
    this.#id = _id;
    this.#stored = stored;
    const sendHeartbeat = (): unknown =>
      responseCollection(db)
        .updateOne({ _id }, { $inc: { heartbeats: 1 } })
        .catch(ignoreError);
    this.#heartbeat = setInterval(sendHeartbeat, HEARTBEAT_MS).unref();
  }

  /**
   * Stores the final response, and marks the action as finished. If the response was erased meanwhile, it stays erased.
   */
  async finish({ answer, httpMeta }: ResponseJson): Promise<void> {
    clearInterval(this.#heartbeat);
    if (answer === this.#stored.answer && httpMeta === this.#stored.httpMeta)
      return markFinished(this.#db, this.#id);
    const unlessErased = (field: string, json: string | undefined): object => ({
      $cond: [
        { $eq: ["$answer", ERASED_RESPONSE] },
        `$${field}`,
        json ? { $literal: json } : "$$REMOVE",
      ],
    });
    await responseCollection(this.#db)
      .updateOne({ _id: this.#id }, [
        {
          $set: {
            state: "finished",
            answer: unlessErased("answer", answer),
            httpMeta: unlessErased("httpMeta", httpMeta),
          },
        },
      ])
      .catch(ignoreError);
  }

  async fail(): Promise<void> {
    clearInterval(this.#heartbeat);
    await responseCollection(this.#db)
      .updateOne({ _id: this.#id }, { $set: { state: "failed" } })
      .catch(ignoreError);
  }
}

/**
 * Waits for the first call with an idempotency key to end, and returns its stored response. If no heartbeat arrives for
 * about 5 seconds, that call's process is assumed to have crashed, and the result of its transaction becomes the final
 * response.
 * @throws KeyInUseError if a heartbeat shows that the first call is still running
 */
export async function waitForFinalResponse(
  db: Db,
  initialDoc: ResponseDoc,
): Promise<ResponseDoc> {
  for (let polls = 0; polls < MAX_POLLS; polls++) {
    await delay(POLL_MS);
    const doc = (await readResponse(db, initialDoc._id)) ?? initialDoc;
    if (doc.state !== "running") return doc;
    if (doc.heartbeats !== initialDoc.heartbeats) throw new KeyInUseError();
  }
  markFinished(db, initialDoc._id);
  return initialDoc;
}
