/**
 * Matches the building in a URL. The staff's URLs include the current building, as in `/app/b/<id>/money/bank`, but
 * views read and write URLs without that part.
 */
const BUILDING_PREFIX = /^\/app\/b\/([\w-]+)\/?/;
/**
 * Matches the start of a view's URL, where a building can be inserted. Assets are excluded, and so is `/app/join`,
 * because joining leads to a different building.
 */
const VIEW_PREFIX = /^\/app(?:\/(?!assets\/|join\b)|$|(?=[?#]))/;

export const parseBuilding = (address: string): string | undefined =>
  BUILDING_PREFIX.exec(address)?.[1];

export const withoutBuilding = (address: string): string =>
  address.replace(BUILDING_PREFIX, "/app/");

/**
 * Inserts a building into a view's URL: `/app/money` becomes `/app/b/<id>/money`. A URL that already names a building
 * is returned unchanged, and so are `/app/join` and URLs that aren't views of the portal.
 */
export const inBuilding = (
  buildingId: string | null | undefined,
  address: string,
): string =>
  buildingId && !BUILDING_PREFIX.test(address)
    ? address.replace(VIEW_PREFIX, `/app/b/${buildingId}/`)
    : address;

/** Appends a query string to the path. Parameters with empty values are left out. */
export function withQuery(
  path: string,
  query: Readonly<Record<string, string | undefined>>,
): string {
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    value ? [[name, value]] : [],
  );
  return pairs.length > 0 ? `${path}?${new URLSearchParams(pairs)}` : path;
}
