/** Updates the directory of people, and sends account-related notifications. */
import type { HandlersOf, Tx } from "#backbone";
import { type PersonFields, withFields } from "../directory/people.ts";
import { notify } from "../planning/notify.ts";
import { findPerson, people } from "../repository.ts";

async function remember(
  tx: Tx<"notifications">,
  userId: string,
  fields: PersonFields,
  version: number,
): Promise<void> {
  const next = withFields(
    await people(tx).findOne({ _id: userId }),
    userId,
    fields,
    version,
  );
  if (!next) return;
  const { _id, ...known } = next;
  await people(tx).updateOne({ _id }, { $set: known }, { upsert: true });
}

/** Secrets are requested when the e-mail is sent. */
const ASKED_LATER = { link: "", token: "", expiresAt: "", timeZone: "UTC" };

export const onUser = {
  "user.created": async (event, tx) => {
    const { userId, ...fields } = event.payload;
    const { displayName } = fields;
    await remember(tx, userId, fields, 1);
    const variables = { displayName, ...ASKED_LATER };
    await notify(
      tx,
      event,
      { to: [userId], template: "welcome", variables: { displayName } },
      { to: [userId], template: "verify_email", variables },
    );
  },
  /** The owner of a verified address is informed; for an unverified one, the verification e-mail is sent again. */
  "registration.repeated": async (event, tx) => {
    const { userId, verified } = event.payload;
    const displayName = (await findPerson(tx, userId))?.displayName ?? "";
    if (verified)
      await notify(tx, event, {
        to: [userId],
        template: "already_registered",
        variables: { displayName },
      });
    else
      await notify(tx, event, {
        to: [userId],
        template: "verify_email",
        variables: { displayName, ...ASKED_LATER },
      });
  },
  "password_reset.created": async (event, tx) => {
    const variables = { displayName: "", ...ASKED_LATER };
    await notify(tx, event, {
      to: [event.payload.userId],
      template: "reset_password",
      variables,
    });
  },
  "user.updated": async ({ payload }, tx) => {
    const { userId, version, changed } = payload;
    await remember(tx, userId, changed as PersonFields, version);
  },
} satisfies HandlersOf<"notifications">;
