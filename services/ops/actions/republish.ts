import type { Republished } from "#backbone/operations";
import { askInside } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { gatherFrom, publishersIn } from "../owners.ts";

export const republish = implement(
  "ops.republish",
  async ({ params, now, registry, call }) => {
    const { service: only, to = now.toISOString(), ...rest } = params;
    const { answers, unavailable } = await gatherFrom(
      publishersIn(registry, only),
      (service) =>
        askInside<Republished>(call, `${service}.republishOutbox`, { ...rest, to }),
    );
    const sum = (of: keyof Omit<Republished, "service">): number =>
      answers.reduce((all, one) => all + one[of], 0);
    // Optional: the relay's next sweep sends the rows in any case.
    if (sum("republished") > 0) await call("relay.sweep", {}).catch(() => {});
    return {
      items: answers,
      to,
      remaining: rest.dryRun ? 0 : sum("found") - sum("republished"),
      unavailable,
    };
  },
);
