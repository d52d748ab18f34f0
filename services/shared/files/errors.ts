import { errorsOf, failure, notFound } from "#backbone/basics";

export const PictureUnreadableError = errorsOf(415)(
  "PICTURE_UNREADABLE",
  (maxPixels?: number) =>
    `This picture can't be read. Send a JPEG, PNG, WebP, GIF or AVIF file${maxPixels ? ` of at most ${maxPixels / 1e6} megapixels` : ""}.`,
);
export const VideoUnreadableError = errorsOf(415)(
  "VIDEO_UNREADABLE",
  () => "This video is damaged or incomplete, so its metadata can't be removed.",
);
export const FileNotCleanedError = failure("FILE_NOT_CLEANED");
export const AttachmentTypeError = errorsOf(415)(
  "ATTACHMENT_TYPE",
  (detectedType: string | undefined) =>
    `Attachments must be pictures, videos or PDF files; this is ${detectedType ?? "another type"}.`,
);
export const FileLinkError = notFound(
  "FILE_LINK_INVALID",
  "This link is invalid or has expired. Request a new one.",
);
export const RangeUnsatisfiableError = errorsOf(416)(
  "RANGE_NOT_SATISFIABLE",
  (bytes: number) => `The file has ${bytes} bytes; the requested range is outside.`,
);
