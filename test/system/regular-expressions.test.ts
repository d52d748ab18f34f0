/**
 * Tests that no input can make a regular expression slow. `recheck` searches for input that takes more than linear
 * time.
 */
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "@jest/globals";
import { check } from "recheck";
import { contracts } from "../../services/contracts.ts";
import {
  type Expression,
  findLiterals,
  findLiteralsInFiles,
  findSchemaPatterns,
  PRODUCT_FILES,
} from "../support/regular-expressions.ts";

const { raw } = String;
/** The expressions that are not checked, grouped by the reason. Each entry is the beginning of an expression's source. */
const EXEMPTIONS: Record<string, string[]> = {
  "sees only settings": [raw`\/+$`, raw`^(amqps?:\/\/)([^/?#]*)`, raw`^(mailto:\S+@\S+|`],
  "sees only the errors of our own servers": [
    "inequivalent arg '",
    "ECONNRESET|socket closed|",
  ],
  "sees only word lists in the source": [raw`\s*[|\n]\s*`],
  "is linear, with up to 64 steps a character, which recheck takes for a polynomial": [
    raw`[\p{L}\p{N}._%+-]{1,64}`,
    raw`(?<=[^\n]{50}[\p{L},])`,
    raw`https?:\/\/[^\s)\]}>"']+|www`,
  ],
  "is a single character, in the syntax of the v flag, which recheck can't read": [
    raw`[[\p{M}&&`,
    raw`^[[\p{L}\p{M}\p{Nl}]&&`,
    raw`[\-‐‑﹣－]|\p{Zs}`,
  ],
  "has the v flag too; each repetition is followed only by optional parts, so it never goes back":
    ["(?<run>"],
};
const exemptPrefixes = Object.values(EXEMPTIONS).flat();

/** Steps are counted instead of time, so that the verdict is the same on every machine. */
const STEPS_ONLY = {
  timeout: null,
  attackTimeout: null,
  incubationTimeout: null,
  seedingTimeout: null,
  // Larger automata are fuzzed instead, because the exact analysis would take many seconds.
  maxNFASize: 5_000,
};

async function findSlowExpressions(
  expressions: readonly Expression[],
): Promise<string[]> {
  const faults: string[] = [];
  const byText = new Map(
    expressions.map((expression) => [
      `/${expression.source}/${expression.flags}`,
      expression,
    ]),
  );
  for (const [text, { source, flags, place }] of byText) {
    const verdict = await check(source, flags, STEPS_ONLY);
    if (verdict.status === "vulnerable")
      faults.push(
        `${place}: ${text} is ${verdict.complexity.summary} for ${verdict.attack.pattern}`,
      );
    if (verdict.status === "unknown")
      faults.push(`${place}: ${text} can't be checked: ${verdict.error.kind}`);
  }
  return faults;
}

describe("the product's regular expressions", () => {
  const printer = new URL("../support/print-built-expressions.ts", import.meta.url);
  const built: Expression[] = JSON.parse(
    execFileSync(process.execPath, [fileURLToPath(printer)], { encoding: "utf8" }),
  );
  const kinds = {
    written: findLiteralsInFiles(PRODUCT_FILES),
    built,
    "in schemas": findSchemaPatterns(contracts),
  };

  it.each(Object.entries(kinds))(
    "every expression runs in linear time (%s)",
    async (_, expressions) => {
      expect(expressions.length).toBeGreaterThan(5);
      const checked = expressions.filter(
        ({ source }) => !exemptPrefixes.some((prefix) => source.startsWith(prefix)),
      );
      expect(await findSlowExpressions(checked)).toEqual([]);
    },
  );

  it("every exemption matches an expression that still exists", () => {
    const expressions = Object.values(kinds).flat();
    expect(
      exemptPrefixes.filter(
        (prefix) => !expressions.some(({ source }) => source.startsWith(prefix)),
      ),
    ).toEqual([]);
  });
});

describe("the regular expression check", () => {
  it("detects exponential and quadratic expressions, and does not mistake a division for an expression", async () => {
    const code =
      "const a: number = 4 / 2 / 1; /^(a|a)*$/.test(x); x.replace(/ +$/, ''); /^a+$/;";
    expect((await findSlowExpressions(findLiterals(code, "x.ts"))).sort()).toEqual([
      expect.stringContaining("/ +$/ is 2nd degree"),
      expect.stringContaining("/^(a|a)*$/ is exponential"),
    ]);
  });
});
