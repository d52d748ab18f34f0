import type { VNode } from "preact";
import type { SearchHit } from "../api/api.ts";
import { Badge, Row } from "../ui/page.tsx";
import { kinds } from "./words.ts";

const PATH_SEGMENTS: Readonly<Record<SearchHit["type"], string>> = {
  ticket: "tickets",
  post: "posts",
  resource: "rooms",
  provider: "providers",
  listing: "services",
  document: "documents",
};
export const getHitHref = ({ type, id }: { type: string; id: string }): string =>
  `/app/${PATH_SEGMENTS[type as SearchHit["type"]]}/${id}`;

export const HitRow = ({
  hit,
  building,
}: {
  hit: SearchHit;
  building?: string | false;
}): VNode => (
  <Row href={getHitHref(hit)} title={hit.title} aside={<Badge>{kinds[hit.type]}</Badge>}>
    {building && `${building} · `}
    <Snippet html={hit.snippet} />
  </Row>
);

/**
 * Renders a snippet in which the API has wrapped the matched words in `<mark>`. Only the nodes' text is used, so no
 * HTML from the response reaches the page.
 */
function Snippet({ html }: { html: string }): VNode {
  const { childNodes } = new DOMParser().parseFromString(html, "text/html").body;
  return (
    <>
      {[...childNodes].map(({ nodeName, textContent }, index) =>
        nodeName === "MARK" ? <strong key={index}>{textContent}</strong> : textContent,
      )}
    </>
  );
}
