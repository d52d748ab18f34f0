/**
 * Sends an invitation by e-mail to somebody who may have no account. Address, names and token are requested when it is
 * sent, and not stored here.
 */
import type { JobKind, NewJob } from "#backbone";
import { type DeliverTools, retryAfter } from "../delivery/deliver.ts";
import { letterFailed } from "../delivery/failures.ts";
import { render } from "../templates/render.ts";
import { type Letter, sendLetter } from "./letter.ts";

const INVITE = "mail-invitation";
export const INVITATION_LANE = "email:invitations";

interface InvitationData {
  eventId: string;
  invitationId: string;
  locale: string;
  /** For staff invitations: data about the building. Absent: the invitation is for a resident. */
  work?: { building: string; timeZone: string };
}

/** Low priority, because a whole building may be invited at once. */
export const invitationJob = (data: InvitationData): NewJob<InvitationData> => ({
  kind: INVITE,
  key: data.eventId,
  data,
  lane: INVITATION_LANE,
});

/** @returns undefined if the invitation was withdrawn or accepted */
async function letterOf(
  { eventId, invitationId: id, locale, work }: InvitationData,
  { call, deps: { links } }: DeliverTools,
): Promise<Letter | undefined> {
  const { invitation } = work
    ? await call("iam.staffInvitation", { id })
    : await call("residency.showInvitation", { id });
  if (!invitation || ("acceptedBy" in invitation && invitation.acceptedBy !== null))
    return undefined;
  const { email, expiresAt } = invitation;
  const { token } = await call("iam.invitationToken", { id });
  const link = { link: links.join(token), expiresAt };
  const head = { id: eventId, email, locale };
  if (work && "role" in invitation) {
    const template = "staff_invitation";
    const variables = { ...work, role: invitation.role, ...link };
    return { ...head, template, ...render(template, "email", variables, locale) };
  }
  if (!("unitName" in invitation)) return undefined;
  const template = "invitation";
  const { unitName: unit, buildingName: building, timeZone } = invitation;
  return {
    ...head,
    template,
    ...render(template, "email", { building, unit, timeZone, ...link }, locale),
  };
}

export const mailInvitation: JobKind<"notifications", InvitationData> = {
  kind: INVITE,
  async run(job, tools) {
    const letter = await letterOf(job.data, tools);
    if (letter) await sendLetter(tools, letter, job);
    return async () => {};
  },
  retryAfter: (failures, error, { dueAt }, now) =>
    retryAfter(failures, error, dueAt, now),
  giveUp: (job, error) =>
    letterFailed(job, error, job.data.work ? "staff_invitation" : "invitation"),
};
