/**
 * Test-only domains. `probe` publishes what it is told; `alpha` and `beta` consume it and do what the payload says:
 * work, throw, leave the process, loop, exhaust memory. Each handled event leaves one row in `effects` without any
 * unique index, so that a second effect shows; alpha also publishes one event of its own (`alpha.echoed`).
 */
import Type from "typebox";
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
import { relay } from "../../../services/relay/contract.ts";
import { consumerContract, probeFields } from "../../world/probe-domain.ts";

const fields = {
  /** `n` is unique within a run, and identifies the row of a write whose response was lost. */
  ...probeFields,
  mode: Type.Optional(oneOf("ok", "throw", "exit", "loop", "memory", "wait")),
  /** The consumer that the mode is for; default: both. */
  only: Type.Optional(Type.String()),
  /** For mode `wait`, milliseconds. */
  waitMs: Type.Optional(Type.Integer()),
  buildingId: Type.Optional(Type.String()),
};

export type FaultPayload = FieldsOf<typeof fields>;

export const HAPPENED = "probe.happened";
export const ECHOED = "alpha.echoed";

/** PROBE_RELEASE=2: the next release, whose event has a field that the first one does not know. */
export const RELEASE = Number(process.env.PROBE_RELEASE ?? 1);
const second = { ...fields, release: Type.Integer() };
const happened =
  RELEASE === 1
    ? event(fields)
    : versionedEvent([olderVersion(fields, (old) => ({ ...old, release: 1 }))], second);

export const probe = defineContract({
  service: "probe",
  summary: "Publishes what it is told.",
  events: { [HAPPENED]: happened },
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
  events: { [ECHOED]: event({ n: Type.Integer() }) },
  consumes: ["probe.*"],
  actions: {},
});

export const beta = consumerContract("beta", [HAPPENED, ECHOED]);

export const FILLED = "bulk.filled";
export const SLOW = "bulk.slow";

export const bulk = defineContract({
  service: "bulk",
  summary: "Owns events that come by the hundred thousand.",
  events: {
    [FILLED]: event({ n: Type.Integer() }),
    [SLOW]: event({ n: Type.Integer(), waitMs: Type.Integer() }),
  },
  consumes: [],
  actions: {},
});

/** Leaves an inbox entry only. */
export const gamma = consumerContract("gamma", ["bulk.*"]);

/** The smallest world: the probes and the relay. */
export const probeContracts: readonly Contract[] = [probe, alpha, beta, relay];
