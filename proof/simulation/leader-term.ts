/** One term of a simulated relay: what it reads, publishes, marks, sweeps and saves while it holds the lease. */

import { FORGET_TOKEN_UPDATE } from "#backbone/operations";
import type { Outcome } from "../../mixins/amqp/unconfirmed.ts";
import { type OutboxRow, REFUSED } from "../../mixins/outbox/row.ts";
import {
  holderFilter,
  type LocalLease,
  RELEASE_UPDATE,
  renewUpdate,
} from "../../mixins/relay/lease-rules.ts";
import type {
  PipelineCommand,
  PublishPipeline,
} from "../../mixins/relay/publish-pipeline.ts";
import type { RowChange } from "../../mixins/relay/row-updates.ts";
import type { StreamPosition } from "../../mixins/relay/stream-position.ts";
import type { SweepResult, SweepStep, SweepSteps } from "../../mixins/relay/sweep.ts";
import { SweepRange } from "../../mixins/relay/sweep-range.ts";
import type { Action, Caller } from "./network.ts";
import type { Position } from "./parts.ts";
import { Publishing } from "./publishing.ts";
import type { World } from "./world.ts";

export const LEASE_MS = 100;
const WINDOW = 3;
const MARK_BATCH = 2;
/** The clock of the marks runs faster, so that a run covers several pauses of refused rows. */
const FASTER = 500;

interface Mark {
  row: OutboxRow;
  outcome: Outcome;
}

interface LeaderTermOptions {
  world: World;
  caller: Caller;
  holder: string;
  tenancy: LocalLease;
  token: Position | undefined;
  onEnd: () => void;
}

export class LeaderTerm {
  readonly publishing: Publishing;
  readonly #options: LeaderTermOptions;
  readonly #pipeline: PublishPipeline<Position>;
  readonly #position: StreamPosition<Position>;
  readonly #range: SweepRange;
  /** The next position to read; undefined until it is fetched from the server. */
  #next: Position | undefined;
  #isBegun = false;
  #marks: Mark[] = [];
  #isMarking = false;
  #isRenewing = false;
  #isAskingTime = false;
  #ended = false;
  #sweep: SweepSteps | undefined;
  #gaps: ReturnType<PublishPipeline<Position>["onSweepStart"]> = [];
  /** What the sweep wants done; undefined while it waits for an answer. */
  #step: SweepStep | undefined;
  #isStepSent = false;
  #barrier: string | undefined;
  #probe: string | undefined;
  #iterators = new Map<object, OutboxRow[]>();
  #barriers = 0;

