/** The fixture for most community tests: a building whose manager, staff and residents are all in the directory. */
import type { World } from "./cluster.ts";
import {
  type Answer,
  type Body,
  type Person,
  type ProductOptions,
  type Rest,
  startProduct,
} from "./product.ts";

export interface Neighbours {
  rest: Rest;
  broker: Awaited<ReturnType<typeof startProduct>>["broker"];
  admin: Person;
  manager: Person;
  staff: Person;
  ann: Person;
  bob: Person;
  buildingId: string;
  /** Ann's unit. */
  unitId: string;
  /** Bob's unit. */
  nextUnitId: string;
  /** Creates a resident of the unit. */
  moveIn: (name: string, unitId?: string) => Promise<Person>;
  /** Waits until they appear in the member directory. */
  isKnown: (...people: Person[]) => Promise<unknown>;
  /** Waits for `count` events of an aggregate, and returns their payloads. */
  eventsOf: (aggregateId: string, eventType: string, count?: number) => Promise<Body[]>;
}

export async function neighbours(
  world: World,
  options: ProductOptions = {},
): Promise<Neighbours> {
  const { rest, broker } = await startProduct(world, options);
  const admin = await rest.admin();
  const { buildingId, unitId, manager } = await rest.newBuilding(admin, "Lime");
  const isKnown: Neighbours["isKnown"] = (...people) =>
    rest.whenSettled(async () => {
      const { items } = (await rest.as(manager).get("/members?limit=100")).body;
      return people.every(({ id }) => items.some(({ userId }: Body) => userId === id));
    }, "the members");
  const moveIn: Neighbours["moveIn"] = async (name, home = unitId) => {
    const person = await rest.newPerson(admin, name);
    await rest.moveIn(person, manager, home);
    await isKnown(person);
    return person;
  };
  const next = await rest.ok(
    201,
    rest.as(manager).post(`/buildings/${buildingId}/units`, { name: "B2", floor: 2 }),
  );
  const nextUnitId: string = next.body.id;
  const [staff, ann, bob] = await Promise.all([
    rest.newPerson(admin, "Sam"),
    moveIn("Ann"),
    moveIn("Bob", nextUnitId),
  ]);
  await rest.ok(
    200,
    rest.as(admin).post(`/users/${staff.id}/roles`, { role: "staff", buildingId }),
  );
  await rest.renew(staff);
  await isKnown(staff);
  const eventsOf: Neighbours["eventsOf"] = (aggregateId, eventType, count = 1) =>
    rest.whenSettled(async () => {
      const { items } = (
        await rest.as(admin).get(`/ops/events?eventType=${eventType}&limit=100`)
      ).body;
      const own = items.filter((one: Body) => one.aggregateId === aggregateId);
      if (own.length < count) return undefined;
      const full: Answer[] = await Promise.all(
        own.map(({ eventId }: Body) => rest.as(admin).get(`/ops/events/${eventId}`)),
      );
      return full.map(({ body }) => body.payload);
    }, `${count} x ${eventType} of ${aggregateId}`);
  return {
    rest,
    broker,
    admin,
    manager,
    staff,
    ann,
    bob,
    buildingId,
    unitId,
    nextUnitId,
    moveIn,
    isKnown,
    eventsOf,
  };
}
