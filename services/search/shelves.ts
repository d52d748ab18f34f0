/** The audience of a document decides its shelf, the indexed field by which queries find it. */

/**
 * `public`: also people whose claim is not verified yet. `building`: residents and staff. `staff`: its
 * owner and the staff. A list: people with one of these keys (`unit:{id}`, `role:{role}`, `relation:{relation}`), its
 * owner and the managers. A unit's key counts for those who lived there when the text was published.
 */
export type Audience = "public" | "building" | "staff" | readonly string[];

type Shelf = "public" | "home" | "some" | "staff";

export const shelf = (kind: Shelf, buildingId: string): string => `${kind}:${buildingId}`;

const SHELVES: Readonly<Record<string, Shelf>> = {
  public: "public",
  building: "home",
  staff: "staff",
};

/** null: nobody can find it. */
export function shelfOf(
  audience: Audience,
  buildingId: string,
  listed: boolean,
): string | null {
  if (!listed) return null;
  return shelf(
    typeof audience === "string" ? (SHELVES[audience] as Shelf) : "some",
    buildingId,
  );
}
