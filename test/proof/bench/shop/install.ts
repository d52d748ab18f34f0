/**
 * Installs the example shops into a scratch folder. The folder gets the packed library and the other npm packages, as a
 * user would install them.
 */
import { execFile } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { ROOT } from "#harness/root";

export const CHANNELS_PACKAGE = "@moleculer/channels@0.1.8";
/**
 * The packages that all shops use. The versions of Moleculer and amqplib are old, because @moleculer/channels needs
 * Moleculer 0.14, which needs amqplib 0.10.
 */
const PACKAGES = [
  CHANNELS_PACKAGE,
  "moleculer@0.14.36",
  "mongodb@7.9.0",
  "amqplib@0.10.9",
];

type Edit = readonly [find: RegExp, replace: string];

/**
 * The statement that is inserted into the library's example programs to report each shipment. Apart from this, the
 * programs are only adapted to run here, for example with their own queue names.
 */
const EMIT_SHIPPED =
  'tx.afterCommit(() => broker.localBus.emit("shipped", event.payload.sku));';
const SHOP_EDITS: readonly Edit[] = [
  [/"shipments"\).*;/, `$& ${EMIT_SHIPPED}`],
  [/backbone\(\{/, '$& queuePrefix: process.env.RELAY + ".",'],
];
const README_EDITS: readonly Edit[] = [
  ...SHOP_EDITS,
  [/backbone\(\{/, '$& database: (name) => process.env.DB_PREFIX + "_" + name,'],
  [/const broker = .*/, 'export $& logLevel: "warn",'],
];

/** Makes the README's program await its inserts, instead of using `later`. */
const AWAIT_EDITS: readonly Edit[] = [[/(tx\.collection\("\w+"\))\.later/g, "await $1"]];

const instrument = (program: string, edits: readonly Edit[]): string =>
  edits.reduce((text, [find, replace]) => {
    if (text.search(find) < 0) throw new Error(`The shop's program lacks ${find}.`);
    return text.replace(find, replace);
  }, program);

let installation: Promise<string> | undefined;

/** Installs the shops on the first call, and returns their folder. */
export function installShops(): Promise<string> {
  installation ??= install(join(ROOT, ".data", "shops"), ROOT);
  return installation;
}

/** Installs the current shops with the library of another checkout, and returns their folder. */
export const installOtherShops = (checkout: string): Promise<string> =>
  install(join(ROOT, ".data", "other-shops"), checkout);

async function install(folder: string, checkout: string): Promise<string> {
  const stagingDir = join(folder, "staged");
  const npm = (cwd: string, ...args: string[]) =>
    promisify(execFile)("npm", [...args, "--ignore-scripts"], { cwd });
  // Removes the library of the previous run, because npm would keep it if its version number is the same. The other
  // packages stay installed.
  for (const stalePath of ["staged", "package-lock.json", "node_modules/@residents"])
    rmSync(join(folder, stalePath), { recursive: true, force: true });
  mkdirSync(stagingDir, { recursive: true });
  // Each checkout builds its own library, because only its script knows where the files are.
  const { buildLibrary } = await import(join(checkout, "scripts/build/library.ts"));
  await buildLibrary(checkout, join(stagingDir, "dist"));
  cpSync(join(checkout, "mixins", "package.json"), join(stagingDir, "package.json"));
  const { stdout: tarball } = await npm(stagingDir, "pack", "--silent");
  writeFileSync(join(folder, "package.json"), "{}");
  const npmFlags = ["--prefer-offline", "--no-audit", "--no-fund"];
  await npm(
    folder,
    "install",
    ...npmFlags,
    ...PACKAGES,
    join(stagingDir, tarball.trim()),
  );
  const read = (path: string): string => readFileSync(join(ROOT, path), "utf8");
  const readmeProgram = /```js\n(.*?)await broker\.start/s.exec(
    read("mixins/README.md"),
  )?.[1];
  const program = instrument(readmeProgram ?? "", README_EDITS);
  for (const file of readdirSync(import.meta.dirname))
    if (file.endsWith(".mjs"))
      cpSync(join(import.meta.dirname, file), join(folder, file));
  const programs = {
    "readme.mjs": program,
    "readme-await.mjs": instrument(program, AWAIT_EDITS),
    "shop.mjs": instrument(read("examples/shop/shop.mjs"), SHOP_EDITS),
    "reading-library.mjs": read("test/proof/bench/shop/reading-library.mjs"),
  };
  for (const [file, text] of Object.entries(programs))
    writeFileSync(join(folder, file), text);
  return folder;
}
