/** Notices that the server has a newer portal than this tab. The server may reject the requests of the older one. */

const listAssets = (page: Document): string =>
  [...page.querySelectorAll("script[type=module], link[rel=stylesheet]")]
    .map((element) => element.getAttribute("src") ?? element.getAttribute("href"))
    .filter((url) => url?.startsWith("/app/assets/"))
    .join();

/** The names of these files have hashes, which also cover the views and texts that are loaded later. */
const ownAssets = listAssets(document);
let isOutdated = false;

/** Returns the result of the last check. */
export const hasNewRelease = (): boolean => isOutdated;

/** Asks the server whether it has another portal. A failed request changes nothing. */
export async function checkRelease(): Promise<boolean> {
  const html = await fetch("/app/", { cache: "no-cache" })
    .then((response) => (response.ok ? response.text() : ""))
    .catch(() => "");
  const assets = listAssets(new DOMParser().parseFromString(html, "text/html"));
  if (assets) isOutdated = assets !== ownAssets;
  return isOutdated;
}
