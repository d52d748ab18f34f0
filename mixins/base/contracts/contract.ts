/**
 * A contract is the public interface of a service: the events that it publishes, with their versions, and the events
 * that it consumes. Each event's schema defines its TypeScript type, its validation and its entry in the AsyncAPI
 * document.
 */
import Type, { type Static, type TObject, type TProperties, type TSchema } from "typebox";

/**
 * Maps each event type to its publishing service and its payload. Add a contract's events to it by declaration merging.
 */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface EventTypes {}
/**
 * Maps each action name (`<service>.<action>`) to its parameters and its result. Add your actions to it by declaration
 * merging.
 */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface ActionTypes {}

/**
 * Maps each service name to the type of `deps`, the dependencies that its actions, handlers and jobs receive. It is
 * extended by declaration merging.
 */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface ServiceDeps {}

export type DepsOf<S extends string> = S extends keyof ServiceDeps
  ? ServiceDeps[S]
  : undefined;
/** The type of a payload or of parameters for which no contract declares a schema. */
// biome-ignore lint/suspicious/noExplicitAny: any field may be read, as with Moleculer's own `ctx.params`
export type Untyped = Record<string, any>;
/** The declared event types. If the application declares none, any event type is allowed, with an untyped payload. */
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
/** The event types that the contract of the service `O` declares. The service may publish only these. */
export type OwnEvent<O extends string> = {
  [K in EventName]: Events[K] extends { owner: O } ? K : never;
}[EventName];

/** The version of an event's schema, such as `v1` or `v2`. */
export type Version = `v${number}`;

export interface EventVersion {
  readonly schema: TSchema;
  /** Converts a payload of this version to the next version. The current version has no such function. */
  readonly upcast?: (payload: never) => unknown;
}

/** Declares the personal data in an event's payload, and what replaces it after the person has deleted their account. */
export interface Personal {
  /** The name of the payload field that holds the person's id, such as `userId`. */
  readonly of: string;
  /** The fields with the ids of other people who may have written the personal fields, such as `actorId`. */
  readonly alsoOf?: readonly string[];
  /** The replacement value for each personal field, such as `{ email: "" }`. The values must match the event's schema. */
  readonly blank: Readonly<Record<string, unknown>>;
  /** If true, operators always see the replacement values, as is right for a private message. Handlers get the real ones. */
  readonly confidential?: boolean;
}
export interface EventOptions<P> {
  personal?: {
    of: Extract<keyof P, string>;
    alsoOf?: readonly Extract<keyof P, string>[];
    blank: Partial<P>;
    confidential?: boolean;
  };
  /**
   * Set this on an event that reports a deleted account. The value is the name of the payload field with the person's
   * id, such as `userId`. Every service that consumes the event then erases that person's data from its stored events.
   */
  erases?: Extract<keyof P, string>;
}

export interface EventDef<P = unknown> {
  readonly current: Version;
  readonly versions: Readonly<Record<Version, EventVersion>>;
  readonly personal?: Personal;
  readonly erases?: string;
  /** Carries the TypeScript type of the current payload. It has no value at run time. */
  readonly payload?: P;
}

/** The TypeScript type of an object whose fields have these schemas. */
export type FieldsOf<P extends TProperties> = Static<TObject<P>>;

/** Declares an event that has a single version, `v1`. `payload` has the schema of each field. */
export const event = <P extends TProperties>(
  payload: P,
  options: EventOptions<FieldsOf<P>> = {},
): EventDef<FieldsOf<P>> => versionedEvent([], payload, options);

/** An older version of an event, whose payload `P` is converted to `R`. */
export interface OlderVersion<P, R> extends EventVersion {
  /** Carries the TypeScript types. It has no value at run time. */
  readonly types?: { payload: P; result: R };
}

/** A converter's result is inferred with readonly arrays, so it is compared with a readonly payload. */
type DeepReadonly<T> = T extends object
  ? { readonly [K in keyof T]: DeepReadonly<T[K]> }
  : T;

/** Requires that each converter in the list `V` returns the payload of the next version. */
type ConversionChain<V, Current> = V extends readonly [unknown, ...infer Rest]
  ? readonly [
      OlderVersion<
        unknown,
        DeepReadonly<
          Rest extends readonly [OlderVersion<infer Next, unknown>, ...unknown[]]
            ? Next
            : Current
        >
      >,
      ...ConversionChain<Rest, Current>,
    ]
  : readonly EventVersion[];

/**
 * Declares an older version of an event, for `versionedEvent`. `upcast` converts a payload of this version to the next
 * version.
 */
export function olderVersion<P extends TProperties, const R>(
  payload: P,
  upcast: (payload: FieldsOf<P>) => R,
): OlderVersion<FieldsOf<P>, R> {
  return {
    schema: Type.Object(payload),
    upcast: upcast as (payload: never) => unknown,
  };
}

/**
 * Declares an event with several versions. `olderVersions` lists v1, v2 and so on in order, and `payload` has the
 * fields of the current version. The compiler checks that each converter returns the next version.
 * @example versionedEvent([olderVersion(V1, (p) => ({ ...p, dueAt: null }))], V2)
 */
export function versionedEvent<
  P extends TProperties,
  const V extends readonly EventVersion[] = readonly EventVersion[],
>(
  olderVersions: V & NoInfer<ConversionChain<V, FieldsOf<P>>>,
  payload: P,
  options: EventOptions<FieldsOf<P>> = {},
): EventDef<FieldsOf<P>> {
  const allVersions: EventVersion[] = [
    ...olderVersions,
    { schema: Type.Object(payload) },
  ];
  const versions = Object.fromEntries(
    allVersions.map((version, index) => [`v${index + 1}`, version]),
  );
  return {
    current: `v${allVersions.length}`,
    versions: versions as Record<Version, EventVersion>,
    ...options,
  };
}

/** Additional fields that an application wants in all its contracts. Add them by declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface ContractExtras {}

export interface Contract<
  S extends string = string,
  E extends Record<string, EventDef> = Record<string, EventDef>,
  B extends string = string,
> extends ContractExtras {
  readonly service: S;
  /** The events that the service publishes, by event type. No other service may publish them. */
  readonly events: E;
  /**
   * The event types and patterns that the service subscribes to, such as `order.*`. If the list is empty, the service
   * has no queue.
   */
  readonly consumes: readonly B[];
}

/**
 * Declares the contract of a service. It returns its argument unchanged, and only preserves the literal types for the
 * compiler.
 */
export function defineContract<
  const S extends string,
  E extends Record<string, EventDef>,
  const B extends string,
>(contract: Contract<S, E, B>): Contract<S, E, B> {
  return contract;
}

/**
 * The event types of a contract with their payloads. Use it as `interface EventTypes extends EventsOf<typeof orders>
 * {}`.
 */
export type EventsOf<C extends Contract> = {
  [K in keyof C["events"]]: {
    owner: C["service"];
    payload: C["events"][K] extends EventDef<infer P> ? P : never;
  };
};
