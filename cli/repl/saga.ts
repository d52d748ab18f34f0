/**
 * The REPL command `saga`. A saga is a process of several steps, such as a booking with its payment. The command lists
 * stuck sagas, shows the steps of one saga, and lets an operator resume or undo it.
 */

import {
  type Arguments,
  type Ask,
  formatFields,
  formatTable,
  formatTime,
  type Output,
  stringOption,
  toOutput,
  UsageError,
} from "#backbone/repl";
import type { analytics } from "../../services/analytics/contract.ts";
import { replCommand } from "./command.ts";

type Actions = (typeof analytics)["actions"];
type SagaDetails = NonNullable<Actions["showSaga"]["types"]>["result"];
type StuckSagaPage = NonNullable<Actions["listStuckSagas"]["types"]>["result"];
type StuckSaga = StuckSagaPage["items"][number];

const formatWait = (wait: StuckSaga["waitsFor"]): string => {
  if (wait === null) return "nothing: it has ended";
  return `${wait.for}, by ${wait.by}${wait.until ? `, until ${formatTime(wait.until)}` : ""}`;
};

const listStuckSagas = (ask: Ask): Promise<Output> =>
  toOutput(ask("analytics.listStuckSagas", { limit: 100 }), ({ items }: StuckSagaPage) =>
    formatTable(
      items,
      [
        { title: "id", value: ({ id }) => id, whole: true },
        { title: "kind", value: ({ kind }) => kind, whole: true },
        { title: "last step", value: ({ movedAt }) => formatTime(movedAt) },
        { title: "waits for", value: ({ waitsFor }) => formatWait(waitsFor) },
      ],
      "No saga is stuck.",
    ),
  );

function formatSaga({ correlationId, story }: SagaDetails): string {
  if (!story)
    throw new UsageError(`No booking, job or house fee has the id ${correlationId}.`);
  const { kind, id, state, waitsFor, steps } = story;
  const head = formatFields([
    [kind, id],
    ["state", state],
    ["waits for", formatWait(waitsFor)],
  ]);
  const timeline = formatTable(steps, [
    { title: "at", value: ({ at }) => formatTime(at), whole: true },
    { title: "step", value: ({ step }) => step },
    { title: "by", value: ({ actorId }) => actorId },
  ]);
  return `${head}\n\n${timeline}`;
}

const createIntervention =
  (verb: "resume" | "compensate") => (ask: Ask, args: Arguments) => {
    const reason = stringOption(args, "reason");
    if (typeof args.id !== "string" || reason === undefined)
      throw new UsageError(
        `saga ${verb} needs an id, as \`saga\` shows it, and --reason "why".`,
      );
    return toOutput(
      ask(`analytics.${verb}Saga`, { correlationId: args.id, reason }),
      ({ kind, id }: StuckSaga) =>
        `The intervention (${kind} ${id}) was requested; \`saga ${id}\` shows the result.`,
    );
  };

const interventions = {
  resume: createIntervention("resume"),
  compensate: createIntervention("compensate"),
};

export const saga = replCommand({
  command: "saga [verb] [id]",
  description:
    "Stuck bookings, jobs and house fees; with an id, the steps of one. `saga resume` repeats the overdue step, " +
    "`saga compensate` cancels it and refunds everything that was paid.",
  example:
    'saga resume 0198c0de-5a3e-7c1a-9d52-3f6b8a1e7c90 --reason "The timer was lost."',
  options: [{ option: "--reason <text>", description: "resume, compensate: reason" }],
  words: async (precedingWords, ask) => {
    const { items }: StuckSagaPage = await ask("analytics.listStuckSagas", { limit: 50 });
    const ids = items.map(({ id }) => id);
    return precedingWords.length === 0 ? [...Object.keys(interventions), ...ids] : ids;
  },
  run: (ask, args) => {
    const { verb } = args;
    if (verb === undefined) return listStuckSagas(ask);
    if (verb === "resume" || verb === "compensate") return interventions[verb](ask, args);
    return toOutput(
      ask("analytics.showSaga", { correlationId: String(verb) }),
      formatSaga,
    );
  },
});
