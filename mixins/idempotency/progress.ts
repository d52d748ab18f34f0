/**
 * An action may go on after its commit, and then answer with something else, or fail. Until it has ended, its stored
 * answer is provisional. The action counts heartbeats meanwhile, so that a repeat can tell it from a dead process without
 * comparing clocks.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Db } from "mongodb";
import { type AnswerDoc, answers, ERASED_ANSWER, readAnswer } from "./answer.ts";
import { KeyInUseError } from "./errors.ts";
import { markFinished } from "./finished.ts";

const HEARTBEAT_MS = 1_000;
const POLL_MS = 50;
/** Five heartbeats. Reads are counted instead of time, because an outage stops the heartbeats too. */
const POLLS = 100;

/** The change is committed, so a failure to record the end must not look like a failure of the action. */
const ignore = (): void => {};

/** From the commit of an action to its end. Its methods never reject. */
export class Progress {
  readonly #db: Db;
  readonly #id: string;
  readonly #stored: string;
  readonly #heartbeat: NodeJS.Timeout;

  /** @param stored the JSON that the transaction has stored */
  constructor(db: Db, _id: string, stored: string) {
    this.#db = db;
    this.#id = _id;
    this.#stored = stored;
    const beat = (): unknown =>
      answers(db)
        .updateOne({ _id }, { $inc: { heartbeats: 1 } })
        .catch(ignore);
    this.#heartbeat = setInterval(beat, HEARTBEAT_MS).unref();
  }

  /** An erased answer stays erased. */
  async finish(answer: string): Promise<void> {
    clearInterval(this.#heartbeat);
    if (answer === this.#stored) return markFinished(this.#db, this.#id);
    const unlessErased = {
      $cond: [{ $eq: ["$answer", ERASED_ANSWER] }, "$answer", { $literal: answer }],
    };
    await answers(this.#db)
      .updateOne({ _id: this.#id }, [
        { $set: { state: "finished", answer: unlessErased } },
      ])
      .catch(ignore);
  }

  async fail(): Promise<void> {
    clearInterval(this.#heartbeat);
    await answers(this.#db)
      .updateOne({ _id: this.#id }, { $set: { state: "failed" } })
      .catch(ignore);
  }
}

/**
 * @returns the final answer. If the process has died, that is what its transaction returned
 * @throws KeyInUseError at a sign of life
 */
export async function waitForEnd(db: Db, first: AnswerDoc): Promise<AnswerDoc> {
  for (let polls = 0; polls < POLLS; polls++) {
    await delay(POLL_MS);
    const doc = (await readAnswer(db, first._id)) ?? first;
    if (doc.state !== "running") return doc;
    if (doc.heartbeats !== first.heartbeats) throw new KeyInUseError();
  }
  markFinished(db, first._id);
  return first;
}
