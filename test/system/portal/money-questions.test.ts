/**
 * Tests the billing decisions for which the portal asks the manager: signs in an import, duplicate accounts, doubtful
 * transfers and a flat's last day.
 */
import { expect, it } from "@jest/globals";
import { camt, IBAN } from "../../support/camt.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";
import {
  button,
  fill,
  link,
  sees,
  submitDialog,
  uploadCsv,
} from "../../support/fixtures/portal-steps.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, world, manager, buildingId, logIn } = await setUpPortal();
const building = `/buildings/${buildingId}`;
const now = Temporal.Now.plainDateISO("Europe/Berlin");
const month = now.subtract({ months: 1 }).toPlainYearMonth().toString();
const open = (path) => logIn(manager, `/app${path}`, { viewport: DESK });

async function callApi(method, path, body?) {
  const answer = await rest.as(manager).call(method, path, body);
  expect(answer.status).toBeLessThan(300);
  await rest.settled();
  return answer.body;
}
const findAccount = async (q) =>
  (await callApi("GET", `${building}/payer-accounts?q=${q}`)).items[0];
async function writeInvoice(name, text) {
  const buyer = { name, address: "9 Far Road" };
  const { id } = await callApi("POST", "/invoices", {
    buildingId,
    buyer,
    lines: [{ text, unitPrice: 9_000 }],
  });
  return callApi("POST", `/invoices/${id}/issue`, {});
}

await setUp(async () => {
  const rows = ["Ann Oak", "Ben Ash", "Sam Seller"].map((name, index) => ({
    unit: `B${index + 1}`,
    name,
    relation: "owner",
    ...(name === "Sam Seller" && { email: "sam.seller@example.com" }),
  }));
  await callApi("POST", `${building}/import`, { rows });
  await callApi("PATCH", `${building}/billing`, { currency: "EUR", iban: IBAN });
  const fee = { name: "Fee", basis: "unit", amount: 30_000, interval: "month" };
  const plan = await callApi("POST", `${building}/charge-plans`, {
    ...fee,
    from: `${month}-01`,
  });
  const run = await callApi("POST", `/charge-plans/${plan.id}/runs`, { period: month });
  await callApi("POST", `/charge-runs/${run.id}/issue`, {});
});

