/**
 * The job that sends the confirmation link to a user's new e-mail address. An ordinary notification can't do this,
 * because it would go to the address in the user's profile.
 */
import type { JobKind, NewJob } from "#backbone";
import { computeRetry } from "../delivery/deliver.ts";
import { recordDirectMailFailure } from "../delivery/failures.ts";
import { laneName } from "../planning/plan.ts";
import { render } from "../templates/render.ts";
import { sendDirectMail } from "./direct-mail.ts";

const JOB_KIND = "mail-new-address";

interface EmailChangeData {
  userId: string;
  changeId: string;
  locale: string;
  timeZone: string;
}

export const buildNewAddressJob = (data: EmailChangeData): NewJob<EmailChangeData> => ({
  kind: JOB_KIND,
  key: data.changeId,
  data,
  lane: laneName("email", "urgent"),
});

export const mailNewAddress: JobKind<"notifications", EmailChangeData> = {
  kind: JOB_KIND,
  async run(job, tools) {
    const { userId, changeId, locale, timeZone } = job.data;
    const { change } = await tools.call("iam.emailChange", { userId, changeId });
    if (!change) return async () => {};
    const { email, tokens, expiresAt } = change;
    const template = "email_change_new";
    const variables = {
      link: tools.deps.links.confirmEmail(tokens.new),
      expiresAt,
      timeZone,
    };
    const mail = {
      id: `${changeId}-new`,
      template,
      email,
      locale,
      namedId: userId,
    } as const;
    await sendDirectMail(
      tools,
      { ...mail, ...render(template, "email", variables, locale) },
      job,
    );
    return async () => {};
  },
  retryAfter: (failures, error, { dueAt }, now) =>
    computeRetry(failures, error, dueAt, now),
  giveUp: (job, error) =>
    recordDirectMailFailure(job, error, "email_change_new", job.data.userId),
};
