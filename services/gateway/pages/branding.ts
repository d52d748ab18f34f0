/**
 * Inserts the name and logo of the property management firm into the static files of the portal (the web app), so that
 * the portal needs no API call to show them.
 */
import type { Firm } from "#shared/firm";
import { escapeHtml } from "#shared/text/html";

/**
 * Returns the content to serve for one of the portal's files, with the firm's branding applied.
 * @param builtFile the file's content in the portal's build, or undefined if the build has no such file
 */
export function brandFile(
  { logo, ...texts }: Firm,
  name: string,
  builtFile: Buffer | undefined,
): Buffer | string | undefined {
  const logoName = logo && `logo.${logo.hash}.webp`;
  const title = texts.name || "Residents";
  if (name === logoName) return logo?.webp;
  if (builtFile && name === "app.webmanifest")
    return JSON.stringify({ ...JSON.parse(builtFile.toString()), name: title });
  if (name !== "index.html") return builtFile;
  const data = JSON.stringify({ ...texts, logoUrl: logo && `/app/assets/${logoName}` });
  const headTags = `<title>${escapeHtml(title)}</title><meta name="firm" content="${escapeHtml(data)}">`;
  return builtFile?.toString().replace("<title>Residents</title>", () => headTags);
}
