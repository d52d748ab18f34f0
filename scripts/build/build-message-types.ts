/**
 * `npm run messages` generates the types of the translated texts, as a `messages.d.ts` in each `locales/` folder. With
 * the argument `portal`, it does so only for the portal. `npm run check` also runs this script.
 */
import { globSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { declareMessages } from "./message-types.ts";

const [folderPattern = "{portal,services/*}"] = process.argv.slice(2);

for (const name of globSync(`${folderPattern}/locales`, { cwd: ROOT })) {
  const folder = join(ROOT, name);
  writeFileSync(join(folder, "messages.d.ts"), declareMessages(folder));
}
