/** Staff's addresses name the building: `/app/b/<id>/money/bank`. Views read and write them without it. */
const BUILDING = /^\/app\/b\/([\w-]+)\/?/;
/** Joining leads to another building. */
const VIEW = /^\/app(?:\/(?!assets\/|join\b)|$|(?=[?#]))/;

export const parseBuilding = (address: string): string | undefined =>
  BUILDING.exec(address)?.[1];

export const withoutBuilding = (address: string): string =>
  address.replace(BUILDING, "/app/");

/** An address that already names a building, or is no view of the portal, stays as it is. */
export const inBuilding = (
  buildingId: string | null | undefined,
  address: string,
): string =>
  buildingId && !BUILDING.test(address)
    ? address.replace(VIEW, `/app/b/${buildingId}/`)
    : address;

/** Empty values are left out. */
export function withQuery(
  path: string,
  query: Readonly<Record<string, string | undefined>>,
): string {
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    value ? [[name, value]] : [],
  );
  return pairs.length > 0 ? `${path}?${new URLSearchParams(pairs)}` : path;
}
