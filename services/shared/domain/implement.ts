/**
 * Provides `implement`, which defines the code of an action, with parameter and result types from the action's
 * contract.
 * @example export const create = implement("tickets.create", async ({ params, store }) => ...)
 */
import type { Readable } from "node:stream";
import type { Store, Tools } from "#backbone";
import type { Actor } from "#shared/actor";
import type { ActionName, ParamsOf, ResultOf } from "#shared/contract";
import type { Reads } from "#shared/mongo/reads";

/** Extracts the service's name from the full name of an action, such as `tickets` from `tickets.create`. */
type ServiceName<K extends string> = K extends `${infer S}.${string}` ? S : never;

export interface FileInfo {
  name: string;
  /** The media type, such as `application/pdf`. */
  type: string;
  /** The size of the whole file in bytes, even if only a part is sent. */
  bytes: number;
  /** The number of entries that were left out of an export because the file would have become too large. */
  omitted?: number;
  /** The value of the `ETag` header, which must change whenever the content changes. */
  etag?: string;
  /** The byte range that is sent, if the client has requested only a part of the file. */
  part?: FilePart;
  /**
   * Set it if the link itself grants access to the file. Pages of other origins may then embed the file, and browsers
   * may cache it for 10 minutes.
   */
  shared?: boolean;
}
export interface FilePart {
  start: number;
  /** The offset of the first byte after the range. */
  end: number;
}

export interface ActionContext<K extends ActionName> extends Tools<ServiceName<K>> {
  readonly params: ParamsOf<K>;
  /**
   * The caller. Reading it throws UnauthenticatedError if there is no caller, which can happen in public and internal
   * actions.
   */
  readonly actor: Actor;
  readonly actorOrNull: Actor | null;
  readonly now: Date;
  /** The resource version in the request's `If-Match` header, if the client sent one. */
  readonly ifMatch: number | undefined;
  readonly correlationId: string;
  /** The client's IP address as the gateway sees it. It is empty if the call doesn't stem from an HTTP request. */
  readonly clientIp: string;
  readonly store: Store<ServiceName<K>>;
  /** The uploaded file as a stream, or null if the request has no upload. */
  readonly upload: Readable | null;
  /** The request's `Range` header, with which a client asks for a part of a file. */
  readonly range: string | undefined;
  /** Tells the gateway the name, type and size of the file that the action returns as a stream. */
  readonly sendFile: (info: FileInfo) => void;
  /** Names the account in the security log's line about this request. Only public actions, such as the login, need it. */
  readonly logAccount: (userId: string) => void;
  /**
   * Reads documents of the domain's main collection. Its methods throw if the domain's option `reads` names no
   * collection.
   */
  readonly reads: Reads;
}

export interface ActionImplementation<K extends ActionName = ActionName> {
  readonly name: K;
  readonly run: (context: ActionContext<K>) => Promise<ResultOf<K>>;
}

/** The implementation of an action whose name is known only at run time, so that its context and result have no types. */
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