describeInChromium("billing decisions in the portal", () => {
  it("an import of opening balances asks which value of the status column means credit, and remembers the answer", async () => {
    const page = await open("/money/payers");
    await link(page, "Import opening balances").click();
    const table = ["unit,balance,status", "B1,150.00,In arrears", "B2,40.00,In credit"];
    await uploadCsv(page, table);
    await sees(page, "Does it say which amounts are credit?");
    await look(page, "questions-signs");
    await button(page, "“In credit” is credit").click();
    await page
      .getByRole("main")
      .locator("form [type=submit]")
      .filter({ hasText: "Book" })
      .click();
    await link(page, "Import opening balances").click();
    expect((await findAccount("Ben")).balances).toMatchObject([{ balance: 26_000 }]);
    await uploadCsv(page, table);
    await sees(page, "What list.csv will change");
  });

  it("a manager merges two payer accounts", async () => {
    const { accountId } = await writeInvoice("A. Oak", "Key");
    const page = await open(`/money/payers/${(await findAccount("Ann")).id}`);
    await button(page, "Merge with another account").click();
    await look(page, "questions-merge");
    // Waits for the message while submitting, because it is shown for only four seconds, and on a busy machine the
    // dialog may close later.
    await Promise.all([
      sees(page, "Merged."),
      submitDialog(page, { "other account": accountId }),
    ]);
    expect((await rest.as(manager).get(`/payer-accounts/${accountId}`)).status).toBe(404);
  });

  it("correcting fees after a flat's sale shows the buyer's manual invoices, and asks how to treat the seller's credit note", async () => {
    await writeInvoice("Bea Buyer", "Rest of the month");
    const { items } = await callApi("GET", `/invoices?buildingId=${buildingId}`);
    const { id } = items.find(({ buyer }) => buyer.name === "Sam Seller");
    const note = { amount: 2_000, reason: "Wrong price", isMistake: true };
    await callApi("POST", `/invoices/${id}/credit-notes`, note);
    const page = await open("/people");
    await link(page, /^B3$/).click();
    await button(page, "Edit").click();
    await fill(page.getByRole("dialog"), { Name: "Bea Buyer" });
    expect(await page.getByRole("radio").count()).toBe(0);
    await fill(page.getByRole("dialog"), { "First day": `${month}-22` });
    await page.getByLabel("Somebody else").check();
    await sees(page, "The e-mail address of Sam Seller is not taken over.");
    await look(page, "questions-same-person");
    await submitDialog(page);
    await sees(page, "Bea Buyer");
    expect(await page.getByText("sam.seller@example.com").count()).toBe(0);
    await page.goto(`${rest.url}/app/money/fees`);
    await sees(page, "Bea Buyer · Rest of the month");
    await look(page, "questions-by-hand");
    await button(page, "Correct these").click();
    await sees(page, /^How much of this credit note is a discount/);
    const dialog = page.getByRole("dialog");
    const sellersShare = Math.round(
      (30_000 * 21) / now.subtract({ months: 1 }).daysInMonth,
    );
    for (const [answer, amount] of [
      ["20", sellersShare - 2_000],
      ["0", sellersShare],
    ]) {
      await dialog.getByLabel("How much").fill(answer);
      await dialog.getByLabel("How much").blur();
      await dialog.getByText(`Sam Seller €${(amount / 100).toFixed(2)}`).waitFor();
    }
    await look(page, "questions-credit-note");
    await submitDialog(page);
    expect((await findAccount("Sam")).balances).toMatchObject([
      { balance: sellersShare },
    ]);
  });

  it("correcting fees after a flat's sale does not warn of unbilled days if the seller already has a credit note for them", async () => {
    const { id: accountId } = await findAccount("Sam");
    const [{ id }] = (
      await callApi("GET", `/invoices?accountId=${accountId}&status=issued`)
    ).items.filter(({ kind }) => kind !== "credit_note");
    await callApi("POST", `/invoices/${id}/credit-notes`, {
      amount: 15_000,
      reason: "Sold",
    });
    const { items } = await callApi("GET", `/buildings/${buildingId}/contacts`);
    const bea = items.find(({ name }) => name === "Bea Buyer");
    await callApi("PATCH", `/contacts/${bea.id}`, { from: `${month}-06` });
    const page = await open("/money/fees");
    await button(page, "Correct these").click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("How much").fill("0");
    await dialog.getByLabel("How much").blur();
    await dialog.getByText("Sam Seller €").waitFor();
    expect(await dialog.getByText("charged to nobody").count()).toBe(0);
  });

  it("an import asks about an owner whom it omits, and a sale ends that owner's time", async () => {
    const page = await open("/people/import");
    await uploadCsv(page, ["unit,name,relation,from", `B2,Nia New,owner,${month}-16`]);
    await sees(page, "Nia New (B2)");
    expect(await page.getByLabel("Same person:").count()).toBe(0);
    await page.getByLabel("Sold: the last day of Ben Ash").check();
    await look(page, "questions-owner-omitted");
    await button(page, "Import").click();
    await page.waitForURL("**/people");
    const { items } = await callApi("GET", `${building}/contacts?q=Ben`);
    expect(items).toMatchObject([{ name: "Ben Ash", to: `${month}-15` }]);
  });

  it("an import asks whether a flat in a staircase is a stored one, and previews the new name", async () => {
    const page = await open("/people/import");
    await uploadCsv(page, ["Stiege;Top", "B;1"]);
    await sees(page, "may be the existing flat B1, or the new flat B/1");
    await look(page, "questions-staircase");
    await button(page, "New flats in another staircase").click();
    await page.getByText("B/1", { exact: true }).waitFor();
  });

  it("a manager confirms that a changed name in an import is the same person", async () => {
    const rows = [{ unit: "B1", name: "Ann Oak", email: "ann.oak@example.com" }];
    await callApi("POST", `${building}/import`, { rows });
    const page = await open("/people/import");
    await uploadCsv(page, [
      "unit,name,email,from",
      `B1,Anne Oak,${rows[0].email},${month}-11`,
    ]);
    await sees(page, "Ann Oak becomes Anne Oak");
    await page.getByLabel("Same person:").check();
    await button(page, "Import").click();
    await page.waitForURL("**/people");
    await rest.settled();
    expect(await findAccount("Anne")).toMatchObject({ name: "Anne Oak" });
  });

  it("a manager confirms the matching of a bank transfer that an upgrade has marked for review", async () => {
    const { number } = await writeInvoice("Stan Order", "Garage");
    const entry = {
      amount: "90.00",
      day: now.toString(),
      name: "Stan Order",
      text: number,
    };
    await callApi(
      "POST",
      `${building}/statements?name=a.xml`,
      Buffer.from(camt([entry])),
    );
    await world.client
      .db(`${world.env.DB_PREFIX}_billing`)
      .collection("transfers")
      .updateOne(
        { buildingId },
        { $set: { doubt: { reason: "fits_other", buildingName: "Linden 3" } } },
      );
    const page = await open("/money/transfers");
    await sees(page, "It fits an unpaid invoice in Linden 3.");
    await look(page, "questions-doubt");
    await button(page, "It is right here").click();
    await page.getByText("Booked in the right building?").waitFor({ state: "detached" });
  });

  it("a manager schedules a flat's removal, and then cancels it", async () => {
    const page = await open("/people");
    await link(page, /^B2$/).click();
    await button(page, "Remove the flat").click();
    await sees(page, "People taken off the list");
    await submitDialog(page, { "Pays fees until": now.add({ days: 9 }).toString() });
    await sees(page, "This flat will be removed.");
    await sees(page, "Ben Ash");
    await look(page, "questions-last-day");
    await button(page, "Keep the flat").click();
    await look(page, "questions-keep-flat");
    await submitDialog(page);
    await sees(page, "Remove the flat");
  });
});
