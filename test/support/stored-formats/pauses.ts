/**
 * Adds the data that releases have from format 7 on: pauses, a bank entry split between two buildings, a room's
 * picture, and a booking that ended early.
 */
import { MINUTE_MS } from "#backbone/basics";
import { PNG } from "#harness/product";
import { camt } from "../camt.ts";
import { type House, send } from "./activity.ts";
import { IBAN, type Office } from "./books.ts";
import { travelTo } from "./time.ts";

export const PAUSED = { service: "integrations", reason: "The receiver is moving." };

/** Leaves one pause that has ended, and one that is still active. */
export async function pauseConsumers(house: House): Promise<void> {
  const { admin } = house.people;
  const ended = { service: "search", reason: "A short look." };
  await send(house, admin, "POST /ops/pauses", ended);
  await send(house, admin, "POST /ops/pauses/resume", ended);
  await send(house, admin, "POST /ops/pauses", PAUSED);
}

/** Imports one bank entry in two buildings. The first books a part of it, and the rest stays open in the second. */
export async function divideBankEntry(office: Office): Promise<void> {
  const { rest, building, people, post, list, upload, quiet } = office;
  const { buildingId, manager } = await rest.newBuilding(people.admin, "Yew");
  const otherBuilding = `/buildings/${buildingId}`;
  await send(office, manager, `PATCH ${otherBuilding}/billing`, {
    currency: "EUR",
    country: "DE",
    iban: IBAN,
    prefix: "YEW",
  });
  const entries = [
    { amount: "55.00", day: "2080-01-09", name: "An Uncle", text: "For both flats" },
  ];
  const file = Buffer.from(camt(entries, IBAN));
  await send(office, manager, `POST ${otherBuilding}/statements?name=divided.xml`, file);
  await upload("divided.xml", entries);
  const [carl] = await list(`${building}/payer-accounts?q=Carl`);
  const waiting = await list(`${building}/transfers?status=open`);
  const { id } = waiting.find(({ amount }) => amount === 5_500);
  await post(`/transfers/${id}/assign`, {
    parts: [{ accountId: carl.id, amount: 2_500 }],
  });
  await quiet();
}

/**
 * Books a sauna from the next slot on.
 * @returns a function that ends the booking early, while it is running
 */
export async function bookSauna(house: House): Promise<() => Promise<void>> {
  const { manager, resident } = house.people;
  const slotMs = 5 * MINUTE_MS;
  const { id: resourceId } = await send(
    house,
    manager,
    `POST /buildings/${house.buildingId}/resources`,
    {
      name: "Sauna",
      kind: "room",
      unit: "hour",
      slotMinutes: slotMs / MINUTE_MS,
      openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }],
    },
  );
  await send(house, manager, `PUT /resources/${resourceId}/picture`, PNG);
  const from = Math.ceil((Date.now() + 10_000) / slotMs) * slotMs;
  const span = { from: new Date(from), to: new Date(from + 4 * slotMs) };
  const { id } = await send(house, resident, "POST /bookings", { resourceId, ...span });
  return async () => {
    if (Date.now() <= from) travelTo(new Date(from + 1_000));
    await send(house, resident, `POST /bookings/${id}/finish`);
  };
}
