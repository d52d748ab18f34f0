import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";

/**
 * How long a picture's signed URL is reused. It is well below the URL's lifetime of 15 minutes, because the URL may
 * already have spent some time in the query cache.
 */
const URL_REUSE_MS = 5 * 60_000;
const urlsByFile = new Map<string, { url: string; until: number }>();

/**
 * Returns the URL that was recently used for the same file, if there is one. Each API response signs its URLs anew, and
 * a new URL would make the browser download the same picture again.
 */
function reuseSignedUrl(url: string): string {
  if (url.startsWith("blob:")) return url;
  const fileKey = url.split(".", 2).join();
  const cached = urlsByFile.get(fileKey);
  if (cached && cached.until > Date.now()) return cached.url;
  urlsByFile.set(fileKey, { url, until: Date.now() + URL_REUSE_MS });
  return url;
}

/**
 * A small picture in a list. It has a fixed size, so the layout doesn't shift when it loads. Screen readers skip it,
 * because the text next to it names the item.
 */
export function Cover(props: {
  url: string | null | undefined;
  class?: string;
  /** The fallback to show if there is no picture, or if the picture fails to load. */
  children?: ComponentChildren;
}): VNode {
  const [brokenUrl, setBrokenUrl] = useState<string>();
  const url = props.url && reuseSignedUrl(props.url);
  return (
    <span class={`cover ${props.class ?? ""}`} aria-hidden="true">
      {url && url !== brokenUrl ? (
        <img src={url} alt="" loading="lazy" onError={() => setBrokenUrl(url)} />
      ) : (
        props.children
      )}
    </span>
  );
}
