/** Tests the operators' commands by typing them into a real REPL. */

import { readFileSync } from "node:fs";
import { userInfo } from "node:os";
import { describe, expect, it } from "@jest/globals";
import { waitFor } from "#harness/waits";
import { COLUMNS, setUpRepl, widest } from "../../support/fixtures/repl.ts";

const { known, type, paste, tab, json } = await setUpRepl();
/**
 * Matches a complete id. Tab completion lists several ids, whose first digits are equal only if they were created
 * within the same minute.
 */
const WHOLE_ID = /0[0-9a-f]{7}-[0-9a-f-]{27}/;

describe("REPL commands", () => {
  it.each([
    ["outbox", /service +pending/],
    ["outbox failed", /All events can be published\./],
    ["outbox republish --from 2h --to 1h", /^No events were published in this period\./],
    ["relay", /state +holder/],
    ["monitor", /^lab +0 +0 +2 +\d+ (s|min) /m],
    ["monitor lab", /^thing\.made +\d+ +2 /m],
    ["metrics", /^`monitor` shows[\s\S]*\/metrics/],
    ["queues", /`monitor` counts the open ones\.$/],
    ["queues", /lab\.retry\.8s/],
    ["queues lab --busy", /^Nothing\.$/],
    ["dlq list", /id +status/],
    ["dlq groups", /lab\|LAB_BROKEN\|thing\.made/],
    ["dlq audit", /archived +system:lab/],
    [
      "user admin@example.com",
      /admin@example\.com, verified[\s\S]*as +building +unit[\s\S]*admin/,
    ],
    [
      "user nobody@example.com",
      /There is no account with the address nobody@example\.com/,
    ],
    ["user nobody", /nobody is not an e-mail address/],
    ["user admin@example.com --new-email admin@example.com", /already your address/],
    ["retention", /what +days +by +documents/],
    [
      "retention --setting OUTBOX_RETENTION_DAYS --days 3",
      /would expire\n[- ]+\n.*published events +7 /,
    ],
    ["deliveries failed", /^No delivery has failed for good\./],
    ["deliveries retry 1", /needs the id and --channel/],
    ["pauses", /^Nothing has been paused\.$/],
    ["pause lap --reason So", /lap is no consumer/],
    ["event-types thing.*", /thing\.made +\d+ +things +analytics annex lab/],
    ["saga", /^No saga is stuck\.$/],
    ["jobs", /^(Nothing\.|service +kind +later)/],
    ["jobs waiting --kind none", /^No such job of the kind none is waiting\./],
    ["jobs audit", /^No steps\./],
    ["request nothing", /^No event has the request id nothing\./],
    ["saga nothing", /No booking, job or house fee has the id nothing\./],
    ["saga resume 1", /needs an id, as `saga` shows it, and --reason/],
    [
      "saga compensate 1 --reason 'So.'",
      /\(NOT_FOUND\): The booking, job or house fee was not found\./,
    ],
    ["health", /dead letters +look +2 open of 2 causes/],
  ])("`%s` prints the expected output within 100 columns", async (line, expected) => {
    const text = await type(line);
    expect(text).toMatch(expected);
    expect(widest(text)).toBeLessThanOrEqual(COLUMNS);
  });

  it("`actions` names the parameters, and `$node.actions` still returns their schema", async () => {
    const table = await type("actions -f iam.login");
    expect(table).toMatch(/iam\.login .*email, password/);
    expect(table).not.toContain("additionalProperties");
    expect(await type("call $node.actions")).toContain("additionalProperties");
  });

  it("`as` makes `call` act as a user, unless the call has its own actor", async () => {
    const anonymous = "Choose one with `as <e-mail address>`";
    expect(await type("call iam.listUsers")).toContain(anonymous);
    expect(await type("as nobody@example.com")).toContain("There is no account");
    expect(await type("as admin@example.com")).toMatch(
      /^Calls act as .*admin@example\.com/,
    );
    expect(await type("call iam.listUsers")).toMatch(
      /Response:[\s\S]*admin@example\.com/,
    );
    const meta = '{"actor":{"userId":"x","roles":[],"memberships":[]}}';
    expect(await type(`call iam.listUsers {} '${meta}'`)).toContain(
      "Your role does not allow this.",
    );
    expect(await type("as")).toBe("Calls are anonymous.");
    expect(await type("call iam.listUsers")).toContain(anonymous);
  });

  it("Moleculer's commands for events point to the events of the outbox", async () => {
    expect(await type("events")).toContain("`event-types` lists");
    expect(await type("emit thing.made")).toContain("No consumer gets this");
    expect(await type("listener add thing.made")).toContain("This listener gets nothing");
    expect(await type("emit cache.cleared")).not.toContain("No consumer gets this");
  });

  it("`dlq show` prints a dead letter within 100 columns, with its full id", async () => {
    const text = await type(`dlq show ${known.id}`);
    expect(text).toContain(known.id);
    expect(text).toMatch(/failed +LAB_BROKEN: no/);
    expect(text).toMatch(/legal +edit, replay, discard/);
    expect(widest(text)).toBeLessThanOrEqual(COLUMNS);
  });

  it("pasted commands run one after the other", async () => {
    expect(await paste(["user admin@example.com", "user nobody"])).toMatch(
      /admin@example\.com, verified[\s\S]*nobody is not an e-mail address/,
    );
  });

  it.each([
    ["relay one two three", "too many arguments"],
    ["outbox republish --from", "argument missing"],
  ])("`%s` prints a usage error without a stack trace", async (line, mistake) => {
    const output = await type(line);
    expect(output).toContain(mistake);
    expect(output).not.toMatch(/CommanderError|node_modules/);
  });

  it("`dlq list` applies its filter options", async () => {
    const { items } = await json(
      "dlq list --consumer lab --event-type thing.made --fingerprint 'lab|LAB_BROKEN|thing.made' --limit 5",
    );
    expect(items.map((item: { id: string }) => item.id)).toEqual([known.id]);
    expect(await type("dlq list --status discarded")).toBe("No dead letters.");
  });

  it("the dry run of a bulk replay counts the rejected dead letters by reason", async () => {
    const text = await type("dlq replay --consumer lab --confirm 2 --dry-run");
    expect(text).toMatch(/so far +1 of 2 would be sent again, 1 refused, 0 left/);
    expect(text).toMatch(
      /Refused, for example because\n1 +DEAD_LETTER_NOT_REPLAYABLE +\S/,
    );
  });

  it("an operator can discard, restore, dry-run, edit and replay a dead letter, and the audit records the operator's name", async () => {
    expect(await type(`dlq discard ${known.second}`)).toContain("needs --reason");
    expect(await type(`dlq discard ${known.second} --reason 'by mistake'`)).toMatch(
      /status +discarded \(by mistake\)/,
    );
    expect(await type(`dlq restore ${known.second}`)).toMatch(/status +open/);
    expect(await type(`dlq dry-run ${known.second}`)).toMatch(
      /allowed +no, DEAD_LETTER_NOT_REPLAYABLE/,
    );
    expect(await type(`dlq edit ${known.second} --payload '{"size":3}'`)).toMatch(
      /contract +fits/,
    );
    expect(await type(`dlq dry-run ${known.second}`)).toMatch(/allowed +yes/);
    expect(await type(`dlq replay ${known.second}`)).toMatch(
      /status +(replaying|resolved)/,
    );
    await waitFor(
      async () => (await json(`dlq show ${known.second}`)).status === "resolved",
      {
        message: "the replay's success",
      },
    );
    const { items } = await json(`dlq audit ${known.second}`);
    const operator = `operator:${userInfo().username}`;
    expect(
      items.map(({ step, actorId }: { step: string; actorId: string }) => [
        step,
        actorId,
      ]),
    ).toEqual([
      ["resolved", "system:lab"],
      ["replayed", operator],
      ["edited", operator],
      ["restored", operator],
      ["discarded", operator],
      ["archived", "system:lab"],
    ]);
  });

  it("a bulk replay first shows the count, and runs only when that number is confirmed", async () => {
    expect(await type("dlq replay")).toContain("needs an id, or a filter");
    const counted = await type("dlq replay --consumer lab --event-type thing.made");
    expect(counted).toMatch(
      /^This would send again 1 dead letter: lab 1\.\nTo do it:\ndlq replay --consumer lab/,
    );
    const line = counted.split("\n").at(-1) as string;
    expect(await type(line.replace(/--confirm 1$/, "--confirm 2"))).toMatch(
      /--confirm says 2\. This would send again 1/,
    );
    expect(await type(`${line} --dry-run`)).toMatch(
      /so far +1 of 1 would be sent again, 0 refused, 0 left/,
    );
    const done = await type(line);
    expect(done).toMatch(/status +done/);
    expect(done).toMatch(/so far +1 of 1 sent again, 0 refused, 0 left/);
    const [, id = ""] = /^id +(\S+)/.exec(done) ?? [];
    expect(await type("dlq bulk")).toMatch(new RegExp(`${id} +replay +done`));
    expect(await type(`dlq letters ${id} --outcome done`)).toMatch(
      new RegExp(`${known.id} +done`),
    );
    expect(await type(`dlq stop ${id}`)).toMatch(/BULK_STATE.*already ended/);
    expect(await type("dlq discard --consumer lab")).toContain("needs --reason");
    expect(await type("dlq restore --consumer lab")).toBe("No dead letter matches.");
  });

  it("`outbox republish --dry-run` counts the events that would be resent", async () => {
    // The rows come from the replays of earlier tests.
    const text = await waitFor(
      async () => {
        const output = await type("outbox republish --from 1h --dry-run");
        return /^lab +[1-9]\d* +0$/m.test(output) ? output : undefined;
      },
      { message: "a row that was published" },
    );
    expect(text).toMatch(/^service +found +sent again$/m);
    const { items } = await json(
      "outbox republish --from 1h --event-type no.such --service lab",
    );
    expect(items).toEqual([{ service: "lab", found: 0, republished: 0 }]);
  });

  it("the command `event` prints an event's history", async () => {
    // Waits, because the replay from an earlier test may still be in progress.
    const text = await waitFor(
      async () => {
        const output = await type(`event ${known.eventId}`);
        return /lab +\w+ +\d{4}-/.test(output) ? output : undefined;
      },
      { message: "the lab's handling in the event history" },
    );
    expect(text).toContain(known.eventId);
    expect(text).toMatch(/archived +system:lab/);
    expect(widest(text)).toBeLessThanOrEqual(COLUMNS);
  });

  it.each([
    [
      "dlq show lab:0198c0de-0000-7000-8000-00000000dead",
      /Error \(DEAD_LETTER_NOT_FOUND\): The dead letter lab:\S+ was not found\./,
    ],
    [
      "outbox publish",
      /outbox has no verb publish; it has republish, failed, retry, discard/,
    ],
    ["outbox republish", /needs --from/],
    ["outbox retry", /needs the row's id and --service/],
    ["outbox discard 0 --service lab", /needs --reason/],
    [
      "outbox republish --from yesterday",
      /--from must be a time such as .* not yesterday/,
    ],
    ["outbox republish --from 1h --to 2h", /INVALID_INPUT.*from must be before to/s],
    [
      "outbox republish --from 1h --service nobody",
      /A service with an outbox named nobody was not found/,
    ],
    [
      "dlq show rubbish",
      /rubbish is not the id of a dead letter: it looks like consumer:eventId/,
    ],
    ["dlq show", /needs the id/],
    ["dlq edit lab:1 --payload {", /--payload must be a JSON object/],
    ["dlq list --limit many", /--limit must be a whole number, not many/],
    [
      "dlq list --status odd",
      /INVALID_INPUT.*\/status must be one of open, replaying, resolved, discarded/s,
    ],
    ["dlq list --consumer nobody", /A consumer named nobody was not found/],
    ["event rubbish", /rubbish is not an event id/],
  ])("`%s` prints a clear error without a stack trace", async (line, expected) => {
    const text = await type(line);
    expect(text).toMatch(expected);
    expect(text).not.toMatch(/\n\s+at /);
  });

  it.each([
    ["du", /dlq|dump/],
    ["dlq re", /replay\s+restore/],
    ["dlq bulk 0", WHOLE_ID],
    ["dlq list --st", /--status/],
    ["dlq show lab", /lab:[0-9a-f-]{36}/],
    ["queues l", /\$ queues lab/],
    ["outbox rep", /outbox republish/],
    ["event 0", WHOLE_ID],
    ["call ops.q", /ops\.queues/],
  ])("Tab completes `%s`", async (line, expected) => {
    await tab(line, expected);
    await waitFor(async () => (await type("")) === "", { message: "an empty line" });
  });

  it.each(["outbox", "relay", "queues", "dlq", "event", "health", "user"])(
    "`%s --help` shows an example and the --json option",
    async (name) => {
      const text = await type(`${name} --help`);
      expect(text.replace(/\s+/g, " ")).toMatch(new RegExp(`For example: ${name}`));
      expect(text).toContain("--json");
    },
  );
});

describe("the commands in docs/operators/operations.md", () => {
  const runbook = readFileSync(
    new URL("../../../docs/operators/operations.md", import.meta.url),
    "utf8",
  );
  const findInRunbook = (pattern: RegExp) => [...new Set(runbook.match(pattern))];
  /** The commands that follow "REPL:" in the runbook's **Check** steps. They only read, so the test can run them. */
  const checks = findInRunbook(/(?<=(?<!the )REPL:\s+`)[^`]+/g);
  const names = [...checks.map((line) => line.split(" ")[0]), "user"].join("|");
  const lines = findInRunbook(new RegExp(`(?<=\`)(${names})( [^\`]+)?(?=\`)`, "g"));

  it.each(checks)("the check command `%s` runs without an error", async (line) => {
    expect(await type(line)).not.toMatch(/^$|(^|\n)\W*(error|unknown)/i);
  });

  const others = lines.filter((line) => !checks.includes(line));
  it.each(others)(
    "the documented command `%s` exists, with its subcommand and options",
    async (line) => {
      const [name, ...words] = line.replace(/'[^']*'/g, "").split(" ");
      const help = await type(`${name} --help`);
      expect(help).toMatch(new RegExp(`Usage:.* ${name} `));
      const named = words.filter((word) => /^[a-z-]+$/.test(word));
      expect(help.split(/[^a-z-]+/)).toEqual(expect.arrayContaining(named));
    },
  );
});
