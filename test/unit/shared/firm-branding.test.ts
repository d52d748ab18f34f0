/** Tests the management firm's branding settings and their use in e-mails. */
import { randomBytes } from "node:crypto";
import { describe, expect, it } from "@jest/globals";
import sharp from "sharp";
import { loadFirm, MAX_LOGO_BYTES } from "#shared/firm";
import { brandMail } from "../../../services/notifications/mail/branding.ts";
import { readEnv } from "../../../services/settings.ts";
import { createFirmSettings } from "../../support/fixtures/firm.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();
const load = async (settings: Record<string, string>) => loadFirm(readEnv(settings));
const noise = await sharp(randomBytes(600 * 96 * 3), {
  raw: { width: 600, height: 96, channels: 3 },
})
  .png()
  .toBuffer();

describe("branding settings", () => {
  it.each([
    ["FIRM_NAME", "two\nlines", "one line"],
    ["FIRM_LOGO", "https://example.com/logo.png", "the absolute path"],
    [
      "FIRM_LOGO",
      "/no/logo.png",
      "a file that this user can read: /no/logo.png (ENOENT)",
    ],
    ["FIRM_IMPRINT_URL", "example.com/imprint", "the whole address"],
    ["FIRM_PRIVACY_URL", "javascript:alert(1)", "the whole address"],
    ["FIRM_PRIVACY_URL", "https://ann:secret@example.com/", "the whole address"],
  ])("rejects %s=%j", async (name, value, remedy) => {
    await expect(load({ [name]: value })).rejects.toThrow(`${name} must be ${remedy}`);
  });

  it.each([
    ["empty", ""],
    ["a PDF", "%PDF-1.7"],
    ["cut off", noise.subarray(0, 5_000)],
  ])("rejects a logo that is %s", async (_, content) => {
    await expect(load(createFirmSettings(defer, content))).rejects.toThrow(
      "as PNG, JPEG, WebP or SVG",
    );
  });

  it("compresses even a logo of random noise to the size limit", async () => {
    const { logo } = await load(createFirmSettings(defer, noise));
    expect(logo?.webp.length).toBeLessThanOrEqual(MAX_LOGO_BYTES);
  });
});

describe("branded e-mails", () => {
  const mail = { subject: "Hallo", text: "Text", locale: "de-AT", house: null };

  it("an e-mail ends with the firm's name and legal links, in the recipient's language", async () => {
    const firm = await load(createFirmSettings(defer));
    const { text, html } = brandMail(mail, firm, []);
    expect(text).toBe(
      `Text\n\n${firm.name}\nImpressum: ${firm.imprintUrl}\nDatenschutzerklärung: ${firm.privacyUrl}`,
    );
    expect(html).toContain('?a=1&amp;b=2#privacy">Datenschutzerklärung</a>');
    expect(html).not.toContain("<Sons>");
  });

  it("an e-mail uses the firm's logo unless the building has its own", async () => {
    const firm = await load(createFirmSettings(defer));
    const house = { name: "Lime", senderName: "Lime office", logo: Buffer.from("own") };
    expect(brandMail({ ...mail, house }, firm, []).house).toEqual(house);
    expect(
      brandMail({ ...mail, house: { ...house, logo: null } }, firm, []).house,
    ).toEqual({ ...house, logo: firm.logo?.png });
  });

  it("an e-mail gets no footer or logo without branding settings", async () => {
    const branded = brandMail(mail, await load({}), []);
    expect(branded).toMatchObject({ text: "Text", house: null });
    expect(branded.html).toContain("Text</p>\n</body>");
  });
});
