/**
 * A contract is the public interface of a service: its events with versions and upcasters, and the events it consumes.
 * One schema defines the TypeScript type, the validation and the AsyncAPI document.
 */
import Type, { type Static, type TObject, type TProperties, type TSchema } from "typebox";

/** Event name -> owner and payload. Every contract adds its events by declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface EventTypes {}
/** `<service>.<action>` -> parameters and result, filled by declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface ActionTypes {}

/** Service -> the type of `context.deps` in its actions, handlers and jobs, filled by declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface ServiceDeps {}

export type DepsOf<S extends string> = S extends keyof ServiceDeps
  ? ServiceDeps[S]
  : undefined;
/** Data that no contract describes. */
// biome-ignore lint/suspicious/noExplicitAny: as free as Moleculer's own `ctx.params`
export type Untyped = Record<string, any>;
/** Without any declared event or action, all are allowed. */
type Events = [keyof EventTypes] extends [never]
  ? Record<string, { owner: never; payload: Untyped }>
  : EventTypes;
type Actions = [keyof ActionTypes] extends [never]
  ? Record<string, { params: Untyped; result: Untyped }>
  : ActionTypes;

export type EventName = Extract<keyof Events, string>;
export type ActionName = Extract<keyof Actions, string>;
export type PayloadOf<K extends EventName> = Events[K] extends { payload: infer P }
  ? P
  : never;
export type ParamsOf<K extends ActionName> = Actions[K] extends { params: infer P }
  ? P
  : never;
export type ResultOf<K extends ActionName> = Actions[K] extends { result: infer R }
  ? R
  : never;
/** Names of the events owned by service `O`. It can publish no others. */
export type OwnEvent<O extends string> = {
  [K in EventName]: Events[K] extends { owner: O } ? K : never;
}[EventName];

/** `v1`, `v2`, ... as in the envelope. */
export type Version = `v${number}`;

export interface EventVersion {
  readonly schema: TSchema;
  /** Converts a payload of this version to the next. Absent on the current version. */
  readonly upcast?: (payload: never) => unknown;
}

/** Personal data in a payload, and what replaces them after the person has deleted their account. */
export interface Personal {
  /** The payload field with the person's id. */
  readonly of: string;
  /** Replacement values, which must match the schema. */
  readonly blank: Readonly<Record<string, unknown>>;
}
export interface EventOptions<P> {
  personal?: { of: Extract<keyof P, string>; blank: Partial<P> };
  /**
   * This field names a person who has deleted their account. Every service that consumes the event erases their data.
   */
  erases?: Extract<keyof P, string>;
}

export interface EventDef<P = unknown> {
  readonly current: Version;
  readonly versions: Readonly<Record<Version, EventVersion>>;
  readonly personal?: Personal;
  readonly erases?: string;
  /** Exists only for the type of the current payload. Never read. */
  readonly payload?: P;
}

/** The type of an object with these fields. */
export type FieldsOf<P extends TProperties> = Static<TObject<P>>;

/** An event with a single version, `v1`. */
export const event = <P extends TProperties>(
  payload: P,
  options: EventOptions<FieldsOf<P>> = {},
): EventDef<FieldsOf<P>> => versionedEvent([], payload, options);

/** An older version that can still be read. `upcast` converts its payload to the next version. */
export function olderVersion<P extends TProperties>(
  payload: P,
  upcast: (payload: FieldsOf<P>) => unknown,
): EventVersion {
  return {
    schema: Type.Object(payload),
    upcast: upcast as (payload: never) => unknown,
  };
}

/**
 * An event with several versions. `older` lists v1, v2, ... in order; `payload` is the newest.
 * @example versionedEvent([olderVersion(V1, (p) => ({ ...p, dueAt: null }))], V2)
 */
export function versionedEvent<P extends TProperties>(
  older: readonly EventVersion[],
  payload: P,
  options: EventOptions<FieldsOf<P>> = {},
): EventDef<FieldsOf<P>> {
  const all: EventVersion[] = [...older, { schema: Type.Object(payload) }];
  const versions = Object.fromEntries(
    all.map((version, index) => [`v${index + 1}`, version]),
  );
  return {
    current: `v${all.length}`,
    versions: versions as Record<Version, EventVersion>,
    ...options,
  };
}

/** What an application adds to all its contracts, filled by declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface ContractExtras {}

export interface Contract<
  S extends string = string,
  E extends Record<string, EventDef> = Record<string, EventDef>,
  B extends string = string,
> extends ContractExtras {
  readonly service: S;
  /** The events that it publishes. No other service may publish them. */
  readonly events: E;
  /** Binding patterns for `{service}.q`. Empty: the service has no queue. */
  readonly consumes: readonly B[];
}

/** Keeps the literal types of a contract, for `EventsOf`. */
export function defineContract<
  const S extends string,
  E extends Record<string, EventDef>,
  const B extends string,
>(contract: Contract<S, E, B>): Contract<S, E, B> {
  return contract;
}

/** For `interface EventTypes extends EventsOf<typeof orders> {}`. */
export type EventsOf<C extends Contract> = {
  [K in keyof C["events"]]: {
    owner: C["service"];
    payload: C["events"][K] extends EventDef<infer P> ? P : never;
  };
};
