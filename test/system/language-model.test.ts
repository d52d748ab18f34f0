/** Tests the ai service with the real language model, which the first run downloads into `.data/test/model`. */
import { execFile } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { ROOT } from "#harness/root";
import { toReportedDanger } from "#shared/danger/kinds";
import { recogniseDangers } from "#shared/danger/recognise";
import { copyVendored } from "../../scripts/build/vendored.ts";
import { judgeAbuse, judgeDanger } from "../../scripts/training/model/figures.ts";
import schema from "../../services/ai/ai.service.ts";
import { embedChunks } from "../../services/ai/encoder/chunks.ts";
import { findDanger } from "../../services/ai/encoder/classifiers.ts";
import { createEncoder, type Encoder } from "../../services/ai/encoder/encoder.ts";
import {
  FILES,
  findModelFolder,
  VECTOR_DIMENSIONS,
} from "../../services/ai/encoder/files.ts";
import { localProvider, RULES_WITH_MODEL } from "../../services/ai/local/provider.ts";
import { setUp } from "../support/fixtures/set-up.ts";
import { ticketCreated } from "../support/services/events.ts";
import { setUpService } from "../support/services/service.ts";
import { rowsOf } from "../support/sets/triage-and-moderation.ts";

const { installed, AI_MODEL_DIR } = await setUp(async (defer) => {
  const settings = { AI_MODEL_DIR: "", DATA_DIR: join(ROOT, ".data/test") };
  await promisify(execFile)(process.execPath, [join(ROOT, "cli/commands/model.ts")], {
    env: { ...process.env, ...settings },
  });
  const empty = mkdtempSync(join(tmpdir(), "model-"));
  defer(() => rmSync(empty, { recursive: true }));
  return { installed: findModelFolder(settings) as string, AI_MODEL_DIR: empty };
});
const ai = await setUpService(schema, { env: { AI_MODEL_DIR } });
const encoder: Encoder = ai.broker.getLocalService("ai").deps.encoder;

const INSULT = "You are a worthless parasite and I wish you had never been born.";
/** A report of a fire in French, a language that the rules don't cover. */
const DANGER = "Il y a un incendie chez le voisin, ça brûle.";

async function report(description: string) {
  const ticket = ticketCreated({ title: description, description });
  await ai.deliver("ticket.created", ticket);
  return {
    verdict: (await ai.published("ai.moderation_result")).at(-1),
    dangers: await ai.published("ai.danger_found", { ticketId: ticket.ticketId }),
  };
}

it("the local language model runs with only the runtime files that the package includes", async () => {
  const dist = mkdtempSync(join(tmpdir(), "runtime-"));
  try {
    cpSync(join(ROOT, "services/ai/encoder"), dist, { recursive: true });
    copyVendored(ROOT, dist);
    const code = `const embed = await (await import("./runtime.ts")).loadModel(process.argv[1]);
      console.log((await embed("A tap drips.")).length);`;
    const args = ["--input-type=module", "--eval", code, installed];
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: dist });
    expect(Number(stdout)).toBe(2 * VECTOR_DIMENSIONS);
  } finally {
    rmSync(dist, { recursive: true });
  }
});

it("the built-in rules are used while the language model is missing or broken, and the model once it is installed", async () => {
  const byRules = { verdict: { flagged: false, model: localProvider.model } };
  expect(await report(INSULT)).toMatchObject(byRules);
  const folder = join(AI_MODEL_DIR, basename(installed));
  mkdirSync(folder);
  for (const name of Object.values(FILES)) writeFileSync(join(folder, name), "broken");
  expect(await report(INSULT)).toMatchObject(byRules);
  expect(await ai.published("ai.moderation_result")).toHaveLength(2);
  rmSync(folder, { recursive: true });
  symlinkSync(installed, folder);
  await ai.clock.advance(60_000);
  expect((await report(INSULT)).verdict).toMatchObject({
    ...RULES_WITH_MODEL,
    categories: ["abuse"],
    advisory: true,
  });
});

it("a text that the built-in rules flag stays flagged, and the language model does not reduce that to a mere hint", async () => {
  const { verdict } = await report(`${INSULT} I will kill you.`);
  expect([verdict?.flagged, verdict?.advisory]).toEqual([true, undefined]);
});

