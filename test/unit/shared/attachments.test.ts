/** Tests attachments: file names, byte ranges, signed links and the removal of metadata. */
import { describe, expect, it } from "@jest/globals";
import sharp from "sharp";
import { newId } from "#backbone/basics";
import { withMatchingExtension } from "#shared/files/file-name";
import { createFileToken, readFileToken } from "#shared/files/links";
import { removeMetadata, resizePicture } from "#shared/files/pictures";
import { parseRange } from "#shared/files/serve";
import { codeOf } from "../../support/code-of.ts";
import { HEIC } from "../../support/heic.ts";

it.each([
  ["Plan 3.OG", "Plan 3.OG.png"],
  ["Foto v.Anna", "Foto v.Anna.png"],
  ["Plan v1.2", "Plan v1.2.png"],
  ["photo.JPG", "photo.png"],
  ["invoice.pdf.exe", "invoice.png"],
  ["page.html", "page.png"],
  ["tap.PNG", "tap.PNG"],
  [".exe", "file.png"],
])('a PNG uploaded as "%s" is stored as "%s"', (uploadedName, storedName) => {
  expect(withMatchingExtension(uploadedName, "png")).toBe(storedName);
});

describe("Range header", () => {
  it.each([
    ["bytes=0-9", { start: 0, end: 10 }],
    ["bytes=90-", { start: 90, end: 100 }],
    ["bytes=-10", { start: 90, end: 100 }],
    ["bytes=-1000", { start: 0, end: 100 }],
    ["bytes=90-1000", { start: 90, end: 100 }],
    [undefined, undefined],
    ["bytes=0-1,5-6", undefined],
    ["lines=1-2", undefined],
    ["bytes=-", undefined],
    ["bytes=9-1", undefined],
  ])("parses or ignores the range %s for a file of 100 bytes", (range, expected) =>
    expect(parseRange(range, 100)).toEqual(expected),
  );

  it("rejects a range that contains no byte of the file", () => {
    expect(codeOf(() => parseRange("bytes=100-", 100))).toBe("RANGE_NOT_SATISFIABLE");
    expect(codeOf(() => parseRange("bytes=-0", 100))).toBe("RANGE_NOT_SATISFIABLE");
  });
});

describe("signed file links", () => {
  const now = new Date("2027-03-01T12:00:00Z");
  const later = (minutes: number) => new Date(now.getTime() + minutes * 60_000);
  const id = newId();
  it("a link is valid for 15 minutes, and only for its own file", () => {
    const token = createFileToken("secret", id, true, now);
    expect(token).toMatch(/^[\w.-]{80,120}$/);
    expect(readFileToken("secret", token, later(15))).toEqual({ id, thumbnail: true });
    expect(codeOf(() => readFileToken("secret", token, later(16)))).toBe(
      "FILE_LINK_INVALID",
    );
    expect(codeOf(() => readFileToken("other", token, now))).toBe("FILE_LINK_INVALID");
    expect(codeOf(() => readFileToken("secret", token.replace(id, newId()), now))).toBe(
      "FILE_LINK_INVALID",
    );
    expect(codeOf(() => readFileToken("secret", token.replace(".1.", ".0."), now))).toBe(
      "FILE_LINK_INVALID",
    );
  });
});

