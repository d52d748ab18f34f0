/**
 * The contracts of the test services. `probe` publishes an event on request. `alpha` and `beta` consume it, and do what
 * its payload says: succeed, throw, exit, loop for ever, exhaust memory or wait. Both insert one document into
 * `effects` for each handled event. That collection has no unique index on the event, so a second handling is visible.
 * `alpha` also publishes `alpha.echoed` for each event.
 */
import Type from "typebox";
import { defineConsumerContract, probeFields } from "#harness/probe-domain";
import {
  action,
  type Contract,
  defineContract,
  event,
  type FieldsOf,
  olderVersion,
  versionedEvent,
} from "#shared/contract";
import { oneOf } from "#shared/fields";
import { relay } from "../../../../services/relay/contract.ts";

const fields = {
  /**
   * Includes the sequence number `n`, which is unique in a run. It identifies the outbox row of a write whose response
   * was lost.
   */
  ...probeFields,
  mode: Type.Optional(oneOf("ok", "throw", "exit", "loop", "memory", "wait")),
  /** The consumer that `mode` applies to. By default, it applies to both `alpha` and `beta`. */
  only: Type.Optional(Type.String()),
  /** How long the handler waits in the mode `wait`, in milliseconds. */
  waitMs: Type.Optional(Type.Integer()),
  buildingId: Type.Optional(Type.String()),
};

export type FaultPayload = FieldsOf<typeof fields>;

export const PROBE_EVENT = "probe.happened";
export const ECHO_EVENT = "alpha.echoed";

/** The simulated release of this process. In release 2, the test event has a new version with an additional field. */
export const RELEASE = Number(process.env.PROBE_RELEASE ?? 1);
const v2Fields = { ...fields, release: Type.Integer() };
const probeEvent =
  RELEASE === 1
    ? event(fields)
    : versionedEvent(
        [olderVersion(fields, (oldPayload) => ({ ...oldPayload, release: 1 }))],
        v2Fields,
      );

export const probe = defineContract({
  service: "probe",
  summary: "Publishes what it is told.",
  events: { [PROBE_EVENT]: probeEvent },
  consumes: [],
  actions: {
    write: action({
      summary: "One document and one event in one transaction.",
      access: "public",
      rest: { method: "POST", path: "/probes", status: 201 },
      params: { ...fields, blobBytes: Type.Optional(Type.Integer()) },
      result: Type.Object({ id: Type.String() }),
    }),
  },
});

export const alpha = defineContract({
  service: "alpha",
  summary: "Consumes, and publishes an event for each one.",
  events: { [ECHO_EVENT]: event({ n: Type.Integer() }) },
  consumes: ["probe.*"],
  actions: {},
});

export const beta = defineConsumerContract("beta", [PROBE_EVENT, ECHO_EVENT]);

export const BULK_EVENT = "bulk.filled";
export const SLOW_EVENT = "bulk.slow";

export const bulk = defineContract({
  service: "bulk",
  summary: "Owns events that come by the hundred thousand.",
  events: {
    [BULK_EVENT]: event({ n: Type.Integer() }),
    [SLOW_EVENT]: event({ n: Type.Integer(), waitMs: Type.Integer() }),
  },
  consumes: [],
  actions: {},
});

/** A consumer for large backlogs. Its handlers store nothing, so each event leaves only an inbox entry. */
export const gamma = defineConsumerContract("gamma", ["bulk.*"]);

/** The contracts of the smallest test setup, which has three test services and the relay. */
export const probeContracts: readonly Contract[] = [probe, alpha, beta, relay];
