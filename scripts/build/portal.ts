/** Bundles `portal/` into `portal/built/`, which the gateway serves. */
import { createHash, randomUUID } from "node:crypto";
import { mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type OutputChunk, rolldown } from "rolldown";
import sharp from "sharp";
import { parseCatalog } from "#shared/catalog-files";
import { LANGUAGE_CODES } from "#shared/languages";
import { ROOT } from "../../cli/installation/folders.ts";
import { buildHelp } from "./help.ts";
import { findBundledPackages, renderLicences } from "./licences.ts";

type Files = Map<string, string | Buffer>;

const SOURCE_DIR = join(ROOT, "portal");
const OUTPUT_DIR = join(SOURCE_DIR, "built");
const MESSAGE_PARSER = "@formatjs/icu-messageformat-parser";
const BOOTSTRAP_CSS = fileURLToPath(
  import.meta.resolve("bootstrap/dist/css/bootstrap.min.css"),
);
/** The oldest supported browsers. Older ones see a message, which is in `index.html` and `theme.css`. */
const OLDEST_BROWSERS = ["safari16.4", "ios16.4", "chrome111", "edge111", "firefox121"];
/** The components of Bootstrap that the portal doesn't use. Leaving out their rules saves 5 KB of the first download. */
const UNUSED_COMPONENT =
  /\.(bs-)?(accordion|carousel|modal|navbar|offcanvas|popover|tooltip)\b/;
const ICON_SIZES = [192, 512];

export async function buildPortal(): Promise<void> {
  const texts = splitCatalogs();
  const textsHash = shortHash(texts.join());
  const [chunks, [worker], page] = await Promise.all([
    bundle("main.tsx", "[name].[hash].js", { CATALOG_HASH: `"${textsHash}"` }),
    bundle("worker/service-worker.ts", "[name].js"),
    readFile(join(SOURCE_DIR, "index.html"), "utf8"),
  ]);
  const style = await buildStyleSheet();
  const files: Files = await buildHelp();
  const scripts = [...chunks, worker as OutputChunk];
  for (const { fileName, code } of scripts) files.set(fileName, code);
  const modules = [BOOTSTRAP_CSS, ...scripts.flatMap(({ moduleIds }) => moduleIds)];
  files.set(
    "LICENSES.txt",
    renderLicences("The portal contains this software.", findBundledPackages(modules)),
  );
  for (const [name, json] of texts) files.set(`texts.${name}.${textsHash}.json`, json);
  const hash = shortHash(style);
  files.set(`style.${hash}.css`, style);
  for (const name of await readdir(join(SOURCE_DIR, "static")))
    files.set(name, await readFile(join(SOURCE_DIR, "static", name)));
  for (const size of ICON_SIZES)
    files.set(
      `icon-${size}.png`,
      await sharp(files.get("icon.svg")).resize(size).png().toBuffer(),
    );
  const entry = chunks.find(({ isEntry }) => isEntry) as OutputChunk;
  const tags = [
    `<link rel="stylesheet" href="/app/assets/style.${hash}.css">`,
    `<script type="module" src="/app/assets/${entry.fileName}"></script>`,
    ...entry.imports.map(
      (chunkName) => `<link rel="modulepreload" href="/app/assets/${chunkName}">`,
    ),
  ];
  // `index.html` is written last, so that a running gateway never serves a page whose scripts and styles don't exist
  // yet.
  files.set("index.html", page.replace("</head>", `${tags.join("\n")}</head>`));
  await replaceFolder(files);
}

const shortHash = (text: string): string =>
  createHash("sha256").update(text).digest("hex").slice(0, 8);

/**
 * Splits the translations into one JSON text for each language and part of the portal. For example, `de.money` has the
 * German sections `money`, `money/fees` and so on.
 */
const splitCatalogs = (): [name: string, json: string][] =>
  LANGUAGE_CODES.flatMap((language) => {
    const sections = Object.entries(parseCatalog(join(SOURCE_DIR, "locales"), language));
    return [...Map.groupBy(sections, ([name]) => name.split("/")[0])].map(
      ([part, partSections]): [string, string] => [
        `${language}.${part}`,
        JSON.stringify(Object.fromEntries(partSections)),
      ],
    );
  });

async function bundle(
  entry: string,
  fileNamePattern: string,
  constants: Record<string, string> = {},
): Promise<OutputChunk[]> {
  const build = await rolldown({
    input: join(SOURCE_DIR, entry),
    cwd: SOURCE_DIR,
    platform: "browser",
    tsconfig: join(SOURCE_DIR, "tsconfig.json"),
    transform: {
      target: OLDEST_BROWSERS,
      define: { "process.env.NODE_ENV": '"production"', ...constants },
    },
    // The parser for ICU messages is left out of the bundle, because the translations are already parsed during the
    // build.
    resolve: {
      alias: {
        [MESSAGE_PARSER]: fileURLToPath(
          import.meta.resolve(`${MESSAGE_PARSER}/no-parser.js`),
        ),
      },
    },
    // Turns off the warning about module-level directives, because TanStack Query's files begin with "use client".
    checks: { moduleLevelDirective: false, pluginTimings: false },
  });
  const { output } = await build.generate({
    minify: true,
    entryFileNames: fileNamePattern,
    chunkFileNames: fileNamePattern,
    hashCharacters: "hex",
  });
  await build.close();
  return output.filter((file) => file.type === "chunk");
}

/**
 * Returns the portal's CSS: Bootstrap, our theme, and each feature's `style*.css` in alphabetical order. Of the
 * comments, only Bootstrap's licence notice is kept.
 */
async function buildStyleSheet(): Promise<string> {
  const featureSheets = (await readdir(SOURCE_DIR, { recursive: true }))
    .filter((name) => /\/style[\w.-]*\.css$/.test(name) && !name.startsWith("built/"))
    .sort();
  const sheets = [
    BOOTSTRAP_CSS,
    ...["theme.css", ...featureSheets].map((name) => join(SOURCE_DIR, name)),
  ];
  return (await Promise.all(sheets.map((file) => readFile(file, "utf8"))))
    .join("\n")
    .replace(/\/\*(?!!).*?\*\//gs, "")
    .replace(/(?<=[{}])([^{}@]+)\{[^{}]*\}/g, (rule, selectors: string) =>
      selectors.split(",").every((selector) => UNUSED_COMPONENT.test(selector))
        ? ""
        : rule,
    );
}

/**
 * Writes the files to the output folder, and deletes those of earlier builds. Each file is replaced atomically instead
 * of recreating the folder, because a gateway or another build may be using it.
 */
async function replaceFolder(files: Files): Promise<void> {
  await mkdir(OUTPUT_DIR, { recursive: true });
  for (const [name, content] of files) {
    const tempFile = join(OUTPUT_DIR, `.${randomUUID()}`);
    await writeFile(tempFile, content);
    await rename(tempFile, join(OUTPUT_DIR, name));
  }
  for (const name of await readdir(OUTPUT_DIR))
    if (!files.has(name) && !name.startsWith("."))
      await rm(join(OUTPUT_DIR, name), { force: true });
}
