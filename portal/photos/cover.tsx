import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";

/** A link works for 15 minutes, and may have waited in the cache of answers. */
const KEEP_MS = 5 * 60_000;
const kept = new Map<string, { url: string; until: number }>();

/** Each answer signs its links anew, and for a new link the browser would load the same picture again. */
function keepLink(url: string): string {
  if (url.startsWith("blob:")) return url;
  const file = url.split(".", 2).join();
  const known = kept.get(file);
  if (known && known.until > Date.now()) return known.url;
  kept.set(file, { url, until: Date.now() + KEEP_MS });
  return url;
}

/** A picture in a list. It has its size before it loads, and is decoration: the text beside it names the thing. */
export function Cover(props: {
  url: string | null | undefined;
  class?: string;
  /** Shown without a picture, and if it does not load. */
  children?: ComponentChildren;
}): VNode {
  const [broken, setBroken] = useState<string>();
  const url = props.url && keepLink(props.url);
  return (
    <span class={`cover ${props.class ?? ""}`} aria-hidden="true">
      {url && url !== broken ? (
        <img src={url} alt="" loading="lazy" onError={() => setBroken(url)} />
      ) : (
        props.children
      )}
    </span>
  );
}
