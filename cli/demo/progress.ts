/**
 * Records the demo's progress in a file, so that the next start can continue an interrupted demo. The interrupted step
 * runs again from its beginning. Its finished requests return their recorded responses, and the unfinished request is
 * sent again with the same idempotency key.
 */
import { hash } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";

interface RecordedRequest {
  /**
   * The request's body in base64. A retry must send exactly these bytes, because the API rejects a known idempotency
   * key with a different body, such as one with a newer date.
   */
  body: string;
  outcome?: { answer: unknown };
}

export interface ProgressRecord {
  /**
   * The administrator's user id. It shows whether this record belongs to the current database, because the database can
   * be replaced while the file stays.
   */
  adminId: string;
  /**
   * When the demo was first started. The history's dates are computed from it, so they stay the same if a later start
   * continues.
   */
  begunAt: string;
  /** The names of the completed steps. */
  done: string[];
  /** The POST requests of the unfinished step, by idempotency key. */
  commands: Record<string, RecordedRequest>;
}

export const readProgress = (file: string | undefined): ProgressRecord | undefined =>
  file && existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : undefined;

/**
 * Replaces a file atomically, so that a reader never sees partial content. Only the owner may read the file, because
 * the demo's files hold secrets.
 */
export function replaceFile(file: string, content: string): void {
  writeFileSync(`${file}.new`, content, { mode: 0o600, flush: true });
  renameSync(`${file}.new`, file);
}

export class Progress {
  readonly #record: ProgressRecord;
  readonly #file: string | undefined;
  #step = "";
  /**
   * How often the current attempt of the demo step has sent each request, by the request's name. The count is part of
   * the idempotency key, so that two identical requests get different keys.
   */
  readonly #counts = new Map<string, number>();

  /** If `file` is undefined, the progress is kept only in memory. */
  constructor(record: ProgressRecord, file: string | undefined) {
    this.#record = record;
    this.#file = file;
    this.#save();
  }

  get begunAt(): string {
    return this.#record.begunAt;
  }

  isDone(step: string): boolean {
    return this.#record.done.includes(step);
  }

  /** Runs a step, and records it as done. Steps must not run concurrently. */
  async runStep(step: string, work: () => Promise<unknown>): Promise<void> {
    this.#step = step;
    this.#counts.clear();
    await work();
    this.#record.done.push(step);
    this.#record.commands = {};
    this.#save();
  }

  /**
   * Sends a request with an idempotency key and records the response. If an earlier attempt of the current demo step
   * has recorded a response, that response is returned and nothing is sent.
   * @param name identifies the request, and must be the same in each attempt of the step
   * @param isPermanentRejection returns whether an error of `send` proves that the request had no effect
   */
  async sendOnce(
    name: string,
    body: Buffer,
    send: (key: string, body: Buffer) => Promise<unknown>,
    isPermanentRejection: (error: unknown) => boolean,
  ): Promise<unknown> {
    const count = (this.#counts.get(name) ?? 0) + 1;
    this.#counts.set(name, count);
    const key = hash("sha256", `${this.#step} ${count} ${name}`);
    const { commands } = this.#record;
    const command = commands[key] ?? { body: body.toString("base64") };
    if (command.outcome) return command.outcome.answer;
    commands[key] = command;
    this.#save();
    try {
      const response = await send(key, Buffer.from(command.body, "base64"));
      command.outcome = { answer: response };
      return response;
    } catch (error) {
      // Deletes the record of a rejected request, so that the next attempt sends a new body instead of the recorded
      // body. The dates in the recorded body may be in the past by then.
      if (isPermanentRejection(error)) delete commands[key];
      throw error;
    } finally {
      this.#save();
    }
  }

  #save(): void {
    if (this.#file) replaceFile(this.#file, JSON.stringify(this.#record));
  }
}
