import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import schema from "../../services/notifications/notifications.service.ts";
import { newUser } from "../support/services/actors.ts";
import { residentVerified, userCreated } from "../support/services/events.ts";
import { setUpService } from "../support/services/service.ts";

const notifications = await setUpService(schema, {
  answers: {
    "iam.verificationToken": {
      alreadyVerified: false,
      token: "a-token",
      email: "ann@example.com",
      expiresAt: "2100-01-01T00:00:00.000Z",
    },
  },
});

async function welcome() {
  const [ann, eventId] = [newUser(), newId()];
  await notifications.deliver("user.created", userCreated(ann.userId));
  const verified = residentVerified({
    userId: ann.userId,
    buildingId: newId(),
    unitId: newId(),
  });
  const deliver = () => notifications.deliver("resident.verified", verified, { eventId });
  await deliver();
  const asAnn = notifications.as(ann);
  const listUnread = async () =>
    (await asAnn("notifications.list", { unread: true })).items.filter(
      ({ causeEventId }) => causeEventId === eventId,
    );
  return { asAnn, deliver, listUnread };
}

it("tells a new resident once, however often the event comes", async () => {
  const { deliver, listUnread } = await welcome();
  expect(await deliver()).toBe("duplicate");
  expect(await listUnread()).toMatchObject([{ type: "residency" }]);
});

it("lets only its recipient mark a notification as read", async () => {
  const { asAnn, listUnread } = await welcome();
  const [{ id }] = await listUnread();
  await expect(
    notifications.as(newUser())("notifications.read", { id }),
  ).rejects.toMatchObject({ code: "NOT_FOUND" });
  await asAnn("notifications.read", { id });
  expect(await listUnread()).toEqual([]);
});
