/** A camera's photo has many megabytes, which a cellar's reception and the API's limit don't allow. */
const SMALL_BYTES = 1_500_000;
const LONGEST_SIDE = 2_400;

/** @returns the file itself if it is small, or if the browser can't read it */
export async function shrink(file: File): Promise<File> {
  // A browser that reads HEIC converts it, because most others cannot.
  const isHeic = ["image/heic", "image/heif"].includes(file.type);
  if (file.size <= SMALL_BYTES && !isHeic) return file;
  const picture = await createImageBitmap(file).catch(() => undefined);
  if (!picture) return file;
  const scale = Math.min(1, LONGEST_SIDE / Math.max(picture.width, picture.height));
  const canvas = document.createElement("canvas");
  canvas.width = Math.ceil(picture.width * scale);
  canvas.height = Math.ceil(picture.height * scale);
  const context = canvas.getContext("2d");
  if (!context) return file;
  // JPEG would make transparent parts black.
  context.fillStyle = "#fff";
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  picture.close();
  const blob = await new Promise<Blob | null>((done) =>
    canvas.toBlob(done, "image/jpeg", 0.85),
  );
  if (!blob || (blob.size >= file.size && !isHeic)) return file;
  const dot = file.name.lastIndexOf(".");
  return new File([blob], `${dot > 0 ? file.name.slice(0, dot) : file.name}.jpg`, {
    type: blob.type,
  });
}
