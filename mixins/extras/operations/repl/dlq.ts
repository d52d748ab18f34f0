/** The REPL command `dlq <verb> [id]`, which lists, shows and changes dead letters. */
import { getField } from "../../../base/util/values/get-field.ts";
import { parseConsumer } from "../../../dead-letters/dead-letter.ts";
import {
  type Arguments,
  type Ask,
  type CommandDef,
  jsonOption,
  type Output,
  omitUndefined,
  readPagingOptions,
  selectVerb,
  stringOption,
  toOutput,
  UsageError,
} from "./command.ts";
import {
  formatAudit,
  formatDeadLetter,
  formatDryRun,
  formatGroups,
  formatList,
} from "./dlq-views.ts";
import { editField } from "./edit-field.ts";

type VerbHandler = (ask: Ask, args: Arguments) => Promise<Output>;

/** A request to replay, discard or restore all dead letters that match a filter. */
export interface Many {
  verb: "replay" | "discard" | "restore";
  filter: Record<string, string | undefined>;
  /** The command's other options, such as `reason` or `force`. */
  options: object;
}

/**
 * The parts of the command `dlq` that start and control bulk operations. They are optional, because they need a service
 * that runs such operations.
 */
export interface BulkCommands {
  /** Handles `dlq replay`, `dlq discard` and `dlq restore` if the operator has given no id. */
  start(ask: Ask, args: Arguments, request: Many): Promise<Output>;
  verbs: Record<string, VerbHandler>;
  /** Returns the ids of the bulk operations, for tab completion after one of `verbs`. */
  ids(ask: Ask): Promise<string[]>;
  description: string;
  options: NonNullable<CommandDef["options"]>;
}

const readFilter = (args: Arguments) =>
  omitUndefined({
    consumer: stringOption(args, "consumer"),
    eventType: stringOption(args, "eventType"),
    fingerprint: stringOption(args, "fingerprint"),
    status: stringOption(args, "status"),
  });
const readReplayOptions = ({ options }: Arguments) => ({
  ...(options.newEventId === true && { newEventId: true }),
  ...(options.force === true && { force: true }),
});
function readId({ id, verb }: Arguments): string {
  if (typeof id !== "string" || id === "")
    throw new UsageError(
      `dlq ${String(verb)} needs the id of a dead letter; \`dlq list\` shows them.`,
    );
  if (parseConsumer(id) === undefined)
    throw new UsageError(
      `${id} is not the id of a dead letter: it looks like consumer:eventId.`,
    );
  return id;
}

function changeOneOrMany(
  ask: Ask,
  args: Arguments,
  { verb, options }: Omit<Many, "filter">,
  bulk?: BulkCommands,
): Promise<Output> {
  if (bulk && args.id === undefined)
    return bulk.start(ask, args, { verb, filter: readFilter(args), options });
  const id = readId(args);
  if (args.options.dryRun === true)
    throw new UsageError(
      `--dry-run needs a filter. For one replay, use \`dlq dry-run ${id}\`.`,
    );
  const request = ask(`${verb}DeadLetter`, { id, ...options });
  return toOutput(request, formatDeadLetter).catch((error: unknown) => {
    if (getField(error, "code") !== "DEAD_LETTER_COMPENSATED") throw error;
    const flags = args.options.newEventId ? "--new-event-id --force" : "--force";
    const question = String(getField(error, "message"));
    return {
      data: {
        id,
        allowed: false,
        refusal: { code: "DEAD_LETTER_COMPENSATED", message: question },
      },
      text: `Nothing was replayed. ${question}\nTo do it:\ndlq replay ${id} ${flags}`,
    };
  });
}

const createVerbs = (bulk?: BulkCommands): Record<string, VerbHandler> => ({
  list: (ask, args) =>
    toOutput(
      ask("listDeadLetters", { ...readFilter(args), ...readPagingOptions(args) }),
      formatList,
    ),
  groups: (ask, args) =>
    toOutput(ask("groupDeadLetters", readFilter(args)), formatGroups),
  show: (ask, args) =>
    toOutput(ask("showDeadLetter", { id: readId(args) }), formatDeadLetter),
  edit: (ask, args) => {
    const change = omitUndefined({
      payload: jsonOption(args, "payload"),
      body: jsonOption(args, "body"),
    });
    const isOneField = args.options.field !== undefined;
    if (Object.keys(change).length !== (isOneField ? 0 : 1))
      throw new UsageError(
        "dlq edit needs --payload (or --body, if the body has no readable envelope), or else --field with --value.",
      );
    if (isOneField) return editField(ask, readId(args), args);
    return toOutput(
      ask("editDeadLetter", { id: readId(args), ...change }),
      formatDeadLetter,
    );
  },
  "dry-run": (ask, args) =>
    toOutput(
      ask("replayDeadLetter", {
        id: readId(args),
        dryRun: true,
        ...readReplayOptions(args),
      }),
      formatDryRun,
    ),
  replay: (ask, args) =>
    changeOneOrMany(
      ask,
      args,
      { verb: "replay", options: readReplayOptions(args) },
      bulk,
    ),
  discard: (ask, args) => {
    const reason = stringOption(args, "reason");
    if (reason === undefined) throw new UsageError('dlq discard needs --reason "why".');
    return changeOneOrMany(ask, args, { verb: "discard", options: { reason } }, bulk);
  },
  restore: (ask, args) =>
    changeOneOrMany(ask, args, { verb: "restore", options: {} }, bulk),
  audit: (ask, args) => {
    const filter =
      args.id === undefined
        ? omitUndefined({ consumer: stringOption(args, "consumer") })
        : { deadLetterId: readId(args) };
    return toOutput(ask("audit", { ...filter, ...readPagingOptions(args) }), formatAudit);
  },
  ...bulk?.verbs,
});

const VERBS_WITHOUT_ID = ["list", "groups"];

async function completeIds(
  [verb = "", ...laterWords]: readonly string[],
  ask: Ask,
  bulk?: BulkCommands,
): Promise<string[]> {
  if (laterWords.length > 0 || VERBS_WITHOUT_ID.includes(verb)) return [];
  if (bulk && Object.hasOwn(bulk.verbs, verb)) return bulk.ids(ask);
  const { items }: { items: { id: string }[] } = await ask("listDeadLetters", {
    limit: 100,
  });
  return items.map(({ id }) => id);
}

export const createDlqCommand = (bulk?: BulkCommands): CommandDef => ({
  command: "dlq <verb> [id]",
  description: `Dead letters. Verbs: ${Object.keys(createVerbs(bulk)).join(", ")}.${bulk ? ` ${bulk.description}` : ""}`,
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
        "replay: even if it was compensated, is older than the inbox, or the previous replay was lost",
    },
  ],
  words: (before, ask) =>
    before.length === 0 ? Object.keys(createVerbs(bulk)) : completeIds(before, ask, bulk),
  async run(ask, args) {
    return selectVerb(createVerbs(bulk), "dlq", args)(ask, args);
  },
});
