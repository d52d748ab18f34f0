/**
 * The library's decision logic that the simulation tests, and mutants of it. A mutant is a version with a deliberate
 * bug, which the simulation must detect.
 */

import { inboxKey } from "#backbone/operations";
import { type CopySteps, copySteps } from "../../../mixins/base/amqp/copy-steps.ts";
import { buildCopy } from "../../../mixins/base/amqp/delivery.ts";
import { toAmqpMessage } from "../../../mixins/base/amqp/message.ts";
import {
  type ConfirmResult,
  type InFlightMessage,
  UnconfirmedMessages,
} from "../../../mixins/base/amqp/unconfirmed.ts";
import {
  type DeliveryStep,
  type DeliverySteps,
  deliverySteps,
  postponeSteps,
} from "../../../mixins/consumer/delivery-steps.ts";
import {
  type PipelineCommand,
  PublishPipeline,
} from "../../../mixins/relay/publish-pipeline.ts";
import {
  buildPublishedUpdate,
  buildUnpublishedUpdate,
} from "../../../mixins/relay/row-updates.ts";
import {
  StreamPosition,
  type StreamRecovery,
} from "../../../mixins/relay/stream-position.ts";
import { type SweepSteps, sweep } from "../../../mixins/relay/sweep.ts";
import { CommitHorizon } from "../../../mixins/relay/sweep-range.ts";

/** A position in the simulated change stream. It stands in for a resume token. */
export type Position = number;

/** The maximum lifetime of a simulated transaction. */
export const MAX_TRANSACTION_MS = 60;

export interface Parts {
  pipeline: () => PublishPipeline<Position>;
  position: () => StreamPosition<Position>;
  unconfirmed: () => UnconfirmedMessages<object>;
  messageOf: typeof toAmqpMessage;
  buildPublishedUpdate: typeof buildPublishedUpdate;
  buildUnpublishedUpdate: typeof buildUnpublishedUpdate;
  horizon: () => CommitHorizon;
  sweep: typeof sweep;
  deliverySteps: typeof deliverySteps;
  waitingSteps: typeof postponeSteps;
  copySteps: typeof copySteps;
  inboxKey: typeof inboxKey;
  /** Whether the inbox entry is written in the handler's transaction, so that it is rolled back if the handler fails. */
  inboxInTransaction: boolean;
}

export const realParts: Parts = {
  pipeline: () => new PublishPipeline<Position>(),
  position: () => new StreamPosition<Position>(),
  unconfirmed: () => new UnconfirmedMessages<object>(),
  messageOf: toAmqpMessage,
  buildPublishedUpdate,
  buildUnpublishedUpdate,
  horizon: () => new CommitHorizon(MAX_TRANSACTION_MS),
  sweep,
  deliverySteps,
  waitingSteps: postponeSteps,
  copySteps,
  inboxKey,
  inboxInTransaction: true,
};

