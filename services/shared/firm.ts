/** The firm that runs this installation, as the portal and e-mails show it. */
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { getField } from "#backbone/basics";
import { PictureUnreadableError } from "./files/errors.ts";
import { convertLogo, LOGO_BOX, smallPicture } from "./files/pictures.ts";
import { type Env, SettingsError } from "./settings/env.ts";

/** A text is empty if it is not set. */
export interface Firm {
  name: string;
  imprintUrl: string;
  privacyUrl: string;
  logo: Logo | null;
}

interface Logo {
  /** For e-mails. */
  png: Buffer;
  /** For the portal. */
  webp: Buffer;
  hash: string;
}

/** The logo's share of the portal's first view. */
export const MAX_LOGO_BYTES = 6_000;

const loaded = new WeakMap<Env, Promise<Firm>>();

/**
 * Reads the logo once. The services that show it call this at their start, so other nodes do not need the file.
 * @throws SettingsError
 */
export function loadFirm(env: Env): Promise<Firm> {
  const firm = loaded.get(env) ?? readFirm(env);
  loaded.set(env, firm);
  return firm;
}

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
  const webp = await smallPicture(png, { ...LOGO_BOX, width }, "webp");
  return webp.length <= MAX_LOGO_BYTES ? webp : shrinkLogo(png, Math.floor(width * 0.85));
}
