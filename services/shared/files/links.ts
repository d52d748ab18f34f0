/**
 * Links that show a file for some minutes without a token, for example in an `<img>`. Whoever has the link can see the
 * file.
 */
import type { Db } from "mongodb";
import { partsOf, signed } from "#shared/access/signed";
import { secretOf } from "#shared/mongo/secret";
import { FileLinkError } from "./errors.ts";
import type { FileFacts } from "./file.ts";

const LINK_MINUTES = 15;

export const fileSecret = (db: Db): Promise<string> => secretOf(db, "files");

/** false: the file itself. true: its thumbnail. `tiny`: a square for the row of a list. */
export type Small = boolean | "tiny";
const SIZES: readonly Small[] = [false, true, "tiny"];

/** `{id}.{small}.{ends}.{signature}` */
export function fileToken(secret: string, id: string, small: Small, now: Date): string {
  const ends = Math.ceil(now.getTime() / 60_000) + LINK_MINUTES;
  return signed(secret, "file", `${id}.${SIZES.indexOf(small)}.${ends}`);
}

/** @throws FileLinkError */
export function readFileToken(
  secret: string,
  token: string,
  now: Date,
): { id: string; small: Small } {
  const [id, small, ends] = partsOf(secret, "file", token);
  if (!id || Number(ends) * 60_000 < now.getTime()) throw new FileLinkError();
  return { id, small: SIZES[Number(small)] ?? false };
}

/** @param path of the route that accepts the token: `/files` */
export const linksOf =
  (path: string, secret: string, now: Date) =>
  (id: string, { smallBytes }: FileFacts) => {
    const to = (small: boolean): string =>
      `/api/v1${path}/${fileToken(secret, id, small, now)}`;
    return { url: to(false), thumbnailUrl: smallBytes === undefined ? null : to(true) };
  };