class TokenBeforeConfirm extends PublishPipeline<Position> {
  override safeToken(idleToken: Position | undefined): Position | undefined {
    return idleToken;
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

class AlwaysReopensStream extends StreamPosition<Position> {
  override onFailure(): StreamRecovery {
    return "open again";
  }
}

class NackTreatedAsAck extends UnconfirmedMessages<object> {
  override toOutcome(entry: InFlightMessage, channel: object, answer: ConfirmResult) {
    return super.toOutcome(entry, channel, answer === "nack" ? "ack" : answer);
  }
}

class BadMessageNotIdentified extends UnconfirmedMessages<object> {
  override findFaultyMessage(): undefined {}
}

/**
 * A deliberate bug: a row that RabbitMQ has rejected stays in progress, so the relay's saved position never passes it.
 */
class RefusedRowStaysInProgress extends PublishPipeline<Position> {
  override onOutcome(
    ...[id, outcome]: Parameters<PublishPipeline<Position>["onOutcome"]>
  ) {
    return outcome.kind === "refused" ? [] : super.onOutcome(id, outcome);
  }
}

class NoResendOnNewChannel extends UnconfirmedMessages<object> {
  override onChannelOpen(channel: object): InFlightMessage[] {
    super.onChannelOpen(channel);
    return [];
  }
}

class ReturnIgnored extends UnconfirmedMessages<object> {
  override markReturned(): void {}
}

/** A deliberate bug: acks the message first, and handles it afterwards. */
function* ackFirst(...args: Parameters<typeof deliverySteps>): DeliverySteps {
  const ack: DeliveryStep = { do: "ack", result: "handled" };
  yield ack;
  const steps = deliverySteps(...args);
  for (let next = steps.next(); !next.done;)
    next = steps.next(next.value.do === "ack" ? undefined : yield next.value);
}

/** A deliberate bug: acks a failed message before its copy in the retry or dead-letter queue is confirmed. */
function* ackBeforeCopy(...args: Parameters<typeof deliverySteps>): DeliverySteps {
  const steps = deliverySteps(...args);
  for (let next = steps.next(); !next.done;) {
    if (next.value.do === "move on") yield { do: "ack", result: "moved on" };
    next = steps.next(yield next.value);
  }
}

/** A deliberate bug: retries a failed message for ever instead of making it a dead letter. */
function* retryForever(...args: Parameters<typeof deliverySteps>): DeliverySteps {
  const steps = deliverySteps(...args);
  for (let next = steps.next(); !next.done;) {
    const step = next.value;
    const wouldDeadLetter = step.do === "move on" && step.step.kind === "dead-letter";
    next = steps.next(
      yield wouldDeadLetter ? { ...step, step: { kind: "delay", seconds: 8 } } : step,
    );
  }
}

function* ignoreCopyRejection(...args: Parameters<typeof copySteps>): CopySteps {
  yield { do: "publish", copy: buildCopy(...args) };
  return undefined;
}

function* sweepWithoutRefusedRows(...args: Parameters<typeof sweep>): SweepSteps {
  const steps = sweep(...args);
  let next = steps.next();
  while (!next.done)
    next = steps.next(next.value.do === "refused keys" ? [] : yield next.value);
  return next.value;
}

// biome-ignore lint/correctness/useYield: a sweep that finds nothing
function* emptySweep(): SweepSteps {
  return { sentCount: 0, isComplete: true, refusedKeys: [] };
}

const withoutMandatory: typeof toAmqpMessage = (row) => {
  const message = toAmqpMessage(row);
  return { ...message, options: { ...message.options, mandatory: false } };
};

/**
 * The deliberate bugs by name, each with the parts that it replaces. The fault tests have the first six too
 * (test/proof/faults/lib/mutants.ts).
 */
export const mutants: Readonly<Record<string, Partial<Parts>>> = {
  "ack before commit": { deliverySteps: ackFirst },
  "receipt before confirm": { pipeline: () => new ReceiptBeforeConfirm() },
  "no mandatory": { messageOf: withoutMandatory },
  "inbox outside the transaction": { inboxInTransaction: false },
  "key without consumer": { inboxKey: (_consumer, eventId) => eventId },
  "token before confirm": { pipeline: () => new TokenBeforeConfirm() },
  "a stream that is only opened again": { position: () => new AlwaysReopensStream() },
  "nack taken for an ack": { unconfirmed: () => new NackTreatedAsAck() },
  "nothing sent again on a new channel": {
    unconfirmed: () => new NoResendOnNewChannel(),
  },
  "a return that nobody hears": { unconfirmed: () => new ReturnIgnored() },
  "ack before the copy is confirmed": { deliverySteps: ackBeforeCopy },
  "retries without an end": { deliverySteps: retryForever },
  "an ordered service that retries through queues": {
    deliverySteps: (state, isRetry) => deliverySteps(state, isRetry),
  },
  "an ordered service that waits in queues": {
    waitingSteps: (state) => postponeSteps(state),
  },
  "a sweep that finds nothing": { sweep: emptySweep },
  "a copy that closes every channel": {
    unconfirmed: () => new BadMessageNotIdentified(),
  },
  "ack although the copy was refused": { copySteps: ignoreCopyRejection },
  "a refused row that stays in progress": {
    pipeline: () => new RefusedRowStaysInProgress(),
  },
  "refused rows that are never tried again": { sweep: sweepWithoutRefusedRows },
};
