/**
 * Tracks the outbox rows that are being published, and decides how far the change stream's saved resume token may
 * advance. The class does no I/O. It returns commands, and its caller executes them and reports the results.
 *
 * A row is finished when its result is stored in MongoDB. For a published row, the result is a receipt (a document that
 * lists published rows). For any other row, the reason for the failure is stored in the row itself.
 */
import type { Outcome } from "../base/amqp/publisher.ts";
import { Watermark, type WatermarkEntry } from "./watermark.ts";

export type PipelineCommand = { do: "publish" } | ReceiptCommand;
/**
 * Tells the caller to store the result of publishing a row. For a published row, that is a receipt, a document that
 * lists published rows. After a failure, the reason is stored in the row itself.
 */
export interface ReceiptCommand {
  do: "write-receipt";
  outcome: Outcome;
}

const isGapClosed = ({ isSwept, pendingRowIds }: StreamGap<unknown>): boolean =>
  isSwept && pendingRowIds.size === 0;

const NO_COMMANDS: readonly PipelineCommand[] = [];
const PUBLISH_COMMANDS: readonly PipelineCommand[] = [{ do: "publish" }];

/**
 * A gap stands for outbox rows that the change stream has skipped, for example because it started without a resume
 * token. The sweep, a search for unpublished rows, must publish them. Until it has, the saved resume token must not
 * move past the gap.
 */
interface StreamGap<T> {
  entry: WatermarkEntry<T | undefined>;
  /**
   * The ids of the outbox rows whose results must be stored before the resume token may move past this gap in the
   * change stream. These are the rows that were being published when the gap opened, and those that the search for
   * skipped rows has found since.
   */
  pendingRowIds: Set<string>;
  isSwept: boolean;
}

/**
 * Tracks the outbox rows that are being published, and the resume token that is safe to save. `T` is the type of the
 * resume token.
 */
export class PublishPipeline<T> {
  readonly #watermark = new Watermark<T | undefined>();
  #gaps: StreamGap<T>[] = [];
  /**
   * The ids of the rows being published, each with its positions in the change stream. A row that only the sweep (a
   * search for unpublished rows) has found has no position.
   */
  readonly #inProgress = new Map<string, WatermarkEntry<T | undefined>[]>();
  /**
   * The ids of the rows whose results were stored while the sweep (the search for unpublished rows) was publishing. The
   * sweep may have loaded them while they were still unpublished, and must not send them again.
   */
  readonly #finishedDuringSweep = new Set<string>();
  #isSweepPublishing = false;

