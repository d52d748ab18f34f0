import { waitInRun } from "../api/runs.ts";

/**
 * Larger photos are scaled down before the upload. A camera's original is often too big for a weak mobile connection
 * and for the API's size limit.
 */
const MAX_UNSHRUNK_BYTES = 1_500_000;
const MAX_SIDE_PIXELS = 2_400;

/**
 * Scales a photo down and converts it to JPEG. Returns the original file if it is already small, if the browser can't
 * convert it, or if the JPEG would be larger.
 */
export const shrinkPhoto = (file: File): Promise<File> => waitInRun(shrink(file));

async function shrink(file: File): Promise<File> {
  // HEIC files are converted even if they are small, because most browsers can't display them.
  const isHeic = ["image/heic", "image/heif"].includes(file.type);
  if (file.size <= MAX_UNSHRUNK_BYTES && !isHeic) return file;
  const picture = await createImageBitmap(file).catch(() => undefined);
  if (!picture) return file;
  const scale = Math.min(1, MAX_SIDE_PIXELS / Math.max(picture.width, picture.height));
  const canvas = document.createElement("canvas");
  canvas.width = Math.ceil(picture.width * scale);
  canvas.height = Math.ceil(picture.height * scale);
  const context = canvas.getContext("2d");
  if (!context) return file;
  // Paint a white background first, because transparent areas would turn black in a JPEG.
  context.fillStyle = "#fff";
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  picture.close();
  const blob = await new Promise<Blob | null>((resolve) =>
    canvas.toBlob(resolve, "image/jpeg", 0.85),
  );
  if (!blob || (blob.size >= file.size && !isHeic)) return file;
  const dot = file.name.lastIndexOf(".");
  return new File([blob], `${dot > 0 ? file.name.slice(0, dot) : file.name}.jpg`, {
    type: blob.type,
  });
}
