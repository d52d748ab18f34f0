/**
 * Creates signed links that open a file for 15 minutes without an access token, for example in an `<img>`. Anybody who
 * has the link can see the file.
 */
import type { Db } from "mongodb";
import { parseSignedToken, signToken } from "#shared/access/signed";
import { loadOrCreateSecret } from "#shared/mongo/secret";
import { FileLinkError } from "./errors.ts";
import type { FileMetadata } from "./file.ts";

const LINK_LIFETIME_MINUTES = 15;

export const loadFileSecret = (db: Db): Promise<string> =>
  loadOrCreateSecret(db, "files");

/**
 * Selects the version of a file: false for the file itself, true for its thumbnail, and `tiny` for a small square
 * picture in a list row.
 */
export type ThumbnailOption = boolean | "tiny";
const SIZES: readonly ThumbnailOption[] = [false, true, "tiny"];

/** Creates the token for a file's link, in the form `{id}.{index in SIZES}.{expiry minute}.{signature}`. */
export function createFileToken(
  secret: string,
  id: string,
  thumbnail: ThumbnailOption,
  now: Date,
): string {
  const expiryMinute = Math.ceil(now.getTime() / 60_000) + LINK_LIFETIME_MINUTES;
  return signToken(secret, "file", `${id}.${SIZES.indexOf(thumbnail)}.${expiryMinute}`);
}

/**
 * Verifies the token of a link, and returns the file's id and the requested version of the file.
 * @throws FileLinkError if the signature is wrong or the link has expired
 */
export function readFileToken(
  secret: string,
  token: string,
  now: Date,
): { id: string; thumbnail: ThumbnailOption } {
  const [id, thumbnail, expiryMinute] = parseSignedToken(secret, "file", token);
  if (!id || Number(expiryMinute) * 60_000 < now.getTime()) throw new FileLinkError();
  return { id, thumbnail: SIZES[Number(thumbnail)] ?? false };
}

/**
 * Returns a function that builds the signed links to a file and to its thumbnail.
 * @param path the path of the route that serves the signed links, such as `/files`
 */
export const createFileLinker =
  (path: string, secret: string, now: Date) =>
  (id: string, { smallBytes }: FileMetadata) => {
    const buildUrl = (thumbnail: boolean): string =>
      `/api/v1${path}/${createFileToken(secret, id, thumbnail, now)}`;
    return {
      url: buildUrl(false),
      thumbnailUrl: smallBytes === undefined ? null : buildUrl(true),
    };
  };
