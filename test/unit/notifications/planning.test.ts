/** Tests who is notified about what, on which channels and when. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { CHANNELS } from "../../../services/notifications/channels/schemas.ts";
import {
  createTombstone,
  type PersonDoc,
} from "../../../services/notifications/directory/people.ts";
import {
  chooseLane,
  planChannels,
  type Recipient,
} from "../../../services/notifications/planning/plan.ts";
import {
  defaultPreferences,
  isChannelEnabled,
  type PreferencesDoc,
  resolveChoices,
} from "../../../services/notifications/preferences/preferences.ts";
import { OPTIONAL_TOPICS } from "../../../services/notifications/topics.ts";

const now = new Date("2030-03-01T12:00:00Z");

const userId = newId();

const person: PersonDoc = {
  _id: userId,
  email: "ann@example.com",
  phone: "+4930123456",
  displayName: "Ann",
  locale: "en",
  timeZone: "Europe/Berlin",
  version: 1,
  deleted: false,
};

const preferences = (changes: Partial<PreferencesDoc>): PreferencesDoc => ({
  ...defaultPreferences(userId, now),
  ...changes,
});

const recipient = (changes: Partial<Recipient> = {}): Recipient => ({
  userId,
  person,
  preferences: undefined,
  hasPushDevice: true,
  ...changes,
});

const listPlannedChannels = (
  template: Parameters<typeof planChannels>[1],
  changes: Partial<Recipient> = {},
) => planChannels(recipient(changes), template, now).map(({ channel }) => channel);

describe("planning notifications", () => {
  it("uses the topic's default channels unless the user has changed them", () => {
    expect(listPlannedChannels("ticket_created")).toEqual(["in_app", "email", "push"]);
    const types = { tickets: { email: false, sms: true } };
    expect(
      listPlannedChannels("ticket_created", { preferences: preferences({ types }) }),
    ).toEqual(["in_app", "sms", "push"]);
    expect(
      listPlannedChannels("ticket_created", {
        preferences: preferences({ types: { tickets: { in_app: false } } }),
      }),
    ).not.toContain("in_app");
  });

  it("emergencies and security messages ignore preferences and quiet hours", () => {
    const allChannelsOff = { in_app: false, email: false, sms: false, push: false };
    const types = Object.fromEntries(
      OPTIONAL_TOPICS.map((topic) => [topic, allChannelsOff]),
    );
    const quietPreferences = preferences({
      types,
      quietHours: { from: "00:00", to: "23:59" },
    });
    const planned = planChannels(
      recipient({ preferences: quietPreferences }),
      "emergency",
      now,
    );
    expect(planned.map(({ channel }) => channel)).toEqual(CHANNELS);
    expect(planned.map(({ dueAt }) => dueAt)).toEqual(CHANNELS.map(() => now));
    expect(
      listPlannedChannels("reset_password", { preferences: quietPreferences }),
    ).toEqual(["email"]);
    expect(
      listPlannedChannels("ticket_created", { preferences: quietPreferences }),
    ).toEqual([]);
  });

  it("uses only channels with a working address", () => {
    expect(
      listPlannedChannels("emergency", {
        hasPushDevice: false,
        person: { ...person, phone: null },
      }),
    ).toEqual(["in_app", "email"]);
    const dead = {
      email: { reason: "ADDRESS_DEAD", at: now },
      sms: { reason: "ADDRESS_DEAD", at: now },
    };
    expect(listPlannedChannels("emergency", { person: { ...person, dead } })).toEqual(
      CHANNELS.filter((channel) => !(channel in dead)),
    );
    expect(
      listPlannedChannels("emergency", { person: createTombstone(userId, 9) }),
    ).toEqual([]);
  });

  it("plans the verification e-mail even if the user's record has not arrived yet", () => {
    expect(
      listPlannedChannels("verify_email", { person: undefined, hasPushDevice: false }),
    ).toEqual(["email"]);
  });

  it("quiet hours delay e-mail and push, but not in-app notifications", () => {
    const night = new Date("2030-03-01T22:30:00Z");
    const quietPreferences = preferences({ quietHours: { from: "22:00", to: "07:00" } });
    const planned = planChannels(
      recipient({ preferences: quietPreferences }),
      "ticket_created",
      night,
    );
    expect(planned.map(({ channel, dueAt }) => [channel, dueAt.toISOString()])).toEqual([
      ["in_app", "2030-03-01T22:30:00.000Z"],
      ["email", "2030-03-02T06:00:00.000Z"],
      ["push", "2030-03-02T06:00:00.000Z"],
    ]);
  });

  it("low-priority e-mails wait for the digest, unless the user has turned it off", () => {
    const [, email] = planChannels(recipient(), "post_created", now);
    expect(email).toEqual({
      channel: "email",
      dueAt: new Date("2030-03-01T17:00:00Z"),
      digest: true,
    });
    const [, single] = planChannels(
      recipient({ preferences: preferences({ digestAt: null }) }),
      "post_created",
      now,
    );
    expect(single).toEqual({ channel: "email", dueAt: now, digest: false });
    const lateDigest = preferences({
      digestAt: "23:00",
      quietHours: { from: "22:00", to: "07:00" },
    });
    expect(
      planChannels(recipient({ preferences: lateDigest }), "post_created", now)[1]?.dueAt,
    ).toEqual(new Date("2030-03-02T06:00:00Z"));
  });

  it("urgent, emergency, bulk and normal notifications use separate job lanes (queues)", () => {
    expect([chooseLane("verify_email", false), chooseLane("emergency", true)]).toEqual([
      "urgent",
      "emergency",
    ]);
    expect([
      chooseLane("announcement", true),
      chooseLane("ticket_created", false),
    ]).toEqual(["bulk", "normal"]);
  });

  it("the preferences shown to a user cover every optional topic and match those used for sending", () => {
    const userPreferences = preferences({ types: { posts: { push: true } } });
    const choices = resolveChoices(userPreferences);
    expect(Object.keys(choices).sort()).toEqual([...OPTIONAL_TOPICS].sort());
    for (const topic of OPTIONAL_TOPICS)
      for (const channel of ["in_app", "email", "sms", "push"] as const)
        expect([
          topic,
          channel,
          isChannelEnabled(userPreferences, topic, channel),
        ]).toEqual([topic, channel, choices[topic][channel]]);
  });
});
