/** The decisions under test: the real ones, and mutants of them that the invariants have to catch. */

import { inboxKey } from "#backbone/operations";
import { type CopySteps, copySteps } from "../../mixins/amqp/copy-steps.ts";
import { buildCopy } from "../../mixins/amqp/delivery.ts";
import { toAmqpMessage } from "../../mixins/amqp/message.ts";
import {
  type BrokerAnswer,
  type InFlightMessage,
  UnconfirmedMessages,
} from "../../mixins/amqp/unconfirmed.ts";
import {
  type DeliveryStep,
  type DeliverySteps,
  deliverySteps,
  postponeSteps,
} from "../../mixins/consumer/delivery-steps.ts";
import {
  type PipelineCommand,
  PublishPipeline,
} from "../../mixins/relay/publish-pipeline.ts";
import {
  buildPublishedUpdate,
  buildUnpublishedUpdate,
} from "../../mixins/relay/row-updates.ts";
import {
  StreamPosition,
  type StreamRecovery,
} from "../../mixins/relay/stream-position.ts";
import { type SweepSteps, sweep } from "../../mixins/relay/sweep.ts";
import { CommitHorizon } from "../../mixins/relay/sweep-range.ts";

/** A position in the change stream, which models a resume token. */
export type Position = number;

/** The maximum lifetime of a simulated transaction. */
export const LONGEST_TRANSACTION_MS = 60;

export interface Parts {
  pipeline: () => PublishPipeline<Position>;
  position: () => StreamPosition<Position>;
  unconfirmed: () => UnconfirmedMessages<object>;
  messageOf: typeof toAmqpMessage;
  nowPublished: typeof buildPublishedUpdate;
  notPublished: typeof buildUnpublishedUpdate;
  horizon: () => CommitHorizon;
  sweep: typeof sweep;
  deliverySteps: typeof deliverySteps;
  waitingSteps: typeof postponeSteps;
  copySteps: typeof copySteps;
  inboxKey: typeof inboxKey;
  /** Whether the inbox entry rolls back with the handler's effects. */
  inboxInTransaction: boolean;
}

export const realParts: Parts = {
  pipeline: () => new PublishPipeline<Position>(),
  position: () => new StreamPosition<Position>(),
  unconfirmed: () => new UnconfirmedMessages<object>(),
  messageOf: toAmqpMessage,
  nowPublished: buildPublishedUpdate,
  notPublished: buildUnpublishedUpdate,
  horizon: () => new CommitHorizon(LONGEST_TRANSACTION_MS),
  sweep,
  deliverySteps,
  waitingSteps: postponeSteps,
  copySteps,
  inboxKey,
  inboxInTransaction: true,
};

class TokenBeforeConfirm extends PublishPipeline<Position> {
  override safeToken(idle: Position | undefined): Position | undefined {
    return idle;
  }
}

class ReceiptBeforeConfirm extends PublishPipeline<Position> {
  override onStreamRow(token: Position, id: string): readonly PipelineCommand[] {
    return super
      .onStreamRow(token, id)
      .flatMap((command) => [
        command,
        { do: "write-receipt" as const, outcome: { kind: "routed" as const } },
      ]);
  }
}

class OnlyOpenedAgain extends StreamPosition<Position> {
  override onFailure(): StreamRecovery {
    return "open again";
  }
}

class NackTakenForAck extends UnconfirmedMessages<object> {
  override answered(entry: InFlightMessage, channel: object, answer: BrokerAnswer) {
    return super.answered(entry, channel, answer === "nack" ? "ack" : answer);
  }
}

class NobodyBlamed extends UnconfirmedMessages<object> {
  override blame(): undefined {}
}

/** The refused row stays in progress, and holds back the checkpoint. */
class RefusalHeld extends PublishPipeline<Position> {
  override onOutcome(
    ...[id, outcome]: Parameters<PublishPipeline<Position>["onOutcome"]>
  ) {
    return outcome.kind === "refused" ? [] : super.onOutcome(id, outcome);
  }
}

