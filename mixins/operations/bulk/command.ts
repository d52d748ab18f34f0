/** A command on bulk operations, apart from how a service checks and offers it. */
import type { Static, TObject, TProperties } from "typebox";
import type { Store } from "../../outbox/store.ts";
import type { ClusterLetters } from "../letters.ts";

export interface BulkContext<P = unknown> {
  readonly params: P;
  /** The services with dead letters, asked in the name of the operator. */
  readonly owners: ClusterLetters;
  /** That of the service which keeps the operations. */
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
