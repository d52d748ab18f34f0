/** A row of the authorization matrix: what each kind of caller gets for a well-formed request about building A. */
import type { House } from "../../../proof/world/matrix.ts";

export interface Asked {
  /** Each field goes into the path, the query or the body, as the route defines. */
  [field: string]: unknown;
}
export interface Row {
  /** Outcomes are listed in the order of ACTORS. `public` means that no caller is refused. */
  gets: string;
  /** It is made anew for each caller who may use up its object. */
  asks?: (house: House) => Asked | Promise<Asked>;
  /** The action changes the caller's account or session, so each call needs a new person. */
  ends?: true;
}

/** Nobody is refused for who they are. */
export const PUBLIC = "public";
export const SELF = "401 ok ok ok ok ok ok ok";
export const MEMBER = "401 ok 404 ok ok 404 ok ok";
/** A tradesperson is no neighbour. */
export const NEIGHBOUR = "401 ok 404 ok ok 404 404 ok";
export const ADMIN = "401 403 403 403 403 403 403 ok";
export const MANAGER = "401 403 403 403 ok 404 403 ok";
export const PAYER_OR_MANAGER = "401 ok 404 404 ok 404 404 ok";

export const building = ({ buildingId }: House) => ({ id: buildingId });
/** Builds a request from an object's id and the fields in `more`. */
export const idOf =
  (
    make: (house: House) => Promise<{ id: string }>,
    more: (house: House) => Asked = () => ({}),
  ) =>
  async (house: House) => ({ id: (await make(house)).id, ...more(house) });
