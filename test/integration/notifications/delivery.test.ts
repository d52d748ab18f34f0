/** Tests e-mail notifications from the event to the mail server: bounces, quiet hours, outages and priorities. */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { JOBS, type JobDoc } from "#backbone/operations";
import { publishEvents, publishMoveIns, publishNewUsers } from "#harness/crowd";
import { waitFor } from "#harness/waits";
import type { NotificationDoc } from "../../../services/notifications/model.ts";
import { findJobs } from "../../support/find-jobs.ts";
import { PER_SECOND, setUpDelivery } from "../../support/fixtures/delivery.ts";
import { decodeMailText, type Mail, readMailHeader } from "../../support/peers/smtp.ts";

const { smtp, broker, db, ask, someone, assign, told, ends, factsOf, inbox } =
  await setUpDelivery();

describe("e-mail delivery", () => {
  it("sends an e-mail in the user's language, with a one-click unsubscribe link in its header and text", async () => {
    const person = await someone({ locale: "de-AT" });
    const event = await assign(person, 17);
    const doc = await ends(event, "email");
    const [mail] = smtp.to(person.email) as [Mail];
    const link =
      /^<(https:\/\/api\.example\.com\/api\/v1\/notifications\/unsubscribe\?token=[^>]+)>$/.exec(
        readMailHeader(mail, "list-unsubscribe") ?? "",
      )?.[1];
    expect(link).toBeDefined();
    expect(decodeMailText(mail)).toContain("wann Sie sich darum kümmern");
    expect(decodeMailText(mail)).toContain(link as string);
    expect(doc).toMatchObject({ status: "sent" });
    expect(doc.variables).toBeUndefined();
    expect(await factsOf(doc._id)).toEqual([["notification.sent", "v2", undefined]]);
  });

  it("a bouncing address is disabled with an in-app notice until the user restores it", async () => {
    const person = await someone();
    smtp.onRecipient = (to) =>
      to === person.email ? { code: 550, text: "5.1.1 No such user" } : undefined;
    const doc = await ends(await assign(person), "email");
    expect(doc.status).toBe("failed");
    expect(await factsOf(doc._id)).toEqual([
      ["notification.failed", "v2", "ADDRESS_DEAD"],
    ]);
    expect(await inbox(person)).toEqual(["address_dead", "ticket_assigned"]);
    expect((await ask(person, "getPreferences")).addresses.email).toEqual({
      address: person.email,
      state: "dead",
      reason: "ADDRESS_DEAD",
    });
    const later = await assign(person);
    await ends(later, "in_app");
    expect(await told(later, "email")).toBeNull();
    expect(smtp.asked.filter((to) => to === person.email)).toHaveLength(1);
    smtp.onRecipient = () => undefined;
    const restored = await ask(person, "restoreAddress", { channel: "email" });
    expect(restored.addresses.email.state).toBe("ok");
    expect((await ends(await assign(person), "email")).status).toBe("sent");
    await expect(
      ask(person, "restoreAddress", { channel: "email" }),
    ).rejects.toMatchObject({
      code: "ADDRESS_NOT_DEAD",
    });
  });

  it("quiet hours that begin after an e-mail was queued postpone it until they end, without using an attempt", async () => {
    const person = await someone();
    smtp.onRecipient = (to) =>
      to === person.email ? { code: 451, text: "4.3.0 Try again later" } : undefined;
    const event = await assign(person);
    await waitFor(() => smtp.asked.includes(person.email), { message: "the first try" });
    const timeInHours = (hours: number) =>
      new Date(Date.now() + hours * 3_600_000).toISOString().slice(11, 16);
    const to = timeInHours(2);
    await ask(person, "putPreferences", { quietHours: { from: timeInHours(-1), to } });
    const doc = await told(event, "email");
    const job = await waitFor(
      () =>
        db()
          .collection<JobDoc>(JOBS)
          .findOne({
            _id: `deliver/${doc?._id}`,
            "lastError.code": "QUIET_HOURS",
          } as object),
      { message: "the wait" },
    );
    smtp.onRecipient = () => undefined;
    expect(job.dueAt.toISOString().slice(11, 16)).toBe(to);
    const smtpAttempts = smtp.asked.filter((address) => address === person.email).length;
    expect(job).toMatchObject({ attempts: smtpAttempts, failures: smtpAttempts });
    await ask(person, "putPreferences", { quietHours: null });
    await db()
      .collection<JobDoc>(JOBS)
      .updateOne({ _id: job._id }, { $set: { dueAt: new Date() } });
    await findJobs(broker);
    expect((await ends(event, "email")).status).toBe("sent");
  });

  it("a permanently rejected e-mail does not disable the address", async () => {
    const person = await someone();
    smtp.onMessage = ({ to }) =>
      to === person.email ? { code: 552, text: "5.2.2 Mailbox full" } : undefined;
    const doc = await ends(await assign(person), "email");
    expect(await factsOf(doc._id)).toEqual([["notification.failed", "v2", "REFUSED"]]);
    smtp.onMessage = () => undefined;
    expect((await ends(await assign(person), "email")).status).toBe("sent");
    expect(await inbox(person)).not.toContain("address_dead");
  });

  it("an e-mail is delivered exactly once after temporary server errors", async () => {
    const person = await someone();
    let refusals = 2;
    smtp.onRecipient = (to) =>
      to === person.email && refusals-- > 0
        ? { code: 451, text: "4.3.0 Try again later" }
        : undefined;
    expect((await ends(await assign(person), "email", 20_000)).status).toBe("sent");
    expect([
      smtp.to(person.email).length,
      smtp.asked.filter((to) => to === person.email).length,
    ]).toEqual([1, 3]);
    smtp.onRecipient = () => undefined;
  });

  it("emergency e-mails respect the provider's rate limit, and a password reset does not wait for all of them", async () => {
    const buildingId = newId();
    const residents = await publishNewUsers(broker, 150);
    await publishMoveIns(broker, residents, buildingId);
    const { id } = await broker.call<{ id: string }, object>("iam.register", {
      email: "forgetful@example.com",
      displayName: "Forgetful",
    });
    await waitFor(() => smtp.to("forgetful@example.com").length === 1, {
      message: "the verification",
    });
    const post = {
      postId: newId(),
      buildingId,
      authorId: newId(),
      kind: "emergency" as const,
      public: true,
      audience: { type: "building" as const, unitIds: [], roles: [] },
      title: "Burst pipe",
      body: "Close your taps.",
      mentions: [],
      revision: 1,
      version: 1,
    };
    const [event] = (await publishEvents(broker, "community", "post.created", [
      post,
    ])) as [string];
    const mails = () =>
      smtp.mails.filter(
        (mail) => readMailHeader(mail, "subject") === "EMERGENCY: Burst pipe",
      );
    await waitFor(() => mails().length > 5, { message: "the first e-mails" });
    await publishEvents(broker, "iam", "password_reset.created", [
      { resetId: newId(), userId: id },
    ]);
    await waitFor(() => smtp.to("forgetful@example.com").length === 2, {
      message: "the new password",
    });
    expect(mails().length).toBeLessThan(residents.length);
    await waitFor(() => mails().length === residents.length, {
      deadlineMs: 60_000,
      message: "all e-mails",
    });
    expect(new Set(mails().map(({ to }) => to))).toEqual(
      new Set(residents.map(({ email }) => email)),
    );
    const sendTimes = mails().map((mail) => mail.at);
    const seconds = (Math.max(...sendTimes) - Math.min(...sendTimes)) / 1000;
    expect(residents.length / seconds).toBeLessThan(PER_SECOND * 1.1);
    const collection = db().collection<NotificationDoc>("notifications");
    expect(
      await collection.countDocuments({
        causeEventId: event,
        channel: "in_app",
        status: "sent",
      }),
    ).toBe(residents.length);
    expect(
      mails().every((mail) => readMailHeader(mail, "list-unsubscribe") === undefined),
    ).toBe(true);
  });
});
