/**
 * Tests that the texts of a resident and of a provider are erased with their accounts, except where
 * docs/operators/privacy.md says that they stay. Each of the two deals with somebody who keeps their account.
 */
import { expect, it } from "@jest/globals";
import { SECOND_ERASURE_DELAY_MS } from "#backbone/support";
import { createTestClock } from "#harness/clock";
import { buildWorkSlot, Market } from "#harness/market";
import { startProductWithPayments } from "#harness/paying";
import { createProductWorld } from "#harness/product";
import { createMarkers, TEXT, TEXT_PARAMS } from "../../support/fixtures/marked-texts.ts";
import { newStaff } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

/** The parameters that the test does not fill, each with the reason. */
const SKIPPED = [
  [/ credential\./, "an authenticator's data, not a person's text"],
  [
    /^iam\.(createPasskey name|passkeyLogin device)/,
    "needs an authenticator, and is stored like the device of a login",
  ],
  [
    /^iam\.(register|verifyEmail|resetPassword|acceptInvitation) (email|displayName)/,
    "the account's name and address, which erasure.test.ts covers",
  ],
  [/^iam\.(login|forgotPassword) email/, "the account's address"],
  [/^billing\.(receive\w+Webhook|putPayoutAccount iban)/, "has a fixed format"],
  [/^residency\.claim unitName/, "must be the name of an existing unit"],
  [/^notifications\.unsubscribe form/, "is ignored"],
  [/^notifications\.readSubjects /, "only selects notifications, and is not stored"],
  [
    /^tickets\.(create caller\.|transition resolution)|^community\.createPost audience/,
    "only staff may send it",
  ],
];

/** The texts that stay, each with the places where they may stay. */
const KEPT = [
  [
    /^tickets\./,
    /^(tickets\.(tickets|comments|history|attachments|files)|search\.|ai\.)/,
  ],
  [
    /^community\.(create|update|send)/,
    /^(community\.(posts|comments|messages|conversations|files)|search\.|ai\.)/,
  ],
  [
    /^community\.updatePost title/,
    /\((comment\.created|mention\.created|mention_created)\)|deliveries/,
  ],
  [/^marketplace\.createReview/, /^(marketplace\.reviews|ai\.)/],
  [
    /^marketplace\.makeOffer lines/,
    /^(marketplace\.quotes|billing\.(invoices|postings)|notifications\.deliveries)/,
  ],
  // The title of the ordered listing has become the title of the quotes and jobs.
  [/^marketplace\.updateListing title/, /^(?!marketplace\.listings|search\.)/],
  [/^marketplace\.updateProvider (name|business)/, /^billing\.invoices/],
  [/^iam\.updateMe displayName/, /^(billing\.(invoices|postings)|residency\.contacts)/],
  // The stream keeps its copies for a day.
  [/./, /^stream\./],
];

