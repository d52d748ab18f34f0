/** Billing knows flats by their ids. */
import { Fragment, type VNode } from "preact";
import { useAll } from "../api/hooks.ts";
import { usePerson } from "../shell/person.ts";

export interface Flat {
  unitId: string;
  unitName: string;
}

export const byName: Intl.Collator = new Intl.Collator(undefined, { numeric: true });

/** @returns the building's flats in the order of their names, and a function that finds some of them */
export function useFlats(): {
  all: Flat[];
  find(ids: readonly (string | undefined)[]): Flat[];
} {
  const { building, isStaff } = usePerson();
  const { data = [] } = useAll(
    "/buildings/{id}/units",
    { path: { id: building?.id ?? "" } },
    { enabled: isStaff },
  );
  const all = data
    .map(({ id, name }) => ({ unitId: id, unitName: name }))
    .sort((a, b) => byName.compare(a.unitName, b.unitName));
  const byId = new Map(all.map((one) => [one.unitId, one]));
  return { all, find: (ids) => ids.flatMap((id) => byId.get(id ?? "") ?? []) };
}

export const listNames = (flats: readonly Flat[]): string =>
  flats.map(({ unitName }) => unitName).join(", ");

export function FlatLinks(props: {
  of: readonly Flat[];
  class?: string;
  buildingId?: string;
}): VNode {
  const { building } = usePerson();
  return (
    <>
      {props.of.map(({ unitId, unitName }, at) => (
        <Fragment key={unitId}>
          {at > 0 && ", "}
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
