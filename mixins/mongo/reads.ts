/** Reads through moleculer-db. Its actions are disabled, because writes must use a repository in a transaction. */
import type { Service, ServiceSchema } from "moleculer";
import DbService from "moleculer-db";
import type { Collection } from "mongodb";
import { mixinOf } from "../kit/moleculer.ts";
import type { Page, PageRequest } from "../kit/paging.ts";
import { MongoAdapter } from "./db-adapter.ts";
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

const ACTIONS = ["find", "count", "list", "create", "insert", "get", "update", "remove"];

export function readsMixin(collection: string): Partial<ServiceSchema> {
  return mixinOf({
    mixins: [DbService as object as Partial<ServiceSchema>],
    actions: Object.fromEntries(ACTIONS.map((name) => [name, false as const])),
    collection,
    // Created with the service, because Moleculer deep-copies schemas.
    created(this: Service & { adapter: MongoAdapter }) {
      this.adapter = new MongoAdapter();
      this.adapter.init(this.broker, this);
    },
  });
}

/** The returned functions throw if the service declares no collection. */
export function readsOf(service: Service): Reads {
  const adapter = (): MongoAdapter => {
    const found = (service as Service & { adapter?: unknown }).adapter;
    if (found instanceof MongoAdapter) return found;
    throw new Error(
      `${service.name} declares no collection for reads (\`reads\` in its domain declaration).`,
    );
  };
  return {
    byId: (id) => adapter().findById(id),
    page: (filter, request, view, options) => {
      const own = adapter();
      const { namespace } = own;
      const collection = { find: own.page.bind(own), namespace } as never as Pick<
        Collection<never>,
        "find" | "namespace"
      >;
      return findPage(collection, filter, request, view as never, options);
    },
  };
}
