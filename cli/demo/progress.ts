/**
 * Records how far the demo has come, so that a start can continue it. A step that was interrupted runs again from its
 * beginning: the commands that it had finished return their recorded answers, and the one that was on its way is sent
 * again with the same idempotency key.
 */
import { hash } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";

interface Command {
  /** In base64. A key is refused with another body, and one with today's date or a new PDF would differ. */
  body: string;
  outcome?: { answer: unknown };
}

export interface ProgressRecord {
  /** Identifies the database, which may be replaced while the file stays. */
  adminId: string;
  /** A later start continues with the same months. */
  begunAt: string;
  done: string[];
  /** Those of the unfinished step, by idempotency key. */
  commands: Record<string, Command>;
}

export const readProgress = (file: string | undefined): ProgressRecord | undefined =>
  file && existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : undefined;

/** A reader finds the old content or the new one. Both files of the demo hold secrets. */
export function replaceFile(file: string, content: string): void {
  writeFileSync(`${file}.new`, content, { mode: 0o600, flush: true });
  renameSync(`${file}.new`, file);
}

export class Progress {
  readonly #record: ProgressRecord;
  readonly #file: string | undefined;
  #step = "";
  /** How often this run of the step has sent each command. */
  readonly #counts = new Map<string, number>();

  /** @param file undefined: nothing outlives this process */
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

  /** One step at a time. */
  async runStep(step: string, work: () => Promise<unknown>): Promise<void> {
    this.#step = step;
    this.#counts.clear();
    await work();
    this.#record.done.push(step);
    this.#record.commands = {};
    this.#save();
  }

  /**
   * @param name the same in each run of the step
   * @param isRefusal whether an error of `send` proves that nothing has changed
   */
  async sendOnce(
    name: string,
    body: Buffer,
    send: (key: string, body: Buffer) => Promise<unknown>,
    isRefusal: (error: unknown) => boolean,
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
      const answer = await send(key, Buffer.from(command.body, "base64"));
      command.outcome = { answer };
      return answer;
    } catch (error) {
      // The next run sends a new body, because the dates in this one may have passed.
      if (isRefusal(error)) delete commands[key];
      throw error;
    } finally {
      this.#save();
    }
  }

  #save(): void {
    if (this.#file) replaceFile(this.#file, JSON.stringify(this.#record));
  }
}
