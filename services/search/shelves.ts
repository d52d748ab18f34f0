/**
 * Computes a search document's `shelf`: the indexed field that says which group of people may find it, such as
 * `staff:<building id>`.
 */

/**
 * Who may find a search document, besides its author:
 * - `public`: the building's residents and staff, and people whose residency is not verified yet.
 * - `building`: the building's residents and staff.
 * - `staff`: the building's staff.
 * - A list of keys (`unit:{id}`, `role:{role}`, `relation:{relation}`): the managers, and people who have one of the
 *   keys. A unit's key applies only to people who already lived there when the text was published.
 */
export type Audience = "public" | "building" | "staff" | readonly string[];

type ShelfKind = "public" | "home" | "some" | "staff";

export const formatShelf = (kind: ShelfKind, buildingId: string): string =>
  `${kind}:${buildingId}`;

const SHELF_BY_AUDIENCE: Readonly<Record<string, ShelfKind>> = {
  public: "public",
  building: "home",
  staff: "staff",
};

/**
 * Returns the shelf (the group of people who may find a document) for an audience, such as `staff:<building id>`.
 * Returns null for a hidden document, so that no search finds it.
 */
export function computeShelf(
  audience: Audience,
  buildingId: string,
  listed: boolean,
): string | null {
  if (!listed) return null;
  return formatShelf(
    typeof audience === "string" ? (SHELF_BY_AUDIENCE[audience] as ShelfKind) : "some",
    buildingId,
  );
}
