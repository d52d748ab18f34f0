/** Tests attachments: file names and types, byte ranges, signed links and the removal of metadata. */

import { crc32 } from "node:zlib";
import { describe, expect, it } from "@jest/globals";
import sharp from "sharp";
import { newId } from "#backbone/basics";
import { detectType } from "#shared/files/detect-type";
import { withMatchingExtension } from "#shared/files/file-name";
import { createFileToken, readFileToken } from "#shared/files/links";
import { removeMetadata } from "#shared/files/metadata/remove-metadata";
import { stripFile } from "#shared/files/metadata/strip";
import { resizePicture } from "#shared/files/pictures";
import { parseRange } from "#shared/files/serve";
import { codeOf } from "../../support/code-of.ts";
import { HEIC } from "../../support/heic.ts";
import {
  box,
  buildFragmentedVideo,
  buildVideo,
  FRAMES,
  int,
  SECRET,
  SOUND,
} from "../../support/media.ts";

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

describe("a PDF whose header is not at its start", () => {
  const pdf = "%PDF-1.4\n1 0 obj\n<<>>\nendobj\nstartxref\n9\n%%EOF\n";
  it.each([
    [`\r\n${pdf}`, "application/pdf"],
    [`\ufeff${pdf}`, "application/pdf"],
    [`Notice: undefined index in bill.php\n${pdf}`, "application/pdf"],
    [`${" ".repeat(1_024)}${pdf}`, undefined],
    ["Your scanner's files begin with %PDF-1.4, and end with %%EOF", undefined],
  ])("is recognised only if readers open it (%#)", async (text, type) => {
    expect((await detectType(Buffer.from(text)))?.mime).toBe(type);
  });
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
      expect(orientation).toBe(6);
    }
    await expect(resizePicture(large, { width: 9, height: 9 }, "png")).rejects.toThrow(
      "at most 100 megapixels",
    );
  });

  it("leaves a picture without metadata unchanged, and rejects a broken file", async () => {
    const plain = await sharp({
      create: { width: 9, height: 9, channels: 3, background: "red" },
    })
      .png()
      .toBuffer();
    expect(await removeMetadata(plain, "image/png")).toEqual(plain);
    const broken = Buffer.from("ffd8ffe0rubbish", "latin1");
    await expect(removeMetadata(broken, "image/jpeg")).rejects.toMatchObject({
      code: "PICTURE_UNREADABLE",
    });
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
      expect(cleaned.includes("Camera")).toBe(false);
      const [before, after] = [
        await sharp(picture).metadata(),
        await sharp(cleaned).metadata(),
      ];
      expect([after.width, after.height]).toEqual([before.width, before.height]);
      expect(after.exif).toBeUndefined();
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

  it.each([
    ["in a box of its own", box("mpvd", buildVideo())],
    ["as a second file", buildVideo()],
    ["as bytes that form no box", Buffer.from(`\0\0\0\x02${SECRET}`)],
  ])("removes what is appended to a HEIC photo %s", (_, appended) => {
    expect(stripFile(Buffer.concat([HEIC, appended]), "image/heic")).toEqual(
      stripFile(HEIC, "image/heic"),
    );
  });

  it("removes a second picture from an AVIF file, but keeps a plane for transparency", async () => {
    const create = { width: 16, height: 16, channels: 4, background: "#f008" } as const;
    const transparent = await sharp({ create }).avif({ effort: 0 }).toBuffer();
    const cleaned = stripFile(transparent, "image/avif");
    expect(await sharp(cleaned).raw().toBuffer()).toEqual(
      await sharp(transparent).raw().toBuffer(),
    );
    const withThumbnail = Buffer.from(
      transparent.toString("latin1").replace("auxl", "thmb"),
      "latin1",
    );
    const countPictures = (file: Buffer) =>
      file.toString("latin1").split("av01").length - 1;
    expect(
      [withThumbnail, stripFile(withThumbnail, "image/avif")].map(countPictures),
    ).toEqual([2, 1]);
  });
});

