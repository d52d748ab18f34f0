import { mkdirSync, renameSync, rmSync } from "node:fs";
import http from "node:http";
import { join } from "node:path";
import { makeFolder } from "../system/make-folder.ts";
import { StartError, say } from "../terminal/say.ts";
import { convert } from "./convert.ts";
import { download, findCached, HUB_FILES, isIntact, REPOSITORY } from "./hub.ts";

/**
 * Gets the language model and converts it. The folder appears at once, so a running node never sees half a model.
 * @param from holds the published files; default: the hub's cache on this machine, or a download
 * @throws StartError
 */
export async function installModel(
  folder: string,
  from: string | undefined = findCached(process.env),
): Promise<void> {
  if (from !== undefined) await checkFiles(from);
  const partial = `${folder}.partial`;
  makeFolder(partial);
  if (from === undefined) await downloadFiles(partial);
  say("language model: the checksums are right, converting");
  const converted = join(partial, "converted");
  mkdirSync(converted, { recursive: true });
  convert(from ?? partial, converted);
  rmSync(folder, { recursive: true, force: true });
  renameSync(converted, folder);
  rmSync(partial, { recursive: true });
  say(
    `language model: installed in ${folder}; running nodes use it from the next text on`,
  );
}

async function checkFiles(folder: string): Promise<void> {
  for (const file of HUB_FILES)
    if (!(await isIntact(file, folder)))
      throw new StartError(
        `${join(folder, file.name)} is missing or has a wrong checksum`,
        `put ${file.name} of ${REPOSITORY} there (SHA-256 ${file.sha256})`,
      );
}

async function downloadFiles(folder: string): Promise<void> {
  say(`language model: downloading ${REPOSITORY} (480 MB, Apache 2.0)`);
  const restoreProxy = http.setGlobalProxyFromEnv();
  try {
    for (const file of HUB_FILES) await download(file, folder, process.env);
  } finally {
    restoreProxy();
  }
}
