/** Tests the notifications service: who is notified of what, unread counts, and withdrawn notifications. */
import { expect, it } from "@jest/globals";
import { NotFoundError, newId, UnavailableError } from "#backbone/basics";
import { waitFor } from "#harness/waits";
import schema from "../../../services/notifications/notifications.service.ts";
import { scheduleAccessChecks } from "../../../services/notifications/withdrawal/withdraw.ts";
import { newUser } from "../../support/services/actors.ts";
import { residentVerified, userCreated } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

const notifications = await setUpService(schema, {
  answers: {
    "tickets.brief": {
      title: "A tap",
      place: "A1",
      priority: "normal",
      solveBy: "2100-01-01T00:00:00.000Z",
      deferUntil: null,
      closesAt: null,
      description: null,
      comment: null,
    },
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

it("notifies a new resident once, even if the event is delivered twice", async () => {
  const { deliver, listUnread } = await welcome();
  expect(await deliver()).toBe("duplicate");
  expect(await listUnread()).toMatchObject([{ type: "residency" }]);
});

it("leaves out a notification with a later release's template, and keeps it unread", async () => {
  const { asAnn, listUnread } = await welcome();
  const stored = notifications.db.collection("notifications");
  const known = await stored.findOne({ _id: (await listUnread())[0].id });
  const readAll = async () => [
    await asAnn("notifications.list", {}),
    await asAnn("notifications.countUnread", {}),
    await asAnn("notifications.listUnreadSubjects", {}),
    (await notifications.call("notifications.exportPerson", { userId: known.userId }))
      .notifications,
  ];
  const before = await readAll();
  const [id, subject] = [newId(), { type: "parcel", id: newId() }];
  await stored.insertOne({ ...known, _id: id, key: id, template: "later", subject });
  expect(await readAll()).toEqual(before);
  await expect(asAnn("notifications.read", { id })).rejects.toMatchObject({
    code: "NOT_FOUND",
  });
  await asAnn("notifications.readAll", {});
  expect(await stored.findOne({ _id: id })).toMatchObject({ readAt: null });
});

it("only the recipient can mark a notification as read", async () => {
  const { asAnn, listUnread } = await welcome();
  const [{ id }] = await listUnread();
  await expect(
    notifications.as(newUser())("notifications.read", { id }),
  ).rejects.toMatchObject({ code: "NOT_FOUND" });
  await asAnn("notifications.read", { id });
  expect(await listUnread()).toEqual([]);
});

it("reading a ticket marks only the caller's notifications about it, and leaves a danger's alert unread", async () => {
  const [carl, ann] = [newUser(), newUser()];
  for (const { userId } of [carl, ann])
    await notifications.deliver("user.created", userCreated(userId));
  const [ticketId, otherId] = [newId(), newId()];
  const ticket = { ticketId, number: 7, buildingId: newId(), reporterId: ann.userId };
  const reply = { ...ticket, authorId: newId(), assigneeId: carl.userId };
  await notifications.deliver("ticket_comment.created", { ...reply, commentId: newId() });
  await notifications.deliver("ticket_photos.created", {
    ...reply,
    attachmentId: newId(),
  });
  await notifications.deliver("ticket_comment.created", {
    ...reply,
    ticketId: otherId,
    commentId: newId(),
  });
  await notifications.deliver("ticket.danger_reported", {
    ...ticket,
    danger: "gas",
    title: "Gas",
    place: "A1",
    onDutyIds: [carl.userId],
    version: 2,
  });
  const asCarl = notifications.as(carl);
  expect((await asCarl("notifications.listUnreadSubjects", {})).items).toContainEqual({
    type: "ticket",
    id: ticketId,
    count: 2,
    hasReply: true,
  });
  const subjects = [{ type: "ticket", id: ticketId }];
  expect(await asCarl("notifications.readSubjects", { subjects })).toEqual({
    updated: 2,
  });
  expect((await asCarl("notifications.list", { unread: true })).items).toMatchObject([
    { template: "danger_alert", isAlert: true },
    { subject: { id: otherId } },
    { template: "welcome" },
  ]);
  expect(await notifications.as(ann)("notifications.readSubjects", { subjects })).toEqual(
    { updated: 3 },
  );
});

it("merging tickets notifies the reporter and both assignees, but a comment copied to the duplicate notifies only the reporter", async () => {
  const people = [newUser(), newUser(), newUser()];
  const [reporterId, assigneeId, formerAssigneeId] = people.map(({ userId }) => userId);
  for (const { userId } of people)
    await notifications.deliver("user.created", userCreated(userId));
  const [ticketId, mainId, actorId] = [newId(), newId(), newId()];
  const ticketFields = {
    ticketId,
    number: 7,
    buildingId: newId(),
    reporterId,
    assigneeId,
  };
  await notifications.deliver("ticket.merged", {
    ...ticketFields,
    mainId,
    into: 5,
    formerAssigneeId,
    actorId,
    version: 2,
  });
  await notifications.deliver("ticket_comment.created", {
    ...ticketFields,
    commentId: newId(),
    copyOf: newId(),
    authorId: actorId,
  });
  const listTicketNotifications = async (person) =>
    (await notifications.as(person)("notifications.list", {})).items
      .filter(({ type }) => type === "tickets")
      .map(({ template, subject }) => [template, subject.id]);
  expect(await Promise.all(people.map(listTicketNotifications))).toEqual([
    [
      ["ticket_commented", ticketId],
      ["ticket_merged", ticketId],
    ],
    [["ticket_duplicate_added", mainId]],
    [["ticket_duplicate_added", mainId]],
  ]);
});

const [PAST, FIRST, SECOND] = ["2001-03-02", "2100-03-02", "2100-03-03"].map(
  (day) => `${day}T09:00:00.000Z`,
);

it.each([
  [{ from: null, to: FIRST }, ["Visit for ticket 7: A tap", "2 Mar 2100, 09:00"]],
  [
    { from: FIRST, to: SECOND },
    ["New visit time for ticket 7: A tap", "3 Mar 2100, 09:00"],
  ],
  [
    { from: FIRST, to: null },
    ["Visit cancelled for ticket 7: A tap", "2 Mar 2100, 09:00"],
  ],
  [{ from: PAST, to: FIRST }, ["Visit for ticket 7: A tap", "2 Mar 2100, 09:00"]],
  [{ from: PAST, to: null }, []],
  [{ from: null, to: FIRST, reporterLeft: true }, []],
])(
  "when a visit time changes by %j, the reporter's notification is %j",
  async (change, expected) => {
    const reporter = newUser();
    await notifications.deliver("user.created", userCreated(reporter.userId));
    await notifications.deliver("ticket.updated", {
      ticketId: newId(),
      number: 7,
      title: "A tap",
      buildingId: newId(),
      reporterId: reporter.userId,
      unitId: newId(),
      category: "plumbing",
      priority: "normal",
      status: "open",
      description: "It drips.",
      actorId: newId(),
      version: 2,
      visit: { reporterLeft: false, assigneeId: null, ...change },
    });
    const { items } = await notifications.as(reporter)("notifications.list", {});
    expect(
      items
        .filter(({ type }) => type === "tickets")
        .flatMap(({ title, body }) => [title, body.slice(0, 17)]),
    ).toEqual(expected);
  },
);

it("a comment on a duplicate ticket notifies the provider with a link to the main ticket", async () => {
  const [fitter, mainId, authorId] = [newUser(), newId(), newId()];
  await notifications.deliver("user.created", userCreated(fitter.userId));
  await notifications.deliver("ticket_comment.created", {
    commentId: newId(),
    ticketId: newId(),
    number: 7,
    buildingId: newId(),
    authorId,
    reporterId: authorId,
    assigneeId: null,
    main: { ticketId: mainId, number: 5, contractorId: fitter.userId },
  });
  const [newest] = (await notifications.as(fitter)("notifications.list", {})).items;
  expect(newest).toMatchObject({ template: "ticket_commented", subject: { id: mainId } });
});

it("a comment's notification counts as unread only while the comment is visible", async () => {
  const ann = newUser();
  const asAnn = notifications.as(ann);
  await notifications.deliver("user.created", userCreated(ann.userId));
  await asAnn("notifications.readAll", {});
  const commentFields = {
    commentId: newId(),
    postId: newId(),
    buildingId: newId(),
    authorId: newId(),
  };
  const change = (from, to, version) =>
    notifications.deliver("comment.status_changed", {
      ...commentFields,
      from,
      to,
      version,
      revision: 1,
      actorId: newId(),
    });
  const count = async () => (await asAnn("notifications.countUnread", {})).notifications;
  await notifications.deliver("comment.created", {
    ...commentFields,
    postAuthorId: ann.userId,
    postTitle: "Bikes",
    body: "Mine.",
    mentions: [],
    revision: 1,
    version: 1,
  });
  expect(await count()).toBe(1);
  await change("visible", "hidden", 2);
  expect(await count()).toBe(0);
  await change("hidden", "visible", 3);
  expect(await count()).toBe(1);
  await asAnn("notifications.readAll", {});
  await change("visible", "hidden", 4);
  await change("hidden", "visible", 5);
  expect(await count()).toBe(0);
});

it("withdraws notifications about content that the user may no longer see, retrying for invoices while billing is down", async () => {
  const ann = newUser();
  const fail = (error) => () => Promise.reject(error);
  Object.assign(notifications.answers, {
    "iam.userExists": { exists: true, displayName: "Ann", email: null },
    "iam.getActor": ann,
    "billing.getInvoice": fail(new UnavailableError("billing is down.")),
    "tickets.get": fail(new NotFoundError("The ticket")),
  });
  const stored = notifications.db.collection("notifications");
  const buildNotification = (type) => ({
    _id: newId(),
    key: newId(),
    userId: ann.userId,
    subject: { type, id: newId() },
  });
  await stored.insertMany([
    buildNotification("invoice"),
    buildNotification("ticket"),
    buildNotification("invoice"),
  ]);
  const listWithdrawn = () =>
    stored.distinct("subject.type", { userId: ann.userId, blank: true });

  const store = notifications.broker.backbone.store("notifications", { actorId: "test" });
  await store.inTransaction((tx) => scheduleAccessChecks(tx, { userId: ann.userId }));
  await waitFor(async () => (await listWithdrawn()).length > 0, {
    message: "a withdrawal",
  });
  expect(await listWithdrawn()).toEqual(["ticket"]);

  notifications.answers["billing.getInvoice"] = fail(new NotFoundError("The invoice"));
  await notifications.clock.advance(60_000);
  expect(await listWithdrawn()).toEqual(["invoice", "ticket"]);
});

it.each([
  ["Ann Oak", "Welcome, Ann Oak"],
  ["a.oak73", "Welcome"],
])("the welcome for the account name %s is titled %s", async (displayName, title) => {
  const ann = newUser();
  const email = `a.oak73@${ann.userId}.example.com`;
  await notifications.deliver("user.created", {
    ...userCreated(ann.userId),
    email,
    displayName,
  });
  expect((await notifications.as(ann)("notifications.list", {})).items).toMatchObject([
    { title },
  ]);
});
