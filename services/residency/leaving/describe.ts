/** Translates each way of leaving into the reasons that end with it, and checks that the caller may look at it. */
import { ForbiddenError, NotFoundError } from "#backbone/basics";
import { isAdmin, isManagerOf, isPerson, type Role } from "#shared/actor";
import type { ParamsOf, ResultOf } from "#shared/contract";
import type { ActionContext } from "#shared/domain/implement";
import {
  contacts,
  findActiveUnit,
  findBuilding,
  findManagedBuilding,
  residencies,
  units,
} from "../repository.ts";
import { endOfDay, toLocalDay } from "../residencies/stay.ts";
import { JOINED_STATUS_FILTER, viewPerson } from "../residencies/view-person.ts";
import { type AffectedCounts, countAffected } from "../retirement/affected.ts";
import { findHousehold, loadOccupants } from "./household.ts";

type Context = ActionContext<"residency.previewLeaving">;

interface Leaving {
  loss: ParamsOf<"iam.previewLeaving">;
  /** When the people leave, if that is not now. */
  at?: Date | undefined;
  household?: ResultOf<"residency.previewLeaving">["decide"]["household"];
  retired?: { place: { buildingId: string; unitId?: string }; affected: AffectedCounts };
}

const NOBODY = { userIds: [], unitIds: [], roles: [] };

async function describeMoveOut({
  params,
  actor,
  call,
  now,
  store,
}: Context): Promise<Leaving> {
  const { way, id, on } = params;
  const residency = await residencies(store.db).findOne({ _id: id });
  const stay = residency ?? (await contacts(store.db).findOne({ id }));
  const isManager = stay !== null && isManagerOf(actor, stay.buildingId);
  if (!stay || !(isManager || (way === "move_out" && isPerson(actor, residency?.userId))))
    throw new NotFoundError("The residency");
  const { buildingId, unitId } = stay;
  const { timeZone } = await findBuilding(store.db, buildingId);
  const today = toLocalDay(now, timeZone);
  const { leaver, others } = await loadOccupants(store.db, call, unitId, id);
  const household = isManager && leaver ? findHousehold(leaver, others, today) : [];
  // A request to join and an ended residency are no reason, so nothing ends with them.
  const userIds =
    leaver?.residency?.live && leaver.residency.method ? [leaver.residency.userId] : [];
  const terms = way === "revocation" ? "lose_trust" : "stay";
  return {
    loss: { userIds, buildingId, unitIds: [unitId], roles: [], terms },
    at: on ? endOfDay(on, timeZone) : undefined,
    household: household.map((member) => viewPerson(member, today)),
  };
}

async function describeDismissal({ params, actor }: Context): Promise<Leaving> {
  const { id, buildingId, role } = params;
  if (buildingId && !isManagerOf(actor, buildingId))
    throw new NotFoundError("The building");
  if (!isAdmin(actor) && (!buildingId || role === "manager"))
    throw new ForbiddenError(
      "Only administrators dismiss managers, or from all buildings.",
    );
  const roles: Role[] = role ? [role] : ["staff", buildingId ? "provider" : "manager"];
  const terms = roles.includes("manager") ? "end" : "stay";
  return {
    loss: { ...NOBODY, userIds: [id], ...(buildingId && { buildingId }), roles, terms },
  };
}

async function describeRetirement({ params, actor, store }: Context): Promise<Leaving> {
  const { way, id, on } = params;
  const unit = way === "unit_retirement" && (await findActiveUnit(store.db, id, actor));
  const { _id: buildingId, timeZone } = await findManagedBuilding(
    store.db,
    unit ? unit.buildingId : id,
    actor,
  );
  const unitIds = unit ? [id] : await units(store.db).distinct("_id", { buildingId });
  const where = { unitId: { $in: unitIds } };
  const userIds = await residencies(store.db).distinct("userId", {
    ...where,
    status: JOINED_STATUS_FILTER,
  });
  const residents = { userIds, buildingId, unitIds };
  return {
    loss: unit
      ? { ...residents, roles: [], terms: "stay" }
      : { ...residents, roles: ["staff", "provider"], terms: "end", isEverybody: true },
    at: unit && on ? endOfDay(on, timeZone) : undefined,
    retired: {
      place: { buildingId, ...(unit && { unitId: id }) },
      affected: await store.inTransaction((tx) => countAffected(tx, where)),
    },
  };
}

export const WAYS: Record<
  Context["params"]["way"],
  (context: Context) => Promise<Leaving>
> = {
  move_out: describeMoveOut,
  revocation: describeMoveOut,
  dismissal: describeDismissal,
  term_end: async ({ params }) => ({
    loss: { ...NOBODY, terms: "end", deputyId: params.id },
  }),
  unit_retirement: describeRetirement,
  building_retirement: describeRetirement,
};