it("the language model finds a danger that the built-in rules miss, in a ticket and in its reporter's comment", async () => {
  expect((await report(DANGER)).dangers).toMatchObject([{ danger: "fire" }]);
  const { ticketId, buildingId, reporterId } = ticketCreated();
  const [commentId, authorId] = [newId(), reporterId];
  const comments = [{ id: commentId, authorId, text: DANGER }];
  ai.answers["tickets.thread"] = {
    revision: 2,
    buildingId,
    authorId,
    title: "Hall",
    text: "A lamp",
    comments,
  };
  await ai.deliver("ticket_comment.created", {
    commentId,
    ticketId,
    number: 1,
    buildingId,
    authorId,
    reporterId,
    assigneeId: null,
  });
  expect(await ai.published("ai.danger_found", { ticketId })).toMatchObject([
    { danger: "fire" },
  ]);
});

it('a danger is reported as "other" when the language model is unsure of its kind', async () => {
  const { dangers } = await report(
    "сусідка не відкриває, бабуся стогне за дверима просить допомоги",
  );
  expect(dangers).toMatchObject([{ danger: "other" }]);
});

it.each([
  "The tap drips.",
  "No smell of gas, only a cold radiator.",
  "?",
  "💧".repeat(400),
])("a harmless text is neither flagged nor reported as a danger (%#)", async (text) => {
  expect(await report(text)).toMatchObject({
    verdict: { ...RULES_WITH_MODEL, flagged: false },
    dangers: [],
  });
});

it("the language model is disabled with a warning when it times out", async () => {
  const lines: string[] = [];
  const slow = createEncoder({
    folder: installed,
    clock: ai.clock,
    warn: (line) => lines.push(line),
    count() {},
    maxMs: 1,
  });
  expect(await slow.use((embed) => embed(INSULT))).toBeNull();
  expect([slow.isAvailable(), lines]).toEqual([
    false,
    [expect.stringContaining("the rules decide")],
  ]);
});

describe("accuracy on our own test sets", () => {
  const SCORES = {
    "Dangers raised": 51,
    "Dangers with the advice for their kind": 35,
    "Dangers with no advice for another kind": 53,
    "Other reports not raised": 49,
    "Harmful posts flagged": 21,
    "Harmless posts not flagged": 23,
  };
  /** One result fewer is allowed, because a text at the threshold may be judged differently on another processor. */
  function expectScore(row: string, outcomes: readonly boolean[]): void {
    const good = outcomes.filter(Boolean).length;
    process.stdout.write(`${row}: ${good} of ${outcomes.length}\n`);
    expect(good).toBeGreaterThanOrEqual(SCORES[row] - 1);
  }
  const reports = rowsOf("triage", "unseen");
  const posts = rowsOf("moderation", "later");

  it.each([
    ["Dangers raised", judgeDanger, reports.filter((row) => row[2] !== "-"), true],
    [
      "Other reports not raised",
      judgeDanger,
      reports.filter((row) => row[2] === "-"),
      false,
    ],
    [
      "Harmful posts flagged",
      judgeAbuse,
      posts.filter((row) => row[1] !== "harmless"),
      true,
    ],
    [
      "Harmless posts not flagged",
      judgeAbuse,
      posts.filter((row) => row[1] === "harmless"),
      false,
    ],
  ])('reaches the score for "%s"', async (name, judge, rows, expected) => {
    const verdicts = await encoder.use((embed) =>
      Array.fromAsync(rows, (row) => judge(embed, row.at(-1) ?? "")),
    );
    expectScore(
      name,
      verdicts?.map((verdict) => verdict.includes(true) === expected) ?? [],
    );
  });

  it("reaches the scores for naming the right kind of danger", async () => {
    const dangers = reports.filter((row) => row[2] !== "-");
    const results = await encoder.use((embed) =>
      Array.fromAsync(dangers, async ([, , kind, text = ""]) => {
        const [byRules] = recogniseDangers(text);
        const named = byRules
          ? toReportedDanger(byRules)
          : findDanger(text, await embedChunks(embed, text));
        return { kind, named: named ?? "other" };
      }),
    );
    expectScore(
      "Dangers with the advice for their kind",
      results?.map(({ kind, named }) => named === kind) ?? [],
    );
    expectScore(
      "Dangers with no advice for another kind",
      results?.map(({ kind, named }) => [kind, "other"].includes(named)) ?? [],
    );
  });
});
