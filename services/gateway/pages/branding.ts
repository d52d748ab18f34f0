/** Puts the firm into the portal's files, so that showing it costs no call. Pure. */
import type { Firm } from "#shared/firm";
import { escapeHtml } from "#shared/text/html";

/** @param built undefined if the build has no such file @returns what to serve under that name */
export function brandFile(
  { logo, ...texts }: Firm,
  name: string,
  built: Buffer | undefined,
): Buffer | string | undefined {
  const logoName = logo && `logo.${logo.hash}.webp`;
  const title = texts.name || "Residents";
  if (name === logoName) return logo?.webp;
  if (built && name === "app.webmanifest")
    return JSON.stringify({ ...JSON.parse(built.toString()), name: title });
  if (name !== "index.html") return built;
  const data = JSON.stringify({ ...texts, logoUrl: logo && `/app/assets/${logoName}` });
  const head = `<title>${escapeHtml(title)}</title><meta name="firm" content="${escapeHtml(data)}">`;
  return built?.toString().replace("<title>Residents</title>", () => head);
}
