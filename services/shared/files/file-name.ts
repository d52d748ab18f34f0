/** Gives the names of stored files an extension that matches their content. */
import { lazy, requirePackage } from "#shared/flow/lazy";

/** For each detected extension, all spellings that stand for the same file type. */
const EQUIVALENT_EXTENSIONS: Readonly<Record<string, readonly string[]>> = {
  jpg: ["jpg", "jpeg", "jpe", "jfif"],
  mov: ["mov", "qt"],
  mp4: ["mp4", "m4v"],
  heic: ["heic", "heif"],
};
/** The extensions of file types that can't be detected from their content, such as scripts and other text files. */
const UNDETECTABLE_EXTENSIONS =
  "bat bin cmd com css csv doc hta htaccess htm html ini js json md msi php pl ppt ps1 py scr sh svg txt vbs wsf xhtml xls yml";
const getKnownExtensions = lazy((): ReadonlySet<string> => {
  const { supportedExtensions } = requirePackage<typeof import("file-type")>("file-type");
  return new Set([...supportedExtensions, ...UNDETECTABLE_EXTENSIONS.split(" ")]);
});

/**
 * Returns the file name with an extension that matches the file's real type. Wrong extensions are removed, so a JPEG
 * named `photo.html` becomes `photo.jpg`.
 * @param extension the extension of the detected type, without the dot
 */
export function withMatchingExtension(name: string, extension: string): string {
  const validExtensions = EQUIVALENT_EXTENSIONS[extension] ?? [extension];
  let stem = name;
  for (
    let currentExtension = findExtension(stem);
    currentExtension !== undefined;
    currentExtension = findExtension(stem)
  ) {
    if (validExtensions.includes(currentExtension)) return stem;
    stem = stem.slice(0, -currentExtension.length - 1);
  }
  return `${stem === "" ? "file" : stem}.${extension}`;
}

/**
 * Returns the name's extension in lower case if it is a known file extension. So the "2" in "Plan v1.2" doesn't count,
 * and neither does the floor "OG" in "Plan 3.OG".
 */
function findExtension(name: string): string | undefined {
  const extension = /\.([a-z0-9]{1,8})$/i.exec(name)?.[1]?.toLowerCase();
  return extension !== undefined && getKnownExtensions().has(extension)
    ? extension
    : undefined;
}