  constructor(options: LeaderTermOptions) {
    this.#options = options;
    const { world, token } = options;
    this.#pipeline = world.parts.pipeline();
    this.#position = world.parts.position();
    this.#range = new SweepRange(
      world.parts.horizon(),
      () => world.monotonic,
      token !== undefined,
    );
    this.publishing = new Publishing(world.broker, world.parts.unconfirmed(), WINDOW);
    if (token === undefined) this.#pipeline.openGap();
    else this.#begin(token + 1);
  }

  get #isValid(): boolean {
    return this.#options.tenancy.isValid(this.#options.world.monotonic);
  }
  get #mayGoOn(): boolean {
    return !this.#ended && this.#isValid;
  }

  actions(): Action[] {
    const found = [...this.publishing.actions()];
    if (this.#marks.length > 0 && !this.#isMarking && this.#isValid)
      found.push({ name: "write marks", weight: 6, run: () => this.#writeMarks() });
    if (!this.#mayGoOn)
      return [...found, { name: "end term", weight: 3, run: () => this.#finish() }];
    if (!this.#isBegun) {
      if (!this.#isAskingTime)
        found.push({ name: "ask time", weight: 4, run: () => this.#askTime() });
      return found;
    }
    if (this.#pipeline.size > 0)
      found.push({
        name: "relay without broker",
        weight: 1,
        fault: true,
        run: () => this.#finish(),
      });
    if (this.#canRead)
      found.push({ name: "read stream", weight: 8, run: () => this.#read() });
    if (!this.#isRenewing)
      found.push({ name: "renew", weight: 3, run: () => this.#renew() });
    if (!this.#sweep)
      found.push({ name: "sweep", weight: 1, run: () => this.#startSweep() });
    if (this.#step && !this.#isStepSent && this.#canStep)
      found.push({
        name: `sweep ${this.#step.do}`,
        weight: 6,
        run: () => this.#takeStep(),
      });
    return found;
  }

  #begin(position: Position): void {
    this.#next = position;
    this.#isBegun = true;
    this.#startSweep();
  }

  #askTime(): void {
    const { world, caller } = this.#options;
    this.#isAskingTime = true;
    const done = (): void => {
      this.#isAskingTime = false;
    };
    world.network.request(
      caller,
      () => world.store.oplog.length,
      (position) => {
        done();
        this.#begin(position);
      },
      done,
    );
  }

  get #canRead(): boolean {
    return (
      this.#next !== undefined &&
      this.#next < this.#options.world.store.oplog.length &&
      this.publishing.hasRoom
    );
  }

  #read(): void {
    const { store } = this.#options.world;
    const position = this.#next as Position;
    if (position < store.truncatedTo) return this.#beginAnew();
    const entry = store.oplog[position] as (typeof store.oplog)[number];
    if ("foreign" in entry) return this.#stumble(position - 1);
    this.#next = position + 1;
    this.#position.onProgress();
    if ("fence" in entry) {
      this.#pipeline.skipEvent(position);
      if (entry._id === this.#barrier) this.#answerSweep(undefined);
      return;
    }
    this.#carryOut(this.#pipeline.onStreamRow(position, entry._id), entry);
  }

  /** Handles a change stream error that occurred after this position. */
  #stumble(position: Position): void {
    if (this.#position.onFailure(new Error("BSONObjectTooLarge"), position) === "lost")
      this.#beginAnew();
  }

  /** Starts over after the change stream has lost its history or can't resume. */
  #beginAnew(): void {
    const { world, caller, holder, tenancy } = this.#options;
    this.#pipeline.openGap();
    this.#range.startOver();
    this.#isBegun = false;
    this.#next = undefined;
    world.network.request(
      caller,
      () =>
        world.store.changeLease(holderFilter(holder, tenancy.epoch), FORGET_TOKEN_UPDATE),
      () => {},
    );
    if (this.#barrier !== undefined) this.#endSweep();
  }

  #carryOut(commands: readonly PipelineCommand[], row: OutboxRow): void {
    for (const command of commands) {
      if (command.do === "write-receipt")
        this.#marks.push({ row, outcome: command.outcome });
      else {
        const message = this.#options.world.parts.messageOf(row);
        this.publishing.publish(message, (outcome) =>
          this.#carryOut(this.#pipeline.onOutcome(row._id, outcome), row),
        );
      }
    }
  }

  /** Writes the receipt first and then updates the rows, like the real marker. */
  #writeMarks(): void {
    const { world, caller } = this.#options;
    const batch = this.#marks.splice(0, MARK_BATCH);
    this.#isMarking = true;
    const fail = (): void => {
      this.#isMarking = false;
      this.#marks.unshift(...batch);
    };
    const answer = (): void => {
      this.#isMarking = false;
      for (const { row, outcome } of batch) this.#finished(row._id, outcome);
    };
    const published = batch.flatMap(({ row, outcome }) =>
      outcome.kind === "routed" ? row._id : [],
    );
    const changes = batch.flatMap((mark) => this.#changeOf(mark) ?? []);
    const change = (): void => {
      if (changes.length === 0) return answer();
      const execute = (): void => {
        for (const one of changes) world.store.change(one);
      };
      world.network.request(caller, execute, answer, fail);
    };
    if (published.length === 0) return change();
    world.network.request(caller, () => world.store.receive(published), change, fail);
  }

  get #markTime(): number {
    return this.#options.world.store.now * FASTER;
  }

  #changeOf({ row, outcome }: Mark): RowChange | undefined {
    const { parts } = this.#options.world;
    if (outcome.kind !== "routed")
      return parts.notPublished(row._id, outcome, new Date(this.#markTime));
    return row.waits && parts.nowPublished(row._id, row.waits);
  }

  #finished(id: string, outcome: Outcome): void {
    this.#pipeline.markFinished(id);
    if (id === this.#probe) {
      this.#probe = undefined;
      this.#answerSweep({ sent: true, outcome });
    }
  }

  #renew(token = this.#pipeline.safeToken(this.#idleToken)): void {
    const { world, caller, holder, tenancy } = this.#options;
    const asked = world.monotonic;
    this.#isRenewing = true;
    world.network.request(
      caller,
      () =>
        world.store.changeLease(
          holderFilter(holder, tenancy.epoch),
          renewUpdate(LEASE_MS, token as never),
        ) !== undefined,
      (isOurs) => {
        this.#isRenewing = false;
        if (isOurs) return tenancy.onRenewed(asked, world.monotonic, LEASE_MS);
        tenancy.onLost();
        this.#ended = true;
      },
      () => {
        this.#isRenewing = false;
        if (!this.#isValid) this.#ended = true;
      },
    );
  }

  /** The stream's own position. */
  get #idleToken(): Position | undefined {
    return this.#next === undefined || this.#next === 0 ? undefined : this.#next - 1;
  }

  #finish(): void {
    const { world, caller, holder, tenancy, onEnd } = this.#options;
    const passed = this.#pipeline.finishedToken;
    const filter = holderFilter(holder, tenancy.epoch);
    if (this.#isValid && passed !== undefined)
      world.network.request(
        caller,
        () => world.store.changeLease(filter, renewUpdate(LEASE_MS, passed as never)),
        () => {},
      );
    world.network.request(
      caller,
      () => world.store.changeLease(filter, RELEASE_UPDATE),
      () => {},
    );
    tenancy.onLost();
    this.publishing.stop(world.roll(3));
    onEnd();
  }

  #startSweep(): void {
    if (this.#sweep) return;
    this.#gaps = this.#pipeline.onSweepStart();
    this.#sweep = this.#options.world.parts.sweep({
      databases: ["lab"],
      range: this.#range,
      isKnown: (id) => this.#pipeline.isKnown(id),
      shouldContinue: () => this.#mayGoOn,
    });
    this.#advance(this.#sweep.next());
  }

  #advance(next: IteratorResult<SweepStep, SweepResult>): void {
    if (next.done) {
      if (next.value.isComplete) this.#pipeline.onSweepEnd(this.#gaps);
      return this.#endSweep();
    }
    this.#step = next.value;
    this.#isStepSent = false;
  }

  #endSweep(): void {
    this.#sweep = undefined;
    this.#step = undefined;
    this.#isStepSent = false;
    this.#barrier = undefined;
    this.#probe = undefined;
    this.#iterators.clear();
    this.#pipeline.setSweepPublishing(false);
  }

  #answerSweep(answer: unknown): void {
    this.#barrier = undefined;
    if (this.#sweep) this.#advance(this.#sweep.next(answer));
  }

  get #canStep(): boolean {
    const needsRoom = this.#step?.do === "publish" || this.#step?.do === "probe";
    return !needsRoom || this.publishing.hasRoom;
  }

  #takeStep(): void {
    const step = this.#step as SweepStep;
    const { store } = this.#options.world;
    this.#isStepSent = true;
    switch (step.do) {
      case "ids":
        return this.#ask(() =>
          store
            .find(step.filter)
            .slice(0, step.limit)
            .map(({ _id }) => _id),
        );
      case "time":
        return this.#ask(() => BigInt(store.time));
      case "position":
        return this.#ask(() => store.position);
      case "scan":
        return this.#ask(() => store.scan(step));
      case "save":
        return this.#ask(() => {
          store.position = { ...store.position, ...step.position };
        });
      case "rows":
        return this.#ask(() =>
          structuredClone(
            [...store.outbox.values()].filter(
              (row) =>
                step.ids.includes(row._id) &&
                (store.isOpen(row) || (row.waits && !row.failed)),
            ),
          ),
        );
      case "types":
        return this.#ask(() => [
          ...new Set(store.find(step.filter).map(({ eventType }) => eventType)),
        ]);
      case "refused keys":
        return this.#ask(() => [
          ...new Set(store.find(REFUSED).map(({ refused }) => refused?.routingKey)),
        ]);
      case "now":
        return this.#answerSweep(this.#markTime);
      case "barrier":
        return this.#sendBarrier();
      case "publishing":
        this.#pipeline.setSweepPublishing(step.on);
        return this.#answerSweep(undefined);
      case "publish":
      case "probe":
        return this.#publishSwept(step);
      case "next":
        return this.#readNext(step.filter);
    }
  }

  #ask(execute: () => unknown): void {
    const { world, caller } = this.#options;
    const sweep = this.#sweep;
    world.network.request(
      caller,
      execute,
      (answer) => {
        if (this.#sweep === sweep) this.#answerSweep(answer);
      },
      () => {
        if (this.#sweep === sweep) this.#endSweep();
      },
    );
  }

  #sendBarrier(): void {
    const { world, caller, holder } = this.#options;
    const id = `barrier ${holder} ${this.#barriers++}`;
    this.#barrier = id;
    const sweep = this.#sweep;
    world.network.request(
      caller,
      () => world.store.insert({ _id: id, fence: true }),
      () => {},
      () => {
        if (this.#sweep === sweep && this.#barrier === id) this.#endSweep();
      },
    );
  }

  #publishSwept({
    do: what,
    row,
  }: Extract<SweepStep, { do: "publish" | "probe" }>): void {
    const commands = this.#pipeline.onSweptRow(row._id);
    if (commands.length === 0) return this.#answerSweep({ sent: false });
    if (what === "probe") this.#probe = row._id;
    this.#carryOut(commands, row);
    if (what === "publish") this.#answerSweep({ sent: true });
  }

  /** Models a cursor that fetches one batch when it is opened. */
  #readNext(filter: object): void {
    const { store } = this.#options.world;
    const known = this.#iterators.get(filter);
    if (known) return this.#answerSweep(known.shift());
    this.#ask(() => {
      const rows = structuredClone(store.find(filter));
      this.#iterators.set(filter, rows);
      return rows.shift();
    });
  }
}
