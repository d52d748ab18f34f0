/**
 * Contracts are the public interface of a domain: its events with versions and upcasters, the events it consumes, and
 * its actions with their REST routes. One schema defines the TypeScript type, the runtime validation, OpenAPI and
 * AsyncAPI. docs/contributors/glossary.md explains the terms.
 */
import type { Contract as EventContract, EventDef, FieldsOf } from "#backbone/contracts";
import type { DomainSettings, Env } from "./settings/env.ts";
import "./formats/formats.ts";
import type { Static, TObject, TProperties, TSchema } from "typebox";
import Type from "typebox";
import type { MetricTable } from "#backbone/support";
import type { RetentionSetting } from "./operations/retention.ts";
import type { StateMachine } from "./states.ts";

export {
  type ActionName,
  type ActionTypes,
  type DepsOf,
  type EventDef,
  type EventName,
  type EventOptions,
  type EventsOf,
  type EventTypes,
  type EventVersion,
  event,
  type FieldsOf,
  type OwnEvent,
  olderVersion,
  type ParamsOf,
  type PayloadOf,
  type Personal,
  type ResultOf,
  type ServiceDeps,
  type Version,
  versionedEvent,
} from "#backbone/contracts";

/**
 * In this order: JSON whose exact text was signed; CSV; the type that browsers on Windows use for CSV; tables with
 * tabs; .xlsx; HTML forms; forms of e-mail programs for one-click unsubscription (RFC 8058).
 */
export type TextType =
  | "application/json"
  | "text/csv"
  | "application/csv"
  | "application/vnd.ms-excel"
  | "text/tab-separated-values"
  | "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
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
    /** Also accept what is not text in UTF-8: `field` receives it in base64, and `charset` that of the Content-Type. */
    readonly otherBytes?: { readonly field: string; readonly charset: string };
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
  /** The response contains a secret that a repeated request must get too. It is stored encrypted with the `Idempotency-Key`. */
  readonly sealed?: true;
  /** What the route does to a login. A browser can have its refresh token kept in a cookie. */
  readonly session?: "opens" | "renews" | "ends";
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
  readonly setting?: keyof Env;
}

/** Data that are deleted automatically. */
export interface Expiring {
  readonly what: string;
  /** The setting for the retention period, in days. */
  readonly setting?: Static<typeof RetentionSetting>;
  /** The retention period in words, if there is no such setting: `14 days`. */
  readonly period?: string;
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

declare module "#backbone/contracts" {
  interface ContractExtras {
    readonly summary: string;
    /** One sentence that tells an operator what a pause of its consumer stops. */
    readonly whilePaused?: string;
    /** Required for every domain that stores personal data. */
    readonly processing?: Processing;
    readonly actions: Record<string, ActionDef>;
    /** State machines by name, shown in `docs/contributors/domains`. */
    readonly states?: Readonly<Record<string, StateMachine>>;
    /** Schemas by their public names, such as `Ticket`. Each becomes a component of the OpenAPI document. */
    readonly schemas?: Readonly<Record<string, TSchema>>;
    /** The settings that only this domain reads. */
    readonly settings?: DomainSettings;
    /** The metrics that only this domain reports. */
    readonly metrics?: MetricTable;
    /** `false` promises that no function of a transaction changes `params`. The domain's service tests check that. */
    readonly restoreInput?: boolean;
  }
}

export interface Contract<
  S extends string = string,
  E extends Record<string, EventDef> = Record<string, EventDef>,
  A extends Record<string, ActionDef> = Record<string, ActionDef>,
  B extends string = string,
> extends EventContract<S, E, B> {
  readonly actions: A;
}

export function defineContract<
  const S extends string,
  E extends Record<string, EventDef>,
  A extends Record<string, ActionDef>,
  const B extends string,
>(contract: Contract<S, E, A, B>): Contract<S, E, A, B> {
  return contract;
}

/** For `interface ActionTypes extends ActionsOf<typeof tickets> {}`. */
export type ActionsOf<C extends Contract> = {
  [K in Extract<
    keyof C["actions"],
    string
  > as `${C["service"]}.${K}`]: C["actions"][K] extends ActionDef<infer P, infer R>
    ? { params: P; result: R }
    : never;
};
