/**
 * Records the results of rows in batches, separately from publishing: one receipt for all published rows, a mark in each
 * row that is unroutable, was refused or has failed. Databases are independent of each other.
 */
import type { MongoClient } from "mongodb";
import { crashPoint } from "../util/process/crash-point.ts";
import { type Mark, MarksOfDatabase, type MarksOptions } from "./marks-of-database.ts";

export interface MarkerOptions extends Pick<MarksOptions, "listExpected"> {
  client: MongoClient;
  epoch: () => number;
  /** Whether marks may still be written. Checked before each batch. */
  mayWrite: () => boolean;
  /** Whether nothing waits for the marks, so that they may form larger batches. Default: no. */
  mayLinger?: () => boolean;
  /** Called when a database starts to refuse marks, and then once a minute. */
  onError: (error: unknown, database: string) => void;
}

export class Marker {
  readonly #options: MarkerOptions;
  readonly #databases = new Map<string, MarksOfDatabase>();

  constructor(options: MarkerOptions) {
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
    const marks = this.#databases.get(mark.database) ?? this.#open(mark.database);
    marks.add(mark);
  }

  /** Drops pending marks. The next relay's sweep finds those rows. */
  clear(): void {
    for (const marks of this.#databases.values()) marks.clear();
  }

  #open(database: string): MarksOfDatabase {
    const { client, epoch, mayWrite, mayLinger = () => false, onError } = this.#options;
    const marks = new MarksOfDatabase({
      db: client.db(database),
      epoch,
      mayWrite,
      mayLinger,
      listExpected: this.#options.listExpected,
      onError: (error) => onError(error, database),
      beforeWrite: () => crashPoint("relay.before-mark"),
      afterWrite: () => crashPoint("relay.after-mark"),
    });
    this.#databases.set(database, marks);
    return marks;
  }

  #sum(counts: (marks: MarksOfDatabase) => boolean): number {
    let sum = 0;
    for (const marks of this.#databases.values()) if (counts(marks)) sum += marks.pending;
    return sum;
  }
}
