/** Writes dead letters to the archive, then acks them. */
import type { Delivery } from "../amqp/subscription.ts";
import type { Logger } from "../contracts/tools.ts";
import { isInfrastructureFailure, messageOfError } from "../util/errors/failure.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import {
  type Archive,
  type ArchiveCounts,
  archiveBatch,
  archivePlain,
} from "./archive-batch.ts";

export interface Letter {
  readonly delivery: Delivery;
}

export interface LetterWriterOptions {
  archive: Archive;
  logger: Logger;
  counts: ArchiveCounts & { plain: number; tries: number };
  ack: (letter: Letter) => void;
}

export class LetterWriter {
  readonly #options: LetterWriterOptions;
  constructor(options: LetterWriterOptions) {
    this.#options = options;
  }

  /** Writes all letters in one transaction. @returns the error, or undefined if they are archived and acked */
  async write(letters: readonly Letter[]): Promise<unknown> {
    try {
      await this.#archive(letters);
    } catch (error) {
      const [letter, ...others] = letters;
      if (!letter || others.length > 0 || isInfrastructureFailure(error)) return error;
      // Something in this letter can't be stored, but its bytes can.
      const again = await this.#archivePlain(letter, error).catch(
        (failure: unknown) => failure,
      );
      if (again !== undefined) return again;
    }
    crashPoint("archiver.before-ack");
    for (const letter of letters) this.#options.ack(letter);
    return undefined;
  }

  async #archive(letters: readonly Letter[]): Promise<void> {
    const { archive, counts } = this.#options;
    counts.tries++;
    const messages = letters.map(({ delivery }) => delivery.message);
    const outcome = await archiveBatch(archive, messages);
    for (const key of ["archived", "reopened", "dropped", "known"] as const)
      counts[key] += outcome[key];
  }

  async #archivePlain({ delivery }: Letter, because: unknown): Promise<void> {
    const { archive, logger, counts } = this.#options;
    logger.error(
      `${archive.service}: a dead letter is kept without its properties (${messageOfError(because)}).`,
    );
    await archivePlain(archive, delivery.message, messageOfError(because));
    counts.plain++;
  }
}
