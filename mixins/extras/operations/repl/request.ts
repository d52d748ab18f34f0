/** The REPL command `request <id>`. It draws the events that one request has caused as a tree. */
import type { RequestHistory } from "../events.ts";
import { type CommandDef, omitUndefined, readTimeOption, toOutput } from "./command.ts";
import { formatTime, formatUnavailable, terminalWidth } from "./table.ts";

type Event = RequestHistory["items"][number];

/** Beyond this depth, an event's last effect is not indented further, so that a long chain stays readable. */
const MAX_DEPTH = 6;

export const request: CommandDef = {
  command: "request <id>",
  description:
    "All events that one request has caused, as a tree, with their outcome in each consumer. `event` shows an event's request id.",
  example: "request req-7 --from 3d",
  options: [
    {
      option: "--from <moment>",
      description:
        "Search since then (2026-11-27T10:00:00Z, or 90m, 2h, 3d ago); default: the newest 100,000 events of each outbox",
    },
    { option: "--to <moment>", description: "Search before this time; default: now" },
  ],
  run(ask, args) {
    const now = Date.now();
    const period = omitUndefined({
      from: readTimeOption(args, "from", now),
      to: readTimeOption(args, "to", now),
    });
    return toOutput(
      ask("showRequest", { requestId: String(args.id), ...period }),
      formatRequest,
    );
  },
};

function formatRequest(history: RequestHistory): string {
  const { requestId, items, from, to, truncated, unavailable } = history;
  const lines = [
    ...(items.length > 0
      ? drawTree(items)
      : [`No event has the request id ${requestId}.`]),
    "",
    `Searched from ${from ? formatTime(from) : "the oldest event in the outboxes"} to ${to ? formatTime(to) : "now"}.`,
    ...(from ? ["For older events, give an earlier --from, such as --from 7d."] : []),
    ...(truncated
      ? [`These are the first ${items.length} events. For more, give a later --from.`]
      : []),
  ];
  return lines.join("\n") + formatUnavailable(unavailable);
}

/** Draws each event below the event whose handler has published it. An event whose cause was not found is a root. */
function drawTree(events: readonly Event[]): string[] {
  // The handler of a dead letter that was replayed under a new id names that id as the cause.
  const eventsById = new Map(
    events.flatMap((event) =>
      [event.eventId, ...event.consumers.flatMap(({ replayedAs }) => replayedAs)].map(
        (id) => [id, event],
      ),
    ),
  );
  const children = Map.groupBy(events, ({ causationId }) =>
    eventsById.get(causationId ?? ""),
  );
  const draw = (
    event: Event,
    branch: string,
    indent: string,
    depth: number,
  ): string[] => {
    const effects = children.get(event) ?? [];
    const detailIndent = indent + (effects.length > 0 ? "│ " : "  ");
    return [
      `${branch}${event.eventType} from ${event.producer ?? "-"}, ${formatTime(event.timestamp)}`,
      ...wrapItems(listDetails(event, depth === 0), detailIndent),
      ...effects.flatMap((effect, index) => {
        const isLast = index === effects.length - 1;
        const lastIndent = depth < MAX_DEPTH ? "   " : "";
        return draw(
          effect,
          indent + (isLast ? "└─ " : "├─ "),
          indent + (isLast ? lastIndent : "│  "),
          depth + 1,
        );
      }),
    ];
  };
  return (children.get(undefined) ?? []).flatMap((root) => draw(root, "", "", 0));
}

const listDetails = (
  { eventId, causationId, published, consumers }: Event,
  isRoot: boolean,
): string[] => [
  eventId,
  ...(isRoot && causationId ? [`caused by ${causationId}`] : []),
  ...(published.state === "published" ? [] : [`not published: ${published.state}`]),
  ...consumers.map(({ service, state, code, isCompensated }) => {
    const remarks = [code, isCompensated && "compensated"].filter(Boolean).join(", ");
    return `${service}: ${state}${remarks && ` (${remarks})`}`;
  }),
];

/** Puts as many items on each line as fit the terminal, and never splits one. */
function wrapItems(items: readonly string[], indent: string): string[] {
  const lines: string[] = [];
  for (const item of items) {
    const longerLine = `${lines.at(-1)}  ${item}`;
    if (lines.length > 0 && longerLine.length <= terminalWidth())
      lines[lines.length - 1] = longerLine;
    else lines.push(indent + item);
  }
  return lines;
}
