/** A row of the authorization matrix: what each kind of caller gets for a well-formed request about building A. */
import type { House } from "../../../proof/world/matrix.ts";

export interface Asked {
  /** For the path, the query and the body, each field where the route has it. */
  [field: string]: unknown;
}
export interface Row {
  /** In the order of ACTORS; `public`: nobody is refused for who they are. */
  gets: string;
  /** Made anew for every caller, so that one does not take it from the next. */
  asks?: (house: House) => Asked | Promise<Asked>;
  /** Changes who the caller is: somebody new each time. */
  ends?: true;
}

/** Nobody is refused for who they are. */
export const PUBLIC = "public";
export const SELF = "401 ok ok ok ok ok ok ok";
export const MEMBER = "401 ok 404 ok ok 404 ok ok";
export const ADMIN = "401 403 403 403 403 403 403 ok";
export const MANAGER = "401 403 403 403 ok 404 403 ok";
export const PAYER_OR_MANAGER = "401 ok 404 404 ok 404 404 ok";

export const building = ({ buildingId }: House) => ({ id: buildingId });
/** Asks for something by its id; `more`: what else is sent. */
export const idOf =
  (
    make: (house: House) => Promise<{ id: string }>,
    more: (house: House) => Asked = () => ({}),
  ) =>
  async (house: House) => ({ id: (await make(house)).id, ...more(house) });
