/**
 * The fixture for most tests of the community features: a building with a manager, a member of staff and two residents,
 * who are all listed in its member directory.
 */
import type { World } from "./cluster.ts";
import {
  type ApiResponse,
  type Body,
  type Person,
  type ProductOptions,
  type Rest,
  startProduct,
} from "./product.ts";

export interface CommunityFixture {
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
  /** Creates a user, and makes that user a resident of the given unit. The default is Ann's unit. */
  moveIn: (name: string, unitId?: string) => Promise<Person>;
  /** Waits until all the given people are listed in the building's member directory. */
  isKnown: (...people: Person[]) => Promise<unknown>;
  /** Waits until the event log has at least `count` events of this type for the aggregate, and returns their payloads. */
  eventsOf: (aggregateId: string, eventType: string, count?: number) => Promise<Body[]>;
}

export async function createCommunityFixture(
  world: World,
  options: ProductOptions = {},
): Promise<CommunityFixture> {
  const { rest, broker } = await startProduct(world, options);
  const admin = await rest.admin();
  const { buildingId, unitId, manager } = await rest.newBuilding(admin, "Lime");
  const waitForMembers: CommunityFixture["isKnown"] = (...people) =>
    rest.whenSettled(async () => {
      const { items } = (await rest.as(manager).get("/members?limit=100")).body;
      return people.every(({ id }) => items.some(({ userId }: Body) => userId === id));
    }, "the members");
  const moveIn: CommunityFixture["moveIn"] = async (name, homeUnitId = unitId) => {
    const person = await rest.newPerson(admin, name);
    await rest.moveIn(person, manager, homeUnitId);
    await waitForMembers(person);
    return person;
  };
  const secondUnit = await rest.ok(
    201,
    rest.as(manager).post(`/buildings/${buildingId}/units`, { name: "B2", floor: 2 }),
  );
  const nextUnitId: string = secondUnit.body.id;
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
  await waitForMembers(staff);
  const waitForEvents: CommunityFixture["eventsOf"] = (
    aggregateId,
    eventType,
    count = 1,
  ) =>
    rest.whenSettled(async () => {
      const { items } = (
        await rest.as(admin).get(`/ops/events?eventType=${eventType}&limit=100`)
      ).body;
      const matchingEvents = items.filter(
        (event: Body) => event.aggregateId === aggregateId,
      );
      if (matchingEvents.length < count) return undefined;
      const responses: ApiResponse[] = await Promise.all(
        matchingEvents.map(({ eventId }: Body) =>
          rest.as(admin).get(`/ops/events/${eventId}`),
        ),
      );
      return responses.map(({ body }) => body.payload);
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
    isKnown: waitForMembers,
    eventsOf: waitForEvents,
  };
}
