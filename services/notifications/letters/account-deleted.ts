/**
 * The job that sends the last e-mail to a deleted account. The profile is already erased, so the job's data carries the
 * address. No record of a failure is kept, because it would keep the address too.
 */
import { type JobKind, type NewJob, untilDone } from "#backbone";
import { buildSecondErasureJob } from "#backbone/support";
import { computeRetry } from "../delivery/deliver.ts";
import { laneName } from "../planning/plan.ts";
import { render } from "../templates/render.ts";
import { sendDirectMail } from "./direct-mail.ts";

const JOB_KIND = "mail-deleted-account";

interface DeletionData {
  userId: string;
  email: string;
  locale: string;
  isByReader: boolean;
}

export const buildLastMailJob = (data: DeletionData): NewJob<DeletionData> => ({
  kind: JOB_KIND,
  key: data.userId,
  data,
  lane: laneName("email", "urgent"),
});

export const mailDeletedAccount: JobKind<"notifications", DeletionData> = {
  kind: JOB_KIND,
  async run(job, tools) {
    const { userId, email, locale, isByReader } = job.data;
    const template = "account_deleted";
    const text = render(template, "email", { isByReader }, locale);
    const id = `${userId}-deleted`;
    await sendDirectMail(
      tools,
      { id, template, email, locale, namedId: userId, ...text },
      job,
    );
    // Without a mail server, the e-mail is stored, so an erasure must follow even if this job has run late.
    return (tx) => tx.schedule(buildSecondErasureJob(userId, tx.now));
  },
  retryAfter: (failures, error, { dueAt }, now) =>
    computeRetry(failures, error, dueAt, now),
  giveUp: untilDone.giveUp,
};
