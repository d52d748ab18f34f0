/**
 * Selects the lane for the next job of a pool by weight (smooth weighted round robin), so that a long queue in one lane
 * does not block the others.
 */
export type Weights = Readonly<Record<string, number>>;

export class Lanes {
  readonly #weights: Weights;
  readonly #credits = new Map<string, number>();
  /** Lanes that may contain jobs. */
  readonly #open = new Set<string>();
  /** Number of jobs known to wait in each lane. */
  readonly #known = new Map<string, number>();
  /** Lanes that are currently being checked for further jobs. */
  readonly #lookedInto = new Set<string>();

  readonly #isFull: (lane: string) => boolean;

  /** @param weights share of each lane, above 0 @param isFull such a lane gets no turn for now */
  constructor(weights: Weights, isFull: (lane: string) => boolean = () => false) {
    this.#weights = weights;
    this.#isFull = isFull;
  }

  get names(): string[] {
    return Object.keys(this.#weights);
  }

  get anyOpen(): boolean {
    return this.#listWaiting().size > 0;
  }

  #listWaiting(): Set<string> {
    return new Set(
      [...this.#open, ...this.#known.keys()].filter((lane) => !this.#isFull(lane)),
    );
  }

  open(lane: string): void {
    if (lane in this.#weights) this.#open.add(lane);
  }

  /** A job was added: it gets a turn, which replaces a check of the lane. */
  add(lane: string): void {
    if (lane in this.#weights) this.#known.set(lane, (this.#known.get(lane) ?? 0) + 1);
  }

  /** Returns the next lane; call `found` or `empty` afterwards. undefined: all lanes are empty. */
  take(): string | undefined {
    let best: string | undefined;
    let total = 0;
    for (const lane of this.#listWaiting()) {
      const weight = this.#weights[lane] ?? 1;
      total += weight;
      this.#credits.set(lane, (this.#credits.get(lane) ?? 0) + weight);
      if (best === undefined || this.#credit(lane) > this.#credit(best)) best = lane;
    }
    if (best === undefined) return undefined;
    this.#credits.set(best, this.#credit(best) - total);
    if (this.#open.delete(best)) this.#lookedInto.add(best);
    this.#takeKnown(best);
    return best;
  }

  /** There was a job for every turn. Unless all of them were announced, there may be more. */
  found(lane: string): void {
    if (this.#lookedInto.delete(lane)) this.open(lane);
  }

  /** The lane was empty. It does not accumulate turns. */
  empty(lane: string): void {
    this.#lookedInto.delete(lane);
    this.#credits.delete(lane);
  }

  #takeKnown(lane: string): void {
    const left = (this.#known.get(lane) ?? 0) - 1;
    if (left > 0) this.#known.set(lane, left);
    else this.#known.delete(lane);
  }

  #credit(lane: string): number {
    return this.#credits.get(lane) ?? 0;
  }
}
