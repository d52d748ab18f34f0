/** `saga`: stuck bookings, jobs and house fees, the history of one, and operators' interventions. */

import {
  type Arguments,
  type Ask,
  asked,
  facts,
  type Output,
  stringOption,
  table,
  UsageError,
  when,
} from "#backbone/repl";
import type { analytics } from "../services/analytics/contract.ts";
import { replCommand } from "./command.ts";

type Actions = (typeof analytics)["actions"];
type Shown = NonNullable<Actions["showSaga"]["types"]>["result"];
type Listed = NonNullable<Actions["listStuckSagas"]["types"]>["result"];
type Stuck = Listed["items"][number];

const waitOf = (wait: Stuck["waitsFor"]): string => {
  if (wait === null) return "nothing: it has ended";
  return `${wait.for}, by ${wait.by}${wait.until ? `, until ${when(wait.until)}` : ""}`;
};

const stuck = (ask: Ask): Promise<Output> =>
  asked(ask("analytics.listStuckSagas", { limit: 100 }), ({ items }: Listed) =>
    table(
      items,
      [
        { title: "id", value: ({ id }) => id, whole: true },
        { title: "kind", value: ({ kind }) => kind, whole: true },
        { title: "last step", value: ({ movedAt }) => when(movedAt) },
        { title: "waits for", value: ({ waitsFor }) => waitOf(waitsFor) },
      ],
      "No saga is stuck.",
    ),
  );

function told({ correlationId, story }: Shown): string {
  if (!story)
    throw new UsageError(`No booking, job or house fee has the id ${correlationId}.`);
  const { kind, id, state, waitsFor, steps } = story;
  const head = facts([
    [kind, id],
    ["state", state],
    ["waits for", waitOf(waitsFor)],
  ]);
  const line = table(steps, [
    { title: "at", value: ({ at }) => when(at), whole: true },
    { title: "step", value: ({ step }) => step },
    { title: "by", value: ({ actorId }) => actorId },
  ]);
  return `${head}\n\n${line}`;
}

const stepIn = (verb: "resume" | "compensate") => (ask: Ask, args: Arguments) => {
  const reason = stringOption(args, "reason");
  if (typeof args.id !== "string" || reason === undefined)
    throw new UsageError(
      `saga ${verb} needs an id, as \`saga\` shows it, and --reason "why".`,
    );
  return asked(
    ask(`analytics.${verb}Saga`, { correlationId: args.id, reason }),
    ({ kind, id }: Stuck) =>
      `The intervention (${kind} ${id}) was requested; \`saga ${id}\` shows the result.`,
  );
};

const steps = { resume: stepIn("resume"), compensate: stepIn("compensate") };

export const saga = replCommand({
  command: "saga [verb] [id]",
  description:
    "Stuck bookings, jobs and house fees; with an id, the steps of one. `saga resume` repeats the overdue step, " +
    "`saga compensate` cancels it and refunds everything that was paid.",
  example:
    'saga resume 0198c0de-5a3e-7c1a-9d52-3f6b8a1e7c90 --reason "The timer was lost."',
  options: [{ option: "--reason <text>", description: "resume, compensate: reason" }],
  words: async (before, ask) => {
    const { items }: Listed = await ask("analytics.listStuckSagas", { limit: 50 });
    const ids = items.map(({ id }) => id);
    return before.length === 0 ? [...Object.keys(steps), ...ids] : ids;
  },
  run: (ask, args) => {
    const { verb } = args;
    if (verb === undefined) return stuck(ask);
    if (verb === "resume" || verb === "compensate") return steps[verb](ask, args);
    return asked(ask("analytics.showSaga", { correlationId: String(verb) }), told);
  },
});
