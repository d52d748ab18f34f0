/** Keeps a service's copies of names up to date. */
import type { EventHandler, Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import type { NAME_EVENTS } from "./events.ts";
import { gone, type NameDoc, names, putNewest } from "./name.ts";

type NameEvent = (typeof NAME_EVENTS)[number];
type NameHandlers<O extends string> = { readonly [K in NameEvent]: EventHandler<K, O> };

const keep = async (
  tx: Pick<Tx, "collection">,
  changed: readonly NameDoc[],
): Promise<void> => {
  if (changed.length > 0) await names(tx).bulkWrite(changed.map(putNewest));
};

/**
 * Handlers for `NAME_EVENTS`: `handlers: { ...followNames<"tickets">(), ... }`. The service's own handler of
 * `user.deleted` must call `forgetName`.
 */
export function followNames<O extends string>(): NameHandlers<O> {
  const following = <K extends NameEvent>(
    nameIn: (payload: PayloadOf<K>) => NameDoc | undefined,
  ): EventHandler<K, O> => ({
    lingerMs: 30,
    handle: ({ payload }, tx) => keep(tx, [nameIn(payload) ?? []].flat()),
    handleAll([first, ...rest]) {
      const names = [first, ...rest].flatMap(({ event }) => nameIn(event.payload) ?? []);
      return keep(first.tx, names);
    },
  });
  return {
    "user.created": following(({ userId, displayName }) => ({
      _id: userId,
      name: displayName,
      version: 1,
    })),
    "user.updated": following(({ userId, changed: { displayName }, version }) =>
      displayName === undefined ? undefined : { _id: userId, name: displayName, version },
    ),
    "building.created": following(({ buildingId, name }) => ({
      _id: buildingId,
      name,
      version: 1,
    })),
    "building.updated": following(({ buildingId, name, version }) => ({
      _id: buildingId,
      name,
      version,
    })),
    "unit.created": following(({ unitId, name, version }) => ({
      _id: unitId,
      name,
      version,
    })),
    "unit.updated": following(({ unitId, name, version }) => ({
      _id: unitId,
      name,
      version,
    })),
  };
}

/** Stores the name of an object that belongs to the service itself, in the same transaction as the object. */
export const keepName = (
  tx: Pick<Tx, "collection">,
  { _id, name, version }: { _id: string; name: string; version: number },
): Promise<void> => keep(tx, [{ _id, name, version }]);

/** Later events can't restore the name. */
export const forgetName = (tx: Pick<Tx, "collection">, personId: string): Promise<void> =>
  keep(tx, [gone(personId)]);
