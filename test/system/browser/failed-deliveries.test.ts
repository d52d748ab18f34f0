/** Tests the console's page of permanently failed deliveries in a real browser. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { ADMIN } from "#harness/product";
import { recordDirectMailFailure } from "../../../services/notifications/delivery/failures.ts";
import { describeInChromium, setUpPages } from "../../support/fixtures/pages.ts";

const { broker, rest, admin, faults, logIn } = await setUpPages();

describeInChromium("the console's failed deliveries", () => {
  it("an operator sees a failed e-mail with its error code, and retries it", async () => {
    const data = {
      eventId: newId(),
      buildingId: newId(),
      address: "ivan@example.com",
      locale: "en",
      variables: { building: "Lime", title: "Burst pipe", text: "No water." },
    };
    const job = {
      _id: "mail-contact/1",
      kind: "mail-contact",
      data,
      lane: "email:urgent",
    };
    const refused = Object.assign(new Error("No."), { code: "REFUSED" });
    await broker.backbone
      .store("notifications", {})
      .inTransaction(recordDirectMailFailure(job as never, refused, "emergency"));
    const page = await logIn(ADMIN.email, ADMIN.password);
    await page.getByRole("link", { name: "Deliveries" }).click();
    const row = page.getByRole("row").filter({ hasText: "REFUSED" });
    await row.waitFor();
    await row.getByRole("button", { name: "Retry" }).click();
    await page.getByText("No delivery has failed for good.").waitFor();
    await rest.settled();
    const sent = await rest.as(admin).get("/ops/deliveries?to=ivan@example.com");
    expect(sent.body.items).toMatchObject([{ subject: "EMERGENCY: Burst pipe" }]);
    expect(faults).toEqual([]);
  });
});
