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
import { findBundledPackages, renderLicences } from "./licences.ts";
import { dropUnusedRules } from "./unused-css.ts";

type Files = Map<string, string | Buffer>;

const SOURCE = join(ROOT, "portal");
const BUILT = join(SOURCE, "built");
const PARSER = "@formatjs/icu-messageformat-parser";
const BOOTSTRAP = fileURLToPath(
  import.meta.resolve("bootstrap/dist/css/bootstrap.min.css"),
);
const ICON_SIZES = [192, 512];

export async function buildPortal(): Promise<void> {
  const texts = splitCatalogs();
  const textsHash = shortHash(texts.join());
  const [chunks, [worker], page] = await Promise.all([
    bundle("main.tsx", "[name].[hash].js", { CATALOG_HASH: `"${textsHash}"` }),
    bundle("worker/service-worker.ts", "[name].js"),
    readFile(join(SOURCE, "index.html"), "utf8"),
  ]);
  const style = await styleSheet([page, ...chunks.map(({ code }) => code)].join("\n"));
  const files: Files = new Map();
  const scripts = [...chunks, worker as OutputChunk];
  for (const { fileName, code } of scripts) files.set(fileName, code);
  const modules = [BOOTSTRAP, ...scripts.flatMap(({ moduleIds }) => moduleIds)];
  files.set(
    "LICENSES.txt",
    renderLicences("The portal contains this software.", findBundledPackages(modules)),
  );
  for (const [name, json] of texts) files.set(`texts.${name}.${textsHash}.json`, json);
  const hash = shortHash(style);
  files.set(`style.${hash}.css`, style);
  for (const name of await readdir(join(SOURCE, "static")))
    files.set(name, await readFile(join(SOURCE, "static", name)));
  for (const size of ICON_SIZES)
    files.set(
      `icon-${size}.png`,
      await sharp(files.get("icon.svg")).resize(size).png().toBuffer(),
    );
  const entry = chunks.find(({ isEntry }) => isEntry) as OutputChunk;
  const tags = [
    `<link rel="stylesheet" href="/app/assets/style.${hash}.css">`,
    `<script type="module" src="/app/assets/${entry.fileName}"></script>`,
    ...entry.imports.map((one) => `<link rel="modulepreload" href="/app/assets/${one}">`),
  ];
  // Last, so that a running gateway never serves a page whose files are missing.
  files.set("index.html", page.replace("</head>", `${tags.join("\n")}</head>`));
  await replaceFolder(files);
}

const shortHash = (text: string): string =>
  createHash("sha256").update(text).digest("hex").slice(0, 8);

/** `de.money` holds the German sections `money`, `money/fees` and so on. */
const splitCatalogs = (): [name: string, json: string][] =>
  LANGUAGE_CODES.flatMap((language) => {
    const sections = Object.entries(parseCatalog(join(SOURCE, "locales"), language));
    return [...Map.groupBy(sections, ([name]) => name.split("/")[0])].map(
      ([part, own]): [string, string] => [
        `${language}.${part}`,
        JSON.stringify(Object.fromEntries(own)),
      ],
    );
  });

async function bundle(
  entry: string,
  names: string,
  constants: Record<string, string> = {},
): Promise<OutputChunk[]> {
  const made = await rolldown({
    input: join(SOURCE, entry),
    cwd: SOURCE,
    platform: "browser",
    tsconfig: join(SOURCE, "tsconfig.json"),
    transform: { define: { "process.env.NODE_ENV": '"production"', ...constants } },
    // Messages are parsed here, so browsers need no parser.
    resolve: {
      alias: { [PARSER]: fileURLToPath(import.meta.resolve(`${PARSER}/no-parser.js`)) },
    },
    // TanStack Query marks its files for React's servers.
    checks: { moduleLevelDirective: false, pluginTimings: false },
  });
  const { output } = await made.generate({
    minify: true,
    entryFileNames: names,
    chunkFileNames: names,
    hashCharacters: "hex",
  });
  await made.close();
  return output.filter((one) => one.type === "chunk");
}

/** What `code` uses of Bootstrap, our theme, and each feature's `style.css`. */
async function styleSheet(code: string): Promise<string> {
  const own = (await readdir(SOURCE, { recursive: true }))
    .filter((name) => name.endsWith("/style.css"))
    .sort();
  const sheets = [BOOTSTRAP, ...["theme.css", ...own].map((name) => join(SOURCE, name))];
  const [bootstrap = "", ...ours] = await Promise.all(
    sheets.map((file) => readFile(file, "utf8")),
  );
  return [dropUnusedRules(bootstrap, code), ...ours]
    .join("\n")
    .replace("/*# sourceMappingURL=bootstrap.min.css.map */", "");
}

/** File by file, because a gateway or another build may use the folder meanwhile. */
async function replaceFolder(files: Files): Promise<void> {
  await mkdir(BUILT, { recursive: true });
  for (const [name, content] of files) {
    const draft = join(BUILT, `.${randomUUID()}`);
    await writeFile(draft, content);
    await rename(draft, join(BUILT, name));
  }
  for (const name of await readdir(BUILT))
    if (!files.has(name) && !name.startsWith("."))
      await rm(join(BUILT, name), { force: true });
}
