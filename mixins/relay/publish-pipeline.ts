/**
 * Decides which rows are published, when their receipts are written, and how far the checkpoint can advance. It returns commands
 * that the term carries out, and is told the outcomes. A row is finished when its receipt is stored or, if it was not published,
 * when the reason is stored in the row.
 */
import type { Outcome } from "../amqp/publisher.ts";
import { type Entry, Watermark } from "./watermark.ts";

export type Command = { do: "publish" } | ReceiptCommand;
/** Asks for the row's receipt. If the row was not published, the reason is written into the row instead. */
export interface ReceiptCommand {
  do: "write-receipt";
  outcome: Outcome;
}

const isClosed = ({ isSwept, waiting }: Gap<unknown>): boolean =>
  isSwept && waiting.size === 0;

const NOTHING: readonly Command[] = [];
const PUBLISH: readonly Command[] = [{ do: "publish" }];

/**
 * The change stream started without a token. Older rows are left to the sweep, and the checkpoint must not advance before
 * it has finished.
 */
interface Gap<T> {
  handle: Entry<T | undefined>;
  /** The gap stays open until these rows are finished: those in progress when it began, and those swept since. */
  waiting: Set<string>;
  isSwept: boolean;
}

/** `T`: resume token of the change stream. */
export class PublishPipeline<T> {
  readonly #watermark = new Watermark<T | undefined>();
  #gaps: Gap<T>[] = [];
  /** Row id -> its watermark entries. A row can arrive through the change stream, the sweep, or both. */
  readonly #onTheWay = new Map<string, Entry<T | undefined>[]>();
  /** These rows were finished while the sweep was publishing. It may have read them earlier, and must not send them again. */
  readonly #finishedMeanwhile = new Set<string>();
  #sweepPublishes = false;

  /**
   * Call it before the change stream starts without a token. If nothing was read since the last time, the same gap is swept
   * again.
   */
  beginAnew(): void {
    const last = this.#gaps.at(-1);
    const isSame = last !== undefined && this.#watermark.isLast(last.handle);
    const handle = isSame ? last.handle : this.#watermark.add(undefined);
    const gap = { handle, waiting: new Set(this.#onTheWay.keys()), isSwept: false };
    this.#gaps = [...(isSame ? this.#gaps.slice(0, -1) : this.#gaps), gap];
  }

  /**
   * The change stream skips a row. The checkpoint must not pass it until a later sweep has finished. All such rows share
   * one gap.
   */
  leaveToSweep(): void {
    const last = this.#gaps.at(-1);
    if (!last) return this.beginAnew();
    this.#gaps = [...this.#gaps.slice(0, -1), { ...last, isSwept: false }];
  }

  /** @returns the gaps that this sweep will close; later ones need another sweep */
  sweepBegins(): readonly Gap<T>[] {
    return [...this.#gaps];
  }
  sweepEnds(gaps: readonly Gap<T>[]): void {
    for (const gap of gaps) gap.isSwept = true;
    this.#closeGaps();
  }

  #closeGaps(): void {
    for (const { handle } of this.#gaps.filter(isClosed)) this.#watermark.done(handle);
    this.#gaps = this.#gaps.filter((gap) => !isClosed(gap));
  }

  /** The change stream has read a row. If it is already in progress, it is not sent again. */
  read(token: T, id: string): readonly Command[] {
    const handle = this.#watermark.add(token);
    const handles = this.#onTheWay.get(id);
    if (handles) {
      handles.push(handle);
      return NOTHING;
    }
    this.#onTheWay.set(id, [handle]);
    return PUBLISH;
  }

  /** The change stream has read something that is not published. */
  passed(token: T): void {
    this.#watermark.done(this.#watermark.add(token));
  }

  isInProgress(id: string): boolean {
    return this.#onTheWay.has(id);
  }

  /** The sweep can ignore the row: it is in progress, or was finished since the sweep read it. */
  isKnown(id: string): boolean {
    return this.#onTheWay.has(id) || this.#finishedMeanwhile.has(id);
  }

  /** The sweep has found a row, or a hint has named it. */
  swept(id: string): readonly Command[] {
    if (this.isKnown(id)) return NOTHING;
    this.#onTheWay.set(id, []);
    for (const { waiting } of this.#gaps) waiting.add(id);
    return PUBLISH;
  }

  /** The broker has answered, or the row can't be sent. */
  settled(_id: string, outcome: Outcome): readonly ReceiptCommand[] {
    return [{ do: "write-receipt", outcome }];
  }

  /** Call it when the row's receipt, or the reason why it was not published, is durable. Only now can the checkpoint pass it. */
  finished(id: string): void {
    const handles = this.#onTheWay.get(id);
    this.#onTheWay.delete(id);
    if (this.#sweepPublishes) this.#finishedMeanwhile.add(id);
    for (const handle of handles ?? []) this.#watermark.done(handle);
    if (this.#gaps.length === 0) return;
    for (const { waiting } of this.#gaps) waiting.delete(id);
    this.#closeGaps();
  }

  /** The sweep sets this from before it reads its rows until it has published them. */
  sweepPublishes(publishes: boolean): void {
    this.#sweepPublishes = publishes;
    if (!publishes) this.#finishedMeanwhile.clear();
  }

  /** Number of rows that were sent and are not finished yet. */
  get size(): number {
    return this.#onTheWay.size;
  }
  /** Events read from the change stream that are not finished. */
  get pending(): number {
    return this.#watermark.pending;
  }
  /** Token of the last event in the finished prefix. */
  get passedToken(): T | undefined {
    return this.#watermark.token;
  }
  /** The token for the checkpoint: the watermark, or the stream's own position if nothing is pending. */
  safeToken(idle: T | undefined): T | undefined {
    return this.#watermark.pending > 0
      ? this.#watermark.token
      : (idle ?? this.#watermark.token);
  }
}
