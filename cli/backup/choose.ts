/** Selects a backup in a folder: the latest, or the latest before a given time. */
import { join } from "node:path";
import { StartError } from "../terminal/say.ts";
import { foldersIn } from "./folder.ts";

/** `2026-12-18T20-15-03Z`, a time without characters that file systems refuse. */
const NAME = /^(\d{4}-\d\d-\d\dT\d\d)-(\d\d)-(\d\d)Z$/;

export const nameOf = (at: string): string => `${at.slice(0, 19).replaceAll(":", "-")}Z`;
const momentOf = (name: string): number => Date.parse(name.replace(NAME, "$1:$2:$3Z"));

/** Latest first. */
export const backupsAmong = (names: readonly string[]): string[] =>
  names
    .filter((name) => NAME.test(name))
    .sort()
    .reverse();

/** @returns undefined if there is no backup that old */
export const latestBefore = (
  names: readonly string[],
  moment: Date | undefined,
): string | undefined =>
  backupsAmong(names).find(
    (name) => moment === undefined || momentOf(name) <= moment.getTime(),
  );

/** @param from a backup, or the folder with all backups @throws StartError */
export function chooseBackup(from: string, moment: Date | undefined): string {
  const names = foldersIn(from);
  const found = latestBefore(names, moment);
  if (found) return join(from, found);
  const all = backupsAmong(names);
  if (moment && all.length > 0)
    throw new StartError(
      `${from} has no backup of ${moment.toISOString()} or before`,
      `the earliest one is ${all.at(-1)}`,
    );
  return from;
}
