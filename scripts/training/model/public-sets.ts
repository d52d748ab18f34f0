/** Reads public data sets from clones of their repositories. docs/contributors/measuring-rules.md credits them. */
import { hash } from "node:crypto";
import { existsSync, globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { parse } from "csv-parse/sync";
import { StartError } from "../../../cli/terminal/say.ts";

export interface Labelled {
  text: string;
  isAbuse: boolean;
}
type Row = Record<string, string>;

/** 0 to 255, fixed for each text. It draws samples and splits that stay the same when a set grows. */
export const drawLot = (text: string): number =>
  hash("sha256", text, "buffer")[0] as number;

function locate(clones: string, repository: string, file: string): string {
  const path = join(clones, basename(repository), file);
  if (existsSync(path)) return path;
  throw new StartError(
    `${path} is missing`,
    `run \`git clone https://github.com/${repository}\` in ${clones}`,
  );
}

const readCsv = (clones: string, repository: string, file: string): Row[] =>
  parse(readFileSync(locate(clones, repository, file)), { columns: true });

/** Without the marks of its platform, from which a classifier would learn the source instead of the abuse. */
const label = (isAbuse: boolean, text = ""): Labelled => ({
  isAbuse,
  text: text
    .replace(/@\w+:?|https?:\S+|&#?\w+;|\|LBR\||\[(?:USER|URL)\]|\bRT\b|#/g, " ")
    .replace(/\s+/g, " ")
    .trim(),
});

const readGermEval = (clones: string, part: string): Labelled[] =>
  readFileSync(
    locate(clones, "uds-lsv/GermEval-2018-Data", `germeval2018.${part}.txt`),
    "utf8",
  )
    .trim()
    .split("\n")
    .map((line) => line.split("\t"))
    .map(([text, verdict]) => label(verdict === "OFFENSE", text));

/** It has a row for each annotator. Only unanimous verdicts are taken. */
function readConvAbuse(clones: string): Labelled[] {
  const rows = readCsv(clones, "amandacurry/convabuse", "1_full/ConvAbuseEMNLPfull.csv");
  return [...Map.groupBy(rows, ({ user }) => user)].flatMap(([text, votes]) => {
    const count = (column: string): number =>
      votes.filter((vote) => vote[column] === "1").length;
    if (count("is_abuse.1") === votes.length) return label(false, text);
    return count("is_abuse.1") + count("is_abuse.0") === 0 ? label(true, text) : [];
  });
}

/** Samples, because embedding takes long. */
export const readTrainingSets = (clones: string): Record<string, Labelled[]> => ({
  GermEval: readGermEval(clones, "training").slice(0, 3_900),
  ConvAbuse: readConvAbuse(clones).filter(({ isAbuse }, at) => isAbuse || at % 4 === 0),
  // Its many merely offensive tweets are much alike.
  Davidson: readCsv(
    clones,
    "t-davidson/hate-speech-and-offensive-language",
    "data/labeled_data.csv",
  )
    .filter((row, at) => at % (row.class === "1" ? 100 : 6) === 0)
    .map((row) => label(row.class !== "2", row.tweet)),
  // What is not sexist there is often abusive in another way.
  EDOS: readCsv(clones, "rewire-online/edos", "data/edos_labelled_aggregated.csv")
    .filter(
      (row) => row.split === "train" && /^(?:1|2\.[23])/.test(row.label_vector ?? ""),
    )
    .filter((_, at) => at % 2 === 0)
    .map((row) => label(true, row.text)),
  GAHD: readCsv(clones, "jagol/gahd", "gahd.csv")
    .filter((row, at) => row.split === "train" && at % 9 === 0)
    .map((row) => label(row.label === "1", row.text)),
});

const SAMPLE = 350;

/** Never train or tune on these. */
export function readTestSets(clones: string): Record<string, Labelled[]> {
  const hateCheck = readCsv(
    clones,
    "paul-rottger/hatecheck-data",
    "test_suite_cases.csv",
  );
  const toCase = (row: Row): Labelled =>
    label(row.label_gold === "hateful", row.test_case);
  const sample = (all: Labelled[]): Labelled[] =>
    all.filter(({ text }) => drawLot(text) < (256 * SAMPLE) / all.length);
  return {
    HateCheck: sample(hateCheck.map(toCase)),
    "HateCheck, direct threats": hateCheck
      .filter((row) => row.functionality === "threat_dir_h")
      .map(toCase),
    Surge: sample(
      readCsv(clones, "surge-ai/toxicity", "toxicity_en.csv").map((row) =>
        label(row.is_toxic === "Toxic", row.text),
      ),
    ),
    "GermEval, test part": sample(readGermEval(clones, "test")),
  };
}

/** The city's subjects that are no danger: hot water, heating, lifts, lamps, cleaning, waste, bills, meters, stairwells. */
const ORDINARY_SUBJECT =
  /ГВП|ХВП|опалення|ліфт|лампоч|прибирання|вивіз|перерахунок|лічильник|ремонт під/i;

/** Requests to the city of Kyiv. They contain names and have no licence, so they are only measured on. */
export function readCityRequests(clones: string, part: "validation" | "test"): string[] {
  const folder = locate(clones, "lang-uk/1551.gov.ua", "raw");
  const lots = part === "validation" ? [0, 1] : [4, 5];
  return globSync("**/*.json.gz", { cwd: folder })
    .filter((file) => lots.includes(drawLot(basename(file))))
    .sort()
    .flatMap((file): Row[] =>
      JSON.parse(String(gunzipSync(readFileSync(join(folder, file))))),
    )
    .filter(({ CallZType = "" }) => ORDINARY_SUBJECT.test(CallZType))
    .flatMap(({ CallZText }) => CallZText?.trim() || []);
}
