/**
 * Handles the test event `checkup.started` by sending a welcome notification to the account whose address is in
 * `greet`. An unknown address makes the handler fail, which the demo uses to show retries and dead letters.
 */
import type { HandlersOf } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { canonicalEmail } from "#shared/formats/email";
import { notify } from "../planning/notify.ts";
import { people } from "../repository.ts";

export const onCheckup = {
  "checkup.started": {
    when: ({ greet }) => Boolean(greet),
    async handle(event, tx) {
      const email = canonicalEmail(event.payload.greet ?? "");
      const person = await people(tx).findOne({ email });
      if (!person) throw new NotFoundError(`An account with the address ${email}`);
      const { _id, displayName } = person;
      await notify(tx, event, {
        to: [_id],
        template: "welcome",
        variables: { displayName },
      });
    },
  },
} satisfies HandlersOf<"notifications">;