describe("pictures that are not encoded again", () => {
  const insert = (file: Buffer, position: number, part: Buffer) =>
    Buffer.concat([file.subarray(0, position), part, file.subarray(position)]);
  const jpegSegment = (marker: number) =>
    Buffer.concat([Buffer.of(0xff, marker, 0, SECRET.length + 2), Buffer.from(SECRET)]);
  const hide = {
    jpeg: (file: Buffer) =>
      insert(file, 2, Buffer.concat([0xfe, 0xe2, 0xeb].map(jpegSegment))),
    png(file: Buffer) {
      const chunk = Buffer.from(`prVt${SECRET}`);
      return insert(
        file,
        33,
        Buffer.concat([int(SECRET.length), chunk, int(crc32(chunk))]),
      );
    },
    gif: (file: Buffer) =>
      insert(
        file,
        file.indexOf("!\xf9", 0, "latin1"),
        Buffer.from(`!\xfe${String.fromCharCode(SECRET.length)}${SECRET}\0`, "latin1"),
      ),
    webp(file: Buffer) {
      const longer = Buffer.concat([
        file,
        Buffer.from("note"),
        int(SECRET.length).reverse(),
        Buffer.from(SECRET),
      ]);
      longer.writeUInt32LE(longer.length - 8, 4);
      return longer;
    },
  };
  const show = async (file: Buffer) => {
    const picture = sharp(file, { animated: true, failOn: "none" });
    const { icc, orientation = 1, pages, delay, loop } = await picture.metadata();
    return {
      icc,
      orientation,
      pages,
      delay,
      loop,
      pixels: await picture.raw().toBuffer(),
    };
  };

  it.each([
    ["jpeg", { progressive: true }, 1],
    ["png", {}, 1],
    ["gif", { loop: 3, delay: [50, 70] }, 2],
    ["webp", { loop: 3, delay: [50, 70] }, 2],
  ] as const)(
    "a %s file keeps only its pixels, colours, orientation and animation",
    async (format, options, pages) => {
      const pixels = Buffer.from(
        Array.from({ length: 16 * 32 * 3 }, (_, index) => (index * index) % 251),
      );
      const raw = { width: 16, height: 32, channels: 3, pageHeight: 32 / pages } as const;
      const picture = await sharp(pixels, { raw })
        .withExif({ IFD0: { Make: SECRET } })
        .withXmp(`<x:xmpmeta xmlns:x="adobe:ns:meta/">${SECRET}</x:xmpmeta>`)
        .withMetadata({ orientation: 3, icc: "p3" })
        .toFormat(format, options)
        .toBuffer();
      const original = Buffer.concat([hide[format](picture), buildVideo()]);
      const before = await show(original);
      const cleaned = stripFile(original, `image/${format}`, before.orientation);
      expect([cleaned.includes(SECRET), cleaned.includes(FRAMES)]).toEqual([
        false,
        false,
      ]);
      expect(await show(cleaned)).toEqual(before);
      expect([before.orientation, before.pages ?? 1]).toEqual([
        format === "gif" ? 1 : 3,
        pages,
      ]);
    },
  );
});

describe("videos", () => {
  it.each([
    ["an ordinary video", buildVideo()],
    ["a video with its tables first", buildVideo({ hasTablesFirst: true })],
    ["a QuickTime video with uncompressed sound", buildVideo({ oldSound: "in24" })],
    ["a QuickTime video with A-law sound", buildVideo({ oldSound: "alaw" })],
    ["a fragmented video", buildFragmentedVideo()],
  ])("%s keeps its picture and sound in place, and loses everything else", (_, video) => {
    const cleaned = stripFile(video, "video/mp4");
    expect([video.includes(SECRET), cleaned.includes(SECRET)]).toEqual([true, false]);
    for (const part of [FRAMES, SOUND])
      expect(cleaned.indexOf(part)).toBe(video.indexOf(part));
    for (const part of ["rotation", "colours", "edits"])
      expect(cleaned.includes(part)).toBe(true);
    expect(cleaned.includes("when")).toBe(false);
    expect(stripFile(cleaned, "video/mp4")).toEqual(cleaned);
  });

  it.each([
    ["whose tables are cut off", buildVideo().subarray(0, 200)],
    [
      "whose samples lie outside of its media box",
      Buffer.from(buildVideo().toString("latin1").replace("mdat", "junk"), "latin1"),
    ],
  ])("rejects a video %s", (_, video) => {
    expect(codeOf(() => stripFile(video, "video/mp4"))).toBe("VIDEO_UNREADABLE");
  });
});
