/** Tests values that an earlier release stored and that the current input validation would reject. */
import { describe, expect, it } from "@jest/globals";
import { createProductWorld, startProduct } from "#harness/product";
import { mergeRoleStates } from "#shared/migrations/lower-ids";
import { newStaff } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

type Stored = { _id: string } & Record<string, unknown>;
const ADDRESS = "Herzl\u200f 12, Haifa";

const { rest, admin, manager, buildingId, sam, tom, stored } = await setUp(
  async (defer) => {
    const world = await createProductWorld();
    defer(() => world.dispose());
    const stored = (service: string, name: string) =>
      world.client.db(`${world.env.DB_PREFIX}_${service}`).collection<Stored>(name);
    const first = await startProduct(world, { services: ["community"] });
    const admin = await first.rest.admin();
    const { buildingId, manager } = await first.rest.newBuilding(admin, "Lime");
    const sam = await first.rest.newPerson(admin, "Sam");
    const tom = await newStaff(first.rest, admin, "Tom", buildingId);
    await first.rest.whenSettled(
      async () =>
        (await stored("community", "people").countDocuments({
          $or: [{ _id: sam.id }, { _id: tom.id, "roles.granted": true }],
        })) === 2 &&
        (await stored("notifications", "roles").countDocuments({ userId: tom.id })) === 1,
      "the copies of both people",
    );
    await first.broker.stop();

    const UPPER = buildingId.toUpperCase();
    const grant = { role: "staff", buildingId: UPPER };
    for (const { id } of [sam, tom]) {
      const push = (role: object) => ({ $push: { roles: role } }) as never;
      await stored("iam", "users").updateOne({ _id: id }, push(grant));
      await stored("community", "people").updateOne(
        { _id: id },
        push({ ...grant, granted: true, version: 2 }),
      );
      await stored("notifications", "roles").insertOne({
        _id: `${id}/${UPPER}/staff`,
        userId: id,
        ...grant,
        held: true,
        version: 2,
      });
    }
    const blocked = [
      sam.id.toUpperCase(),
      tom.id,
      tom.id.toUpperCase(),
      manager.id.toUpperCase(),
    ];
    await stored("community", "blocks").insertMany(
      blocked.map((blockedId) => ({
        _id: `${manager.id}/${blockedId}`,
        blockerId: manager.id,
        blockedId,
        createdAt: new Date(0),
      })),
    );
    await stored("iam", "users").updateOne(
      { _id: manager.id },
      { $set: { timeZone: "+01:00" } },
    );
    await stored("residency", "buildings").updateOne(
      { _id: buildingId },
      { $set: { address: `${ADDRESS} ` } },
    );
    for (const service of ["iam", "community", "notifications"])
      await stored(service, "migrations").deleteMany({});

    const { rest } = await startProduct(world, { services: ["community"] });
    return { rest, admin, manager, buildingId, sam, tom, stored };
  },
);

describe("stored values that fail the current validation", () => {
  const rejectionAt = (path: string) => ({ status: 422, body: { errors: [{ path }] } });

  it("an invalid stored time zone can be sent back unchanged, but is rejected as a new value", async () => {
    const me = rest.as(manager);
    const { timeZone } = (await me.get("/users/me")).body;
    expect(await me.patch("/users/me", { timeZone, displayName: "Mia" })).toMatchObject({
      status: 200,
      body: { timeZone: "+01:00", displayName: "Mia" },
    });
    expect(await me.patch("/users/me", { timeZone: "+02:00" })).toMatchObject(
      rejectionAt("/timeZone"),
    );
    expect(
      await me.patch("/users/me", { timeZone, displayName: "a\u202eb" }),
    ).toMatchObject(rejectionAt("/displayName"));
    expect(await rest.as(admin).patch("/users/me", { timeZone })).toMatchObject(
      rejectionAt("/timeZone"),
    );
  });

  it("an invalid stored address can be sent back unchanged, but is rejected when edited", async () => {
    const [me, path] = [rest.as(manager), `/buildings/${buildingId}`];
    const { address } = (await me.get(path)).body;
    expect(await me.patch(path, { address, name: "Linden" })).toMatchObject({
      status: 200,
      body: { address: ADDRESS, name: "Linden" },
    });
    expect(await me.patch(path, { address: `${ADDRESS} 3` })).toMatchObject(
      rejectionAt("/address"),
    );
  });
});

describe("ids that an earlier release stored in upper case", () => {
  it("a block with an upper-case user id is listed once and can be removed", async () => {
    const me = rest.as(manager);
    const listed = async (): Promise<string[]> =>
      (await me.get("/blocks")).body.items.map(
        ({ userId }: { userId: string }) => userId,
      );
    expect((await listed()).sort()).toEqual([sam.id, tom.id].sort());
    for (const { id } of [sam, tom])
      await rest.ok(204, me.delete(`/blocks/${id.toUpperCase()}`));
    expect(await listed()).toEqual([]);
  });

  it("a role with an upper-case building id can be revoked, including its copies in other services", async () => {
    for (const { id } of [sam, tom]) {
      const roles = async () => (await rest.as(admin).get(`/users/${id}`)).body.roles;
      const copies = async (): Promise<unknown[]> => {
        const person = await stored("community", "people").findOne({ _id: id });
        const communityCopies = (person?.roles ?? []) as Stored[];
        const notificationCopies = await stored("notifications", "roles")
          .find({ userId: id })
          .toArray();
        return [...communityCopies, ...notificationCopies].map((one) => [
          one.buildingId,
          one.granted ?? one.held,
        ]);
      };
      expect(await roles()).toEqual([{ role: "staff", buildingId }]);
      expect(await copies()).toEqual([
        [buildingId, true],
        [buildingId, true],
      ]);
      await rest.ok(
        204,
        rest.as(admin).delete(`/users/${id}/roles/staff?buildingId=${buildingId}`),
      );
      expect(await roles()).toEqual([]);
      await rest.settled();
      expect((await copies()).flat()).not.toContain(true);
    }
  });

  it("a role stored under both spellings of an id is kept if the lower-case record grants it, but not if it revoked it later", () => {
    const [held, revoked] = [
      { held: true, version: 3 },
      { held: false, version: 4 },
    ];
    expect(mergeRoleStates(revoked, held)).toEqual({ held: true, version: 4 });
    expect(mergeRoleStates(held, revoked)).toEqual(revoked);
  });
});
