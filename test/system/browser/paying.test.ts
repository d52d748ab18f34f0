/** Tests a paid booking in a browser: the payment provider's page, and its refund and saga in the console. */
import { expect, it } from "@jest/globals";
import { CARD } from "#harness/paying";
import { ADMIN } from "#harness/product";
import { waitFor } from "#harness/waits";
import { openChromium } from "../../support/fixtures/chromium.ts";
import { loseTimers } from "../../support/fixtures/lose-timers.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { setUpPaidBooking } from "../../support/fixtures/paid-booking.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { world, till, rest, house, ann, wait } = await setUpPaidBooking();
const newPage = await setUp(openChromium);

const MINUTE = 60_000;

describeInChromium("a paid booking", () => {
  it("a resident pays on the provider's page, passes the bank's confirmation, and the booking is confirmed", async () => {
    const booking = await house.book(ann, await house.newCourt());
    const { id } = await till.paymentOf(ann, booking.id);
    const page = await newPage();
    await page.goto(await till.confirm(ann, id));
    await page.getByLabel("Card number").fill(CARD.asks);
    await page.getByRole("button", { name: "Pay", exact: true }).click();
    await page.getByRole("button", { name: "Yes, pay" }).click();
    await page.getByRole("heading", { name: "Paid" }).waitFor();
    await house.becomes(`/bookings/${booking.id}`, "confirmed");
  });
});

async function openConsole(route: string) {
  const page = await newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(`${rest.url}/console#${route}`);
  await page.getByLabel("E-mail").fill(ADMIN.email);
  await page.getByLabel("Password").fill(ADMIN.password);
  await page.getByRole("button", { name: "Log in" }).click();
  return page;
}

describeInChromium("the console", () => {
  it("an operator sees a failed refund on the page about money, and sends it again", async () => {
    const booking = await house.book(ann, await house.newCourt(), 60);
    const paymentId = await till.payFor(ann, booking.id, CARD.keepsRefunds);
    await house.becomes(`/bookings/${booking.id}`, "confirmed");
    await rest.ok(200, rest.as(ann).post(`/bookings/${booking.id}/cancel`));
    const refunds = async () =>
      (await rest.as(house.admin).get(`/payments/${paymentId}/refunds`)).body.items;
    await waitFor(async () => (await refunds())[0]?.status === "failed", {
      message: "the refund to fail",
    });
    const providerPayment = till.sandbox.book.all.find(
      ({ reference }) => reference === paymentId,
    );
    if (providerPayment) providerPayment.keepsRefunds = false;

    const page = await openConsole("/billing");
    page.once("dialog", (dialog) => dialog.accept("The bank takes it now."));
    await page.getByRole("button", { name: "Send again" }).click();
    await waitFor(async () => (await refunds())[0]?.status === "succeeded", {
      message: "the refund to arrive",
    });
  });

  it("an operator resumes the saga of an unpaid booking whose timers were lost, and the booking expires", async () => {
    const booking = await house.book(ann, await house.newCourt(), 80);
    const { id: paymentId } = await till.paymentOf(ann, booking.id);
    await rest.settled();
    await loseTimers(world, booking.id, paymentId);
    await wait(40 * MINUTE);

    const page = await openConsole("/sagas");
    await page.getByRole("link", { name: booking.id.slice(-8) }).click();
    await page.getByText("Waiting for the payment").waitFor();
    if (process.env.SHOTS) {
      await page.screenshot({
        path: `${process.env.SHOTS}/saga-1280.png`,
        fullPage: true,
      });
      await page.setViewportSize({ width: 390, height: 844 });
      await page.screenshot({
        path: `${process.env.SHOTS}/saga-390.png`,
        fullPage: true,
      });
    }
    await page.setViewportSize({ width: 390, height: 844 });
    expect(
      await page.evaluate<number>("document.documentElement.scrollWidth - innerWidth"),
    ).toBe(0);
    await page.getByLabel("Reason").fill("The timer was lost.");
    await page.getByRole("button", { name: "Resume" }).click();
    await page.getByRole("status").filter({ hasText: "The timer was lost." }).waitFor();
    await house.becomes(`/bookings/${booking.id}`, "expired");
    await house.until(
      `/ops/sagas/${booking.id}`,
      ({ story }) => story?.state === "done",
      "to have ended",
    );
  });
});
