/** `dlq <verb> [id]`: dead letters. */
import { consumerOf } from "../../dead-letters/dead-letter.ts";
import {
  type Arguments,
  type Ask,
  asked,
  type CommandDef,
  defined,
  jsonOption,
  type Output,
  pagingOf,
  stringOption,
  UsageError,
  verbOf,
} from "./command.ts";
import {
  shownAudit,
  shownDryRun,
  shownGroups,
  shownLetter,
  shownList,
} from "./dlq-views.ts";
import { editField } from "./edit-field.ts";

type Verb = (ask: Ask, args: Arguments) => Promise<Output>;

/** A step on all letters that match a filter. */
export interface Many {
  verb: "replay" | "discard" | "restore";
  filter: Record<string, string | undefined>;
  /** Options other than the filter. */
  options: object;
}

/** What an application with bulk operations adds to `dlq`. */
export interface BulkCommands {
  /** Takes a step that was given no id. */
  start(ask: Ask, args: Arguments, many: Many): Promise<Output>;
  verbs: Record<string, Verb>;
  /** The ids that complete these verbs. */
  ids(ask: Ask): Promise<string[]>;
  description: string;
  options: NonNullable<CommandDef["options"]>;
}

const filterOf = (args: Arguments) =>
  defined({
    consumer: stringOption(args, "consumer"),
    eventType: stringOption(args, "eventType"),
    fingerprint: stringOption(args, "fingerprint"),
    status: stringOption(args, "status"),
  });
const replayOptions = ({ options }: Arguments) => ({
  ...(options.newEventId === true && { newEventId: true }),
  ...(options.force === true && { force: true }),
});
function idOf({ id, verb }: Arguments): string {
  if (typeof id !== "string" || id === "")
    throw new UsageError(
      `dlq ${String(verb)} needs the id of a dead letter; \`dlq list\` shows them.`,
    );
  if (consumerOf(id) === undefined)
    throw new UsageError(
      `${id} is not the id of a dead letter: it looks like consumer:eventId.`,
    );
  return id;
}

function step(
  ask: Ask,
  args: Arguments,
  { verb, options }: Omit<Many, "filter">,
  bulk?: BulkCommands,
): Promise<Output> {
  if (bulk && args.id === undefined)
    return bulk.start(ask, args, { verb, filter: filterOf(args), options });
  return asked(ask(`${verb}DeadLetter`, { id: idOf(args), ...options }), shownLetter);
}

const verbsWith = (bulk?: BulkCommands): Record<string, Verb> => ({
  list: (ask, args) =>
    asked(ask("listDeadLetters", { ...filterOf(args), ...pagingOf(args) }), shownList),
  groups: (ask, args) => asked(ask("groupDeadLetters", filterOf(args)), shownGroups),
  show: (ask, args) => asked(ask("showDeadLetter", { id: idOf(args) }), shownLetter),
  edit: (ask, args) => {
    const change = defined({
      payload: jsonOption(args, "payload"),
      body: jsonOption(args, "body"),
    });
    const isOneField = args.options.field !== undefined;
    if (Object.keys(change).length !== (isOneField ? 0 : 1))
      throw new UsageError(
        "dlq edit needs --payload (or --body, if the body has no readable envelope), or else --field with --value.",
      );
    if (isOneField) return editField(ask, idOf(args), args);
    return asked(ask("editDeadLetter", { id: idOf(args), ...change }), shownLetter);
  },
  "dry-run": (ask, args) =>
    asked(
      ask("replayDeadLetter", {
        id: idOf(args),
        dryRun: true,
        ...replayOptions(args),
      }),
      shownDryRun,
    ),
  replay: (ask, args) =>
    step(ask, args, { verb: "replay", options: replayOptions(args) }, bulk),
  discard: (ask, args) => {
    const reason = stringOption(args, "reason");
    if (reason === undefined) throw new UsageError('dlq discard needs --reason "why".');
    return step(ask, args, { verb: "discard", options: { reason } }, bulk);
  },
  restore: (ask, args) => step(ask, args, { verb: "restore", options: {} }, bulk),
  audit: (ask, args) => {
    const which =
      args.id === undefined
        ? defined({ consumer: stringOption(args, "consumer") })
        : { deadLetterId: idOf(args) };
    return asked(ask("audit", { ...which, ...pagingOf(args) }), shownAudit);
  },
  ...bulk?.verbs,
});

const WITHOUT_ID = ["list", "groups"];

async function idsAfter(
  [verb = "", ...more]: readonly string[],
  ask: Ask,
  bulk?: BulkCommands,
): Promise<string[]> {
  if (more.length > 0 || WITHOUT_ID.includes(verb)) return [];
  if (bulk && Object.hasOwn(bulk.verbs, verb)) return bulk.ids(ask);
  const { items }: { items: { id: string }[] } = await ask("listDeadLetters", {
    limit: 100,
  });
  return items.map(({ id }) => id);
}

export const dlqWith = (bulk?: BulkCommands): CommandDef => ({
  command: "dlq <verb> [id]",
  description: `Dead letters. Verbs: ${Object.keys(verbsWith(bulk)).join(", ")}.${bulk ? ` ${bulk.description}` : ""}`,
  example: "dlq list --consumer search --status open",
  options: [
    { option: "--consumer <service>", description: "Only of this consumer" },
    { option: "--event-type <type>", description: "Only of this event type" },
    {
      option: "--fingerprint <text>",
      description: "Only this cause (see dlq groups; in quotes)",
    },
    {
      option: "--status <status>",
      description: "open, replaying, resolved or discarded",
    },
    { option: "--limit <n>", description: "Maximum number" },
    { option: "--cursor <cursor>", description: "Cursor of the page" },
    { option: "--field <path>", description: "edit: one field, such as items.0.sku" },
    { option: "--value <text>", description: "edit: its new text" },
    { option: "--json-value <json>", description: "edit: its new number, or other JSON" },
    {
      option: "--payload <json>",
      description: "edit: the complete new payload",
    },
    {
      option: "--body <json>",
      description: "edit: the complete event, if the body has no readable envelope",
    },
    { option: "--reason <text>", description: "discard: why" },
    ...(bulk?.options ?? []),
    { option: "--new-event-id", description: "replay: use a new event id" },
    {
      option: "--force",
      description:
        "replay: even if it is older than the inbox, or the previous replay was lost",
    },
  ],
  words: (before, ask) =>
    before.length === 0 ? Object.keys(verbsWith(bulk)) : idsAfter(before, ask, bulk),
  async run(ask, args) {
    return verbOf(verbsWith(bulk), "dlq", args)(ask, args);
  },
});
