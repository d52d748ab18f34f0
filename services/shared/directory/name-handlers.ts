/** Keeps a service's own copies of the names of people, units and buildings up to date. */
import type { EventHandler, Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import type { NAME_EVENTS } from "./events.ts";
import { buildUpsertIfNewer, type NameDoc, names, toDeletedName } from "./name.ts";

type NameEvent = (typeof NAME_EVENTS)[number];
type NameHandlers<O extends string> = { readonly [K in NameEvent]: EventHandler<K, O> };

const writeNames = async (
  tx: Pick<Tx, "collection">,
  docs: readonly NameDoc[],
): Promise<void> => {
  if (docs.length > 0) await names(tx).bulkWrite(docs.map(buildUpsertIfNewer));
};

/**
 * Returns the event handlers that copy new and changed names into the service's database. Use it like this: `handlers:
 * { ...createNameHandlers<"tickets">(), ... }`. The service must handle `user.deleted` itself, and call `forgetName`
 * there.
 */
export function createNameHandlers<O extends string>(): NameHandlers<O> {
  const createHandler = <K extends NameEvent>(
    toNameDoc: (payload: PayloadOf<K>) => NameDoc | undefined,
  ): EventHandler<K, O> => ({
    lingerMs: 30,
    handle: ({ payload }, tx) => writeNames(tx, [toNameDoc(payload) ?? []].flat()),
    handleAll([first, ...rest]) {
      const names = [first, ...rest].flatMap(
        ({ event }) => toNameDoc(event.payload) ?? [],
      );
      return writeNames(first.tx, names);
    },
  });
  return {
    "user.created": createHandler(({ userId, displayName }) => ({
      _id: userId,
      name: displayName,
      version: 1,
    })),
    "user.updated": createHandler(({ userId, changed: { displayName }, version }) =>
      displayName === undefined ? undefined : { _id: userId, name: displayName, version },
    ),
    "building.created": createHandler(({ buildingId, name }) => ({
      _id: buildingId,
      name,
      version: 1,
    })),
    "building.updated": createHandler(({ buildingId, name, version }) => ({
      _id: buildingId,
      name,
      version,
    })),
    "unit.created": createHandler(({ unitId, name, version }) => ({
      _id: unitId,
      name,
      version,
    })),
    "unit.updated": createHandler(({ unitId, name, version }) => ({
      _id: unitId,
      name,
      version,
    })),
  };
}

/**
 * Stores the name of an object that the service itself owns, such as a team. Call it in the transaction that saves the
 * object.
 */
export const saveName = (
  tx: Pick<Tx, "collection">,
  { _id, name, version }: { _id: string; name: string; version: number },
): Promise<void> => writeNames(tx, [{ _id, name, version }]);

/** Erases the name of a person who has deleted their account. Events that arrive later can't restore the name. */
export const forgetName = (tx: Pick<Tx, "collection">, personId: string): Promise<void> =>
  writeNames(tx, [toDeletedName(personId)]);
