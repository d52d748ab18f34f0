/** Loads the name, logo and legal links of the firm that runs this installation. The portal and e-mails show them. */
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { getField } from "#backbone/basics";
import { PictureUnreadableError } from "./files/errors.ts";
import { convertLogo, LOGO_BOX, resizePicture } from "./files/pictures.ts";
import { type Env, SettingsError } from "./settings/env.ts";

/** The details of the firm that runs this installation. A string is empty if its setting is not set. */
export interface Firm {
  name: string;
  imprintUrl: string;
  privacyUrl: string;
  logo: Logo | null;
}

interface Logo {
  /** The logo as a PNG, for e-mails. */
  png: Buffer;
  /** The logo as a smaller WebP, for the portal. */
  webp: Buffer;
  hash: string;
}

/**
 * The maximum size of the portal's logo. It is small, because the logo adds to the loading time of the portal's first
 * page.
 */
export const MAX_LOGO_BYTES = 6_000;

const firmCache = new WeakMap<Env, Promise<Firm>>();

/**
 * Returns the details of the firm that runs this installation. The logo file is read at the first call only. Only the
 * services that show the logo call this function, so nodes without them don't need the file.
 * @throws SettingsError if the logo can't be read
 */
export const loadFirm = (env: Env): Promise<Firm> =>
  firmCache.getOrInsertComputed(env, readFirm);

const readFirm = async (env: Env): Promise<Firm> => ({
  name: env.FIRM_NAME,
  imprintUrl: env.FIRM_IMPRINT_URL,
  privacyUrl: env.FIRM_PRIVACY_URL,
  logo: env.FIRM_LOGO ? await loadLogo(env.FIRM_LOGO) : null,
});

async function loadLogo(path: string): Promise<Logo> {
  const content = await readFile(path).catch((error: unknown) => {
    throw new SettingsError([
      `FIRM_LOGO must be a file that this user can read: ${path} (${getField(error, "code")})`,
    ]);
  });
  const png = await convertLogo(content).catch((error: unknown) => {
    if (!(error instanceof PictureUnreadableError)) throw error;
    throw new SettingsError([
      `FIRM_LOGO must be an undamaged picture: save ${path} as PNG, JPEG, WebP or SVG`,
    ]);
  });
  const webp = await shrinkLogo(png, LOGO_BOX.width);
  return { png, webp, hash: createHash("sha256").update(webp).digest("hex").slice(0, 8) };
}

async function shrinkLogo(png: Buffer, width: number): Promise<Buffer> {
  const webp = await resizePicture(png, { ...LOGO_BOX, width }, "webp");
  return webp.length <= MAX_LOGO_BYTES ? webp : shrinkLogo(png, Math.floor(width * 0.85));
}
