/**
 * Adds the data that releases have from format 6 on: payers identified by their contact records, entries of a shared
 * bank account, and comments copied between merged tickets.
 */
import { camt } from "../camt.ts";
import { type House, send } from "./activity.ts";
import { IBAN, type Office } from "./books.ts";

export async function addIdentities(house: House, office: Office): Promise<void> {
  await changePayers(office);
  await importCharges(office);
  await shareBankAccount(office);
  await mergeTickets(house);
  await office.quiet();
}

/** Issues a month's fees, and then changes the plan's amount, renames one owner, and removes one flat. */
async function changePayers(office: Office): Promise<void> {
  const { rest, building, people, post, quiet } = office;
  const addFlat = async (unit: string, name: string) => {
    const { id } = await post(`${building}/units`, {
      name: unit,
      firstDay: "2079-01-01",
    });
    return post(`/units/${id}/contacts`, { name, relation: "owner", from: "2079-01-01" });
  };
  const renamed = await addFlat("C1", "Anna Meier");
  const removed = await addFlat("C2", "Rudi Removed");
  const plan = await post(`${building}/charge-plans`, {
    name: "Reserve",
    basis: "unit",
    amount: 3_100,
    interval: "month",
    from: "2079-11-01",
    payer: "owner",
  });
  const run = await post(`/charge-plans/${plan.id}/runs`, { period: "2079-12" });
  await post(`/charge-runs/${run.id}/issue`);
  await quiet();
  await send(office, people.manager, `PATCH /charge-plans/${plan.id}`, { amount: 3_500 });
  await send(office, people.manager, `PATCH /contacts/${renamed.id}`, {
    name: "Anna Mayer",
  });
  const unit = `/units/${removed.unitId}`;
  const { body } = await rest.as(people.manager).get(`${unit}/retirement-preview`);
  await post(`${unit}/retire`, { affected: body.affected, lastDay: "2080-02-15" });
  await quiet();
}

/** Imports charges from CSV with an explicit amount column, which the building stores for later imports. */
async function importCharges(office: Office): Promise<void> {
  await send(
    office,
    office.people.manager,
    `POST ${office.building}/charges/import?columns=amount:C`,
    Buffer.from("unit;text;Soll;Ist;due\nC1;Water;12,50;3,20;2080-01-31\n"),
    { "content-type": "text/csv" },
  );
}

async function shareBankAccount(office: Office): Promise<void> {
  const { rest, building, people, list, upload, quiet } = office;
  const { buildingId, manager } = await rest.newBuilding(people.admin, "Ash");
  const otherBuilding = `/buildings/${buildingId}`;
  await send(office, manager, `PATCH ${otherBuilding}/billing`, {
    currency: "EUR",
    country: "DE",
    iban: IBAN,
    prefix: "ASH",
  });
  const [anna] = await list(`${building}/payer-accounts?q=Anna`);
  const [{ number }] = await list(`/invoices?accountId=${anna.id}&status=issued`);
  const entries = [
    { amount: "31.00", day: "2080-01-09", name: "Anna Mayer", text: number },
  ];
  await send(
    office,
    manager,
    `POST ${otherBuilding}/statements?name=shared.xml`,
    Buffer.from(camt(entries, IBAN)),
  );
  await quiet();
  await upload("shared.xml", entries);
}

async function mergeTickets(house: House): Promise<void> {
  const { unitId, people } = house;
  const fault = {
    unitId,
    category: "other",
    title: "No light",
    description: "It is dark.",
  };
  const { id } = await send(house, people.staff, "POST /tickets", fault);
  const duplicate = await send(house, people.resident, "POST /tickets", fault);
  await send(house, people.staff, `POST /tickets/${id}/merge`, {
    duplicateIds: [duplicate.id],
  });
  await send(house, people.staff, `POST /tickets/${id}/comments`, { body: "At nine." });
}
