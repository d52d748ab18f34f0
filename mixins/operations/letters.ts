/** The dead letters of a cluster. An id names its owner; lists ask all owners and merge their pages. */
import { DEFAULT_LIMIT, type Page } from "../contracts/schema/paging.ts";
import type {
  Answer,
  DeadLetterAction,
  DeadLetterParams,
} from "../dead-letters/action-schemas.ts";
import { consumerOf } from "../dead-letters/dead-letter.ts";
import { DeadLetterNotFoundError } from "../dead-letters/errors.ts";
import { pageOf, toListKey } from "../dead-letters/read.ts";
import { NotFoundError } from "../util/errors/errors.ts";
import { type Gathered, gatherFrom } from "./gather.ts";

type Answers = { [Q in DeadLetterAction]: Answer<Q> };

/** `A`: the answers, if letters have the field of a tenant. */
export class ClusterLetters<A extends Answers = Answers> {
  /** The services with dead letters. */
  readonly names: readonly string[];
  readonly #ask: (service: string, action: DeadLetterAction, params: object) => unknown;

  /** @param ask calls the action `deadLetters.{action}` of an owner */
  constructor(
    owners: readonly string[],
    ask: (service: string, action: DeadLetterAction, params: object) => Promise<unknown>,
  ) {
    this.names = owners;
    this.#ask = ask;
  }

  ask<Q extends DeadLetterAction>(
    service: string,
    action: Q,
    params: DeadLetterParams<Q>,
  ): Promise<A[Q]> {
    return this.#ask(service, action, params as object) as Promise<A[Q]>;
  }

  /** @throws DeadLetterNotFoundError if the id does not belong to a service with dead letters */
  async askOwner<Q extends DeadLetterAction>(
    action: Q,
    params: DeadLetterParams<Q> & { id: string },
  ): Promise<A[Q]> {
    const service = consumerOf(params.id);
    if (!service || !this.names.includes(service))
      throw new DeadLetterNotFoundError(params.id);
    return this.ask(service, action, params);
  }

  /** @param only restricts the result to one service @throws NotFoundError if it has no dead letters */
  async gather<T>(
    only: string | undefined,
    askOne: (service: string) => Promise<T>,
  ): Promise<Gathered<T>> {
    if (only !== undefined && !this.names.includes(only))
      throw new NotFoundError(`A consumer named ${only}`);
    return gatherFrom(only === undefined ? [...this.names] : [only], askOne);
  }

  async list(params: DeadLetterParams<"list">) {
    const pages = await this.gather(params.consumer, (service) =>
      this.ask(service, "list", params),
    );
    return mergePages<A["list"]["items"][number]>(pages, toListKey, params.limit);
  }

  async groups(params: DeadLetterParams<"groups">): Promise<Answer<"groups"> & Gaps> {
    const { answers, unavailable } = await this.gather(params.consumer, (service) =>
      this.ask(service, "groups", params),
    );
    const items = answers
      .flatMap((answer) => answer.items)
      .sort((a, b) => b.count - a.count || (a.fingerprint < b.fingerprint ? -1 : 1));
    return { items, unavailable };
  }

  async audit(params: DeadLetterParams<"audit">): Promise<Answer<"audit"> & Gaps> {
    const only =
      params.consumer ??
      (params.deadLetterId === undefined ? undefined : consumerOf(params.deadLetterId));
    const pages = await this.gather(only, (service) =>
      this.ask(service, "audit", params),
    );
    return mergePages<Answer<"audit">["items"][number]>(
      pages,
      ({ id }) => id,
      params.limit,
    );
  }

  replay({
    dryRun,
    ...params
  }: DeadLetterParams<"replay"> & { dryRun?: boolean }): Promise<
    A["dryRun"] | A["replay"]
  > {
    return dryRun ? this.askOwner("dryRun", params) : this.askOwner("replay", params);
  }
}

type Gaps = Pick<Gathered<never>, "unavailable">;

/** Each page is sorted by descending keys, and so is the result. */
function mergePages<I>(
  { answers, unavailable }: Gathered<Page<I>>,
  toKey: (item: I) => string,
  limit = DEFAULT_LIMIT,
) {
  const sorted = answers
    .flatMap(({ items }) => items)
    .sort((a, b) => (toKey(a) < toKey(b) ? 1 : -1));
  const more = answers.some(({ nextCursor }) => nextCursor !== null);
  return { ...pageOf(sorted, limit, toKey, more), unavailable };
}
