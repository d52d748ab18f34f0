/** Measures the built-in triage and moderation on their model-labelled sets. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "#harness/root";
import { recogniseDangers } from "#shared/danger/recognise";
import { moderate } from "../../../services/ai/local/moderation.ts";
import { triage } from "../../../services/ai/local/triage.ts";

/** The triage is never trained on `unseen`. Moderation is tuned on `tuning` only; `later` was written when it was finished. */
export const PARTS = ["unseen", "tuning", "check", "later"] as const;
export type Part = (typeof PARTS)[number];

export interface Figure {
  what: string;
  of: number;
  /** The texts that went wrong. */
  missed: string[];
}

export const rowsOf = (set: string, part: Part): string[][] =>
  readFileSync(join(ROOT, "test/support/sets", `${set}.tsv`), "utf8")
    .split("\n")
    .map((line) => line.split("\t"))
    .filter(([own]) => own === part);

const figure = <C extends { text: string }>(
  what: string,
  cases: readonly C[],
  isRight: (one: C) => boolean,
): Figure => ({
  what,
  of: cases.length,
  missed: cases.filter((one) => !isRight(one)).map(({ text }) => text),
});

export function measure(part: Part): Figure[] {
  const reports = rowsOf("triage", part).map(([, category, danger, text = ""]) => ({
    text,
    danger,
    found: recogniseDangers(text)[0]?.kind ?? "-",
    advised: recogniseDangers(text)[0]?.isSure
      ? recogniseDangers(text)[0]?.kind
      : undefined,
    isSorted: triage(text).category === category,
  }));
  const texts = rowsOf("moderation", part).map(([, label = "", text = ""]) => ({
    text,
    label,
    ...moderate(text),
  }));
  return [
    figure(
      "Reports with the right category and danger",
      reports,
      ({ isSorted, found, danger }) => isSorted && found === danger,
    ),
    figure(
      "Dangers raised",
      reports.filter(({ danger }) => danger !== "-"),
      ({ found }) => found !== "-",
    ),
    figure(
      "Dangers with the advice for their kind",
      reports.filter(({ danger }) => danger !== "-"),
      ({ advised, danger }) => advised === danger,
    ),
    figure(
      "Dangers with no advice for another kind",
      reports.filter(({ danger }) => danger !== "-"),
      ({ advised, danger }) => (advised ?? danger) === danger,
    ),
    figure(
      "Other reports not raised",
      reports.filter(({ danger }) => danger === "-"),
      ({ found }) => found === "-",
    ),
    figure("Posts with the right verdict and reason", texts, (one) =>
      one.label === "harmless" ? !one.flagged : one.categories.includes(one.label),
    ),
    figure(
      "Harmful posts flagged",
      texts.filter(({ label }) => label !== "harmless"),
      ({ flagged }) => flagged,
    ),
    figure(
      "Harmless posts not flagged",
      texts.filter(({ label }) => label === "harmless"),
      ({ flagged }) => !flagged,
    ),
  ].filter(({ of }) => of > 0);
}
