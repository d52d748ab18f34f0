/**
 * Contracts are the public interface of a domain: its events with versions and upcasters, the events it consumes, and
 * its actions with their REST routes. One schema defines the TypeScript type, the runtime validation, OpenAPI and
 * AsyncAPI. docs/glossary.md explains the terms.
 */
import Type, { type Static, type TObject, type TProperties, type TSchema } from "typebox";
import type { RetentionSetting } from "./retention.ts";
import type { SETTINGS } from "./settings.ts";
import type { StateMachine } from "./states.ts";

/** Event name -> owner and payload. Every `services/<domain>/contract.ts` adds its events by declaration merging. */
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
export type EventName = Extract<keyof EventTypes, string>;
export type ActionName = Extract<keyof ActionTypes, string>;
export type PayloadOf<K extends EventName> = EventTypes[K] extends { payload: infer P }
  ? P
  : never;
export type ParamsOf<K extends ActionName> = ActionTypes[K] extends { params: infer P }
  ? P
  : never;
export type ResultOf<K extends ActionName> = ActionTypes[K] extends { result: infer R }
  ? R
  : never;
/** Names of the events owned by service `O`. It can publish no others. */
export type OwnEvent<O extends string> = {
  [K in EventName]: EventTypes[K] extends { owner: O } ? K : never;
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
   * This field names a person who has deleted their account. Every service that consumes the event erases their data
   * (mixins/privacy).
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

/**
 * In this order: JSON whose exact text was signed; CSV; the type that browsers on Windows use for CSV; HTML forms;
 * forms of e-mail programs for one-click unsubscription (RFC 8058).
 */
export type TextType =
  | "application/json"
  | "text/csv"
  | "application/csv"
  | "application/vnd.ms-excel"
  | "application/x-www-form-urlencoded"
  | "multipart/form-data";

/** REST parameters come from the path, the query (for GET and DELETE, or if listed), or the body. */
export interface RestDef {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  /** Path without `/api/v1`, in OpenAPI style: `/tickets/{id}/assign`. */
  readonly path: string;
  /** Status of a successful response, default 200. 201 adds `Location`; 204 has no body. */
  readonly status?: 200 | 201 | 202 | 204;
  /** Parameters of a POST, PUT or PATCH that come from the query instead of the body. */
  readonly query?: readonly string[];
  /** Bodies of these media types are accepted in addition to JSON, and passed as text in one parameter. */
  readonly textBody?: {
    readonly types: readonly TextType[];
    readonly field: string;
    readonly maxBytes: number;
    /** Also accept a form (`multipart/form-data`) with the file. */
    readonly form?: true;
  };
  /** Parameters that come from headers: field -> name of the header. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Returns one field of the result as an HTML page instead of JSON. The action must escape user input. */
  readonly page?: { readonly field: string };
  /** Returns one field of the result as a file of this media type instead of JSON. */
  readonly file?: {
    readonly type: "text/csv" | "text/calendar";
    readonly field: string;
    readonly name: string;
  };
  /**
   * The body is a file of any type, or a form (`multipart/form-data`) with one, passed as a stream. The parameter
   * `sha256` receives its digest, and `name` the file name from the form, unless it is in the query.
   */
  readonly upload?: { readonly maxBytes: number };
  /** Requests per minute and account (or address, if nobody is logged in), in addition to the general limits. */
  readonly perMinute?: number;
  /** The result is a stream, described by the action's call of `sendFile`. */
  readonly download?: true;
  /** The response contains a secret, so it is not stored: a request that repeats an `Idempotency-Key` gets 409. */
  readonly shownOnce?: true;
  /** The response stays open and sends server-sent events, from this hub of the gateway. */
  readonly eventStream?: "changes" | "overview";
  /** Additional error statuses, for the documentation only. */
  readonly problems?: readonly number[];
  /** Path of the created resource for `Location`, such as `/tickets/{id}`, filled from the result. */
  readonly location?: string;
}

/**
 * Who may call an action. It is checked by the gateway and again by the service. `public`: everybody. `user`: a
 * logged-in account. `staff`: staff or manager of any building. `manager`: manager of any building. `observer`:
 * platform-wide read access. `admin`: platform administrator, who may also call all of the above. `internal`: other
 * services only. More specific rules belong to the domain's `model.ts`.
 */
export type Access =
  | "public"
  | "user"
  | "staff"
  | "manager"
  | "observer"
  | "admin"
  | "internal";

export interface ActionDef<P = unknown, R = unknown> {
  readonly summary: string;
  readonly access: Access;
  readonly params: TObject;
  readonly result: TSchema;
  readonly rest?: RestDef;
  /** Exists only for the types. Never read. */
  readonly types?: { params: P; result: R };
}

export function action<
  P extends TProperties,
  R extends TSchema = TObject<Record<never, TSchema>>,
>(def: {
  summary: string;
  access: Access;
  /** Any other parameter is refused. */
  params: P;
  /** Absent: the action returns nothing. */
  result?: R;
  rest?: RestDef;
}): ActionDef<FieldsOf<P>, Static<R>> {
  const params = Type.Object(def.params, { additionalProperties: false });
  return { result: Type.Object({}), ...def, params };
}

/** An external recipient of a domain's data. */
export interface Recipient {
  readonly who: string;
  readonly what: string;
  /** The setting that enables it. Absent: managers or residents decide. */
  readonly setting?: keyof typeof SETTINGS;
}

/** Data that are deleted automatically. */
export interface Expiring {
  readonly what: string;
  /** Retention period in days. Absent: it is fixed. */
  readonly setting?: Static<typeof RetentionSetting>;
}

/**
 * Why a domain stores personal data, for the record of processing activities (GDPR, article 30). The data themselves
 * are listed by `exportPerson`, and their internal recipients follow from the events with `personal`.
 */
export interface Processing {
  readonly purpose: string;
  /** What remains after the account is deleted. */
  readonly afterDeletion: string;
  /** Data that `exportPerson` does not include. */
  readonly data?: readonly string[];
  readonly sentTo?: readonly Recipient[];
  /** Collections with a limited retention period. */
  readonly expires?: Readonly<Record<string, Expiring>>;
}

export interface Contract<
  S extends string = string,
  E extends Record<string, EventDef> = Record<string, EventDef>,
  A extends Record<string, ActionDef> = Record<string, ActionDef>,
  B extends string = string,
> {
  readonly service: S;
  readonly summary: string;
  readonly events: E;
  /** Required for every domain that stores personal data. */
  readonly processing?: Processing;
  /** Binding patterns for `{service}.q`. Empty: the service has no queue. */
  readonly consumes: readonly B[];
  readonly actions: A;
  /** State machines by name, shown in `docs/domains`. */
  readonly states?: Readonly<Record<string, StateMachine>>;
  /** Schemas by their public names, such as `Ticket`. Each becomes a component of the OpenAPI document. */
  readonly schemas?: Readonly<Record<string, TSchema>>;
}

export function defineContract<
  const S extends string,
  E extends Record<string, EventDef>,
  A extends Record<string, ActionDef>,
  const B extends string,
>(contract: Contract<S, E, A, B>): Contract<S, E, A, B> {
  return contract;
}

/** For `interface EventTypes extends EventsOf<typeof tickets> {}`. */
export type EventsOf<C extends Contract> = {
  [K in keyof C["events"]]: {
    owner: C["service"];
    payload: C["events"][K] extends EventDef<infer P> ? P : never;
  };
};

/** For `interface ActionTypes extends ActionsOf<typeof tickets> {}`. */
export type ActionsOf<C extends Contract> = {
  [K in Extract<
    keyof C["actions"],
    string
  > as `${C["service"]}.${K}`]: C["actions"][K] extends ActionDef<infer P, infer R>
    ? { params: P; result: R }
    : never;
};
