/**
 * Downloads the language model's files from the Hugging Face Hub. It respects the same environment variables as Hugging
 * Face's own clients, such as HF_ENDPOINT and HF_TOKEN.
 */
import { createHash } from "node:crypto";
import {
  createReadStream,
  createWriteStream,
  existsSync,
  rmSync,
  statSync,
} from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { MODEL_NAME } from "../../services/ai/encoder/files.ts";
import { commandLine } from "../installation/command-line.ts";
import { StartError, say } from "../terminal/say.ts";

export const REPOSITORY = `sentence-transformers/${MODEL_NAME}`;
const REVISION = "e8f8c211226b894fcb81acc59f3b34ba3efd5f42";

export interface HubFile {
  name: string;
  bytes: number;
  sha256: string;
}
export const HUB_FILES: readonly HubFile[] = [
  {
    name: "tokenizer.json",
    bytes: 9_081_518,
    sha256: "2c3387be76557bd40970cec13153b3bbf80407865484b209e655e5e4729076b8",
  },
  {
    name: "model.safetensors",
    bytes: 470_641_600,
    sha256: "eaa086f0ffee582aeb45b36e34cdd1fe2d6de2bef61f8a559a1bbc9bd955917b",
  },
];

const IDLE_TIMEOUT_SECONDS = 60;
const PROGRESS_STEP_BYTES = 50e6;
const PARTIAL_CONTENT = 206;

const getFileSize = (path: string): number =>
  statSync(path, { throwIfNoEntry: false })?.size ?? 0;

export async function isIntact(file: HubFile, folder: string): Promise<boolean> {
  const path = join(folder, file.name);
  if (getFileSize(path) !== file.bytes) return false;
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(path)) hash.update(chunk);
  return hash.digest("hex") === file.sha256;
}

/**
 * Returns the folder in Hugging Face's local cache that contains the model's files, or undefined if no other program
 * has downloaded them.
 */
export function findCachedModel(env: NodeJS.ProcessEnv): string | undefined {
  const cacheHome = env.XDG_CACHE_HOME || join(homedir(), ".cache");
  const cache =
    env.HF_HUB_CACHE || join(env.HF_HOME || join(cacheHome, "huggingface"), "hub");
  const folder = join(
    cache,
    `models--${REPOSITORY.replace("/", "--")}`,
    "snapshots",
    REVISION,
  );
  return HUB_FILES.every(({ name }) => existsSync(join(folder, name)))
    ? folder
    : undefined;
}

/**
 * Downloads a file into `folder` and verifies its checksum. An interrupted download continues where it stopped.
 * @throws StartError if the download fails or the checksum is wrong
 */
export async function download(
  file: HubFile,
  folder: string,
  env: NodeJS.ProcessEnv,
): Promise<void> {
  const path = join(folder, file.name);
  const remedy = `run it again, set HF_ENDPOINT or HTTPS_PROXY, or bring the files of ${REPOSITORY} along: ${commandLine("model", "--from FOLDER")}`;
  if (getFileSize(path) < file.bytes)
    await fetchRemainingBytes(file, path, env).catch((error: Error) => {
      const { message } = error.cause instanceof Error ? error.cause : error;
      throw new StartError(
        `${file.name} could not be downloaded (${message || error.message})`,
        remedy,
      );
    });
  if (await isIntact(file, folder)) return;
  rmSync(path);
  throw new StartError(`${file.name} has arrived with a wrong checksum`, remedy);
}

async function fetchRemainingBytes(
  file: HubFile,
  path: string,
  env: NodeJS.ProcessEnv,
): Promise<void> {
  if (/^(?:1|on|yes|true)$/i.test(env.HF_HUB_OFFLINE ?? ""))
    throw new Error("HF_HUB_OFFLINE is set");
  const hub = (env.HF_ENDPOINT || "https://huggingface.co").replace(/\/$/, "");
  const seconds = Number(env.HF_HUB_DOWNLOAD_TIMEOUT) || IDLE_TIMEOUT_SECONDS;
  const abortController = new AbortController();
  const idleTimer = setTimeout(
    () => abortController.abort(new Error(`nothing came for ${seconds} s`)),
    seconds * 1_000,
  );
  let bytes = getFileSize(path);
  async function* trackProgress(
    chunks: AsyncIterable<Uint8Array>,
  ): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      idleTimer.refresh();
      bytes += chunk.length;
      if (bytes > file.bytes) throw new Error("it is larger than the published file");
      if (bytes % PROGRESS_STEP_BYTES < chunk.length)
        say(
          `${file.name}: ${Math.round(bytes / 1e6)} of ${Math.round(file.bytes / 1e6)} MB`,
        );
      yield chunk;
    }
  }
  try {
    const { ok, status, body } = await fetch(
      `${hub}/${REPOSITORY}/resolve/${REVISION}/${file.name}`,
      {
        headers: {
          ...(bytes > 0 && { range: `bytes=${bytes}-` }),
          ...(env.HF_TOKEN && { authorization: `Bearer ${env.HF_TOKEN}` }),
        },
        signal: abortController.signal,
      },
    );
    if (!ok || !body) throw new Error(`${new URL(hub).host} answered ${status}`);
    if (status !== PARTIAL_CONTENT) bytes = 0;
    await pipeline(
      trackProgress(body),
      createWriteStream(path, { flags: bytes > 0 ? "a" : "w" }),
    );
  } finally {
    clearTimeout(idleTimer);
  }
}
