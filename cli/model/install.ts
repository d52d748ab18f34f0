import { mkdirSync, renameSync, rmSync } from "node:fs";
import http from "node:http";
import { join } from "node:path";
import { makeFolder } from "../system/make-folder.ts";
import { StartError, say } from "../terminal/say.ts";
import { convertModel } from "./convert.ts";
import { download, findCachedModel, HUB_FILES, isIntact, REPOSITORY } from "./hub.ts";

/**
 * Installs the language model in `folder`. The model is converted in a temporary folder that is then renamed, so a
 * running node never sees an incomplete model.
 * @param sourceDir a folder with the model's published files. By default, they are taken from Hugging Face's local
 * cache, or else downloaded.
 * @throws StartError if the files can't be downloaded or have wrong checksums
 */
export async function installModel(
  folder: string,
  sourceDir: string | undefined = findCachedModel(process.env),
): Promise<void> {
  if (sourceDir !== undefined) await checkFiles(sourceDir);
  const partialDir = `${folder}.partial`;
  makeFolder(partialDir);
  if (sourceDir === undefined) await downloadFiles(partialDir);
  say("language model: the checksums are right, converting");
  const convertedDir = join(partialDir, "converted");
  mkdirSync(convertedDir, { recursive: true });
  convertModel(sourceDir ?? partialDir, convertedDir);
  rmSync(folder, { recursive: true, force: true });
  renameSync(convertedDir, folder);
  rmSync(partialDir, { recursive: true });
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
