/**
 * Records the results of rows in batches, separately from publishing: one receipt for all published rows, a mark in each
 * row that is unroutable, was refused or has failed. Databases are independent of each other.
 */
import { type Mark, ResultBatches, type ResultWriterOptions } from "./result-batches.ts";

export class ResultWriter {
  readonly #options: ResultWriterOptions;
  readonly #databases = new Map<string, ResultBatches>();

  constructor(options: ResultWriterOptions) {
    this.#options = options;
  }

  get pending(): number {
    return this.#sum(() => true);
  }
  /** Number of marks for databases that currently refuse them. */
  get held(): number {
    return this.#sum((marks) => marks.isStuck);
  }

  isStuck(database: string): boolean {
    return this.#databases.get(database)?.isStuck ?? false;
  }

  add(mark: Mark): void {
    const { database } = mark;
    const marks =
      this.#databases.get(database) ?? new ResultBatches(database, this.#options);
    this.#databases.set(database, marks);
    marks.add(mark);
  }

  /** Drops pending marks. The next relay's sweep finds those rows. */
  clear(): void {
    for (const marks of this.#databases.values()) marks.clear();
  }

  #sum(counts: (marks: ResultBatches) => boolean): number {
    let sum = 0;
    for (const marks of this.#databases.values()) if (counts(marks)) sum += marks.pending;
    return sum;
  }
}
