/** Tests the branding of e-mails, and the page that previews all e-mail templates. */
import { describe, expect, it } from "@jest/globals";
import sharp from "sharp";
import { ADMIN, createProductWorld, startProduct } from "#harness/product";
import { createFirmSettings } from "../../support/fixtures/firm.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { type Mail, readMailHeader, SmtpPeer } from "../../support/peers/smtp.ts";

const { rest, peer, manager, buildingId } = await setUp(async (defer) => {
  const peer = await SmtpPeer.start();
  defer(() => peer.close());
  const world = await createProductWorld({
    SMTP_URL: peer.url,
    SMTP_FROM: "no-reply@example.com",
    ...createFirmSettings(defer),
    FIRM_NAME: "Miller Homes",
    APP_URL: "https://app.example.com",
  });
  defer(() => world.dispose());
  const { rest } = await startProduct(world, { services: ["booking"] });
  const manager = await rest.login(ADMIN.email, ADMIN.password);
  const house = {
    name: "Rose House",
    address: "3 Rose Street",
    timeZone: "Europe/Berlin",
  };
  const buildingId = (await rest.ok(201, rest.as(manager).post("/buildings", house))).body
    .id;
  return { rest, peer, manager, buildingId };
});

describe("e-mails", () => {
  const waitForMail = (subject: string): Promise<Mail> =>
    rest.whenSettled(
      () => peer.mails.find(({ raw }) => raw.includes(`Subject: ${subject}`)),
      `the mail ${subject}`,
    );

  it("an account e-mail has the firm's name, logo and imprint link", async () => {
    const email = "nina@example.com";
    const person = { email, displayName: "Nina" };
    await rest.as(manager).post("/auth/register", person);
    const mail = await rest.whenSettled(
      () => peer.mails.find(({ to }) => to === email),
      "the mail to Nina",
    );
    expect(readMailHeader(mail, "From")).toBe("Miller Homes <no-reply@example.com>");
    expect(mail.raw).toContain("Content-ID: <logo>");
    expect(mail.raw.replaceAll("=\r\n", "")).toContain(
      "Legal notice: https://example.com/imprint",
    );
  });

  it("a building's e-mail has its sender name and resized logo, and links to the booking it is about", async () => {
    const as = rest.as(manager);
    const path = `/buildings/${buildingId}/mail-appearance`;
    expect((await as.get(path)).body).toEqual({
      buildingId,
      senderName: null,
      hasLogo: false,
      version: 0,
    });
    await rest.ok(200, as.call("PUT", path, { senderName: "Rose House management" }));
    const large = await sharp({
      create: { width: 2_000, height: 1_000, channels: 3, background: "green" },
    })
      .withExif({ IFD0: { Copyright: "Secret place" } })
      .jpeg()
      .toBuffer();
    const put = await rest.ok(
      200,
      as.call("PUT", `${path}/logo`, large, { "content-type": "image/jpeg" }),
    );
    expect(put.body).toMatchObject({ hasLogo: true, version: 2 });
    const text = await as.call("PUT", `${path}/logo`, Buffer.from("no picture"), {
      "content-type": "image/png",
    });
    expect(text).toMatchObject({ status: 415, body: { code: "PICTURE_UNREADABLE" } });

    const always = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }];
    const sauna = { name: "Sauna", kind: "room", unit: "hour", openingHours: always };
    const { body: resource } = await rest.ok(
      201,
      as.post(`/buildings/${buildingId}/resources`, sauna),
    );
    const from = (Math.floor(Date.now() / 3_600_000) + 3) * 3_600_000;
    const span = {
      from: new Date(from).toISOString(),
      to: new Date(from + 3_600_000).toISOString(),
    };
    const { body: booking } = await rest.ok(
      201,
      as.post("/bookings", { resourceId: resource.id, ...span }),
    );

    const mail = await waitForMail("Your booking of Sauna is confirmed");
    expect(readMailHeader(mail, "from")).toBe(
      "Rose House management <no-reply@example.com>",
    );
    expect(mail.raw.replaceAll("=\r\n", "")).toContain(
      `https://app.example.com/bookings/${booking.id}`,
    );
    expect(mail.raw).toContain("cid:logo");
    const [, picture = ""] =
      /Content-Type: image\/png[\s\S]*?\r\n\r\n([A-Za-z0-9+/=\r\n]+)/.exec(mail.raw) ??
      [];
    const logo = await sharp(Buffer.from(picture, "base64")).metadata();
    expect([logo.width, logo.height, logo.exif]).toEqual([192, 96, undefined]);
    await rest.ok(204, as.delete(`${path}/logo`));
    expect((await as.get(path)).body).toMatchObject({ hasLogo: false, version: 3 });
  });

  it("/docs/mails previews the e-mails in each language, and returns 404 for an unknown locale", async () => {
    const page = async (query: string) => {
      const response = await fetch(`${rest.url}/docs/mails${query}`);
      return { status: response.status, html: await response.text() };
    };
    expect((await page("")).html).toContain("Your booking of Sauna is confirmed");
    expect((await page("?locale=de")).html).toContain(
      "Ihre Buchung „Sauna“ ist bestätigt",
    );
    expect((await page("?locale=uk")).html).toContain(
      "Ваше бронювання «Sauna» підтверджено",
    );
    expect((await page("?locale=xx")).status).toBe(404);
  });
});
