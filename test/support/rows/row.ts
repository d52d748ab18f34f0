/** A row of the authorization matrix: what each kind of caller gets for a well-formed request about building A. */
import type { ActorName, MatrixFixture } from "#harness/matrix";

export interface Asked {
  /** Each field goes into the path, the query or the body, as the route defines. */
  [field: string]: unknown;
}

/** `ok` is any 2xx. */
export type Outcome = "ok" | number;

/** Who gets which status. `others` are all who are signed in and not named; without a login, everybody gets 401. */
export interface Outcomes {
  ok?: ActorName[];
  [status: number]: ActorName[];
  others: Outcome;
}

export interface Row {
  gets: Outcomes | typeof PUBLIC;
  /** It is made anew for each caller who may use up its object. */
  asks?: (house: MatrixFixture) => Asked | Promise<Asked>;
  /** The action changes the caller's account or session, so each call needs a new person. */
  ends?: true;
}

/** Nobody is refused for who they are. */
export const PUBLIC = "public";
export const SELF: Outcomes = { others: "ok" };
export const MEMBER: Outcomes = {
  ok: ["residentA", "staffA", "managerA", "provider", "admin"],
  others: 404,
};
/** A tradesperson is no neighbour. */
export const NEIGHBOUR: Outcomes = {
  ok: ["residentA", "staffA", "managerA", "admin"],
  others: 404,
};
export const ADMIN: Outcomes = { ok: ["admin"], others: 403 };
export const MANAGER: Outcomes = {
  ok: ["managerA", "admin"],
  404: ["managerB"],
  others: 403,
};
export const PAYER_OR_MANAGER: Outcomes = {
  ok: ["residentA", "managerA", "admin"],
  others: 404,
};

/** Those who may call get `status`, because the request's object is missing or in the wrong state. */
export function failingWith(status: number, { ok = [], ...rest }: Outcomes): Outcomes {
  const others = rest.others === "ok" ? status : rest.others;
  return { ...rest, [status]: [...ok, ...(rest[status] ?? [])], others };
}

export function findOutcome({ others, ...named }: Outcomes, actor: ActorName): Outcome {
  if (actor === "anonymous") return 401;
  const [status] = Object.entries(named).find(([, who]) => who.includes(actor)) ?? [
    others,
  ];
  return status === "ok" ? status : Number(status);
}

export const building = ({ buildingId }: MatrixFixture) => ({ id: buildingId });
/** Builds a request from an object's id and the fields in `more`. */
export const idOf =
  (
    make: (house: MatrixFixture) => Promise<{ id: string }>,
    more: (house: MatrixFixture) => Asked = () => ({}),
  ) =>
  async (house: MatrixFixture) => ({ id: (await make(house)).id, ...more(house) });
