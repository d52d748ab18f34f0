/**
 * Chooses the lane (waiting line) from which a pool takes its next job. It uses smooth weighted round robin, so that a
 * long backlog in one lane doesn't block the other lanes.
 */
export type Weights = Readonly<Record<string, number>>;

export class LaneScheduler {
  readonly #weights: Weights;
  readonly #credits = new Map<string, number>();
  /** The lanes (job queues) that may contain due jobs, according to a poll of MongoDB. */
  readonly #mayHaveJobs = new Set<string>();
  /**
   * For each lane (job queue), the number of due jobs that this node has scheduled itself, and has not yet tried to
   * claim.
   */
  readonly #announcedCounts = new Map<string, number>();
  /** The lanes that were taken out of `#mayHaveJobs` because a query is claiming their jobs right now. */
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

  /**
   * Notes that a lane (job queue) may have due jobs. `take` then keeps choosing the lane until a query finds too few
   * jobs in it.
   */
  markMayHaveJobs(lane: string): void {
    if (lane in this.#weights) this.#mayHaveJobs.add(lane);
  }

  /**
   * Notes that this node has added one due job to a lane (job queue). `take` then chooses the lane once for that job,
   * without waiting for a poll.
   */
  announceJob(lane: string): void {
    if (lane in this.#weights)
      this.#announcedCounts.set(lane, (this.#announcedCounts.get(lane) ?? 0) + 1);
  }

  /**
   * Returns the lane (job queue) from which to claim the next job, or undefined if no lane is eligible. It uses smooth
   * weighted round robin. After the claim, call `recordFullClaim` or `recordShortClaim`.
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
   * Call it if a query has claimed as many jobs from the lane as it asked for. If a poll had marked the lane as having
   * jobs, the mark is set again, because more jobs may be waiting.
   */
  recordFullClaim(lane: string): void {
    if (this.#beingChecked.delete(lane)) this.markMayHaveJobs(lane);
  }

  /**
   * Call it if a query has found fewer jobs in the lane than it asked for. The lane's round-robin credit is reset, so
   * that the lane gets no unfair share when it has jobs again.
   */
  recordShortClaim(lane: string): void {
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
