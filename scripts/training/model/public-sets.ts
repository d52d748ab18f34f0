/**
 * Reads public data sets from local clones of their Git repositories. Their authors and licences are listed in
 * docs/contributors/measuring-rules.md.
 */
import { hash } from "node:crypto";
import { existsSync, globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { parse } from "csv-parse/sync";
import { StartError } from "../../../cli/terminal/say.ts";

export interface LabelledText {
  text: string;
  isAbuse: boolean;
}
type Row = Record<string, string>;

/**
 * Returns a number from 0 to 255 that depends only on the text. Samples and splits are chosen by this number, so they
 * stay the same when a data set grows.
 */
export const hashToByte = (text: string): number =>
  hash("sha256", text, "buffer")[0] as number;

function locate(clonesDir: string, repository: string, file: string): string {
  const path = join(clonesDir, basename(repository), file);
  if (existsSync(path)) return path;
  throw new StartError(
    `${path} is missing`,
    `run \`git clone https://github.com/${repository}\` in ${clonesDir}`,
  );
}

const readCsv = (clonesDir: string, repository: string, file: string): Row[] =>
  parse(readFileSync(locate(clonesDir, repository, file)), { columns: true });

/**
 * Labels a text, and removes platform-specific markup such as mentions, links and "RT". Otherwise the classifier would
 * learn to recognise the platform instead of the abuse.
 */
const toLabelledText = (isAbuse: boolean, text = ""): LabelledText => ({
  isAbuse,
  text: text
    .replace(/@\w+:?|https?:\S+|&#?\w+;|\|LBR\||\[(?:USER|URL)\]|\bRT\b|#/g, " ")
    .replace(/\s+/g, " ")
    .trim(),
});

const readGermEval = (clonesDir: string, part: string): LabelledText[] =>
  readFileSync(
    locate(clonesDir, "uds-lsv/GermEval-2018-Data", `germeval2018.${part}.txt`),
    "utf8",
  )
    .trim()
    .split("\n")
    .map((line) => line.split("\t"))
    .map(([text, verdict]) => toLabelledText(verdict === "OFFENSE", text));

/**
 * Reads the data set ConvAbuse, which has one row for each text and annotator. A text is used only if all its
 * annotators agree on whether it is abusive.
 */
function readConvAbuse(clonesDir: string): LabelledText[] {
  const rows = readCsv(
    clonesDir,
    "amandacurry/convabuse",
    "1_full/ConvAbuseEMNLPfull.csv",
  );
  return [...Map.groupBy(rows, ({ user }) => user)].flatMap(([text, votes]) => {
    const count = (column: string): number =>
      votes.filter((vote) => vote[column] === "1").length;
    if (count("is_abuse.1") === votes.length) return toLabelledText(false, text);
    return count("is_abuse.1") + count("is_abuse.0") === 0
      ? toLabelledText(true, text)
      : [];
  });
}

/** Reads the public data sets for training. Only a sample of each set is used, because computing embeddings is slow. */
export const readTrainingSets = (clonesDir: string): Record<string, LabelledText[]> => ({
  GermEval: readGermEval(clonesDir, "training").slice(0, 3_900),
  ConvAbuse: readConvAbuse(clonesDir).filter(
    ({ isAbuse }, index) => isAbuse || index % 4 === 0,
  ),
  // Class 1 (offensive, but not hate speech) has many similar tweets, so only 1 in 100 is used, compared with 1 in 6 of
  // the other classes.
  Davidson: readCsv(
    clonesDir,
    "t-davidson/hate-speech-and-offensive-language",
    "data/labeled_data.csv",
  )
    .filter((row, index) => index % (row.class === "1" ? 100 : 6) === 0)
    .map((row) => toLabelledText(row.class !== "2", row.tweet)),
  // Only sexist texts are taken from this set, because the texts that it labels as not sexist are often abusive in
  // another way.
  EDOS: readCsv(clonesDir, "rewire-online/edos", "data/edos_labelled_aggregated.csv")
    .filter(
      (row) => row.split === "train" && /^(?:1|2\.[23])/.test(row.label_vector ?? ""),
    )
    .filter((_, index) => index % 2 === 0)
    .map((row) => toLabelledText(true, row.text)),
  GAHD: readCsv(clonesDir, "jagol/gahd", "gahd.csv")
    .filter((row, index) => row.split === "train" && index % 9 === 0)
    .map((row) => toLabelledText(row.label === "1", row.text)),
});

const TEST_SAMPLE_SIZE = 350;

/**
 * Reads the data sets for measuring the accuracy. Never use them for training or for choosing thresholds, because that
 * would distort the measurement.
 */
export function readTestSets(clonesDir: string): Record<string, LabelledText[]> {
  const hateCheck = readCsv(
    clonesDir,
    "paul-rottger/hatecheck-data",
    "test_suite_cases.csv",
  );
  const toCase = (row: Row): LabelledText =>
    toLabelledText(row.label_gold === "hateful", row.test_case);
  const sample = (texts: LabelledText[]): LabelledText[] =>
    texts.filter(
      ({ text }) => hashToByte(text) < (256 * TEST_SAMPLE_SIZE) / texts.length,
    );
  return {
    HateCheck: sample(hateCheck.map(toCase)),
    "HateCheck, direct threats": hateCheck
      .filter((row) => row.functionality === "threat_dir_h")
      .map(toCase),
    Surge: sample(
      readCsv(clonesDir, "surge-ai/toxicity", "toxicity_en.csv").map((row) =>
        toLabelledText(row.is_toxic === "Toxic", row.text),
      ),
    ),
    "GermEval, test part": sample(readGermEval(clonesDir, "test")),
  };
}

/**
 * Matches the Ukrainian subjects of those requests to the city of Kyiv that report no danger: water supply, heating,
 * lifts, lamps, cleaning, waste, bills, meters and stairwell repairs.
 */
const ORDINARY_SUBJECT =
  /ГВП|ХВП|опалення|ліфт|лампоч|прибирання|вивіз|перерахунок|лічильник|ремонт під/i;

/**
 * Reads ordinary requests that residents have sent to the city of Kyiv. The texts contain names and have no licence, so
 * they are used only for measuring, never for training.
 */
export function readCityRequests(
  clonesDir: string,
  part: "validation" | "test",
): string[] {
  const folder = locate(clonesDir, "lang-uk/1551.gov.ua", "raw");
  const hashBytes = part === "validation" ? [0, 1] : [4, 5];
  return globSync("**/*.json.gz", { cwd: folder })
    .filter((file) => hashBytes.includes(hashToByte(basename(file))))
    .sort()
    .flatMap((file): Row[] =>
      JSON.parse(String(gunzipSync(readFileSync(join(folder, file))))),
    )
    .filter(({ CallZType = "" }) => ORDINARY_SUBJECT.test(CallZType))
    .flatMap(({ CallZText }) => CallZText?.trim() || []);
}
