/** `pause`, `resume` and `pauses`: for a service's consumer, or one kind of its jobs. */
import type { Static } from "typebox";
import { describeTarget } from "../../installation/pauses.ts";
import type { PauseSchema } from "../../service/pause-actions.ts";
import {
  type Arguments,
  type Ask,
  asked,
  type CommandDef,
  defined,
  stringOption,
  UsageError,
} from "./command.ts";
import { table, when } from "./table.ts";

export type Pause = Static<typeof PauseSchema>;

const describe = (pause: Pause & { warning?: string | null }): string =>
  pause.resumedAt
    ? `${describeTarget(pause)} is resumed.`
    : `${describeTarget(pause)} is paused by ${pause.pausedBy}: ${pause.reason}${pause.warning ? `\nWarning: ${pause.warning}` : ""}`;

/** What the pause stops, as a further line, if the service says so. A relay of 1.4.0 does not know it. */
async function readEffect(
  ask: Ask,
  { service, kind = null }: Arguments,
): Promise<string> {
  const { effects = [] }: { effects?: Record<string, unknown>[] } = await ask("pauses");
  const found = effects.find((one) => one.service === service && one.kind === kind);
  return found ? `\nWhile it is paused: ${found.effect}` : "";
}

const createStep = (verb: "pause" | "resume", description: string): CommandDef => ({
  command: `${verb} <service> [kind]`,
  description,
  example: `${verb} search --reason 'Release 4.2'`,
  options: [{ option: "--reason <text>", description: "Why, for the audit" }],
  async run(ask, args) {
    const reason = stringOption(args, "reason");
    const effect = verb === "pause" ? await readEffect(ask, args) : "";
    if (verb === "pause" && !reason)
      throw new UsageError(`pause needs --reason 'why'.${effect}`);
    const params = defined({ service: args.service, kind: args.kind, reason });
    return asked(ask(verb, params), (pause: Pause) => describe(pause) + effect);
  },
});

const list = ({ items, history }: Record<"items" | "history", Pause[]>): string =>
  table(
    [...items, ...history.filter(({ resumedAt }) => resumedAt)],
    [
      { title: "service", value: (one) => one.service, whole: true },
      { title: "kind", value: (one) => one.kind, whole: true },
      { title: "paused", value: (one) => when(one.pausedAt), whole: true },
      { title: "resumed", value: (one) => when(one.resumedAt), whole: true },
      { title: "paused by", value: (one) => one.pausedBy },
      { title: "reason", value: (one) => one.reason },
    ],
    "Nothing has been paused.",
  );

export const pauseCommands: CommandDef[] = [
  createStep(
    "pause",
    "Pauses a service's consumer, or a kind of its jobs, on all nodes. Without --reason, it only says what the pause would stop.",
  ),
  createStep("resume", "Ends a pause."),
  {
    command: "pauses",
    description: "What is paused, and what was.",
    example: "pauses --json",
    run: (ask) => asked(ask("pauses"), list),
  },
];
