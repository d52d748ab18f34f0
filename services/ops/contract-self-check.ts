/**
 * The operators' action that shows the results of the self-check. `residents start` runs that check regularly in
 * production, for example for a full disk or a failed backup.
 */
import Type from "typebox";
import { action } from "#shared/contract";
import { described, nullable, Time } from "#shared/fields";

const Fault = Type.Object({
  code: Type.String({
    description: "The type of the fault, such as `disk_low` or `backup_failed`.",
  }),
  subject: Type.String({
    description: "The folder, service or queue that has the fault. It may be empty.",
  }),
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
      checkedAt: nullable(
        described(
          Time,
          "When the self-check last ran, or null if this installation has no self-check.",
        ),
      ),
      items: Type.Array(Fault),
    }),
    rest: { method: "GET", path: "/ops/self-check" },
  }),
};
