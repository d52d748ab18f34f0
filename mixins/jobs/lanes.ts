/**
 * Chooses the lane (waiting line) from which a pool takes its next job. It uses smooth weighted round robin, so that a
 * long backlog in one lane doesn't block the other lanes.
 */
export type Weights = Readonly<Record<string, number>>;

export class Lanes {
  readonly #weights: Weights;
  readonly #credits = new Map<string, number>();
  /** The lanes in which a poll has found that there may be due jobs. */
  readonly #mayHaveJobs = new Set<string>();
  /** For each lane, the number of due jobs that this node has scheduled and not yet tried to claim. */
  readonly #announcedCounts = new Map<string, number>();
  /** The lanes from `#mayHaveJobs` in which a claim is in progress. */
  readonly #beingChecked = new Set<string>();

  readonly #isFull: (lane: string) => boolean;

  /**
   * @param weights each lane's share of the jobs that are started, as a number above 0
   * @param isFull returns whether a lane has reached its limit of running jobs, and must be skipped for now
   */
  constructor(weights: Weights, isFull: (lane: string) => boolean = () => false) {
    this.#weights = weights;
    this.#isFull = isFull;
  }

  get names(): string[] {
    return Object.keys(this.#weights);
  }

  get hasEligibleLane(): boolean {
    return this.#listEligible().size > 0;
  }

  #listEligible(): Set<string> {
    return new Set(
      [...this.#mayHaveJobs, ...this.#announcedCounts.keys()].filter(
        (lane) => !this.#isFull(lane),
      ),
    );
  }

  /** Notes that a lane may have due jobs, so that it is chosen until a claim finds it empty. */
  open(lane: string): void {
    if (lane in this.#weights) this.#mayHaveJobs.add(lane);
  }

  /** Notes that one due job was added to a lane. The lane is then chosen once for that job, without a poll. */
  add(lane: string): void {
    if (lane in this.#weights)
      this.#announcedCounts.set(lane, (this.#announcedCounts.get(lane) ?? 0) + 1);
  }

  /**
   * Returns the lane from which to claim the next job, or undefined if no lane is eligible. After the claim, call
   * `found` or `empty`.
   */
  take(): string | undefined {
    let bestLane: string | undefined;
    let total = 0;
    for (const lane of this.#listEligible()) {
      const weight = this.#weights[lane] ?? 1;
      total += weight;
      this.#credits.set(lane, (this.#credits.get(lane) ?? 0) + weight);
      if (bestLane === undefined || this.#credit(lane) > this.#credit(bestLane))
        bestLane = lane;
    }
    if (bestLane === undefined) return undefined;
    this.#credits.set(bestLane, this.#credit(bestLane) - total);
    if (this.#mayHaveJobs.delete(bestLane)) this.#beingChecked.add(bestLane);
    this.#consumeAnnounced(bestLane);
    return bestLane;
  }

  /**
   * Call it if a claim has got all the jobs that it asked for. A lane that a poll had opened then stays open, because
   * it may have more jobs.
   */
  found(lane: string): void {
    if (this.#beingChecked.delete(lane)) this.open(lane);
  }

  /**
   * Call it if a claim has found fewer jobs than it asked for. The lane loses its credit, so that it gets no unfair
   * share when it has jobs again.
   */
  empty(lane: string): void {
    this.#beingChecked.delete(lane);
    this.#credits.delete(lane);
  }

  #consumeAnnounced(lane: string): void {
    const remaining = (this.#announcedCounts.get(lane) ?? 0) - 1;
    if (remaining > 0) this.#announcedCounts.set(lane, remaining);
    else this.#announcedCounts.delete(lane);
  }

  #credit(lane: string): number {
    return this.#credits.get(lane) ?? 0;
  }
}
