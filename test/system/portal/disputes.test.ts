/** Tests a dispute and a provider's debt in the portal, in German. Each test depends on the one before. */
import { expect, it } from "@jest/globals";
import { buildOfferLines, buildWorkSlot } from "#harness/market";
import { allServices } from "#harness/product";
import { toLocalDay } from "../../../services/billing/books/ledger/calendar.ts";
import { invoices } from "../../../services/billing/documents/invoices/repository.ts";
import { BOB } from "../../support/bank-files.ts";
import { camt, IBAN } from "../../support/camt.ts";
import { setUpMarketplace } from "../../support/fixtures/marketplace.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, openBrowser } from "../../support/fixtures/portal.ts";
import {
  button,
  fill,
  link,
  sees,
  submitDialog,
} from "../../support/fixtures/portal-steps.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const {
  rest,
  till,
  market,
  clock,
  admin,
  buildingId,
  manager,
  olga,
  pat,
  listing,
  time,
} = await setUpMarketplace(allServices);
const { logIn } = await setUp((defer) => openBrowser(defer, rest.url));
const building = `/buildings/${buildingId}`;
await market.ok(
  200,
  rest
    .as(manager)
    .patch(`${building}/billing`, { currency: "EUR", country: "DE", iban: IBAN }),
);
await market.ok(
  200,
  rest.as(pat).call("PUT", "/payout-account", { holder: "Pat", iban: BOB }),
);
for (const person of [manager, olga, pat])
  await market.ok(200, rest.as(person).patch("/users/me", { locale: "de" }));

const open = (person, path) => logIn(person, `/app${path}`, { locale: "de-DE" });
const press = (within, name) => button(within, name).press("Enter");
const work = till.broker.backbone.database("marketplace").collection("work");
const makeDue = () =>
  till.broker.backbone
    .database("billing")
    .collection("earnings")
    .updateMany({}, { $set: { dueAt: new Date(0) } });

describeInChromium("a job that goes wrong", () => {
  it("the cancel dialog offers a dispute after the agreed time, the provider answers, and a manager decides in part", async () => {
    const { id } = await market.booked(olga, pat, listing, time(), 20_000);
    const { from, to } = buildWorkSlot(clock(), -24);
    await work.updateOne(
      { _id: id },
      { $set: { from: new Date(from), to: new Date(to) } },
    );
    const page = await open(olga, `/jobs/${id}`);
    await press(page, "Auftrag absagen");
    await sees(page, "Ist der Dienstleister nicht gekommen");
    await look(page, "dispute-cancel");
    await press(page.getByRole("dialog"), "Beanstanden");
    const complaint = page.getByRole("dialog", { name: "Beanstanden" });
    await fill(complaint, { "Was ist nicht in Ordnung?": "Niemand ist gekommen." });
    await press(complaint, "Beanstanden");
    await sees(page, "Beanstandung");

    const firm = await open(pat, `/jobs/${id}`);
    await press(firm, "Stellung nehmen");
    await submitDialog(firm, { "Antwort des Dienstleisters": "Ich habe außen geputzt." });

    const office = await open(manager, "/");
    await link(office, "Streitfälle zu entscheiden").click();
    await link(office, "Windows cleaned").click();
    await sees(office, "Ich habe außen geputzt.");
    await look(office, "dispute-job");
    await press(office, "Teilweise entscheiden");
    await look(office, "dispute-in-part");
    await submitDialog(office, { Erstattung: "60", Grund: "Nur außen geputzt." });
    await sees(office, "Niemand ist gekommen.");
    await link(office, "Zahlung").click();
    await sees(office, "Olga");
    await look(office, "dispute-payment");
    await office.locator(`.btn[href$="/jobs/${id}"]`).click();
    await link(office, /^Rechnung/).click();
    await office.locator(`.facts [href$="/jobs/${id}"]`).waitFor();
    expect(await market.job(olga, id)).toMatchObject({
      status: "completed",
      refundAmount: 6_000,
    });
  });

  it("the refund dialog of an overpaid invoice proposes the overpaid amount", async () => {
    await rest.settled();
    const { _id } = await invoices(
      till.broker.backbone.database("billing"),
    ).findOneAndUpdate({ total: 14_000 }, { $inc: { credited: 5_000 } });
    const page = await open(manager, `/invoices/${_id}`);
    await press(page, "Erstatten");
    expect(await page.getByLabel("Betrag").inputValue()).toBe("50,00");
    await look(page, "dispute-overpaid");
  });

  it("a manager chooses a bill's debit, and records what the provider has paid back", async () => {
    const quote = await market.ok(201, market.request(manager, listing, { buildingId }));
    await market.ok(
      200,
      rest.as(pat).post(`/quotes/${quote.id}/offers`, {
        lines: buildOfferLines(30_000),
        ...time(),
      }),
    );
    const page = await open(manager, `/quotes/${quote.id}`);
    await page.getByLabel("Das Gebäude").check();
    await page.getByRole("button", { name: "auf Rechnung bestellen" }).click();
    await page.waitForURL("**/jobs/*");
    const jobId = page.url().split("/").at(-1);
    await market.completed(manager, pat, jobId);
    const day = toLocalDay(clock(), "Europe/Berlin");
    const debits = [
      ["900.00", "Versicherung"],
      ["300.00", "Rechnung 17"],
    ].map(([amount, text]) => ({ amount, text, day, direction: "DBIT" }));
    await market.ok(
      201,
      rest
        .as(manager)
        .call("POST", `${building}/statements?name=a.xml`, Buffer.from(camt(debits))),
    );
    await rest.settled();
    await page.goto(`${rest.url}/app/money`);
    await link(page, "Mit Dienstleistern abrechnen").waitFor();
    await look(page, "dispute-month");
    await link(page, "Mit Dienstleistern abrechnen").click();
    await press(page, "Als bezahlt markieren");
    await page.getByLabel("Rechnung 17").press("Space");
    await look(page, "dispute-settle");
    await submitDialog(page);
    await market.ok(200, market.step(manager, jobId, "disputed", "Es tropft."));
    await sees(await open(manager, `/jobs/${jobId}`), "ein anderer Verwalter");
    await market.ok(200, market.step(admin, jobId, "cancelled", "Nicht repariert."));
    await rest.settled();
    await page.reload();
    await sees(page, "Forderungen an Dienstleister");
    await look(page, "dispute-debts");
    await press(page, "Als zurückgezahlt markieren");
    await look(page, "dispute-repaid");
    await submitDialog(page);
    await page.getByText("Forderungen an Dienstleister").waitFor({ state: "detached" });
  });

  it("a payout is rejected if another job becomes due while its dialog is open", async () => {
    await makeDue();
    await market.completed(
      olga,
      pat,
      (await market.booked(olga, pat, listing, time())).id,
    );
    await rest.settled();
    const page = await open(manager, "/money/providers");
    await press(page, "Auszahlen");
    await sees(page, /126,00\s€ werden als bezahlt gebucht/);
    await makeDue();
    await press(page.getByRole("dialog"), "Auszahlen");
    await sees(page, "Die Liste hat sich geändert");
    await look(page, "dispute-payout");
    expect(
      (await market.ok(200, rest.as(manager).get(`${building}/payout-runs`))).items,
    ).toEqual([]);
  });
});
