/**
 * The fixture for the authorization matrix, which tries every route with every type of user. It has users in the
 * buildings A and B, who all try to access the resources of building A.
 */
import { newId } from "#backbone/basics";
import type { Person, Rest } from "./product.ts";

export const ACTORS = [
  "anonymous",
  "residentA",
  "residentB",
  "staffA",
  "managerA",
  "managerB",
  "provider",
  "admin",
] as const;
export type ActorName = (typeof ACTORS)[number];

export interface MatrixFixture {
  rest: Rest;
  /** The platform's administrator. */
  admin: Person;
  buildingId: string;
  unitId: string;
  managerId: string;
  staffId: string;
  residentId: string;
  residentA: Person;
  /** Returns a REST client that is logged in as the actor. The client for `anonymous` has no token. */
  as: (actor: ActorName) => Rest;
  /** A REST client whose user has the platform-wide role `observer`. */
  observer: Rest;
  /** Logs all users in again. Call it before their tokens expire. */
  renew: () => Promise<void>;
  /**
   * Creates another user with the same role as the actor. Use it for actions that would delete or change the original
   * user.
   */
  another: (actor: Exclude<ActorName, "anonymous">) => Promise<Person>;
}

export async function seedMatrixFixture(
  rest: Rest,
  admin: Person,
): Promise<MatrixFixture> {
  const [buildingA, buildingB] = [
    await rest.newBuilding(admin, "Lime"),
    await rest.newBuilding(admin, "Oak"),
  ];
  const grant = (person: Person, role: string, buildingId?: string) =>
    rest.ok(
      200,
      rest
        .as(admin)
        .post(`/users/${person.id}/roles`, { role, ...(buildingId && { buildingId }) }),
    );
  const createActor: MatrixFixture["another"] = async (actor) => {
    const person = await rest.newPerson(admin, `${actor}-${newId().slice(-12)}`);
    if (actor === "residentA") await rest.moveIn(person, admin, buildingA.unitId);
    if (actor === "residentB") await rest.moveIn(person, admin, buildingB.unitId);
    if (actor === "staffA") await grant(person, "staff", buildingA.buildingId);
    if (actor === "managerA") await grant(person, "manager", buildingA.buildingId);
    if (actor === "managerB") await grant(person, "manager", buildingB.buildingId);
    if (actor === "provider") await grant(person, "provider", buildingA.buildingId);
    if (actor === "admin") await grant(person, "admin");
    return rest.login(person.email, person.password);
  };
  const actorNames = ["residentA", "residentB", "staffA", "provider"] as const;
  const newPeople = Object.fromEntries(
    await Promise.all(actorNames.map(async (name) => [name, await createActor(name)])),
  ) as Record<(typeof actorNames)[number], Person>;
  const people: Record<Exclude<ActorName, "anonymous">, Person> = {
    ...newPeople,
    managerA: await rest.login(buildingA.manager.email, buildingA.manager.password),
    managerB: await rest.login(buildingB.manager.email, buildingB.manager.password),
    admin,
  };
  const observerUser = await rest.newPerson(admin, `observer-${newId().slice(-12)}`);
  await grant(observerUser, "observer");
  await rest.renew(observerUser);
  return {
    rest,
    admin,
    get observer() {
      return rest.as(observerUser);
    },
    renew: () => rest.renew(...Object.values(people), observerUser),
    buildingId: buildingA.buildingId,
    unitId: buildingA.unitId,
    managerId: buildingA.manager.id,
    staffId: newPeople.staffA.id,
    residentId: newPeople.residentA.id,
    residentA: newPeople.residentA,
    as: (actor) => (actor === "anonymous" ? rest : rest.as(people[actor])),
    another: createActor,
  };
}
