/** Checks that the translation catalogues agree with each other and with the code (docs/contributors/translating.md). */
import { globSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { findPlaceholders, parseMessage, readCatalog } from "#shared/catalog-files";
import { LANGUAGE_CODES } from "#shared/languages";
import { declareMessages } from "../../scripts/build/message-types.ts";
import {
  allowsMissingTexts,
  findMissingTexts,
} from "../../scripts/build/missing-texts.ts";
import { toMessageValues } from "../../services/notifications/templates/catalogue.ts";
import { SAMPLES } from "../../services/notifications/templates/samples.ts";
import { TEMPLATE_NAMES } from "../../services/notifications/templates/templates.ts";

const PORTAL = "portal/locales";
const SERVICES = "services/shared/locales";

const read = (file: string) => readFileSync(join(ROOT, file), "utf8");
const readSources = (pattern: string) =>
  globSync(pattern, { cwd: ROOT })
    .filter((file) => !file.endsWith(".d.ts"))
    .map((file) => ({ file, text: read(file) }));
const listMessages = (folder: string, language = "en") =>
  Object.entries(readCatalog(join(ROOT, folder), language)).flatMap(
    ([section, messages]) =>
      Object.entries(messages).map(([key, text]) => ({
        section,
        key,
        names: [...findPlaceholders(parseMessage(text)).keys()].sort(),
      })),
  );

const portal = readSources("portal/**/*.{ts,tsx}");
const words = new Set(
  [
    ...portal,
    ...readSources("{services,cli/{doctor,self-check},mixins/base/util/errors}/**/*.ts"),
  ].flatMap(({ text }) => text.split(/\W+/)),
);
const isInSource = (key: string) => key.split(/\W/).every((word) => words.has(word));

/**
 * Returns the keys that the portal reads from a catalogue section. `*` in the result means that the portal also reads
 * the section with a computed key, or as a whole.
 */
function findReads(section: string): string[] {
  return portal
    .filter(({ text }) => text.includes(`texts("${section}")`))
    .flatMap((owner) => {
      const [before] = owner.text.split(`texts("${section}")`);
      const name = [...before.matchAll(/const (\w+)/g)].at(-1)[1];
      return portal.flatMap(({ file, text }) => {
        const local =
          file === owner.file ? name : findImport(file, text, owner.file, name);
        if (!local) return [];
        const uses = new RegExp(
          `(?<!const |[\\w'"/-]|\\w\\.)${local}\\b(?:\\.(\\w+))?`,
          "g",
        );
        return [...text.replace(IMPORTS, "").matchAll(uses)].map(([, key = "*"]) => key);
      });
    });
}

const IMPORTS = /^import \{([^}]+)\} from "([^"]+)";/gm;

/** Returns the local name under which `file` imports the export `name` of the file `from`. */
const findImport = (file: string, text: string, from: string, name: string) =>
  [...text.matchAll(IMPORTS)]
    .filter(
      ([, , path]) => path.endsWith(basename(from)) && join(dirname(file), path) === from,
    )
    .flatMap(([, names]) =>
      names.split(",").map((specifier) => specifier.trim().split(" as ")),
    )
    .find(([imported]) => imported === name)
    ?.at(-1);

describe.each([PORTAL, SERVICES])("translations in %s", (folder) => {
  it.each(LANGUAGE_CODES.slice(1))(
    "the language %s has the same keys and placeholders as English",
    (language) => {
      const allowedGaps = allowsMissingTexts(ROOT)
        ? findMissingTexts(join(ROOT, folder), language)
        : [];
      const outline = (code: string) =>
        listMessages(folder, code)
          .filter(({ section, key }) => !allowedGaps.includes(`"${key}" in "${section}"`))
          .map(({ section, key, names }) => `${section} ${key} {${names}}`)
          .sort();
      expect(outline(language)).toEqual(outline("en"));
    },
  );
});

it("every message in the translation catalogue is used by the portal", () => {
  const unused = Object.entries(readCatalog(join(ROOT, PORTAL), "en")).flatMap(
    ([section, messages]) => {
      const reads = findReads(section);
      return Object.keys(messages)
        .filter(
          (key) => !reads.includes(key) && !(reads.includes("*") && isInSource(key)),
        )
        .map((key) => `${section} ${key}`);
    },
  );
  expect(unused).toEqual([]);
});

it.each([PORTAL, SERVICES])(
  'no Ukrainian text in %s has a full stop after a day, because a formatted day ends in "р."',
  (folder) => expect(read(`${folder}/uk.json`).match(/.*\{day\}\..*/g)).toBeNull(),
);

describe("the services' message catalogue", () => {
  const messages = listMessages(SERVICES);

  it("every section and key of the catalogue is used in the source code", () => {
    expect(
      messages.filter(({ section, key }) => !isInSource(`${section}/${key}`)),
    ).toEqual([]);
  });

  it("every notification template has a title and a body, and every placeholder in them gets a value", () => {
    const problems = TEMPLATE_NAMES.flatMap((template) => {
      const templateMessages = messages.filter(
        ({ section }) => section === `notifications/${template}`,
      );
      const values = toMessageValues(template, SAMPLES[template], "en");
      return [
        ...["title", "body"].filter(
          (needed) => !templateMessages.some(({ key }) => key === needed),
        ),
        ...templateMessages
          .flatMap(({ names }) => names)
          .filter((name) => !(name in values)),
      ].map((name) => `${template} lacks ${name}`);
    });
    expect(problems).toEqual([]);
  });

  it("booking and marketplace code contains no hard-coded sentence (otherwise move it to #shared/reasons)", () => {
    const sentences = readSources("services/{booking,marketplace}/**/*.ts")
      .filter(({ file }) => !/(contract|errors|schemas)[\w-]*\.ts$/.test(file))
      .flatMap(
        ({ text }) =>
          text.match(/(?<!description:\s+)["`][A-Z][a-z]* [^"`\n]+\.["`]/g) ?? [],
      );
    expect(sentences).toEqual([]);
  });

  it("the generated message types are up to date (otherwise run npm run messages)", () => {
    expect(read(`${SERVICES}/messages.d.ts`)).toBe(declareMessages(join(ROOT, SERVICES)));
  });
});