const { markers, before, after, inboxes } = await setUp(async (defer) => {
  const clock = createTestClock();
  const world = await createProductWorld();
  defer(() => world.dispose());
  const till = await startProductWithPayments(world, { clock });
  defer(() => till.close());
  const { rest } = till;
  const market = new Market(till);
  const admin = await rest.admin();
  const { buildingId, unitId, manager } = await rest.newBuilding(admin, "Lime");
  const caretaker = await newStaff(rest, admin, "Carl", buildingId);
  const [olga, ben, pat, quinn] = await Promise.all(
    ["Olga", "Ben", "Pat", "Quinn"].map((name) => rest.newPerson(admin, name)),
  );
  await rest.moveIn(olga, manager, unitId);
  await rest.moveIn(ben, manager, unitId);
  const markers = createMarkers(rest, world);
  const as = (person) => markers.as(person, person === olga || person === pat);
  const [asOlga, asBen, asManager] = [as(olga), as(ben), as(manager)];
  let day = 2;
  const nextSlot = () => buildWorkSlot(clock(), 24 * day++, 1);

  async function useAccount() {
    const { email, password } = olga;
    await asOlga("iam.login", { email, password, device: TEXT });
    await asOlga("iam.updateMe", { displayName: TEXT });
    await asOlga("iam.changeEmail", { email: TEXT, currentPassword: password });
    await asOlga("iam.putAvatar", { name: TEXT });
    const [{ id }] = (await rest.as(olga).get("/residencies")).body.items;
    await asOlga("residency.requestPartner", { id, name: TEXT, email: TEXT });
    await asOlga("ai.ask", { buildingId, question: TEXT });
    await asOlga("ai.proposeRequest", { text: TEXT });
  }

  async function reportProblem() {
    const report = { unitId, category: "plumbing", title: TEXT, description: TEXT };
    await asOlga("tickets.checkDanger", { text: TEXT });
    const { id } = await asOlga("tickets.create", report);
    await asOlga("tickets.update", { id, title: TEXT, description: TEXT });
    await asOlga("tickets.createAttachment", { id, name: TEXT });
    await asManager("tickets.assign", { id, assigneeId: caretaker.id });
    await asManager("tickets.update", { id, visitAt: nextSlot().from });
    const duplicate = await asBen("tickets.create", report);
    await asManager("tickets.merge", { id, duplicateIds: [duplicate.id] });
    await asOlga("tickets.createComment", { id, body: TEXT });
    await asManager("tickets.createComment", { id, body: TEXT });
    await asManager("tickets.transition", {
      id,
      to: "resolved",
      resolution: TEXT,
      skipStart: true,
    });
    await asOlga("tickets.transition", { id, to: "open", reason: TEXT });
  }

  async function talk() {
    const text = { title: TEXT, body: TEXT };
    const { id } = await asOlga("community.createPost", { ...text, mentions: [ben.id] });
    await asOlga("community.updatePost", { id, ...text });
    await asBen("community.createComment", { id, body: TEXT, mentions: [manager.id] });
    const post = await asBen("community.createPost", text);
    const comment = await asOlga("community.createComment", { id: post.id, body: TEXT });
    await asOlga("community.updateComment", { id: comment.id, body: TEXT });
    await asOlga("community.createFile", { name: TEXT, description: TEXT });
    const conversation = await asOlga("community.createConversation", {
      buildingId,
      participantIds: [ben.id, manager.id],
      title: TEXT,
    });
    await asOlga("community.sendMessage", { id: conversation.id, body: TEXT });
    const flagged = {
      Post: post,
      Comment: await asBen("community.createComment", { id: post.id, body: TEXT }),
      Message: await asBen("community.sendMessage", { id: conversation.id, body: TEXT }),
    };
    for (const [type, { id }] of Object.entries(flagged))
      await asOlga(`community.flag${type}`, { id, reason: "other", note: TEXT });
  }

  async function bookRoom() {
    const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }];
    const room = { name: "Room", kind: "room", unit: "hour", openingHours };
    const { body } = await rest.ok(
      201,
      rest.as(manager).post(`/buildings/${buildingId}/resources`, room),
    );
    const day = new Date(clock().getTime() + 48 * 3_600_000).toISOString().slice(0, 10);
    const slot = (hour) => ({
      resourceId: body.id,
      from: `${day}T${hour}:00:00Z`,
      to: `${day}T${hour + 1}:00:00Z`,
    });
    const booking = await asOlga("booking.create", slot(10));
    await asOlga("booking.cancel", { id: booking.id, reason: TEXT });
    const series = await asOlga("booking.createSeries", {
      ...slot(12),
      every: "day",
      count: 2,
    });
    await asOlga("booking.cancelSeries", { id: series.id, reason: TEXT });
  }

  /** Returns the id of the provider's open listing. */
  async function openBusiness(person) {
    const send = as(person);
    const business = { address: TEXT, country: "DE", taxId: TEXT };
    const profile = { name: TEXT, description: TEXT, email: TEXT, business };
    const { id } = await send("marketplace.createProvider", {
      ...profile,
      categories: ["cleaning"],
      buildingIds: [buildingId],
    });
    await send("marketplace.updateProvider", { id, ...profile });
    await send("marketplace.createDocument", { id, kind: "insurance", name: TEXT });
    await send("marketplace.submitProvider", { id });
    await asManager("marketplace.verifyProvider", { id });
    await rest.renew(person);
    await send("billing.putPayoutAccount", {
      holder: TEXT,
      iban: "DE02120300000000202051",
    });
    const texts = { title: TEXT, description: TEXT, area: TEXT };
    const offering = { ...texts, category: "cleaning", priceFrom: 100, currency: "EUR" };
    const [open, closed] = [
      await send("marketplace.createListing", offering),
      await send("marketplace.createListing", offering),
    ];
    await send("marketplace.updateListing", { id: closed.id, status: "closed" });
    await send("marketplace.updateListing", { id: open.id, ...texts });
    await send("marketplace.createPhoto", { id: open.id, name: TEXT });
    return open.id;
  }

  async function trade(customer, provider) {
    const listingId = await openBusiness(provider);
    const [asCustomer, asProvider] = [as(customer), as(provider)];
    const request = async () =>
      (await asCustomer("marketplace.createQuote", { listingId, description: TEXT })).id;
    const step = (send, id, to) =>
      send("marketplace.transitionJob", { id, to, reason: TEXT });
    async function order(isPaid) {
      const id = await request();
      const lines = [{ text: TEXT, amount: 9_000 }];
      await asProvider("marketplace.makeOffer", {
        id,
        lines,
        message: TEXT,
        ...nextSlot(),
      });
      const { jobId } = await asCustomer("marketplace.acceptQuote", {
        id,
        offerVersion: 1,
      });
      if (isPaid) await market.paid(customer, { quoteId: id });
      if (isPaid) await market.becomes(customer, jobId, "booked");
      return { id, jobId };
    }
    await asProvider("marketplace.declineQuote", { id: await request(), reason: TEXT });
    await step(asProvider, (await order(true)).jobId, "cancelled");
    const unpaid = await order(false);
    await step(asProvider, unpaid.jobId, "cancelled");
    await asCustomer("marketplace.counterQuote", { id: unpaid.id, message: TEXT });
    await asCustomer("marketplace.withdrawQuote", { id: unpaid.id, reason: TEXT });
    const { jobId } = await order(true);
    await step(asProvider, jobId, "delivered");
    await step(asCustomer, jobId, "changes_requested");
    await step(asProvider, jobId, "delivered");
    await step(asCustomer, jobId, "completed");
    for (const send of [asCustomer, asProvider])
      await send("marketplace.createReview", { id: jobId, stars: 5, text: TEXT });
    await step(asCustomer, jobId, "disputed");
    await asProvider("marketplace.answerJobDispute", { id: jobId, text: TEXT });
  }

  await useAccount();
  await reportProblem();
  await talk();
  await bookRoom();
  await trade(olga, quinn);
  await trade(ben, pat);
  const before = await markers.findMarkers();
  for (const person of [olga, pat])
    await rest.ok(204, rest.as(person).delete("/users/me"));
  await rest.settled();
  await clock.advance(SECOND_ERASURE_DELAY_MS + 1_000);
  const inboxes = {};
  for (const [name, person] of Object.entries({ manager, ben }))
    inboxes[name] = (await rest.as(person).get("/notifications?limit=100")).body.items;
  return { markers, before, after: await markers.findMarkers(), inboxes };
});

