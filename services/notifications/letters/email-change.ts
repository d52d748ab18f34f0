/** Sends the confirmation link to a new e-mail address, which the directory does not contain yet. */
import type { JobKind, NewJob } from "#backbone";
import { retryAfter } from "../delivery/deliver.ts";
import { letterFailed } from "../delivery/failures.ts";
import { laneName } from "../planning/plan.ts";
import { render } from "../templates/render.ts";
import { sendLetter } from "./letter.ts";

const CHANGE = "mail-new-address";

interface ChangeData {
  userId: string;
  changeId: string;
  displayName: string;
  locale: string;
  timeZone: string;
}

export const newAddressJob = (data: ChangeData): NewJob<ChangeData> => ({
  kind: CHANGE,
  key: data.changeId,
  data,
  lane: laneName("email", "urgent"),
});

export const mailNewAddress: JobKind<"notifications", ChangeData> = {
  kind: CHANGE,
  async run(job, tools) {
    const { userId, changeId, displayName, locale, timeZone } = job.data;
    const { change } = await tools.call("iam.emailChange", { userId, changeId });
    if (!change) return async () => {};
    const { email, tokens, expiresAt } = change;
    const template = "email_change_new";
    const variables = {
      displayName,
      link: tools.deps.links.confirmEmail(tokens.new),
      expiresAt,
      timeZone,
    };
    const letter = { id: `${changeId}-new`, template, email, locale } as const;
    await sendLetter(
      tools,
      { ...letter, ...render(template, "email", variables, locale) },
      job,
    );
    return async () => {};
  },
  retryAfter: (failures, error, { dueAt }, now) =>
    retryAfter(failures, error, dueAt, now),
  giveUp: (job, error) => letterFailed(job, error, "email_change_new", job.data.userId),
};
