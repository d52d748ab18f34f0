/** Greets the account that a test event names. The demo shows retries and dead letters with a mistyped address. */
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