it("fills every text that a resident or a provider can send, or says why not", () => {
  const filled = markers.listFilledParams();
  const isCovered = (param) =>
    filled.includes(param) || SKIPPED.some(([pattern]) => pattern.test(param));
  expect(TEXT_PARAMS).toContain("marketplace.makeOffer lines.text");
  const remedy =
    "is not tested: in this file, send it with the value TEXT as Olga, or add it to SKIPPED with the reason";
  expect(
    TEXT_PARAMS.filter((param) => !isCovered(param)).map((param) => `${param} ${remedy}`),
  ).toEqual([]);
});

it("keeps a deleted person's texts only where the page on personal data says so", () => {
  const isKept = (finding) => {
    const [param, place] = finding.split(" in ");
    return KEPT.some(([params, places]) => params.test(param) && places.test(place));
  };
  expect(before).toContain(
    "marketplace.declineQuote reason in notifications.notifications (quote_status_changed)",
  );
  const remedy =
    "outlives its author: erase it in the handler of user.deleted, or mark it as `personal` in its event. If it must stay, add it to KEPT, and to `afterDeletion` in the contract";
  expect(
    after.filter((finding) => !isKept(finding)).map((finding) => `${finding} ${remedy}`),
  ).toEqual([]);
});

it("other people's notifications stay readable, and keep the texts of people who have not left", () => {
  const titles = inboxes.manager
    .filter(({ template }) => template === "ticket_reported")
    .map(({ title }) => title);
  expect(titles).toEqual([
    expect.stringMatching(/^New ticket 2: zq\w+$/),
    "New ticket 1",
  ]);
});
