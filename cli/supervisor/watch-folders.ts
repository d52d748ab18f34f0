/** Reports saved files. */
import { type FSWatcher, readdirSync, statSync, watch } from "node:fs";
import { join } from "node:path";
import { warnOnce } from "../terminal/say.ts";

/** An editor or git writes several files at once. */
const QUIET_MS = 150;

export interface WatchOptions {
  /** Whether a file or folder counts. Paths are relative to the root. */
  includes: (path: string) => boolean;
  /** Calls never overlap: what is saved during one comes with the next. It must not reject. */
  onChange: (paths: string[]) => Promise<void>;
}

/**
 * Watches each folder by itself, because Node's recursive mode on Linux needs a watcher for every file.
 * @returns a function that stops watching, and waits for a running `onChange`
 */
export function watchFolders(
  root: string,
  { includes, onChange }: WatchOptions,
): () => Promise<void> {
  const watchers = new Map<string, FSWatcher>();
  const changed = new Set<string>();
  let timer: NodeJS.Timeout | undefined;
  let running = Promise.resolve();

  const report = async (): Promise<void> => {
    const paths = [...changed];
    changed.clear();
    if (paths.length > 0) await onChange(paths);
  };
  const notice = (path: string): void => {
    if (!includes(path)) return;
    follow(path);
    changed.add(path);
    clearTimeout(timer);
    timer = setTimeout(() => {
      running = running.then(report);
    }, QUIET_MS);
  };
  const follow = (path: string): void => {
    const folder = join(root, path);
    watchers.get(path)?.close();
    watchers.delete(path);
    try {
      if (!statSync(folder).isDirectory()) return;
      watchers.set(
        path,
        watch(folder, (_, name) => notice(join(path, name ?? ""))),
      );
      for (const name of readdirSync(folder))
        if (includes(join(path, name))) follow(join(path, name));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== "ENOENT") warnOnce(`Some folders can't be watched (${code})`);
    }
  };

  follow("");
  return () => {
    for (const watcher of watchers.values()) watcher.close();
    clearTimeout(timer);
    changed.clear();
    return running;
  };
}
