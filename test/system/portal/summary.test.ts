/** Tests the summaries of long threads in the portal. */
import { expect, it } from "@jest/globals";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, buildingId, unitId, manager, logIn } = await setUpPortal();

const title = "Garage door";
const text =
  "The garage door gets a new motor on Monday, so please park in the street that day.";
const COMMENTS = [
  "Will the <b>old remote controls</b> still work afterwards, or do we need new ones?",
  "The old ones will work, and the fitter can programme spare ones for you.",
  "Is there any way to get a bicycle out while they are working on it?",
  "The side door by the bins stays open for bicycles and prams all day.",
  "The motor has not arrived, so the work is postponed to Wednesday.",
];

describeInChromium("thread summaries", () => {
  it.each([
    ["posts", { buildingId, title, body: text }],
    ["tickets", { unitId, category: "other", title, description: text }],
  ])(
    "the summary of a long thread in %s includes the latest outcome, and updates after a new comment",
    async (kind, sent) => {
      const { id } = (await rest.ok(201, rest.as(manager).post(`/${kind}`, sent))).body;
      for (const body of COMMENTS)
        await rest.ok(201, rest.as(manager).post(`/${kind}/${id}/comments`, { body }));
      const page = await logIn(manager, `/app/${kind}/${id}`, { viewport: DESK });
      const summary = page.getByRole("region", { name: "In short" });
      expect(await summary.textContent()).toMatch(/Garage door.*Wednesday/s);
      await page.locator("textarea[name=body]").fill("Correction: it is <b>Friday</b>.");
      await page.getByRole("button", { name: "Send", exact: true }).click();
      await summary.getByText("<b>Friday</b>").waitFor();
      await look(page, `summary-${kind}`);
    },
  );

  it("a ticket's summary is hidden after a new comment on one of its merged duplicates", async () => {
    const create = async (path: string, sent: object) =>
      (await rest.ok(201, rest.as(manager).post(path, sent))).body;
    const report = () =>
      create("/tickets", { unitId, category: "other", title, description: text });
    const [main, duplicate] = [await report(), await report()];
    await rest
      .as(manager)
      .post(`/tickets/${main.id}/merge`, { duplicateIds: [duplicate.id] });
    for (const body of COMMENTS) await create(`/tickets/${main.id}/comments`, { body });
    const page = await logIn(manager, `/app/tickets/${main.id}`, { viewport: DESK });
    const summary = page.getByRole("region", { name: "In short" });
    await summary.waitFor();
    await create(`/tickets/${duplicate.id}/comments`, {
      body: "Wednesday is impossible.",
    });
    await page.getByText("Wednesday is impossible.").waitFor();
    expect(await summary.count()).toBe(0);

    await page.goto(new URL(`/app/search?q=No.+${duplicate.number}`, page.url()).href);
    await page.getByText(`merged into no. ${main.number}`).waitFor();
    await look(page, "find-merged");
  });
});
