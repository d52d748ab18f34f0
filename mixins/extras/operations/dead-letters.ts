/**
 * Reads and changes the dead letters of all services in the cluster. A request for one dead letter goes to the service
 * that its id names. A request for a list goes to all services, and their pages are merged.
 */
import { DEFAULT_LIMIT, type Page } from "../../base/contracts/schema/paging.ts";
import { NotFoundError } from "../../base/util/errors/errors.ts";
import type {
  DeadLetterAction,
  DeadLetterParams,
  DeadLetterResult,
} from "../../dead-letters/action-schemas.ts";
import { parseConsumer } from "../../dead-letters/dead-letter.ts";
import { DeadLetterNotFoundError } from "../../dead-letters/errors.ts";
import { buildPage, toListKey } from "../../dead-letters/read.ts";
import { type Gathered, gatherFrom } from "./gather.ts";

type ActionResults = { [Q in DeadLetterAction]: DeadLetterResult<Q> };

/**
 * Calls the dead-letter actions of the cluster's services. The type parameter `A` has the actions' results, so that an
 * application can add its tenant's field to them.
 */
export class ClusterLetters<A extends ActionResults = ActionResults> {
  /** The names of the services that store dead letters. */
  readonly names: readonly string[];
  readonly #ask: (service: string, action: DeadLetterAction, params: object) => unknown;

  /** @param ask calls the action `deadLetters.{action}` of one service */
  constructor(
    serviceNames: readonly string[],
    ask: (service: string, action: DeadLetterAction, params: object) => Promise<unknown>,
  ) {
    this.names = serviceNames;
    this.#ask = ask;
  }

  ask<Q extends DeadLetterAction>(
    service: string,
    action: Q,
    params: DeadLetterParams<Q>,
  ): Promise<A[Q]> {
    return this.#ask(service, action, params as object) as Promise<A[Q]>;
  }

  /**
   * Calls an action of the service that the dead letter's id names.
   * @throws DeadLetterNotFoundError if the id names no service that stores dead letters
   */
  async askOwner<Q extends DeadLetterAction>(
    action: Q,
    params: DeadLetterParams<Q> & { id: string },
  ): Promise<A[Q]> {
    const service = parseConsumer(params.id);
    if (!service || !this.names.includes(service))
      throw new DeadLetterNotFoundError(params.id);
    return this.ask(service, action, params);
  }

  /**
   * Runs `callService` for every service that stores dead letters, or only for `onlyService` if that is given.
   * @throws NotFoundError if `onlyService` is not such a service
   */
  async gather<T>(
    onlyService: string | undefined,
    callService: (service: string) => Promise<T>,
  ): Promise<Gathered<T>> {
    if (onlyService !== undefined && !this.names.includes(onlyService))
      throw new NotFoundError(`A consumer named ${onlyService}`);
    return gatherFrom(
      onlyService === undefined ? [...this.names] : [onlyService],
      callService,
    );
  }

  async list(params: DeadLetterParams<"list">) {
    const pages = await this.gather(params.consumer, (service) =>
      this.ask(service, "list", params),
    );
    return mergePages<A["list"]["items"][number]>(pages, toListKey, params.limit);
  }

  async groups(
    params: DeadLetterParams<"groups">,
  ): Promise<DeadLetterResult<"groups"> & UnavailableServices> {
    const { answers: responses, unavailable } = await this.gather(
      params.consumer,
      (service) => this.ask(service, "groups", params),
    );
    const items = responses
      .flatMap((response) => response.items)
      .sort((a, b) => b.count - a.count || (a.fingerprint < b.fingerprint ? -1 : 1));
    return { items, unavailable };
  }

  async audit(
    params: DeadLetterParams<"audit">,
  ): Promise<DeadLetterResult<"audit"> & UnavailableServices> {
    const onlyService =
      params.consumer ??
      (params.deadLetterId === undefined
        ? undefined
        : parseConsumer(params.deadLetterId));
    const pages = await this.gather(onlyService, (service) =>
      this.ask(service, "audit", params),
    );
    return mergePages<DeadLetterResult<"audit">["items"][number]>(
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

type UnavailableServices = Pick<Gathered<never>, "unavailable">;

/**
 * Merges the pages of several services into one page, sorted by descending key. Each service's page must have the same
 * order.
 */
function mergePages<I>(
  { answers: responses, unavailable }: Gathered<Page<I>>,
  toKey: (item: I) => string,
  limit = DEFAULT_LIMIT,
) {
  const sorted = responses
    .flatMap(({ items }) => items)
    .sort((a, b) => (toKey(a) < toKey(b) ? 1 : -1));
  const hasMore = responses.some(({ nextCursor }) => nextCursor !== null);
  return { ...buildPage(sorted, limit, toKey, hasMore), unavailable };
}
