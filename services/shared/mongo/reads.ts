/**
 * Plain reads through moleculer-db's own `get` and `find`. They are private: the domain's actions check access and call
 * them. Its writing actions are left out, because a domain's changes are decisions with events of their own.
 */
import type { ActionSchema, Context, Service, ServiceSchema } from "moleculer";
import DbService from "moleculer-db";
import type { Collection, Document } from "mongodb";
import { getField } from "#backbone/basics";
import type { Page, PageRequest } from "#backbone/contracts";
import { OutboxAdapter } from "#backbone/db";
import { asMixin } from "#backbone/support";
import { byId } from "./by-id.ts";
import { type FindPageOptions, findPage } from "./find-page.ts";

/** Reads from the domain's main collection outside of transactions. They return data committed by a majority. */
export interface Reads {
  byId<D>(id: string): Promise<D | null>;
  page<D extends { _id: string }, V>(
    filter: object,
    request: PageRequest,
    view: (doc: D) => V,
    options?: Pick<FindPageOptions, "form">,
  ): Promise<Page<V>>;
}

/** Simultaneous reads by id share one query. */
class BatchingAdapter extends OutboxAdapter {
  override findById(id: unknown): Promise<Document | null> {
    return byId(this.collection as never)(String(id));
  }
}

const { actions, ...db } = DbService as object as {
  actions: Record<"get" | "find", ActionSchema>;
};
/** Under other names, because most domains have a `get` of their own. */
const own = (name: "get" | "find") => ({
  [`stored.${name}`]: {
    ...actions[name],
    visibility: "private",
    // Only `readsOf` calls them.
    params: undefined,
    cache: false,
    rest: null,
  },
});

export const readsMixin = (collection: string): Partial<ServiceSchema> =>
  asMixin({
    mixins: [db],
    actions: { ...own("get"), ...own("find") },
    adapter: new BatchingAdapter(),
    collection,
  });

/** The returned functions throw if the service declares no collection. */
export function readsOf(service: Service, { requestID }: Context): Reads {
  const call = <R>(name: "get" | "find", params: object): Promise<R> => {
    const action = service.actions[`stored.${name}`];
    if (action) return action(params, { ...(requestID && { requestID }) });
    throw new Error(
      `${service.name} declares no collection for reads (\`reads\` in its domain declaration).`,
    );
  };
  const find = (
    query: object,
    { sort, limit }: { sort: Record<string, number>; limit: number },
  ) => {
    const fields = Object.entries(sort).map(([field, way]) =>
      way < 0 ? `-${field}` : field,
    );
    return { toArray: () => call("find", { query, sort: fields.join(" "), limit }) };
  };
  return {
    byId: <D>(id: string) =>
      call<D | null>("get", { id }).catch((error: unknown) => {
        if (getField(error, "name") === "EntityNotFoundError") return null;
        throw error;
      }),
    page: (filter, request, view, options) => {
      const namespace = getField(
        getField(getField(service, "adapter"), "collection"),
        "namespace",
      );
      const collection = { find, namespace } as never as Collection<never>;
      return findPage(collection, filter, request, view as never, options);
    },
  };
}
