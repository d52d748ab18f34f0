/** Tests the translation of stored English reasons, such as why a booking was cancelled. */
import { expect, it } from "@jest/globals";
import { fillReason, REASONS, translateReason } from "#shared/reasons";
import { render } from "../../../services/notifications/templates/render.ts";
import { SAMPLES } from "../../../services/notifications/templates/samples.ts";

it.each([
  ["It was not paid in time.", "Es wurde nicht rechtzeitig bezahlt."],
  [
    "The job was cancelled: A tap for $& more",
    "Der Auftrag wurde storniert: A tap for $& more",
  ],
  ["Merged into ticket 12.", "Mit Meldung 12 zusammengeführt."],
  ["It was not paid in time. Sorry!", "It was not paid in time. Sorry!"],
  [null, null],
])("shows the stored reason %s in German as %s", (stored, expected) =>
  expect(translateReason(stored, "de-AT")).toBe(expected),
);

it.each(["de", "uk"])("every reason has a translation in %s", (locale) => {
  const reasons = Object.values(REASONS).map((reason) => fillReason(reason, 7));
  expect(reasons.filter((reason) => translateReason(reason, locale) === reason)).toEqual(
    [],
  );
});

it.each([
  ["booking_status_changed", "email"],
  ["booking_cancelled", "in_app"],
  ["job_status_changed", "email"],
  ["job_status_changed", "push"],
])("the notification %s translates its reason on the channel %s", (template, channel) => {
  const variables = { ...SAMPLES[template], reason: REASONS.notPaidInTime };
  expect(render(template, channel, variables, "de").body).toContain(
    "Es wurde nicht rechtzeitig bezahlt.",
  );
});
