/** Provides the names of flats and links to them, because the billing API refers to flats by their ids. */
import { Fragment, type VNode } from "preact";
import { useAllPages } from "../api/hooks.ts";
import { usePerson } from "../shell/person.ts";

export interface Flat {
  unitId: string;
  unitName: string;
}

export const nameCollator: Intl.Collator = new Intl.Collator(undefined, {
  numeric: true,
});

/**
 * Loads the flats of the current building.
 * @returns `all`, the flats sorted by name, and `find`, which looks flats up by their ids
 */
export function useFlats(): {
  all: Flat[];
  find(ids: readonly (string | undefined)[]): Flat[];
} {
  const { building, isStaff } = usePerson();
  const { data = [] } = useAllPages(
    "/buildings/{id}/units",
    { path: { id: building?.id ?? "" } },
    { enabled: isStaff },
  );
  const flats = data
    .map(({ id, name }) => ({ unitId: id, unitName: name }))
    .sort((a, b) => nameCollator.compare(a.unitName, b.unitName));
  const byId = new Map(flats.map((flat) => [flat.unitId, flat]));
  return { all: flats, find: (ids) => ids.flatMap((id) => byId.get(id ?? "") ?? []) };
}

export const joinFlatNames = (flats: readonly Flat[]): string =>
  flats.map(({ unitName }) => unitName).join(", ");

export function FlatLinks(props: {
  flats: readonly Flat[];
  class?: string;
  buildingId?: string;
}): VNode {
  const { building } = usePerson();
  return (
    <>
      {props.flats.map(({ unitId, unitName }, index) => (
        <Fragment key={unitId}>
          {index > 0 && ", "}
          <a
            class={props.class}
            href={`/app/people/${props.buildingId ?? building?.id}/${unitId}`}
          >
            {unitName}
          </a>
        </Fragment>
      ))}
    </>
  );
}
