/**
 * Implements an action, typed by its contract: `export const create = implement("tickets.create", async ({ params,
 * store }) => ...)`.
 */
import type { Readable } from "node:stream";
import type { Store, Tools } from "#backbone";
import type { Actor } from "#shared/actor";
import type { ActionName, ParamsOf, ResultOf } from "#shared/contract";
import type { Reads } from "#shared/mongo/reads";

/** The service of an action: `tickets` for `tickets.create`. */
type ServiceOf<K extends string> = K extends `${infer S}.${string}` ? S : never;

export interface FileInfo {
  name: string;
  /** Media type. */
  type: string;
  /** Size of the whole file. */
  bytes: number;
  /** How many entries did not fit into the file. */
  omitted?: number;
  /** Changes with the content. */
  etag?: string;
  /** Send only this part. */
  part?: FilePart;
  /**
   * Access is controlled by the link, so pages of other origins may embed the file, and browsers may cache it until the
   * link expires.
   */
  shared?: boolean;
}
export interface FilePart {
  start: number;
  /** Exclusive. */
  end: number;
}

export interface ActionContext<K extends ActionName> extends Tools<ServiceOf<K>> {
  readonly params: ParamsOf<K>;
  /** The caller. Throws UnauthenticatedError if there is none (possible in public and internal actions). */
  readonly actor: Actor;
  readonly actorOrNull: Actor | null;
  readonly now: Date;
  /** The version in `If-Match`, if the client sent one. */
  readonly ifMatch: number | undefined;
  readonly correlationId: string;
  /** The client's address as seen by the gateway. Empty for internal calls. */
  readonly clientIp: string;
  readonly store: Store<ServiceOf<K>>;
  /** The uploaded file, or null. */
  readonly upload: Readable | null;
  /** The client's `Range` header for a file. */
  readonly range: string | undefined;
  /** Describes the stream that the action returns. */
  readonly sendFile: (info: FileInfo) => void;
  /** Throws if the domain has not declared a collection for it. */
  readonly reads: Reads;
}

export interface ActionImplementation<K extends ActionName = ActionName> {
  readonly name: K;
  readonly run: (context: ActionContext<K>) => Promise<ResultOf<K>>;
}

/** An implementation whose action name is known only at run time. */
export interface AnyImplementation {
  readonly name: string;
  readonly run: (context: never) => Promise<unknown>;
}

export function implement<K extends ActionName>(
  name: K,
  run: (context: ActionContext<K>) => Promise<ResultOf<K>>,
): ActionImplementation<K> {
  return { name, run };
}
