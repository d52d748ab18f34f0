/** Tests the daily limits on a resident's tickets and comments. */
import { expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { DAILY_LIMITS, DailyLimit } from "../../../services/tickets/daily-limit.ts";
import schema from "../../../services/tickets/tickets.service.ts";
import { newActor, newResident } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";

const [buildingId, unitId] = [newId(), newId()];
const tickets = await setUpService(schema, {
  answers: {
    "residency.membership": {
      verified: true,
      buildingId,
      relation: "owner",
      timeZone: "UTC",
      businessHours: { days: [1, 2, 3, 4, 5], from: "08:00", to: "17:00" },
    },
    "residency.contactOf": { contact: null },
    "iam.displayNames": { names: [] },
    "residency.placeNames": { names: [] },
  },
});
const ann = newResident(buildingId, unitId);

/** Returns how many of 1,000 attempts the limit accepts. */
function countAccepted(limit, kind, actor, now = tickets.clock()) {
  let accepted = 0;
  try {
    for (; accepted < 1_000; accepted++) limit.count(kind, actor, now);
  } catch (error) {
    expect(error.code).toBe("RATE_LIMITED");
  }
  return accepted;
}

it("a resident who has reached the limits can still report a danger", async () => {
  const asAnn = tickets.as(ann);
  const report = (description, fields) =>
    asAnn("tickets.create", {
      unitId,
      category: "plumbing",
      title: "Kitchen",
      description,
      ...fields,
    });
  const { id } = await report("It drips.");
  const comment = (body) => asAnn("tickets.createComment", { id, body });
  const { dailyLimit } = tickets.broker.getLocalService("tickets").deps;
  expect(countAccepted(dailyLimit, "tickets", ann)).toBe(DAILY_LIMITS.tickets - 1);
  await expect(report("It drips.")).rejects.toMatchObject({ code: "RATE_LIMITED" });
  await comment("It still drips.");
  countAccepted(dailyLimit, "comments", ann);
  await expect(comment("It drips more.")).rejects.toMatchObject({ code: "RATE_LIMITED" });
  expect(await report("It smells of gas.")).toMatchObject({ priority: "urgent" });
  expect(await report("Please come.", { isEmergency: true })).toMatchObject({
    priority: "urgent",
  });
  expect(await comment("Now it smells of gas.")).toMatchObject({
    body: "Now it smells of gas.",
  });
});

it.each([
  ["staff", 6_000, newActor("staff", buildingId), 1_000],
  ["an API key", 6_000, { ...ann, keyId: newId() }, 1_000],
  ["a resident", 0, ann, 1_000],
  ["a resident", 600, ann, 100],
  ["a resident", 12_000, ann, 200],
])(
  "limits the tickets of %s as RATE_LIMIT_PER_MINUTE=%i demands",
  (_, setting, actor, expected) => {
    expect(countAccepted(new DailyLimit(setting), "tickets", actor)).toBe(expected);
  },
);

it("starts counting again on the next day", () => {
  const limit = new DailyLimit(6_000);
  countAccepted(limit, "tickets", ann, new Date(0));
  expect(countAccepted(limit, "tickets", ann, new Date(DAY_MS))).toBe(
    DAILY_LIMITS.tickets,
  );
});