class NothingSentAgain extends UnconfirmedMessages<object> {
  override opened(channel: object): InFlightMessage[] {
    super.opened(channel);
    return [];
  }
}

class ReturnIgnored extends UnconfirmedMessages<object> {
  override returned(): void {}
}

/** Acks, and does the rest afterwards. */
function* ackFirst(...given: Parameters<typeof deliverySteps>): DeliverySteps {
  const ack: DeliveryStep = { do: "ack", result: "handled" };
  yield ack;
  const steps = deliverySteps(...given);
  for (let next = steps.next(); !next.done; )
    next = steps.next(next.value.do === "ack" ? undefined : yield next.value);
}

/** Acks before the copy for the retry queue or the dead letters is confirmed. */
function* ackBeforeCopy(...given: Parameters<typeof deliverySteps>): DeliverySteps {
  const steps = deliverySteps(...given);
  for (let next = steps.next(); !next.done; ) {
    if (next.value.do === "move on") yield { do: "ack", result: "moved on" };
    next = steps.next(yield next.value);
  }
}

/** Retries for ever instead of dead-lettering. */
function* forEver(...given: Parameters<typeof deliverySteps>): DeliverySteps {
  const steps = deliverySteps(...given);
  for (let next = steps.next(); !next.done; ) {
    const step = next.value;
    const again = step.do === "move on" && step.step.kind === "dead-letter";
    next = steps.next(
      yield again ? { ...step, step: { kind: "delay", seconds: 8 } } : step,
    );
  }
}

function* anyAnswerWillDo(...given: Parameters<typeof copySteps>): CopySteps {
  yield { do: "publish", copy: buildCopy(...given) };
  return undefined;
}

function* refusedForgotten(...given: Parameters<typeof sweep>): SweepSteps {
  const steps = sweep(...given);
  let next = steps.next();
  while (!next.done)
    next = steps.next(next.value.do === "refused keys" ? [] : yield next.value);
  return next.value;
}

// biome-ignore lint/correctness/useYield: a sweep that finds nothing
function* blindSweep(): SweepSteps {
  return { sentCount: 0, isComplete: true, refusedKeys: [] };
}

const withoutMandatory: typeof toAmqpMessage = (row) => {
  const message = toAmqpMessage(row);
  return { ...message, options: { ...message.options, mandatory: false } };
};

/** The parts that each mutant replaces. The first six are also in proof/faults/lib/mutants.ts. */
export const mutants: Readonly<Record<string, Partial<Parts>>> = {
  "ack before commit": { deliverySteps: ackFirst },
  "receipt before confirm": { pipeline: () => new ReceiptBeforeConfirm() },
  "no mandatory": { messageOf: withoutMandatory },
  "inbox outside the transaction": { inboxInTransaction: false },
  "key without consumer": { inboxKey: (_consumer, eventId) => eventId },
  "token before confirm": { pipeline: () => new TokenBeforeConfirm() },
  "a stream that is only opened again": { position: () => new OnlyOpenedAgain() },
  "nack taken for an ack": { unconfirmed: () => new NackTakenForAck() },
  "nothing sent again on a new channel": { unconfirmed: () => new NothingSentAgain() },
  "a return that nobody hears": { unconfirmed: () => new ReturnIgnored() },
  "ack before the copy is confirmed": { deliverySteps: ackBeforeCopy },
  "retries without an end": { deliverySteps: forEver },
  "an ordered service that retries through queues": {
    deliverySteps: (state, isAgain) => deliverySteps(state, isAgain),
  },
  "an ordered service that waits in queues": {
    waitingSteps: (state) => postponeSteps(state),
  },
  "a sweep that finds nothing": { sweep: blindSweep },
  "a copy that closes every channel": { unconfirmed: () => new NobodyBlamed() },
  "ack although the copy was refused": { copySteps: anyAnswerWillDo },
  "a refused row that stays in progress": { pipeline: () => new RefusalHeld() },
  "refused rows that are never tried again": { sweep: refusedForgotten },
};
