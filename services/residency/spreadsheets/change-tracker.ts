/** The added and changed documents in their new state, and the number of unchanged documents. */
export interface Changes<D> {
  added: D[];
  changed: D[];
  unchanged: number;
}

/** Tracks changes to a set of documents in memory, to report which ones were added, changed or left unchanged. */
export class ChangeTracker<D extends { _id: string }> {
  readonly #storedDocs: Map<string, D>;
  readonly #touchedDocs = new Map<string, D>();
  constructor(before: readonly D[]) {
    this.#storedDocs = new Map(before.map((doc) => [doc._id, doc]));
  }
  get(id: string): D | undefined {
    return this.#touchedDocs.get(id) ?? this.#storedDocs.get(id);
  }
  isStored(id: string): boolean {
    return this.#storedDocs.has(id);
  }
  set(doc: D): void {
    this.#touchedDocs.set(doc._id, doc);
  }
  forget(id: string): void {
    this.#touchedDocs.delete(id);
    this.#storedDocs.delete(id);
  }
  changes(): Changes<D> {
    const touchedDocs = [...this.#touchedDocs.values()];
    const added = touchedDocs.filter(({ _id }) => !this.#storedDocs.has(_id));
    const changed = touchedDocs.filter(
      (doc) => this.#storedDocs.has(doc._id) && doc !== this.#storedDocs.get(doc._id),
    );
    return {
      added,
      changed,
      unchanged: touchedDocs.length - added.length - changed.length,
    };
  }
}

/** Returns the entries of `values` that differ from the document, or undefined if none differs. */
export function diffFields<D extends object>(
  doc: D,
  values: Partial<D>,
): Partial<D> | undefined {
  const differences = Object.entries(values).filter(
    ([name, value]) => doc[name as keyof D] !== value,
  );
  return differences.length > 0
    ? (Object.fromEntries(differences) as Partial<D>)
    : undefined;
}
