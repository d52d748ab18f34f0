/**
 * The operators' action that shows the results of the self-check. `residents start` runs that check regularly in
 * production, for example for a full disk or a failed backup.
 */
import Type from "typebox";
import { action } from "#shared/contract";
import { described, nullable, Time } from "#shared/fields";

const Fault = Type.Object({
  code: Type.String({ description: "Such as `disk_low` or `backup_failed`." }),
  subject: Type.String({ description: "A folder, service or queue; may be empty." }),
  since: Time,
  message: Type.String(),
  remedy: Type.String(),
  detail: nullable(Type.String({ description: "The cause, in English." })),
});

export const selfCheckActions = {
  selfCheck: action({
    summary: "List the faults that the server's self-check finds at present",
    access: "observer",
    params: {
      locale: Type.Optional(
        Type.String({
          maxLength: 35,
          description: "The language of `message` and `remedy`. Default: English.",
        }),
      ),
    },
    result: Type.Object({
      checkedAt: nullable(described(Time, "null: this installation has no self-check")),
      items: Type.Array(Fault),
    }),
    rest: { method: "GET", path: "/ops/self-check" },
  }),
};
