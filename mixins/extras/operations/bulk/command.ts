/**
 * Defines a command on bulk operations, such as starting or pausing one. A service turns the command into an action,
 * and adds its own permission checks.
 */
import type { Static, TObject, TProperties } from "typebox";
import type { Store } from "../../../outbox/store.ts";
import type { ClusterLetters } from "../dead-letters.ts";

export interface BulkContext<P = unknown> {
  readonly params: P;
  /** Calls the services that store dead letters, on behalf of the operator. */
  readonly deadLetterClient: ClusterLetters;
  /** The database access of the service that stores the bulk operations. */
  readonly store: Store<string>;
  readonly actorId: string;
  readonly now: Date;
  readonly ifMatch: number | undefined;
}

export interface BulkCommand<P, R> {
  readonly params: TProperties;
  readonly run: (context: BulkContext<P>) => Promise<R>;
}

export const defineCommand = <S extends TProperties, R>(
  params: S,
  run: (context: BulkContext<Static<TObject<S>>>) => Promise<R>,
): BulkCommand<Static<TObject<S>>, R> => ({ params, run });