describe("photo metadata", () => {
  const photo = () =>
    sharp({ create: { width: 1_200, height: 600, channels: 3, background: "blue" } })
      .withExif({
        IFD0: { Make: "Camera" },
        IFD3: { GPSLatitude: "52/1 31/1 0/1", GPSLatitudeRef: "N" },
      })
      .withMetadata({ orientation: 6 })
      .jpeg()
      .toBuffer();

  it("removes the EXIF data, including the location, and rotates the photo upright", async () => {
    const original = await photo();
    expect((await sharp(original).metadata()).exif).toBeDefined();
    const cleaned = await sharp(await removeMetadata(original, "image/jpeg")).metadata();
    expect([cleaned.exif, cleaned.width, cleaned.height]).toEqual([
      undefined,
      600,
      1_200,
    ]);
    const small = await sharp(
      await resizePicture(original, { width: 480, height: 480 }, "webp"),
    ).metadata();
    expect([small.exif, small.format, small.width, small.height]).toEqual([
      undefined,
      "webp",
      240,
      480,
    ]);
  });

  it("also removes the metadata from a truncated photo or one too large to decode", async () => {
    const completePhoto = await photo();
    const large = await sharp({
      create: { width: 12_000, height: 9_000, channels: 3, background: "blue" },
    })
      .withExif({ IFD0: { Make: "Camera" }, IFD3: { GPSLatitudeRef: "N" } })
      .withMetadata({ orientation: 6 })
      .jpeg()
      .toBuffer();
    for (const original of [
      completePhoto.subarray(0, completePhoto.length - 200),
      large,
    ]) {
      const cleaned = await removeMetadata(original, "image/jpeg");
      expect([original.includes("Camera"), cleaned.includes("Camera")]).toEqual([
        true,
        false,
      ]);
      const { orientation } = await sharp(cleaned, {
        limitInputPixels: false,
      }).metadata();
      expect([cleaned.length, orientation]).toEqual([original.length, 6]);
    }
    await expect(resizePicture(large, { width: 9, height: 9 }, "png")).rejects.toThrow(
      "at most 100 megapixels",
    );
  });

  it("leaves a picture without metadata and a broken file unchanged, and rejects resizing a broken file", async () => {
    const plain = await sharp({
      create: { width: 9, height: 9, channels: 3, background: "red" },
    })
      .png()
      .toBuffer();
    expect(await removeMetadata(plain, "image/png")).toBe(plain);
    const broken = Buffer.from("ffd8ffe0rubbish", "latin1");
    expect(await removeMetadata(broken, "image/jpeg")).toBe(broken);
    await expect(
      resizePicture(broken, { width: 9, height: 9 }, "png"),
    ).rejects.toMatchObject({
      code: "PICTURE_UNREADABLE",
    });
  });
});

describe("metadata in files from phones", () => {
  it("removes the metadata from HEIC and AVIF without changing the picture", async () => {
    const avif = await sharp({
      create: { width: 64, height: 48, channels: 3, background: "green" },
    })
      .withExif({
        IFD0: { Make: "Camera" },
        IFD3: { GPSLatitudeRef: "N", GPSLatitude: "52/1 31/1 12/1" },
      })
      .avif()
      .toBuffer();
    for (const [type, picture] of [
      ["image/heic", HEIC],
      // Some cameras name only the container format.
      [
        "image/heif",
        Buffer.from(HEIC.toString("latin1").replace("heic", "mif1"), "latin1"),
      ],
      ["image/avif", avif],
    ] as const) {
      expect(picture.includes("Camera")).toBe(true);
      const cleaned = await removeMetadata(picture, type);
      expect([cleaned.includes("Camera"), cleaned.length]).toEqual([
        false,
        picture.length,
      ]);
      const [before, after] = [
        await sharp(picture).metadata(),
        await sharp(cleaned).metadata(),
      ];
      expect([after.width, after.height]).toEqual([before.width, before.height]);
      expect(after.exif?.subarray(14).some((byte) => byte !== 0)).toBe(false);
    }
    expect(
      await sharp(await removeMetadata(avif, "image/avif"))
        .raw()
        .toBuffer(),
    ).toEqual(await sharp(avif).raw().toBuffer());
    await expect(
      removeMetadata(Buffer.from("no picture"), "image/heic"),
    ).rejects.toMatchObject({
      code: "PICTURE_UNREADABLE",
    });
  });

  it("zeroes the location in a video and changes nothing else", async () => {
    const video = Buffer.from(
      "moov \u00a9xyz+52.5200+013.4050+034.500/ mdat +1.5 -2/",
      "latin1",
    );
    const cleaned = await removeMetadata(video, "video/mp4");
    expect(cleaned.toString("latin1")).toBe(
      "moov \u00a9xyz+00.0000+000.0000+000.000/ mdat +1.5 -2/",
    );
  });
});