  /**
   * Keeps the saved resume token from advancing until a sweep (a search of the outboxes for unpublished rows) has
   * finished. Call it before the change stream starts without a token, because the stream then skips older rows. It
   * records a gap at the current position, or reuses the last gap if no event was read since.
   */
  holdTokenUntilSweep(): void {
    const lastGap = this.#gaps.at(-1);
    const isSameGap = lastGap !== undefined && this.#watermark.isLast(lastGap.entry);
    const entry = isSameGap ? lastGap.entry : this.#watermark.add(undefined);
    const gap = {
      entry,
      pendingRowIds: new Set(this.#inProgress.keys()),
      isSwept: false,
    };
    this.#gaps = [...(isSameGap ? this.#gaps.slice(0, -1) : this.#gaps), gap];
  }

  /**
   * Call it when a row from the change stream is not published now, but left to the sweep (the periodic search for
   * unpublished rows). The saved resume token then does not move past the row until a later sweep has finished. If the
   * token is already waiting for a sweep, that wait is extended.
   */
  deferToSweep(): void {
    const lastGap = this.#gaps.at(-1);
    if (!lastGap) return this.holdTokenUntilSweep();
    this.#gaps = [...this.#gaps.slice(0, -1), { ...lastGap, isSwept: false }];
  }

  /**
   * Returns the gaps, the parts of the change stream that were skipped so far. Call it when a search for unpublished
   * rows (a sweep) starts, and pass the result to `onSweepEnd`. A gap that opens later needs another sweep.
   */
  onSweepStart(): readonly StreamGap<T>[] {
    return [...this.#gaps];
  }
  onSweepEnd(gaps: readonly StreamGap<T>[]): void {
    for (const gap of gaps) gap.isSwept = true;
    this.#closeGaps();
  }

  #closeGaps(): void {
    for (const { entry } of this.#gaps.filter(isGapClosed)) this.#watermark.done(entry);
    this.#gaps = this.#gaps.filter((gap) => !isGapClosed(gap));
  }

  /**
   * Call it when the change stream has delivered an outbox row. Returns the command to publish the row, unless it is
   * already in progress.
   */
  onStreamRow(token: T, id: string): readonly PipelineCommand[] {
    const entry = this.#watermark.add(token);
    const entries = this.#inProgress.get(id);
    if (entries) {
      entries.push(entry);
      return NO_COMMANDS;
    }
    this.#inProgress.set(id, [entry]);
    return PUBLISH_COMMANDS;
  }

  /** Call it for a change event that needs no publishing, so that the saved resume token can move past the event. */
  skipEvent(token: T): void {
    this.#watermark.done(this.#watermark.add(token));
  }

  isInProgress(id: string): boolean {
    return this.#inProgress.has(id);
  }

  /**
   * Returns whether the sweep (the search for unpublished rows) must skip this row, because it is in progress or has
   * just finished.
   */
  isKnown(id: string): boolean {
    return this.#inProgress.has(id) || this.#finishedDuringSweep.has(id);
  }

  /**
   * Call it for a row that was found without the change stream, by a search of the outbox or through a node's message.
   * Returns the command to publish the row, unless it is in progress or has just finished.
   */
  onSweptRow(id: string): readonly PipelineCommand[] {
    if (this.isKnown(id)) return NO_COMMANDS;
    this.#inProgress.set(id, []);
    for (const { pendingRowIds } of this.#gaps) pendingRowIds.add(id);
    return PUBLISH_COMMANDS;
  }

  /** Call it when RabbitMQ has responded, or when the row can't be sent. Returns the command to store that result. */
  onOutcome(_id: string, outcome: Outcome): readonly ReceiptCommand[] {
    return [{ do: "write-receipt", outcome }];
  }

  /**
   * Call it when the result of publishing the row is stored in MongoDB. Only then may the saved resume token move past
   * the row.
   */
  markFinished(id: string): void {
    const entries = this.#inProgress.get(id);
    this.#inProgress.delete(id);
    if (this.#isSweepPublishing) this.#finishedDuringSweep.add(id);
    for (const entry of entries ?? []) this.#watermark.done(entry);
    if (this.#gaps.length === 0) return;
    for (const { pendingRowIds } of this.#gaps) pendingRowIds.delete(id);
    this.#closeGaps();
  }

  /**
   * The sweep (the search for unpublished rows) calls this with true before it loads its rows, and with false after it
   * has published them.
   */
  setSweepPublishing(isPublishing: boolean): void {
    this.#isSweepPublishing = isPublishing;
    if (!isPublishing) this.#finishedDuringSweep.clear();
  }

  /** The number of rows that were sent to RabbitMQ and whose result is not stored yet. */
  get size(): number {
    return this.#inProgress.size;
  }
  /**
   * The number of change events from the oldest unfinished event to the latest one read, including the finished events
   * in between.
   */
  get pending(): number {
    return this.#watermark.pending;
  }
  /**
   * The resume token up to which all change events are finished, which means that the results of their rows are stored.
   */
  get finishedToken(): T | undefined {
    return this.#watermark.token;
  }
  /**
   * Returns the resume token that can be saved without losing a row. While change events are unfinished, it is the
   * token just before the oldest of them. Otherwise it is `idleToken`, the stream's current position, if that is given.
   */
  safeToken(idleToken: T | undefined): T | undefined {
    return this.#watermark.pending > 0
      ? this.#watermark.token
      : (idleToken ?? this.#watermark.token);
  }
}
