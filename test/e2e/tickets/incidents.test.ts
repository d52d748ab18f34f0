/** Tests an incident's flats and its expected end. */
import { expect, it } from "@jest/globals";
import { DAY_MS, later, newId } from "#backbone/basics";
import { setUp } from "../../support/fixtures/set-up.ts";
import { openHouse } from "../../support/ticket-histories/house.ts";

const house = await setUp(openHouse);
await house.resetPeople();
const { call, cast, list, places, post, rest } = house;
const declare = (fields) =>
  post(cast.cat, `/buildings/${house.id}/incidents`, {
    title: "No water",
    text: "A pipe is replaced.",
    ...fields,
  });
const edit = ({ id }, changes) => call(cast.cat, "PATCH", `/incidents/${id}`, changes);
const inDays = (days: number) => later(house.clock(), days * DAY_MS).toISOString();

it("names its flats, and a change tells only those who are newly affected", async () => {
  const incident = await declare({ unitIds: [places.A.id] });
  async function countNotices() {
    await rest.settled();
    const counts = [];
    for (const who of [cast.ann, cast.nia])
      counts.push(
        (await list(who, "/notifications")).filter(
          ({ subject }) => subject?.id === incident.id,
        ).length,
      );
    return counts;
  }
  expect(incident.unitNames).toEqual(["Flat A"]);
  expect(await countNotices()).toEqual([1, 0]);
  expect(
    (await edit(incident, { unitIds: [places.A.id, places.B.id] })).unitNames,
  ).toEqual(["Flat A", "Flat B"]);
  expect(await countNotices()).toEqual([1, 1]);
  await edit(incident, { unitIds: [places.B.id] });
  expect(await countNotices()).toEqual([0, 1]);
  await expect(edit(incident, { unitIds: [newId()] })).rejects.toThrow(
    "is not a unit of the building",
  );
});

it("rejects an expected end in the past, unless it is the stored one", async () => {
  await expect(declare({ expectedEndAt: inDays(-1) })).rejects.toThrow("END_IN_PAST");
  const expectedEndAt = inDays(1);
  const incident = await declare({ expectedEndAt });
  await house.clock.advance(2 * DAY_MS);
  await expect(edit(incident, { expectedEndAt: inDays(-0.5) })).rejects.toThrow(
    "END_IN_PAST",
  );
  expect(await edit(incident, { text: "It takes longer.", expectedEndAt })).toMatchObject(
    { text: "It takes longer." },
  );
});
