/** Gives stored files an extension that matches their content. */
import { lazy, requirePackage } from "#shared/flow/lazy";

/** Equivalent extensions. */
const SAME: Readonly<Record<string, readonly string[]>> = {
  jpg: ["jpg", "jpeg", "jpe", "jfif"],
  mov: ["mov", "qt"],
  mp4: ["mp4", "m4v"],
  heic: ["heic", "heif"],
};
/** Extensions of types that cannot be detected by their content. */
const TEXTS =
  "bat bin cmd com css csv doc hta htaccess htm html ini js json md msi php pl ppt ps1 py scr sh svg txt vbs wsf xhtml xls yml";
const known = lazy((): ReadonlySet<string> => {
  const { supportedExtensions } = requirePackage<typeof import("file-type")>("file-type");
  return new Set([...supportedExtensions, ...TEXTS.split(" ")]);
});

/** @param extension for the detected type, without the dot */
export function namedByType(name: string, extension: string): string {
  const good = SAME[extension] ?? [extension];
  let stem = name;
  for (let ending = endingOf(stem); ending !== undefined; ending = endingOf(stem)) {
    if (good.includes(ending)) return stem;
    stem = stem.slice(0, -ending.length - 1);
  }
  return `${stem === "" ? "file" : stem}.${extension}`;
}

/** Only known extensions count: not the "2" in "Plan v1.2", nor the floor in "Plan 3.OG". */
function endingOf(name: string): string | undefined {
  const ending = /\.([a-z0-9]{1,8})$/i.exec(name)?.[1]?.toLowerCase();
  return ending !== undefined && known().has(ending) ? ending : undefined;
}
