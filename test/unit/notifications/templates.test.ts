/** Tests the notification templates in every language and channel. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { DANGERS } from "#shared/danger/kinds";
import { LANGUAGE_CODES } from "#shared/languages";
import {
  allowsMissingTexts,
  findMissingTexts,
} from "../../../scripts/build/missing-texts.ts";
import { CHANNELS } from "../../../services/notifications/channels/schemas.ts";
import {
  PREVIEW_LOCALES,
  renderPreviewMarkdown,
} from "../../../services/notifications/templates/preview.ts";
import {
  getCatalogue,
  render,
  resolveLanguage,
} from "../../../services/notifications/templates/render.ts";
import { SAMPLES } from "../../../services/notifications/templates/samples.ts";
import {
  TEMPLATE_NAMES,
  TEMPLATES,
  type Template,
} from "../../../services/notifications/templates/templates.ts";
import { isCritical, TOPIC_NAMES } from "../../../services/notifications/topics.ts";

const templateLocalePairs = TEMPLATE_NAMES.flatMap((template) =>
  LANGUAGE_CODES.map((locale) => [template, locale] as const),
);
const renderText = (
  template: Template,
  channel: (typeof CHANNELS)[number],
  locale: string,
  variables: object = SAMPLES[template],
) => {
  const { title, body } = render(template, channel, variables as never, locale);
  return `${title}\n${body}`;
};

describe("notification templates", () => {
  it.each(templateLocalePairs)(
    "%s renders in %s on every channel without missing values",
    (template, locale) => {
      for (const channel of TEMPLATES[template].channels) {
        const text = renderText(template, channel, locale);
        expect(text).not.toMatch(/undefined|null|\[object|NaN|Invalid/);
        expect(text.length).toBeGreaterThan(20);
      }
    },
  );

  it.each(LANGUAGE_CODES)(
    "the %s texts use every variable that a template declares",
    (locale) => {
      // These variables don't appear verbatim, so they are skipped: enum values are translated, times are formatted, and
      // booleans select a wording. The snapshot of the previews covers them.
      const translated = [
        "to",
        "status",
        "reason",
        "priority",
        "channel",
        "contentType",
        "source",
        "clock",
        "role",
        "from",
        "change",
        "remaining",
        "code",
        "accountId",
      ];
      const times = [
        "startsAt",
        "endsAt",
        "expiresAt",
        "dueAt",
        "lastAt",
        "visitAt",
        "until",
        "payBy",
        "acceptBy",
        "timeZone",
      ];
      for (const template of TEMPLATE_NAMES) {
        const texts = CHANNELS.map((channel) =>
          renderText(template, channel, locale),
        ).join("\n");
        for (const [name, value] of Object.entries(SAMPLES[template])) {
          if (
            translated.includes(name) ||
            times.includes(name) ||
            /object|boolean/.test(typeof value)
          )
            continue;
          expect([template, name, texts.includes(String(value))]).toEqual([
            template,
            name,
            true,
          ]);
        }
      }
    },
  );

  it("every optional template supports all channels that a user can switch on", () => {
    const incompleteTemplates = TEMPLATE_NAMES.filter((template) => {
      const { topic, channels } = TEMPLATES[template];
      return (
        !isCritical(topic) && CHANNELS.some((channel) => !channels.includes(channel))
      );
    });
    const remedy =
      "needs `channels: CHANNELS`, because users choose the channels of its topic; set the defaults in topics.ts";
    expect(incompleteTemplates.map((template) => `${template} ${remedy}`)).toEqual([]);
  });

  it("every template's e-mail differs between the languages", () => {
    const allowedGaps = allowsMissingTexts(ROOT)
      ? LANGUAGE_CODES.flatMap((code) =>
          findMissingTexts(join(ROOT, "services/shared/locales"), code),
        ).join()
      : "";
    const untranslated = TEMPLATE_NAMES.filter(
      (template) =>
        !allowedGaps.includes(`"notifications/${template}"`) &&
        new Set(LANGUAGE_CODES.map((locale) => renderText(template, "email", locale)))
          .size < LANGUAGE_CODES.length,
    );
    expect(
      untranslated.map(
        (template) => `translate notifications/${template} in services/shared/locales`,
      ),
    ).toEqual([]);
  });

  it.each([
    ["de-AT", "de"],
    ["uk", "uk"],
    ["en-GB", "en"],
    ["fr", "en"],
    ["", "en"],
  ])('the locale "%s" gets the language %s', (requested, expected) =>
    expect(resolveLanguage(requested)).toBe(expected),
  );

  it('a missing sender name or building does not render as "null"', () => {
    for (const locale of LANGUAGE_CODES) {
      expect(
        renderText("message_sent", "in_app", locale, { name: null, text: "Hello." }),
      ).not.toMatch(/null/);
      expect(
        renderText("emergency", "email", locale, {
          ...SAMPLES.emergency,
          building: null,
        }),
      ).not.toMatch(/null/);
    }
  });

  it("an unknown status from a newer contract is shown untranslated", () => {
    const variables = { number: 7, to: "frozen", reason: null };
    expect(renderText("ticket_status_changed", "in_app", "de", variables)).toContain(
      "frozen",
    );
  });

  it("shows a booking in the building's time zone, with both dates if it passes midnight", () => {
    const slot = {
      resource: "Sauna",
      startsAt: "2030-07-01T20:00:00Z",
      endsAt: "2030-07-01T22:30:00Z",
      timeZone: "Europe/Kyiv",
    };
    expect(renderText("booking_to_approve", "in_app", "en", slot)).toContain(
      "1 Jul 2030, 23:00 – 2 Jul 2030, 01:30",
    );
    expect(
      renderText("booking_to_approve", "in_app", "de", {
        ...slot,
        endsAt: "2030-07-01T20:45:00Z",
      }),
    ).toContain("1. Juli 2030, 23:00 – 23:45");
  });

  it("a reader in another time zone sees a booking in both zones, and deadlines in the reader's zone", () => {
    const renderInZone = (
      template: "booking_to_approve" | "ticket_overdue",
      zone: string,
    ): string => render(template, "in_app", SAMPLES[template] as never, "en", zone).body;
    expect(renderInZone("booking_to_approve", "Europe/Kyiv")).toBe(
      "2 Mar 2030, 18:00 – 20:00 (your time: 2 Mar 2030, 19:00 – 21:00)",
    );
    expect(renderInZone("booking_to_approve", "Europe/Rome")).toBe(
      "2 Mar 2030, 18:00 – 20:00",
    );
    expect(renderInZone("ticket_overdue", "America/New_York")).toContain("07:00");
    // UTC means that the user has never set a time zone, so the building's zone is used.
    expect(renderInZone("ticket_overdue", "UTC")).toContain("13:00");
  });

  it("formats money with its currency's decimal places", () => {
    const cancelled = (refund: object) =>
      renderText("booking_cancelled", "in_app", "en", {
        ...SAMPLES.booking_cancelled,
        refund,
      });
    expect(cancelled({ amount: 1250, currency: "EUR" })).toContain("€12.50");
    expect(cancelled({ amount: 1250, currency: "JPY" })).toContain("¥1,250");
  });

  it("truncates an SMS with an ellipsis, without splitting a character", () => {
    const { body } = render(
      "emergency",
      "sms",
      { building: null, title: "Fire", text: "🔥".repeat(1_000) },
      "en",
    );
    expect(body).toHaveLength(320);
    expect(body.endsWith("🔥…")).toBe(true);
  });

  it.each(LANGUAGE_CODES)(
    "no safety advice in %s is cut off in a push notification",
    (locale) => {
      for (const reason of DANGERS) {
        const variables = { number: 123_456, reason };
        expect(renderText("danger_advice", "push", locale, variables)).toBe(
          renderText("danger_advice", "in_app", locale, variables),
        );
      }
    },
  );

  it("every topic has a name on the unsubscribe page", () => {
    for (const locale of LANGUAGE_CODES)
      expect(Object.keys(getCatalogue(locale).page.topics).sort()).toEqual(
        [...TOPIC_NAMES].sort(),
      );
  });
});

describe("snapshot of the previews", () => {
  it.each(PREVIEW_LOCALES)(
    "%s.md matches the templates (otherwise run npm run docs)",
    (locale) => {
      const file = new URL(`snapshots/${locale}.md`, import.meta.url);
      expect(readFileSync(file, "utf8")).toBe(renderPreviewMarkdown(locale));
    },
  );
});
