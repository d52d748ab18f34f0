/**
 * The REPL commands `pause`, `resume` and `pauses`. A pause applies to a service's consumer, or to one type (`kind`) of
 * its jobs.
 */
import type { Static } from "typebox";
import { describeTarget } from "../../../installation/pauses.ts";
import type { PauseSchema } from "../../../service/pause-actions.ts";
import {
  type Arguments,
  type Ask,
  type CommandDef,
  omitUndefined,
  stringOption,
  toOutput,
  UsageError,
} from "./command.ts";
import { formatTable, formatTime } from "./table.ts";

export type Pause = Static<typeof PauseSchema>;

const formatPause = (pause: Pause & { warning?: string | null }): string =>
  pause.resumedAt
    ? `${describeTarget(pause)} is resumed.`
    : `${describeTarget(pause)} is paused by ${pause.pausedBy}: ${pause.reason}${pause.warning ? `\nWarning: ${pause.warning}` : ""}`;

/**
 * Returns an extra line of output that says what the pause stops, taken from the service's or job type's `whilePaused`.
 * Returns an empty string if there is no such text.
 */
async function readEffect(
  ask: Ask,
  { service, kind = null }: Arguments,
): Promise<string> {
  const { effects }: { effects: Record<string, unknown>[] } = await ask("pauses");
  const effectEntry = effects.find(
    (entry) => entry.service === service && entry.kind === kind,
  );
  return effectEntry ? `\nWhile it is paused: ${effectEntry.effect}` : "";
}

const createCommand = (verb: "pause" | "resume", description: string): CommandDef => ({
  command: `${verb} <service> [kind]`,
  description,
  example: `${verb} search --reason 'Release 4.2'`,
  options: [{ option: "--reason <text>", description: "Why, for the audit" }],
  async run(ask, args) {
    const reason = stringOption(args, "reason");
    const effect = verb === "pause" ? await readEffect(ask, args) : "";
    if (verb === "pause" && !reason)
      throw new UsageError(`pause needs --reason 'why'.${effect}`);
    const params = omitUndefined({ service: args.service, kind: args.kind, reason });
    return toOutput(ask(verb, params), (pause: Pause) => formatPause(pause) + effect);
  },
});

const formatPauses = ({ items, history }: Record<"items" | "history", Pause[]>): string =>
  formatTable(
    [...items, ...history.filter(({ resumedAt }) => resumedAt)],
    [
      { title: "service", value: (pause) => pause.service, whole: true },
      { title: "kind", value: (pause) => pause.kind, whole: true },
      { title: "paused", value: (pause) => formatTime(pause.pausedAt), whole: true },
      { title: "resumed", value: (pause) => formatTime(pause.resumedAt), whole: true },
      { title: "paused by", value: (pause) => pause.pausedBy },
      { title: "reason", value: (pause) => pause.reason },
    ],
    "Nothing has been paused.",
  );

export const pauseCommands: CommandDef[] = [
  createCommand(
    "pause",
    "Pauses a service's consumer, or a kind of its jobs, on all nodes. Without --reason, it only says what the pause would stop.",
  ),
  createCommand("resume", "Ends a pause."),
  {
    command: "pauses",
    description: "What is paused, and what was.",
    example: "pauses --json",
    run: (ask) => toOutput(ask("pauses"), formatPauses),
  },
];
