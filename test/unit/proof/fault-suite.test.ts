/** Tests the fault suite's scenario selection, mutants (injected bugs) and report. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { LAST_RELEASE } from "#harness/releases";
import { ROOT } from "#harness/root";
import { findTier, listTestFiles } from "../../../scripts/testing/suites.ts";
import { loadScenarios, selectScenarios } from "../../proof/faults/lib/catalog.ts";
import { mutants, mutatedFiles } from "../../proof/faults/lib/mutants.ts";
import {
  type FaultReport,
  formatMeasurement,
  mergeRun,
  readReport,
  renderPage,
} from "../../proof/faults/lib/report.ts";
import { type Scenario, withoutDurations } from "../../proof/faults/lib/scenario.ts";
import { hasReached } from "../../proof/faults/lib/token.ts";

describe("fault suite helpers", () => {
  const scenarios = [
    { row: 1, name: "a" },
    { row: 12, name: "b" },
    { row: 12, name: "c" },
  ] as unknown as Scenario[];

  it("selects scenarios by row number or name, and reports unknown arguments", () => {
    const names = (words: string[]) => {
      const selected = selectScenarios(scenarios, words);
      return "wrong" in selected ? selected : selected.map(({ name }) => name);
    };
    expect(names([])).toEqual(["a", "b", "c"]);
    expect(names(["12"])).toEqual(["b", "c"]);
    expect(names(["c", "1"])).toEqual(["a", "c"]);
    expect(names(["2", "a", "x"])).toEqual({ wrong: ["2", "x"] });
  });

  it("on a shared machine, checks the limits on counts and memory but not on durations", () => {
    const limits = ["s", "messages", "ms", "MB", ""].map((unit) => ({ unit }));
    expect(withoutDurations(limits).map(({ unit }) => unit)).toEqual([
      "messages",
      "MB",
      "",
    ]);
  });

  it("compares a resume token with a cluster time", () => {
    const token = { _data: "826B0743B000000004" };
    const time = (t: number, i: number) => ({ t, i });
    expect([
      hasReached(token, time(0x6b0743b0, 4)),
      hasReached(token, time(0x6b0743b0, 5)),
    ]).toEqual([true, false]);
    expect([
      hasReached(token, time(0x6b0743b1, 0)),
      hasReached(undefined, time(0, 0)),
    ]).toEqual([false, false]);
  });

  it("rejects a mutant whose search text is missing or occurs twice", () => {
    const applyEdits = (source: string, ...edits: [find: string, replace: string][]) =>
      mutatedFiles(
        { edits: edits.map(([find, replace]) => ({ file: "f", find, replace })) },
        () => source,
      ).get("f");
    expect(applyEdits("abc", ["b", "$&x"], ["a", ""])).toBe("$&xc");
    expect(() => applyEdits("abc", ["z", ""])).toThrow(
      "f has the text to be changed 0 times",
    );
    expect(() => applyEdits("bb", ["b", ""])).toThrow("2 times");
  });

  it.each(mutants)("the mutant $name still applies to the current code", (mutant) => {
    const files = mutatedFiles(mutant, (file) => readFileSync(join(ROOT, file), "utf8"));
    expect(files.size).toBeGreaterThan(0);
  });

  it("every mutant has a unique name, and names a CI scenario or test that detects it", async () => {
    expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length);
    const inCi = [
      ...listTestFiles().filter((file) => findTier(file) < 3),
      ...(await loadScenarios()).filter(({ short }) => short).map(({ name }) => name),
    ];
    for (const { noticedBy, edits } of mutants) {
      expect(edits.length).toBeGreaterThan(0);
      expect(inCi).toContain(noticedBy.test ?? noticedBy.scenario);
    }
  });

  it("the report page marks a failed scenario as FAILED", () => {
    const result = {
      row: 5,
      name: "x",
      fault: "f|g",
      passed: false,
      error: "gone",
      happened: "",
      healedMs: 1_500,
    };
    const rest = {
      promises: [],
      verdict: null,
      nearest: "one machine",
      beside: "7 tickets",
      seconds: 1,
      load: 2,
    };
    const report: FaultReport = {
      machine: { cpu: "2 x cpu", memory: "4 GB", node: "v24" },
      results: [{ ...result, ...rest }],
      chaos: [],
      mutants: [{ name: "m", what: "w", caughtBy: null, how: "h" }],
    };
    const page = renderPage(report);
    expect(page).toContain("| 5 | x | f\\|g | 1.5 s | **FAILED** |");
    expect(page).toContain("0 of 1 passed");
    expect(page).toContain("- 5 x: one machine");
    expect(page).toContain("0 of 1 were caught");
  });
});

describe("saved results of the fault suite", () => {
  const mutant = (name: string, how: string) => ({
    name,
    what: name,
    caughtBy: "1",
    how,
  });
  const savedReport: FaultReport = {
    ...readReport(),
    mutants: ["a", "b"].map((name) => ({ ...mutant(name, "old"), commit: "one" })),
  };
  const mergeAtCommit = (commit: string, isWhole: boolean) =>
    mergeRun(savedReport, { mutants: [mutant("a", "new")] }, { commit, isWhole });

  it("docs/contributors/faults.md matches the saved results (otherwise run npm run faults -- --page)", () =>
    expect(readFileSync(join(ROOT, "docs/contributors/faults.md"), "utf8")).toBe(
      renderPage(readReport()),
    ));

  it("the page names the release on which the scenarios ran, and not its commit", () => {
    const results = savedReport.results.map((result) => ({
      ...result,
      commit: LAST_RELEASE.commit,
    }));
    const page = renderPage({ ...savedReport, results });
    expect(page).toContain(`passed | ${LAST_RELEASE.version} |`);
    expect(page).not.toContain(LAST_RELEASE.commit);
  });

  it("a full run of the mutants replaces the saved mutant results, and keeps the other saved results", () => {
    const report = mergeAtCommit("two", true);
    expect(report).toEqual({
      ...savedReport,
      mutants: [{ ...mutant("a", "new"), commit: "two" }],
    });
    expect(renderPage(report)).toContain("| 1 of 1 were caught | two |");
  });

  it("a partial run replaces only the results that it produced, and records its commit for them", () => {
    expect(mergeAtCommit("two", false).mutants.map(({ commit }) => commit)).toEqual([
      "two",
      "one",
    ]);
    expect(mergeAtCommit("one", false).mutants.map(({ how }) => how)).toEqual([
      "new",
      "old",
    ]);
  });

  it("the report rounds a limit in the same way as the measured value", () =>
    expect(
      formatMeasurement({
        what: "p99",
        value: 77.861,
        unit: "ms",
        atMost: 237.514688,
        kept: true,
      }),
    ).toBe("p99: 77.86 ms, at most 237.51"));
});
