/** Watches a folder tree and reports the files that have changed. */
import { type FSWatcher, readdirSync, statSync, watch } from "node:fs";
import { join } from "node:path";
import { warnOnce } from "../terminal/say.ts";

/**
 * Changes are reported together after this long without a further change, because an editor or git writes several files
 * at once.
 */
const DEBOUNCE_MS = 150;

export interface WatchOptions {
  /** Returns whether a file or folder should be watched. The path is relative to the root. */
  includes: (path: string) => boolean;
  /**
   * Called with the changed paths, and must not reject. Calls never overlap: files that change during a call are passed
   * to the next call.
   */
  onChange: (paths: string[]) => Promise<void>;
}

/**
 * Watches `root` and its subfolders. Each folder gets its own watcher, because Node's recursive mode on Linux needs a
 * watcher for every file.
 * @returns a function that stops watching, and waits for a running `onChange` to finish
 */
export function watchFolders(
  root: string,
  { includes, onChange }: WatchOptions,
): () => Promise<void> {
  const watchers = new Map<string, FSWatcher>();
  const changedPaths = new Set<string>();
  let timer: NodeJS.Timeout | undefined;
  let pendingCallback = Promise.resolve();

  const flushChanges = async (): Promise<void> => {
    const paths = [...changedPaths];
    changedPaths.clear();
    if (paths.length > 0) await onChange(paths);
  };
  const handleChange = (path: string): void => {
    if (!includes(path)) return;
    watchFolder(path);
    changedPaths.add(path);
    clearTimeout(timer);
    timer = setTimeout(() => {
      pendingCallback = pendingCallback.then(flushChanges);
    }, DEBOUNCE_MS);
  };
  const watchFolder = (path: string): void => {
    const folder = join(root, path);
    watchers.get(path)?.close();
    watchers.delete(path);
    try {
      if (!statSync(folder).isDirectory()) return;
      watchers.set(
        path,
        watch(folder, (_, name) => handleChange(join(path, name ?? ""))),
      );
      for (const name of readdirSync(folder))
        if (includes(join(path, name))) watchFolder(join(path, name));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== "ENOENT") warnOnce(`Some folders can't be watched (${code})`);
    }
  };

  watchFolder("");
  return () => {
    for (const watcher of watchers.values()) watcher.close();
    clearTimeout(timer);
    changedPaths.clear();
    return pendingCallback;
  };
}
