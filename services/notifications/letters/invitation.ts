/**
 * Sends an invitation by e-mail to somebody who may have no account. The address, the names and the token are fetched
 * when the e-mail is sent, so that this service doesn't store them.
 */
import type { JobKind, NewJob } from "#backbone";
import { computeRetry, type DeliverTools } from "../delivery/deliver.ts";
import { recordDirectMailFailure } from "../delivery/failures.ts";
import { render } from "../templates/render.ts";
import { type DirectMail, sendDirectMail } from "./direct-mail.ts";

const JOB_KIND = "mail-invitation";
export const INVITATION_LANE = "email:invitations";

interface InvitationData {
  eventId: string;
  invitationId: string;
  locale: string;
  /** The building in which the invited person will work as staff or manager. It is absent if a resident is invited. */
  work?: { building: string; timeZone: string };
}

/** Returns the job that sends an invitation. It has low priority, because a whole building may be invited at once. */
export const buildInvitationJob = (data: InvitationData): NewJob<InvitationData> => ({
  kind: JOB_KIND,
  key: data.eventId,
  data,
  lane: INVITATION_LANE,
});

/**
 * Fetches the invitation and renders its e-mail. Returns undefined if the invitation is no longer valid, for example
 * because it was withdrawn or accepted, or has expired.
 */
async function loadInvitationMail(
  { eventId, invitationId: id, locale, work: workplace }: InvitationData,
  { call, deps: { links } }: DeliverTools,
): Promise<DirectMail | undefined> {
  const { invitation } = workplace
    ? await call("iam.staffInvitation", { id })
    : await call("residency.showInvitation", { id });
  if (!invitation || ("acceptedBy" in invitation && invitation.acceptedBy !== null))
    return undefined;
  const { email, expiresAt } = invitation;
  const { token } = await call("iam.invitationToken", { id });
  const linkVariables = { link: links.join(token), expiresAt };
  const mailFields = { id: eventId, email, locale };
  if (workplace && "role" in invitation) {
    const template = "staff_invitation";
    const variables = { ...workplace, role: invitation.role, ...linkVariables };
    return { ...mailFields, template, ...render(template, "email", variables, locale) };
  }
  if (!("unitName" in invitation)) return undefined;
  const template = "invitation";
  const { unitName: unit, buildingName: building, timeZone } = invitation;
  return {
    ...mailFields,
    template,
    ...render(template, "email", { building, unit, timeZone, ...linkVariables }, locale),
  };
}

export const mailInvitation: JobKind<"notifications", InvitationData> = {
  kind: JOB_KIND,
  async run(job, tools) {
    const mail = await loadInvitationMail(job.data, tools);
    if (mail) await sendDirectMail(tools, mail, job);
    return async () => {};
  },
  retryAfter: (failures, error, { dueAt }, now) =>
    computeRetry(failures, error, dueAt, now),
  giveUp: (job, error) =>
    recordDirectMailFailure(
      job,
      error,
      job.data.work ? "staff_invitation" : "invitation",
    ),
};
