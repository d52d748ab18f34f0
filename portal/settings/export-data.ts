/** Saves the user's data together with their own files, because the export's links to files expire after 15 minutes. */
import { strToU8, type Zippable, zipSync } from "fflate";
import { api, saveBlob } from "../api/api.ts";
import { ApiError } from "../api/problem.ts";
import { withRetries } from "../api/retries.ts";
import { getAccessToken } from "../api/session.ts";
import { InputError } from "../ui/problem.tsx";
import { t } from "./words.ts";

interface ExportedFile {
  name: string;
  url: string;
  thumbnailUrl?: string | undefined;
}

/** Only the product's own paths count, because an export also has other addresses, such as those of webhooks. */
const isFile = (record: Partial<ExportedFile> | null): record is ExportedFile =>
  typeof record?.name === "string" && String(record.url).startsWith("/api/v1/");

async function fetchFile(url: string): Promise<Uint8Array> {
  const headers = { Authorization: `Bearer ${await getAccessToken()}` };
  const fail = (): Promise<never> => Promise.reject(new ApiError(0));
  const response = await fetch(url, { headers }).catch(fail);
  if (!response.ok) throw new ApiError(response.status);
  return new Uint8Array(await response.arrayBuffer().catch(fail));
}

/** @throws InputError after saving, if some files could not be downloaded */
export async function saveOwnData(): Promise<void> {
  const data = await api.get("/users/me/export");
  const files = Object.values(data.services)
    .flatMap((part) => Object.values(part as object).flat())
    .filter(isFile);
  const archive: Zippable = {};
  const missingFiles: string[] = [];
  for (const [index, file] of files.entries()) {
    // The number keeps files of the same name apart.
    const path = `files/${index + 1}-${file.name.replace(/[\\/:*?"<>|]/g, "_")}`;
    const bytes = await withRetries(() => fetchFile(file.url), true).catch(() => null);
    if (bytes) archive[path] = bytes;
    else missingFiles.push(file.name);
    Object.assign(file, { url: bytes && path, thumbnailUrl: undefined });
  }
  if (data.avatar) {
    const bytes = atob(data.avatar.split(",")[1] ?? "");
    data.avatar = "files/profile.webp";
    archive[data.avatar] = strToU8(bytes, true);
  }
  const isComplete = missingFiles.length === 0;
  saveArchive(
    JSON.stringify(isComplete ? data : { missingFiles, ...data }, null, 2),
    archive,
  );
  if (!isComplete)
    throw new InputError(t.filesMissing({ names: missingFiles.join(", ") }));
}

function saveArchive(json: string, files: Zippable): void {
  if (Object.keys(files).length === 0) return saveBlob("my-data.json", new Blob([json]));
  // Pictures and videos are compressed already.
  const zip = zipSync({ "my-data.json": strToU8(json), ...files }, { level: 0 });
  saveBlob("my-data.zip", new Blob([zip], { type: "application/zip" }));
}
